// Whether a Release keeps the revision that it has taken although a newer one may start (docs/reference/promotion.md, "The rules").
//
// Example: commit 2 runs its migration when the window closes, and commit 3 arrives. Commit 3 could not start, and would leave commit 2
// halfway. So the Release keeps commit 2 until its first wave has begun.
import type { Release, ReleaseStatus } from '../../api/release.ts';
import { hasRolloutFailed, isWantedVersion, wantedFailure } from '../../api/version.ts';
import { policyOf } from '../objects/policy.ts';
import { hasSignals } from '../signals/timing.ts';
import { takenRevision } from './seen.ts';

/** What surrounds a Release. */
export interface Surroundings {
  hasEarlierStage: boolean;
  hasLaterStage: boolean;
  /** It only has to be known while `hasOnlyBegunHooks`. */
  isWindowClosed: boolean;
}

export function mustFinish(
  release: Release,
  { hasEarlierStage, hasLaterStage, isWindowClosed }: Surroundings,
): boolean {
  const { spec, status } = release;
  if (isStartingBypass(release) || (isWindowClosed && hasOnlyBegunHooks(release))) return true;
  if (policyOf(release).isManual) return (hasEarlierStage || hasLaterStage) && isApplyingApproval(release);
  return (hasLaterStage || hasSignals(spec)) && takenRevision(status)?.state === 'Checking';
}

/** A newer revision would end the request of a hotfix that waits for a dependency or a hook. */
export function isStartingBypass({ status }: Release): boolean {
  return isBeforeWaves(status) && status?.attempt?.isBypassing === true;
}

/** Whether a preSync hook of the wanted version has started, and none of its objects is sent yet. */
export function hasOnlyBegunHooks({ status }: Release): boolean {
  const { hookSync, hooks = [] } = status ?? {};
  const hasBegun =
    isWantedVersion(status, hookSync?.renderRef) && hooks.some(({ startedAt }) => startedAt !== undefined);
  return hasBegun && isBeforeWaves(status);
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
