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
  Failed: ({ status }) => degraded(phrases(status.text('reason'), status.text('message')) || ended(status)),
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
  const stuck = containers(status).find(
    (container) => STUCK.has(reasonOf(container)) || hasCrashed(container),
  );
  if (stuck) return degradedAfter(trouble(stuck), ready?.since ?? metadata.time('creationTimestamp'), now);

  const scheduled = findCondition(status, 'PodScheduled');
  if (scheduled?.status === 'False') return progressing(phrases('not scheduled', explain(scheduled)));
  const starting = containers(status).find((container) => reasonOf(container) !== '');
  if (starting) return progressing(trouble(starting));
  return progressing(phrases('not ready yet', ready ? explain(ready) : ''));
}

function containers(status: Fields): Fields[] {
  return [...status.list('initContainerStatuses'), ...status.list('containerStatuses')];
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
function trouble(container: Fields): string {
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
function ended(status: Fields): string {
  for (const container of containers(status)) {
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
