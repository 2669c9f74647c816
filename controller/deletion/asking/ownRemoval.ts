import { storeKey } from '../../../api/object.ts';
import { Lineage } from '../../../apply/live/lineage.ts';
import { graceMsOf } from '../../../engine/prune/grace.ts';
import { Families } from '../../../engine/prune/neighbors.ts';
import { type Link, removalsIn } from '../../../engine/prune/removal.ts';
import type { ReleaseRun } from '../../run/run.ts';
import { Reader } from './reader.ts';
import { policyOf } from '../../../engine/objects/policy.ts';

/** The parent or set that waits for the grace of the Release. A parent may not have got to its prune yet, so its source counts too. */
export async function ownRemoval(run: ReleaseRun): Promise<Link | undefined> {
  const { services, release } = run;
  const line = await new Lineage(services.home.client).lineOf(release);
  const recorded = removalsIn(line).find(({ isInGrace }) => isInGrace === true);
  const releases = [release, ...line.flatMap(({ parent }) => (parent.kind === 'Release' ? parent : []))];
  if (recorded !== undefined || graceMsOf(release, Math.max(...releases.map((one) => graceMsOf(one)))) === 0)
    return recorded;
  const reader = new Reader(run);
  const bySource = async ({ parent, child, ...link }: Link): Promise<Link> => {
    const wantedObjects =
      parent.kind === 'Release' && policyOf(parent).prunes
        ? await reader.wantedObjectsOf(parent).catch(reader.unlessNoAnswer)
        : undefined;
    const isListed = wantedObjects?.children.some(
      (one) => one.kind === 'Release' && storeKey(one) === storeKey(child),
    );
    return { ...link, parent, child, hasLeft: isListed === false };
  };
  try {
    return removalsIn(await Promise.all(line.map(bySource)))[0];
  } finally {
    reader.end();
  }
}

/** The commit that removes a Release may remove only a part of its files. Its own prune must then not be faster than its parent. */
export async function inheritedGraceMs(run: ReleaseRun): Promise<number | undefined> {
  const { services, release } = run;
  if (policyOf(release).graceMs !== undefined) return undefined;
  const graceMs = new Families(services.heirs.releases.list())
    .ancestorsOf(release)
    .reduceRight((inherited, one) => (one.kind === 'Release' ? graceMsOf(one, inherited) : inherited), 0);
  return graceMs > 0 && (await ownRemoval(run)) !== undefined ? graceMs : undefined;
}
