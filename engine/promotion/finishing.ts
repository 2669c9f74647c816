// Whether a Release keeps the revision that it has taken although a newer one may start (docs/reference/promotion.md, "The rules").
//
// Example: commit 2 runs its migration when commit 3 arrives. If the window closed before the migration has ended, commit 3 could not start,
// and would leave commit 2 halfway. So a Release with windows keeps commit 2 until its first wave has begun.
import type { Release, ReleaseStatus } from '../../api/release.ts';
import { hasRolloutFailed, isWantedVersion, wantedFailure } from '../../api/version.ts';
import { isRunning } from '../hooks/running.ts';
import { policyOf } from '../objects/policy.ts';
import { hasSignals } from '../signals/timing.ts';
import { takenRevision } from './seen.ts';
import type { SyncRequest } from '../../api/syncRequest.ts';

/** What surrounds a Release. */
export interface Surroundings {
  hasEarlierStage: boolean;
  hasLaterStage: boolean;
  /** A policy with windows selects it. That only has to be known while `isHalfway`. */
  hasWindows: boolean;
}

export function mustFinish(
  release: Release,
  { hasEarlierStage, hasLaterStage, hasWindows }: Surroundings,
): boolean {
  const { spec, status } = release;
  if (isStartingBypass(release) || (hasWindows && isHalfway(release))) return true;
  if (policyOf(release).isManual) return (hasEarlierStage || hasLaterStage) && isApplyingApproval(release);
  return (hasLaterStage || hasSignals(spec)) && takenRevision(status)?.state === 'Checking';
}

/** A newer revision would end the request of a hotfix that waits for a dependency or a hook. */
export function isStartingBypass({ status }: Release): boolean {
  return isBeforeWaves(status) && status?.attempt?.isBypassing === true;
}

/** Whether a preSync hook has started, and no objects have followed. A revert that has replaced the version of that hook waits for its end. */
export function isHalfway(release: Release): boolean {
  return hasOnlyBegunHooks(release) || waitsForReplacedHook(release);
}

function waitsForReplacedHook({ status }: Release): boolean {
  const { hookSync, hooks = [] } = status ?? {};
  const isMigrating = hooks.some((hook) => hook.phase === 'preSync' && isRunning(hook));
  return isMigrating && !isWantedVersion(status, hookSync?.renderRef);
}

/** Whether a preSync hook of the wanted version has started, and none of its objects is sent yet. */
export function hasOnlyBegunHooks({ status }: Release): boolean {
  const { hookSync, hooks = [] } = status ?? {};
  const hasBegun =
    isWantedVersion(status, hookSync?.renderRef) && hooks.some(({ startedAt }) => startedAt !== undefined);
  return hasBegun && isBeforeWaves(status);
}

/** Whether the windows of a Release are open; `None` if no policy gives it any. */
export type Windows = 'None' | 'Open' | 'Closed';

/**
 * Whether a sync request is only taken when the hook of the wanted version has ended. It would start that version over or replace it, and
 * a closed window could then stop both. A bypass, and a forced sync in an open window, start their version at once.
 */
export function waitsForHook(release: Release, { bypass, force }: SyncRequest, windows: Windows): boolean {
  const isAtHook =
    hasOnlyBegunHooks(release) && release.status?.hooks?.some(({ state }) => state === 'Running') === true;
  const startsAtOnce = bypass !== undefined || (force && windows === 'Open');
  return isAtHook && windows !== 'None' && !startsAtOnce;
}

function isBeforeWaves(status: ReleaseStatus | undefined): boolean {
  const attempt = status?.attempt;
  return attempt?.kind === 'Sync' && attempt.waves === undefined && wantedFailure(status) === undefined;
}

/** In manual mode, a newer revision is offered only when the approved one is applied or has failed. It would end the request halfway. */
function isApplyingApproval({ status = {} }: Release): boolean {
  const hasFailed =
    wantedFailure(status) !== undefined ||
    hasRolloutFailed(status.rollout) ||
    (status.health?.degraded ?? 0) > 0;
  return status.attempt?.request !== undefined && !hasFailed;
}
