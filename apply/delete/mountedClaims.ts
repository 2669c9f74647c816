import pMap from 'p-map';
import { groupOf, keyOf, type KubeObject, type ObjectKey } from '../../api/object.ts';
import { isOwnedBy } from '../../api/ownership.ts';
import { isBuiltInGroup } from '../../engine/objects/builtIn.ts';
import { hasContainers } from '../../engine/objects/podSpec.ts';
import type { DeletionEntry } from '../../engine/plan/deletion.ts';
import { claimsIn, isClaim } from '../../engine/plan/successors.ts';
import { PODS } from '../../kube/resource.ts';
import { isConflict, isForbidden, isNotFound, KubeError, unless } from '../../kube/transport/errors.ts';
import { CONCURRENCY, type TargetCluster } from '../cluster/cluster.ts';
import type { DeletionScope } from './scope.ts';
import { readLive } from '../live/ownership.ts';

// Kubernetes keeps a deleted claim while a pod mounts it.

/** The delete-order of each claim that has to wait for a workload with a later one. Otherwise each would wait for the other. */
export async function ordersOfMounted<E extends DeletionEntry>(
  cluster: TargetCluster,
  entries: readonly E[],
): Promise<Map<E, number>> {
  const claims = entries.filter(isClaim);
  const before = ({ namespace, deleteOrder = 0 }: E): E[] =>
    claims.filter((claim) => claim.namespace === namespace && (claim.deleteOrder ?? 0) < deleteOrder);
  const later = entries.filter(
    (entry) =>
      (hasContainers(entry.group, entry.kind) || !isBuiltInGroup(entry.group)) && before(entry).length > 0,
  );
  const orders = new Map<E, number>();
  const raise = async (workload: E): Promise<void> => {
    // Its own deletion reports why it cannot be read, which must not hold up the earlier ones.
    const live = await readLive(cluster, workload).catch(unless((error) => error instanceof KubeError));
    for (const claim of before(workload).filter(({ name }) => live && claimsIn(live).includes(name)))
      orders.set(claim, Math.max(workload.deleteOrder ?? 0, orders.get(claim) ?? -Infinity));
  };
  await pMap(later, raise, { concurrency: CONCURRENCY });
  return orders;
}

const FINISHED = 'status.phase!=Pending,status.phase!=Running,status.phase!=Unknown';

/**
 * Deletes the finished pods of the Release's hooks, Jobs and CronJobs that mount a deleted claim, which Kubernetes would keep for them.
 * Without the rights for that, the status goes on naming the claim.
 */
export async function freeClaims(scope: DeletionScope, deleted: readonly ObjectKey[]): Promise<void> {
  const { cluster, keptUids, signal } = scope;
  for (const [namespace, claims] of Map.groupBy(deleted.filter(isClaim), (key) => key.namespace)) {
    const finished = await cluster.client
      .listAll(PODS, { namespace, fieldSelector: FINISHED, signal })
      .catch(unless(isForbidden));
    for (const pod of finished?.items ?? []) {
      const { uid = '' } = pod.metadata;
      const holds = claims.some(({ name }) => claimsIn(pod).includes(name));
      if (!holds || keptUids.has(uid) || !(await isOfRelease(scope, pod, ['Job', 'CronJob']))) continue;
      await cluster.client
        .delete(PODS, keyOf(pod), { uid, signal })
        .catch(unless(isForbidden, isNotFound, isConflict));
    }
  }
}

async function isOfRelease(
  scope: DeletionScope,
  live: KubeObject,
  [kind, ...above]: readonly string[],
): Promise<boolean> {
  if (isOwnedBy(live, scope.release)) return true;
  const owner = live.metadata.ownerReferences?.find(
    (one) => one.kind === kind && groupOf(one.apiVersion) === 'batch',
  );
  if (owner === undefined) return false;
  const key = { ...keyOf(live), group: 'batch', kind: owner.kind, name: owner.name };
  const found = await readLive(scope.cluster, key).catch(unless(isForbidden));
  return found?.metadata.uid === owner.uid && (await isOfRelease(scope, found, above));
}
