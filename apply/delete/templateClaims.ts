// Kubernetes makes the claims of `volumeClaimTemplates`, so no inventory lists them.
import type { InventoryEntry } from '../../api/inventory.ts';
import type { ObjectKey } from '../../api/object.ts';
import { isFromTemplates } from '../../engine/plan/successors.ts';
import { isCustom } from '../../engine/prune/data.ts';
import type { Claim } from '../../engine/prune/snapshot.ts';
import type { TargetCluster } from '../cluster/cluster.ts';
import type { Inventory } from '../stored/inventory.ts';
import { RelatedCache } from './relatedCache.ts';

/** The unlisted claims that Kubernetes would leave if the objects were deleted, each with its StatefulSet or with the owner of that. */
export async function claimsBehind(
  cluster: TargetCluster,
  { entries, inventory }: { entries: readonly InventoryEntry[]; inventory: Inventory },
  signal: AbortSignal,
): Promise<{ claim: ObjectKey; of: InventoryEntry }[]> {
  const related = new RelatedCache(cluster, signal);
  const found: { claim: ObjectKey; of: InventoryEntry }[] = [];
  for (const of of entries) {
    const { kind, namespace, uid = '' } = of;
    if (kind !== 'StatefulSet' && (!isCustom(of) || namespace === '')) continue;
    for (const { key, owners } of await templateClaimsOf(related, namespace, uid))
      if (owners.length === 0 && inventory.get(key) === undefined) found.push({ claim: key, of });
  }
  return found;
}

/** The claims from the `volumeClaimTemplates` of a StatefulSet, or of those that an object owns. */
export async function templateClaimsOf(
  related: RelatedCache,
  namespace: string,
  uid: string,
): Promise<Claim[]> {
  const claims = (await related.claimsIn(namespace)) ?? [];
  const sets =
    claims.length === 0 ? [] : await related.list({ group: 'apps', kind: 'StatefulSet' }, namespace);
  const found: Claim[] = [];
  for (const set of sets ?? []) {
    const own = claims.filter(
      ({ key }) => key.namespace === set.metadata.namespace && isFromTemplates(set, key.name),
    );
    if (own.length > 0 && (set.metadata.uid === uid || (await related.ownersOf(set)).uids.includes(uid)))
      found.push(...own);
  }
  return found;
}
