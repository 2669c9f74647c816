import { parseDuration } from '../../../api/duration.ts';
import { isTrue } from '../../controlplane/conditions.ts';
import { type Pod, testAnnotation } from './pod.ts';
import { completed, crashing, failed, ready, type Status, unready, withoutImage } from './statuses.ts';

/** The next status of a pod, and the time until it gets it. */
export interface Stage {
  status: Status;
  delayMs: number;
}

const CRASH_LATER_MS = 1_000;

/**
 * Decides as the selectors in test/controlplane/stages do.
 * @returns undefined if the pod stays as it is
 */
export function nextStage(pod: Pod): Stage | undefined {
  const { phase } = pod.status;
  if (phase !== 'Pending' && phase !== 'Running') return undefined;
  const isPending = phase === 'Pending';
  const isReady = isTrue(pod, 'Ready');
  const delayed = (status: Status, defaultMs = 0): Stage => ({ status, delayMs: delayOf(pod) ?? defaultMs });
  const crash = (defaultMs = 0): Stage | undefined =>
    waitsIn(pod, 'CrashLoopBackOff') ? undefined : delayed(crashing, defaultMs);

  switch (testAnnotation(pod, 'fail')) {
    case undefined:
      if (!isOfJob(pod)) return isReady ? undefined : delayed(ready);
      return isReady ? delayed(completed) : { status: ready, delayMs: 0 };
    case 'crash':
      return crash();
    case 'crash-later':
      if (isReady) return crash(CRASH_LATER_MS);
      return isPending ? { status: ready, delayMs: 0 } : undefined;
    case 'exit':
      // A ReplicaSet would replace failed pods endlessly.
      return (pod.spec.restartPolicy ?? 'Always') === 'Always' ? crash() : delayed(failed);
    case 'image-pull':
      return isPending && !waitsIn(pod, 'ImagePullBackOff') ? delayed(withoutImage) : undefined;
    case 'unready':
      return isPending || isReady ? delayed(unready) : undefined;
    default:
      // The pod stays Pending, so that a typo is noticed.
      return undefined;
  }
}

function delayOf(pod: Pod): number | undefined {
  return parseDuration(testAnnotation(pod, 'delay') ?? '');
}

function isOfJob({ metadata }: Pod): boolean {
  return (metadata.ownerReferences ?? []).some(({ kind }) => kind === 'Job');
}

function waitsIn({ status }: Pod, reason: string): boolean {
  return (status.containerStatuses ?? []).some(({ state }) => state?.waiting?.reason === reason);
}
