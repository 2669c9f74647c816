// Kubernetes makes the claims of `volumeClaimTemplates`, so no inventory lists them.
import type { InventoryEntry } from '../../api/inventory.ts';
import type { ObjectKey } from '../../api/object.ts';
import { isCustom } from '../../engine/prune/data.ts';
import type { TargetCluster } from '../cluster/cluster.ts';
import { templateClaimsOf } from './data.ts';
import { Nearby } from './nearby.ts';

/** The claims that Kubernetes would leave if the objects were deleted, each with its StatefulSet or with the owner of that. */
export async function claimsBehind(
  cluster: TargetCluster,
  entries: readonly InventoryEntry[],
  signal: AbortSignal,
): Promise<{ claim: ObjectKey; of: InventoryEntry }[]> {
  const nearby = new Nearby(cluster, signal);
  const found: { claim: ObjectKey; of: InventoryEntry }[] = [];
  for (const of of entries) {
    const { kind, namespace, uid = '' } = of;
    if (kind !== 'StatefulSet' && (!isCustom(of) || namespace === '')) continue;
    for (const { key, owners } of await templateClaimsOf(nearby, namespace, uid))
      if (owners.length === 0) found.push({ claim: key, of });
  }
  return found;
}
