// Finds the revisions that a rollback or a revert takes back (docs/reference/promotion.md, "Rollbacks and reverts").
//
// Example: commits 1, 2 and 3 have passed, each with another version. A user pins the version of commit 1, or pushes a commit that renders
// that version again. Either withdraws the commits 2 and 3, so that no later stage starts them.
import { MAX_REVISIONS } from '../../api/limits.ts';
import type { Release, RevisionEntry } from '../../api/release.ts';
import { hasVersionPassed } from '../../api/version.ts';
import { hasReachedCluster, lacksVerdict } from './seen.ts';

/** A render, with the input of its chart if it has one. */
export interface Version {
  renderRef: string;
  chartInput: string | undefined;
}

/** The revisions that were taken after the pinned render. A render that the list does not know is older than all of them. */
export function takenAfterPin(entries: readonly RevisionEntry[], pinned: string): RevisionEntry[] {
  const index = entries.findIndex(({ renderRef }) => renderRef === pinned);
  return index < 0 ? [...entries] : entries.slice(0, index);
}

/** The revisions that a new one takes back by returning to an earlier version that has passed; none if it is no revert. */
export function revertedBy(release: Release, version: Version): RevisionEntry[] {
  const { revisions = [], chart } = release.status ?? {};
  // The same input can give a chart another render, since its revision counts up and an upgrade has other hooks than an install.
  const renderRef =
    chart?.renders.find(({ input }) => input === version.chartInput)?.renderRef ?? version.renderRef;
  const begun = revisions.filter(hasReachedCluster);
  if (begun[0]?.renderRef === renderRef) return [];

  const index = begun.findIndex((entry) => entry.renderRef === renderRef && !lacksVerdict(entry));
  if (index >= 0) return begun.slice(0, index);
  // Commits to other folders may have pushed that version out of the list.
  return revisions.length >= MAX_REVISIONS && hasVersionPassed(release, renderRef) ? begun : [];
}
