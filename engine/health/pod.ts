import { count } from '../../api/text.ts';
import {
  degraded,
  degradedAfter,
  healthy,
  phrases,
  progressing,
  unknown,
  type Assessment,
} from './assessment.ts';
import { findCondition, explain, isTrue } from './conditions.ts';
import { byPhase } from './others.ts';
import type { Fields, Subject } from './subject.ts';

/** Reasons of waiting containers that usually need a manual change, although the kubelet retries. */
const STUCK = new Set([
  'CrashLoopBackOff',
  'ImagePullBackOff',
  'ErrImagePull',
  'ErrImageNeverPull',
  'InvalidImageName',
  'ImageInspectError',
  'RegistryUnavailable',
  'CreateContainerConfigError',
  'CreateContainerError',
  'RunContainerError',
  'PreCreateHookError',
  'PostStartHookError',
]);

export const pod = byPhase({
  Succeeded: () => healthy('all containers completed successfully'),
  Failed: (subject) =>
    degraded(phrases(subject.status.text('reason'), subject.status.text('message')) || ended(subject)),
  Running: running,
  Pending: waiting,
  Unknown: ({ status }) =>
    unknown(phrases('its node does not report its status', status.text('reason'), status.text('message'))),
  '': () => progressing('it is not assigned to a node yet'),
});

function running(subject: Subject): Assessment {
  if (!isTrue(findCondition(subject.status, 'Ready'))) return waiting(subject);
  // Like a Job, a pod that is meant to end is only done when it has.
  const isOneShot = ['Never', 'OnFailure'].includes(subject.spec.text('restartPolicy'));
  return isOneShot ? progressing('running: it has not completed yet') : healthy('ready');
}

function waiting(subject: Subject): Assessment {
  const { status, metadata, now } = subject;
  const ready = findCondition(status, 'Ready');
  const stuck = containers(subject).find(
    (container) => STUCK.has(reasonOf(container)) || hasCrashed(container),
  );
  if (stuck)
    return degradedAfter(containerProblem(stuck), ready?.since ?? metadata.time('creationTimestamp'), now);

  const scheduled = findCondition(status, 'PodScheduled');
  if (scheduled?.status === 'False') return progressing(phrases('not scheduled', explain(scheduled)));
  const starting = containers(subject).find((container) => reasonOf(container) !== '');
  if (starting) return progressing(containerProblem(starting));
  return progressing(phrases('not ready yet', ready ? explain(ready) : ''));
}

/** Leaves out sidecars if the work of the pod is over: the kubelet then stops them, and their exit codes mean nothing. */
function containers({ spec, status }: Subject): Fields[] {
  const [init, main] = [status.list('initContainerStatuses'), status.list('containerStatuses')];
  const policy = spec.text('restartPolicy');
  const isDone = (container: Fields): boolean =>
    container.map('state').has('terminated') &&
    (policy === 'Never' || (policy === 'OnFailure' && !hasCrashed(container)));
  const isOver = status.text('phase') === 'Failed' || (main.length > 0 && main.every(isDone));
  if (!isOver) return [...init, ...main];
  const sidecars = spec.list('initContainers').filter((one) => one.text('restartPolicy') === 'Always');
  const names = new Set(sidecars.map((one) => one.text('name')));
  return [...init.filter((one) => !names.has(one.text('name'))), ...main];
}

/** Between two back-offs, the kubelet shows a crashed container as terminated. */
function hasCrashed(container: Fields): boolean {
  return (container.map('state').map('terminated').integer('exitCode') ?? 0) !== 0;
}

function reasonOf(container: Fields): string {
  const state = container.map('state');
  return state.map(hasCrashed(container) ? 'terminated' : 'waiting').text('reason');
}

/**
 * Returns a message such as `container web: CrashLoopBackOff (3 restarts, last exit code 1): back-off 40s restarting
 * …`.
 */
function containerProblem(container: Fields): string {
  const past = history(container).join(', ');
  const reason = past === '' ? reasonOf(container) : `${reasonOf(container)} (${past})`;
  return phrases(
    `container ${container.text('name')}`,
    reason,
    container.map('state').map('waiting').text('message'),
  );
}

function history(container: Fields): string[] {
  const restarts = container.count('restartCount');
  const last = container.map(hasCrashed(container) ? 'state' : 'lastState').map('terminated');
  const exit = last.integer('exitCode');
  const isKilled = !hasCrashed(container) && last.text('reason') === 'OOMKilled';
  return [
    restarts === 0 ? [] : count(restarts, 'restart'),
    exit === undefined ? [] : `last exit code ${exit}${isKilled ? ', OOMKilled' : ''}`,
  ].flat();
}

/** Describes the first container that failed, for failed pods without a reason. */
function ended(subject: Subject): string {
  for (const container of containers(subject)) {
    const terminated = container.map('state').map('terminated');
    const code = terminated.integer('exitCode') ?? 0;
    if (code !== 0)
      return phrases(
        `container ${container.text('name')} ended with exit code ${code}`,
        terminated.text('reason'),
      );
  }
  return 'a container failed';
}
