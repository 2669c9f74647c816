import type { FleetRolloutStatus } from '../../../api/fleet/rollout.ts';

export type Clock = NonNullable<FleetRolloutStatus['clock']>;

/** A controller that was away for longer does not know what happened meanwhile. */
const MAX_STEP_MS = 10_000;
const SECOND_MS = 1000;

/** Time since the last tick, as far as it counts. */
export function stepMs(elapsedMs: number): number {
  return Math.min(Math.max(elapsedMs, 0), MAX_STEP_MS);
}

/**
 * The clock of a rollout some time after it was stored. It counts the seconds that the rollout was running under a live controller, so
 * that neither a pause nor a changed system time ends a soak or breaks a deadline.
 */
export function later(clock: Clock | undefined, ms: number): Clock {
  return { ...clock, now: Math.round((clock?.now ?? 0) * SECOND_MS + ms) / SECOND_MS };
}

/** Time since a reading. */
export function sinceMs({ now }: Clock, reading: number | undefined): number {
  return reading === undefined ? 0 : (now - reading) * SECOND_MS;
}
