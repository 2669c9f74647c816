// Whether a Release prunes at all (docs/reference/deletion.md, "Prune and deletion").
//
// Example: an object leaves the source while `prune.orphaned` is false. Months later, a user removes that setting. The object still stays,
// since nobody has looked at it. Only `release prune`, or an explicit `orphaned: true`, deletes it.
import { hasAppliedVersion, wantedVersion } from '../../api/version.ts';
import { policyOf } from '../objects/policy.ts';
import { isConfirmed } from './confirmation.ts';
import type { PruneCandidate, Snapshot } from './snapshot.ts';

/** Whether the object stays because pruning is off, or was off when the object left the source. */
export function isUnpruned(entry: PruneCandidate, release: Snapshot['release']): boolean {
  if (isConfirmed(entry, release)) return false;
  const hasLeftWhileOff = entry.leaving?.wait?.for === 'Pruning';
  if (release.metadata.deletionTimestamp !== undefined) return hasLeftWhileOff;
  return !prunesAlready(release) || (hasLeftWhileOff && !policyOf(release).prunesEarlier);
}

/** Whether the Release prunes now. For a Release of an earlier Convoy, the default holds only from `status.knownSince` on. */
export function prunesAlready(release: Pick<Snapshot['release'], 'spec' | 'status'>): boolean {
  const { prunes, prunesEarlier } = policyOf(release);
  const { status } = release;
  const hasRendered = hasAppliedVersion(status) || wantedVersion(status)?.renderRef !== undefined;
  const isOfEarlierConvoy = hasRendered && status?.knownSince === undefined;
  return prunesEarlier || (prunes && !isOfEarlierConvoy);
}
