// Says when the next reconcile of a Release is due, if no watch wakes it earlier.
//
// Example: a reconcile waits at a gate, and its rollout has 4 minutes left. It is requeued at that deadline. One that has failed is retried
// with back-off instead.
import { parseDuration } from '../../../api/duration.ts';
import { DEFAULTS } from '../../../api/limits.ts';
import type { Release } from '../../../api/release.ts';
import type { Requeue } from '../../base/loop.ts';
import { type StatusPatch, earliest } from './statusPatch.ts';

/** When the next reconcile of the Release is due. */
export interface Result extends Requeue {
  retry: boolean;
  /** The render is small, so that many such Releases can be reconciled at once; undefined if this reconcile has not seen it. */
  isLight?: boolean | undefined;
  /** The Release as it was last read or written: the watch may lag behind. */
  release?: Release;
}

/** Retry interval for an API server that does not answer, in milliseconds. */
export const UNANSWERED_MS = 5_000;

/** No watch sees a right that is granted, and the user who has granted it is waiting (ms). */
const DENIED_MS = 30_000;

/** The result of a reconcile. Whatever it waits for, an open rollout is checked in time, and the inventory written. */
export function resultOf(
  release: Release,
  { stop, requeueAt, writeAt, isLight }: StatusPatch,
  now: number,
): Result {
  const retry = stop?.resume === 'retry';
  const at = earliest(
    requeueAt,
    writeAt,
    stop?.isUnanswered === true ? now + UNANSWERED_MS : undefined,
    retry && stop.reason === 'AccessDenied' ? now + DENIED_MS : undefined,
    // A retry comes after its back-off, so it needs neither the time of its stop nor the interval.
    ...(retry ? [] : [stop?.dueAt, now + intervalMs(release)]),
  );
  const requeueAfterMs = at === undefined ? undefined : Math.max(0, at - now);
  return { retry, retryAfterMs: stop?.retryAfterMs, requeueAfterMs, isLight };
}

export function intervalMs({ spec }: { spec: { interval?: string } }): number {
  return parseDuration(spec.interval ?? DEFAULTS.interval) ?? 600_000;
}
