// `update-policy: Recreate` deletes an object, so it must not pass a grace or a confirmation (docs/reference/deletion.md, "The grace").
import { keyOf, type KubeObject } from '../../api/object.ts';
import { isBuiltInGroup } from '../../engine/objects/builtIn.ts';
import { CLAIM } from '../../engine/plan/successors.ts';
import { needsConfirmation } from '../../engine/prune/confirmation.ts';
import { graceMsOf } from '../../engine/prune/grace.ts';
import type { TargetCluster } from '../cluster/cluster.ts';
import { Lineage } from '../live/lineage.ts';
import type { Applier } from '../object/object.ts';
import { withData } from './data.ts';
import { Nearby } from './nearby.ts';

/** @returns the setting that protects the data of a live object; undefined if none does */
export async function guardOf(
  { cluster, release, home, signal }: Applier & { cluster: TargetCluster; signal: AbortSignal },
  live: KubeObject,
): Promise<string | undefined> {
  const key = { ...keyOf(live), uid: live.metadata.uid };
  const [stored] = await withData(new Nearby(cluster, signal), [key]);
  // A custom resource may be a database in the cloud, which only its listed kind shows.
  const isListed = needsConfirmation(key, release) && (stored !== undefined || !isBuiltInGroup(key.group));
  if (isListed || (stored?.takesClaim === true && needsConfirmation(CLAIM, release)))
    return 'spec.syncPolicy.prune.confirm';
  if (stored === undefined) return undefined;
  if (graceMsOf(release) > 0) return 'spec.syncPolicy.prune.grace';
  const inheritedMs = (await new Lineage(home).lineOf(release)).reduceRight(
    (ms, { parent }) => (parent.kind === 'Release' ? graceMsOf(parent, ms) : ms),
    0,
  );
  return graceMsOf(release, inheritedMs) > 0 ? 'the grace of a parent Release' : undefined;
}
