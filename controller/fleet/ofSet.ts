import type { Fleet } from '../../api/fleet/fleet.ts';
import type { Release } from '../../api/release.ts';
import type { Blocker } from '../../engine/fleet/state/input.ts';
import { isOfSet } from '../../engine/revisions/revision.ts';
import { type SetView, type Stored, viewOf } from '../../engine/sets/members.ts';
import type { MemberSource } from './source.ts';

export interface SetsOfFleets {
  storedFor: (fleet: Fleet) => Promise<Stored | 'no set' | 'not yet'>;
  fleetChanged: (key: string) => void;
}

/** What the Fleet of a ReleaseSet needs to know of it; undefined for any other Fleet. */
export async function setViewOf(
  fleet: Fleet,
  source: MemberSource,
  sets: SetsOfFleets,
): Promise<SetView | Blocker | 'not yet' | undefined> {
  const { releaseSet } = fleet.spec.members;
  if (releaseSet === undefined) return undefined;
  const missing = (what: string): Blocker => ({
    reason: 'RevisionMissing',
    message: `ReleaseSet ${releaseSet} ${what}`,
    isBlocking: true,
  });
  const stored = await sets.storedFor(fleet);
  if (stored === 'not yet') return stored;
  if (stored === 'no set') return missing('does not exist: delete this Fleet');
  const own = source
    .list()
    .filter((one) => one.metadata.namespace === fleet.metadata.namespace && isOfSet(one, releaseSet));
  const version = fleet.status?.version ?? fleet.spec.version ?? '';
  return (
    viewOf(fleet, new Map(own.map((one) => [one.metadata.name, one as Release])), stored) ??
    missing(`has not stored revision ${version}: see kubectl convoy set why ${releaseSet}`)
  );
}
