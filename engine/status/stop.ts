import type { AppliedReason, FailureStage, ReadyReason } from '../../api/conditions.ts';
import type { ClosedWindow } from '../../api/releasePolicy.ts';

/**
 * How a reconcile that stopped early continues:
 * - `change`: only after a change of the Release, its source or the cluster
 * - `retry`: with back-off, since it may succeed without any change
 * - `event`: as soon as a watch reports what it waits for
 */
export type Resume = 'change' | 'retry' | 'event';

/** Why a reconcile stopped before everything was done. */
export interface Stop {
  reason: AppliedReason | ReadyReason;
  message: string;
  /** The sentence with which Ready begins; undefined if the reason says enough. */
  summary?: string | undefined;
  /** The step that failed; undefined if the reconcile only waits. */
  stage: FailureStage | undefined;
  /** The message for `lastAttempted.failure`, which never contains the number of a wave. */
  failure: string;
  resume: Resume;
  /** UIDs of the objects of other Releases that it waits for. */
  awaited?: readonly string[] | undefined;
  /** The policy that it waits for. */
  window?: ClosedWindow | undefined;
  /** It may not read its source. */
  lacksRights?: boolean;
  /** Applied becomes False whatever the reason. */
  isNotApplied: boolean;
}
