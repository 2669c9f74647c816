import { parseDuration } from '../../../api/duration.ts';
import { isTrue } from '../../controlplane/conditions.ts';
import { failureSteps, markOf } from '../failures.ts';
import { type Pod, testAnnotation } from './pod.ts';
import { completed, ready, replayed, type Status } from './statuses.ts';

/** The next status of a pod, and the time until it gets it. */
export interface Stage {
  status: Status;
  delayMs: number;
}

const STEPS = failureSteps();

/**
 * Decides as the selectors of kwok's stages do.
 * @returns undefined if the pod stays as it is; with an unknown failure it stays Pending, so that a typo is noticed
 */
export function nextStage(pod: Pod): Stage | undefined {
  const { phase } = pod.status;
  if (phase !== 'Pending' && phase !== 'Running') return undefined;
  const isReady = isTrue(pod, 'Ready');
  const delayed = (status: Status, defaultMs = 0): Stage => ({ status, delayMs: delayOf(pod) ?? defaultMs });
  const fail = testAnnotation(pod, 'fail');
  if (fail === undefined) {
    if (!isOfJob(pod)) return isReady ? undefined : delayed(ready);
    return isReady ? delayed(completed) : { status: ready, delayMs: 0 };
  }
  if (fail === 'crash-later' && phase === 'Pending') return { status: ready, delayMs: 0 };
  const mark = markOf(pod.status);
  const step = STEPS.filter((one) => one.fail === fail && one.restartPolicy === pod.spec.restartPolicy).find(
    ({ marks, first }) =>
      first === undefined ? marks.includes(mark) : !marks.includes(mark) && (isReady || !first.needsReady),
  );
  if (step === undefined) return undefined;
  const status = replayed(step.status);
  return step.first === undefined ? { status, delayMs: 0 } : delayed(status, step.first.delayMs);
}

function delayOf(pod: Pod): number | undefined {
  return parseDuration(testAnnotation(pod, 'delay') ?? '');
}

function isOfJob({ metadata }: Pod): boolean {
  return (metadata.ownerReferences ?? []).some(({ kind }) => kind === 'Job');
}
