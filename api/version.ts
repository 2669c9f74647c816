// The one model of the versions of a Release: which phase a version is in, and which version has which role. It is computed from the
// status (docs/development/design.md, "The phases of a version"). The linter keeps other code from reading those fields itself.
//
// Example: v1 has passed, v2 is applied but not healthy yet, and the dry run of v3 has failed. Then v3 is the *wanted* version, v2 is the
// *applied* one, and v1 is the *fallback*. v3 is Pending and v1 is Superseded. v2 is Verifying, and it is *stranded*: its rollout goes on
// although the source has moved on.
import { isHealthOff } from './command.ts';
import type {
  Attempt,
  Failure,
  LastAttempted,
  Release,
  ReleaseStatus,
  RenderRecord,
  RevisionEntry,
  Stranded,
  Unfinished,
} from './release.ts';

/** How far the latest try of a version has come. */
export type Phase =
  /** It is wanted, but none of its waves has begun. */
  | 'Pending'
  /** Some of its waves are sent, and the rest are to follow. */
  | 'Applying'
  /** All of its objects are applied, but it has not passed yet. */
  | 'Verifying'
  /** It has passed, but still fails if its pods keep crashing until its deadline. */
  | 'Baking'
  | 'Succeeded'
  /** Its rollout has failed, and its objects are still on the cluster. It can still pass, or be rolled back. */
  | 'Failed'
  | 'RollingBack'
  | 'RolledBack'
  /** Another version has taken its place. */
  | 'Superseded';

const IN_FLIGHT: ReadonlySet<Phase> = new Set(['Applying', 'Verifying', 'Baking', 'Failed', 'RollingBack']);

/** Whether a version in this phase has changed the cluster, and the controller still has to decide about it. */
export function isInFlight(phase: Phase): boolean {
  return IN_FLIGHT.has(phase);
}

export function phaseOf(release: Release, renderRef: string): Phase {
  const { spec, status = {} } = release;
  const { attempt, rolloutState } = recordsFor(status, renderRef);
  // With a pin, a user has chosen what runs.
  const mayRollBack = spec.pin === undefined && rolloutState !== undefined;
  if (mayRollBack && attempt?.kind === 'Rollback') return 'RollingBack';

  const progress = progressOnCluster(release, renderRef, attempt);
  switch (progress) {
    case 'Applying':
    case 'Verifying':
    case 'Baking':
      return rolloutState === 'Failed' ? 'Failed' : progress;
    case 'Succeeded':
      return 'Succeeded';
    case 'NotApplied':
      if (mayRollBack && rolloutState === 'RolledBack') return 'RolledBack';
      return isWantedVersion(status, renderRef) ? 'Pending' : 'Superseded';
  }
}

/** A stranded version has an attempt and a rollout of its own. */
function recordsFor(
  { stranded, attempt, rollout }: ReleaseStatus,
  renderRef: string,
): { attempt: Attempt | undefined; rolloutState: Stranded['state'] | undefined } {
  if (stranded?.renderRef === renderRef) return { attempt: stranded.attempt, rolloutState: stranded.state };
  return { attempt, rolloutState: rollout?.renderRef === renderRef ? rollout.state : undefined };
}

function progressOnCluster(
  release: Release,
  renderRef: string,
  attempt: Attempt | undefined,
): 'NotApplied' | 'Applying' | 'Verifying' | 'Baking' | 'Succeeded' {
  if (attempt?.renderRef === renderRef && attempt.waves !== undefined) return 'Applying';
  if (!isAppliedVersion(release.status, renderRef)) return 'NotApplied';
  if (!isLastPassed(release, renderRef)) return 'Verifying';
  return release.status?.probation?.renderRef === renderRef ? 'Baking' : 'Succeeded';
}

/** The version that the source or the pin gave last. It has no `renderRef` if there has never been a render. */
export function wantedVersion(status: ReleaseStatus | undefined): LastAttempted | undefined {
  return status?.lastAttempted;
}

export function isWantedVersion(status: ReleaseStatus | undefined, renderRef: string | undefined): boolean {
  return wantedVersion(status)?.renderRef === renderRef;
}

/** Why the last reconcile has failed to fetch, render or apply the wanted version. */
export function wantedFailure(status: ReleaseStatus | undefined): Failure | undefined {
  return wantedVersion(status)?.failure;
}

/** The version that runs: the last one whose objects were all applied, whether or not it is healthy. */
export function appliedVersion(status: ReleaseStatus | undefined): RenderRecord | undefined {
  return status?.lastSuccessful;
}

export function isAppliedVersion(status: ReleaseStatus | undefined, renderRef: string | undefined): boolean {
  return appliedVersion(status)?.renderRef === renderRef;
}

export function hasAppliedVersion(status: ReleaseStatus | undefined): boolean {
  return appliedVersion(status) !== undefined;
}

export function runsWantedVersion(status: ReleaseStatus | undefined): boolean {
  return isAppliedVersion(status, wantedVersion(status)?.renderRef);
}

/**
 * The version to go back to in an automatic rollback. That is the last version that has passed. With `healthAssessment.wait: false`, it
 * is the last version that has reached the cluster, so ask `hasVersionPassed` for a proof of health.
 */
export function fallbackVersion(status: ReleaseStatus | undefined): RenderRecord | undefined {
  return status?.lastHealthy;
}

/** Whether a rollback from this version has another one to go back to. */
export function hasFallbackFrom(status: ReleaseStatus | undefined, renderRef: string | undefined): boolean {
  const fallback = fallbackVersion(status);
  return fallback !== undefined && fallback.renderRef !== renderRef;
}

/** The version that was in flight when the source moved on to a version that cannot start yet. */
export function strandedVersion(status: ReleaseStatus | undefined): Stranded | undefined {
  return status?.stranded;
}

/** The versions that have reached the cluster, and then failed or were replaced before they passed; newest first. */
export function unfinishedVersions(status: ReleaseStatus | undefined): readonly Unfinished[] {
  return status?.unfinished ?? [];
}

/** Whether the pods of the version have kept crashing while it was baking. */
export function hasCrashed(status: ReleaseStatus | undefined, renderRef: string | undefined): boolean {
  const probation = status?.probation;
  return probation?.hasFailed === true && probation.renderRef === renderRef;
}

/** Whether the version has become healthy and passed its postSync hooks at one of its tries, and no crash has taken that back. */
export function hasVersionPassed(release: Release, renderRef: string | undefined): boolean {
  const { history = [], lastHealthy, lastSuccessful } = release.status ?? {};
  const entries = history.filter((entry) => entry.renderRef === renderRef);
  if (entries.length > 0) return entries.some(({ unproven }) => unproven !== true);

  // Without an entry in the history, only the fallback can have passed.
  if (lastHealthy === undefined || lastHealthy.renderRef !== renderRef || isHealthOff(release)) return false;
  const [newest] = history;
  if (newest === undefined) return lastSuccessful !== undefined;
  // Later versions have pushed it out of the history. If it is newer than all of them, it was never applied completely.
  return newest.appliedAt >= lastHealthy.at;
}

/**
 * Whether a commit has reverted the version, which has not passed again since. If it comes again, it is a new try. A pin does not count:
 * its end is a decision of a person.
 * @param chartInput the same input can give a chart another render
 */
export function wasReverted(
  { status }: Release,
  renderRef: string | undefined,
  chartInput?: string,
): boolean {
  const { revisions = [] } = status ?? {};
  const versionOf = (entry: RevisionEntry): string | undefined => entry.chartInput ?? entry.renderRef;
  const index = revisions.findIndex(
    (entry) =>
      (entry.renderRef === renderRef || (chartInput !== undefined && entry.chartInput === chartInput)) &&
      entry.state !== 'Pending' &&
      entry.state !== 'Checking',
  );
  const judged = revisions[index];
  if (judged?.state !== 'Withdrawn') return false;
  // The list has the newest revision first. A revert is a later one with the version of an earlier one.
  const earlier = new Set(revisions.slice(index + 1).map(versionOf));
  return revisions
    .slice(0, index)
    .map(versionOf)
    .some((later) => later !== undefined && later !== versionOf(judged) && earlier.has(later));
}

/** Whether the version has passed, and no other version has become the fallback since. */
export function isLastPassed(release: Release, renderRef: string | undefined): boolean {
  return fallbackVersion(release.status)?.renderRef === renderRef && hasVersionPassed(release, renderRef);
}

/** The last version that has passed; undefined if none is known. */
export function lastPassed(release: Release): RenderRecord | undefined {
  const fallback = fallbackVersion(release.status);
  if (fallback === undefined || hasVersionPassed(release, fallback.renderRef)) return fallback;
  const entry = release.status?.history?.find(({ unproven }) => unproven !== true);
  return entry && { renderRef: entry.renderRef, revision: entry.revision, at: entry.appliedAt };
}

/** Whether a rollout has failed, with or without a rollback. */
export function hasRolloutFailed(rollout: { state: string } | undefined): boolean {
  return rollout?.state === 'Failed' || rollout?.state === 'RolledBack';
}

/** Whether a user has removed the pin since the last reconcile. The render of the source then counts as new, even if it is the same. */
export function isUnpinned({ spec, status }: Release): boolean {
  return status?.pin !== undefined && spec.pin === undefined;
}
