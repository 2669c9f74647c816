// Reads which pods the NetworkPolicies select that leave a Release. engine/prune/guard.ts decides from that.
import pMap from 'p-map';
import { keyOf, keyString, type KubeObject, type ObjectKey } from '../../api/object.ts';
import { labelledRelease } from '../../api/ownership.ts';
import type { V1NetworkPolicySpec, Wire } from '../../api/wire.ts';
import { selects } from '../../engine/mutations/target.ts';
import { isNetworkPolicy, NETWORK_POLICY } from '../../engine/prune/guard.ts';
import type { GuardedPod, ClusterSnapshot } from '../../engine/prune/snapshot.ts';
import { isOver } from '../../engine/prune/users.ts';
import { CONCURRENCY } from '../cluster/cluster.ts';
import type { RelatedCache } from './relatedCache.ts';

export async function guardedPods(
  related: RelatedCache,
  leaving: readonly ObjectKey[],
  isData: (key: ObjectKey) => boolean,
): Promise<ClusterSnapshot['guarded']> {
  const withData = new Set(leaving.filter(isData).map(({ namespace }) => namespace));
  const own = leaving.filter((key) => isNetworkPolicy(key) && withData.has(key.namespace));
  const keys = new Set(own.map(keyString));
  const found = new Map<string, GuardedPod[] | 'Unseen'>();
  for (const key of own) found.set(keyString(key), await podsOf(related, key, keys));
  return found;
}

/** @param leaving the keys of all policies that leave */
async function podsOf(
  related: RelatedCache,
  key: ObjectKey,
  leaving: ReadonlySet<string>,
): Promise<GuardedPod[] | 'Unseen'> {
  const [policies, pods] = await Promise.all([
    related.list(NETWORK_POLICY, key.namespace),
    related.list({ group: '', kind: 'Pod' }, key.namespace),
  ]);
  if (policies === undefined || pods === undefined) return 'Unseen';
  const policy = policies.find(({ metadata }) => metadata.name === key.name);
  const staying = policies.filter((one) => !leaving.has(keyString(keyOf(one))));
  const describe = async (pod: KubeObject): Promise<GuardedPod> => {
    const owners = await related.ownersOf(pod);
    return {
      uids: [pod.metadata.uid ?? '', ...owners.uids],
      isOfRelease: [pod, ...owners.live].some((one) => labelledRelease(one) !== undefined),
      hasOtherPolicy: staying.some((one) => guards(one, pod)),
    };
  };
  const selected = pods.filter((pod) => policy !== undefined && isRunning(pod) && guards(policy, pod));
  return await pMap(selected, describe, { concurrency: CONCURRENCY });
}

/** Whether a live policy limits who can reach a pod. */
function guards(policy: KubeObject, pod: KubeObject): boolean {
  const { podSelector = {}, policyTypes = [] } = policy['spec'] as Wire<V1NetworkPolicySpec>;
  return policyTypes.includes('Ingress') && selects(podSelector, pod.metadata.labels ?? {});
}

function isRunning(pod: KubeObject): boolean {
  return !isOver(pod) && pod.metadata.deletionTimestamp === undefined;
}
