import type { Progress } from '../../../engine/status/progress.ts';
import type { ReconcileError } from '../../base/reconcileError.ts';
import { toReconcileError } from '../../base/toReconcileError.ts';
import type { CurrentRender } from '../../run/run.ts';
import type { StoppedAt } from '../../waves/applyWaves.ts';

/** What any step can return besides its own findings. Times are in milliseconds since the epoch. */
export interface Ending {
  /** Why the reconcile ends early. */
  stop?: ReconcileError | undefined;
  /** When to reconcile again even if no watch reports a change. */
  requeueAt?: number | undefined;
}

/**
 * The findings of all steps together: those for the status (Progress), and those that only the controller needs.
 * A step returns only the few fields that are its own.
 */
export interface StatusPatch extends Omit<Progress, 'stop'>, Ending, OfRender, OfWaves, OfObjects {}

interface OfRender {
  /** The render is small, so that many such Releases can be reconciled at once. */
  isLight?: boolean;
}

interface OfWaves {
  /** Where the apply ended early. */
  stoppedAt?: StoppedAt;
  /** The inventory, whose changes of health are written with the checkpoint at the end of the reconcile. */
  records?: Pick<CurrentRender, 'store' | 'inventory'>;
  /** When to write the part of the inventory that is not written yet. */
  writeAt?: number | undefined;
}

interface OfObjects {
  /** Objects that differ from the applied render and stay so until a sync request (manual mode). */
  drifted?: number;
}

/** The result of a step: these fields of the status, and how it has ended. */
export type StepResult<Field extends keyof StatusPatch> = Pick<StatusPatch, Field> & Ending;

/** Joins the results of two steps. The later one wins, but the earliest requeue and the last stop stay. */
export function merged<A extends StatusPatch, B extends StatusPatch>(earlier: A, later: B): A & B {
  const requeueAt = earliest(earlier.requeueAt, later.requeueAt);
  return { ...earlier, ...later, stop: later.stop ?? earlier.stop, requeueAt };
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
