import type { Fleet } from '../../api/fleet/fleet.ts';
import type { Obstacle } from '../../engine/fleet/state/situation.ts';
import { type Affected, affectedBy, provenBy, type Revisions, wantedBy } from '../../engine/sets/members.ts';
import { isOfSet } from '../../engine/revisions/revision.ts';
import type { MemberSource } from './source.ts';

interface Stored {
  revisions: Revisions;
  /** The versions of all stored revisions. */
  stored: readonly string[];
}

export interface SetsOfFleets {
  /** @returns undefined if the set does not exist */
  revisionsFor: (fleet: Fleet) => Promise<Stored | undefined>;
}

/** What the Fleet of a ReleaseSet needs to know of it; undefined for any other Fleet. */
export async function setViewOf(
  fleet: Fleet,
  source: MemberSource,
  sets: SetsOfFleets,
): Promise<(Stored & { affected: Affected }) | Obstacle | undefined> {
  const { releaseSet } = fleet.spec.members;
  if (releaseSet === undefined) return undefined;
  const found = await sets.revisionsFor(fleet);
  // If the wanted revision is lost, the one that the set has declared since replaces it.
  const declared =
    fleet.spec.version === (fleet.status?.hold?.declared ?? fleet.status?.version)
      ? undefined
      : fleet.spec.version;
  const wanted = found?.revisions.get(wantedBy(fleet)) ?? found?.revisions.get(declared ?? '');
  if (found === undefined || wanted === undefined) {
    const what =
      found === undefined
        ? 'does not exist: delete this Fleet'
        : `has not stored revision ${wantedBy(fleet)}: see kubectl convoy set why ${releaseSet}`;
    return { reason: 'RevisionMissing', message: `ReleaseSet ${releaseSet} ${what}`, isBlocking: true };
  }
  const own = source
    .list()
    .filter((one) => one.metadata.namespace === fleet.metadata.namespace && isOfSet(one, releaseSet));
  return { ...found, affected: affectedBy(wanted, own, provenBy(fleet, found.revisions)) };
}
