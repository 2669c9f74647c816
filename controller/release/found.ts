import type { Progress } from '../../engine/status/progress.ts';
import type { Halt } from '../base/halt.ts';
import type { StoppedAt } from '../waves/applyWaves.ts';

/** What a reconcile has found: the progress for its status, and when the next reconcile is due. */
export interface Found extends Progress {
  stop?: Halt;
  /** Where the apply ended early. */
  stoppedAt?: StoppedAt;
  /** When to reconcile again even if no watch reports a change, milliseconds since the epoch. */
  lookAt?: number;
  /** When to write the part of the inventory that is not written yet, milliseconds since the epoch. */
  writeAt?: number | undefined;
  /** Objects that differ from the applied render and stay so until a sync request (manual mode). */
  drifted?: number;
  /** The render is small, so that many such Releases can be reconciled at once. */
  isLight?: boolean;
}

/** The earliest of the times. */
export function earlier(...times: readonly (number | undefined)[]): { lookAt?: number } {
  const next = Math.min(...times.map((at) => at ?? Infinity));
  return next === Infinity ? {} : { lookAt: next };
}
