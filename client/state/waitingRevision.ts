// Names the revision that a Release is to start next, for lists.
import type { Release } from '../../api/release.ts';
import { runsWantedVersion, wantedVersion } from '../../api/version.ts';
import { readinessOf } from './readiness.ts';
import { hasOwnRevisions } from '../../engine/source/place.ts';

export interface WaitingRevision {
  revision: string;
  why: string;
  needsApproval: boolean;
}

/** A revision that only lacks an approval or a dependency comes before the head of the source. @returns undefined if none waits */
export function waitingRevisionOf(release: Release): WaitingRevision | undefined {
  const { status } = release;
  const { reason } = readinessOf(release);
  const { revision: wanted } = wantedVersion(status) ?? {};
  const isNewVersion =
    wanted !== undefined && !runsWantedVersion(status) && hasOwnRevisions(release.spec.source);
  if (isNewVersion && reason === 'WaitingForSync')
    return { revision: wanted, why: 'it needs a sync request', needsApproval: true };
  if (isNewVersion && reason === 'WaitingForDependency')
    return { revision: wanted, why: 'a dependency is not ready', needsApproval: false };
  const next = status?.nextRevision;
  return next && { revision: next.revision, why: next.why, needsApproval: false };
}
