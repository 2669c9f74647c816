// Finds the revisions that a rollback or a revert takes back (docs/reference/promotion.md, "Rollbacks and reverts").
//
// Example: commits 1, 2 and 3 have passed, each with another version. A user pins the version of commit 1, or pushes a commit that renders
// that version again. Either withdraws the commits 2 and 3, so that no later stage starts them.
import { MAX_REVISIONS } from '../../api/limits.ts';
import type { Release, RevisionEntry } from '../../api/release.ts';
import { hasVersionPassed, wasReverted } from '../../api/version.ts';
import { hasReachedCluster, lacksVerdict } from './seen.ts';

/** A render, with the input of its chart if it has one. */
export type Version = Pick<RevisionEntry, 'renderRef' | 'chartInput'>;

/** The same input can give a chart another render, since its revision counts up, and an upgrade has other hooks than an install. */
export function isSameVersion(one: Version, other: Version): boolean {
  const [own, theirs] = [one, other].map(({ chartInput, renderRef }) => chartInput ?? renderRef);
  return own !== undefined && own === theirs;
}

/** Whether the version has passed on this Release, as this render or as another one of the same chart and values, and was not reverted. */
export function hasPassedBefore(release: Release, version: Version): boolean {
  const same = (release.status?.revisions ?? []).filter((entry) => isSameVersion(entry, version));
  const hasPassed = [version, ...same].some(({ renderRef }) => hasVersionPassed(release, renderRef));
  return hasPassed && !wasReverted(release, version.renderRef, version.chartInput);
}

/** The revisions that were taken after the pinned render. A render that the list does not know is older than all of them. */
export function takenAfterPin(
  entries: readonly RevisionEntry[],
  pinned: { renderRef: string; revision: string },
): RevisionEntry[] {
  const byRender = entries.findIndex(({ renderRef }) => renderRef === pinned.renderRef);
  // After a change of the spec, an entry names only the later render of its revision.
  const index = byRender >= 0 ? byRender : entries.findIndex(({ revision }) => revision === pinned.revision);
  return index < 0 ? [...entries] : entries.slice(0, index);
}

/** The revisions that a new one takes back by returning to an earlier version that has passed; none if it is no revert. */
export function revertedBy(release: Release, version: Version): RevisionEntry[] {
  const { revisions = [] } = release.status ?? {};
  const begun = revisions.filter(hasReachedCluster);
  const [newest] = begun;
  if (newest === undefined || isSameVersion(newest, version)) return [];

  const earlier = begun.find((entry) => isSameVersion(entry, version) && !lacksVerdict(entry));
  // A commit that brings a withdrawn version back is a new try, and must not withdraw the revert before it.
  if (earlier !== undefined)
    return earlier.state === 'Withdrawn' ? [] : begun.slice(0, begun.indexOf(earlier));
  // Commits to other folders may have pushed that version out of the list.
  return revisions.length >= MAX_REVISIONS && hasVersionPassed(release, version.renderRef) ? begun : [];
}
