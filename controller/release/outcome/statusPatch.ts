// What the steps of a reconcile return, and how their results are joined. finish.ts makes the next status from the joined patch.
//
// Example: the waves return `{ waves, stop }` because a gate is closed, and the decision returns `{ rollout, requeueAt }`. `merged` gives
// one patch with all four. A step that wants to leave a field alone, or to remove it, says KEEP or CLEAR (engine/status/update.ts).
import type { Progress } from '../../../engine/status/progress.ts';
import type { ReconcileError } from '../../base/reconcileError.ts';
import { toReconcileError } from '../../base/toReconcileError.ts';
import type { CurrentRender } from '../../run/run.ts';
import type { StoppedAt } from '../../waves/applyWaves.ts';
import { KEEP } from '../../../engine/status/update.ts';

/** What any step can return besides its own fields. Times are in milliseconds since the epoch. */
export interface Ending {
  /** Why the reconcile ends early. */
  stop?: ReconcileError | undefined;
  /** When to reconcile again even if no watch reports a change. */
  requeueAt?: number | undefined;
}

/** The results of all steps together: those for the status (Progress), and those that only the controller needs. */
export interface StatusPatch extends Omit<Progress, 'stop'>, Ending {
  /** The render is small, so that many such Releases can be reconciled at once. */
  isLight?: boolean;
  /** Where the apply ended early. */
  stoppedAt?: StoppedAt;
  /** The inventory, whose changes of health are written with the checkpoint at the end of the reconcile. */
  records?: Pick<CurrentRender, 'store' | 'inventory'>;
  /** When to write the part of the inventory that is not written yet. */
  writeAt?: number | undefined;
  /** How many objects differ from the applied render, and stay so until a sync request (manual mode). */
  drifted?: number;
}

/** The result of a step: these fields of the patch, and how the step has ended. */
export type StepResult<Field extends keyof StatusPatch> = Pick<StatusPatch, Field> & Ending;

/** Joins the results of two steps. The later one wins unless it says KEEP. The earliest requeue and the last stop stay. */
export function merged<A extends StatusPatch, B extends StatusPatch>(earlier: A, later: B): A & B {
  const changes = Object.fromEntries(Object.entries(later).filter(([, value]) => value !== KEEP)) as B;
  const requeueAt = earliest(earlier.requeueAt, later.requeueAt);
  return { ...earlier, ...changes, stop: later.stop ?? earlier.stop, requeueAt };
}

export function earliest(...times: readonly (number | undefined)[]): number | undefined {
  const next = Math.min(...times.map((at) => at ?? Infinity));
  return next === Infinity ? undefined : next;
}

/** The result of a step that has thrown. @throws the error if it says nothing about the Release */
export function stopped(error: unknown, signal: AbortSignal): { stop: ReconcileError } {
  signal.throwIfAborted();
  return { stop: toReconcileError(error) };
}
