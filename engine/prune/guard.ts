// The last NetworkPolicy of data that still runs stays with it (docs/reference/deletion.md, "What stays with data").
// For example, a commit removes the resource of a database, and the policy that admits only the application to it. The database waits and
// keeps running. Without the policy, every pod could reach it.
import { describe, keyString, type ObjectKey } from '../../api/object.ts';
import { hasContainers } from '../objects/podSpec.ts';
import { isConfirmedDespiteUse } from './confirmation.ts';
import { isCustom } from './data.ts';
import { isWellKnownDatabase } from './dataKinds.ts';
import type { Fates, Hold } from './hold.ts';
import type { GuardedPod, PruneCandidate, Snapshot } from './snapshot.ts';

export const NETWORK_POLICY = { group: 'networking.k8s.io', kind: 'NetworkPolicy' } as const;

export function isNetworkPolicy({ group, kind }: Pick<ObjectKey, 'group' | 'kind'>): boolean {
  return group === NETWORK_POLICY.group && kind === NETWORK_POLICY.kind;
}

/**
 * Why a NetworkPolicy stays; undefined for other objects, and if no data needs it.
 * @param data the leaving objects that are data
 */
export function holdAsGuard(
  policy: PruneCandidate,
  data: readonly PruneCandidate[],
  { snapshot, fates }: { snapshot: Snapshot; fates: Fates },
): Hold | undefined {
  const pods = snapshot.guarded.get(keyString(policy));
  if (pods === undefined || isConfirmedDespiteUse(policy, snapshot.release)) return undefined;
  const running = data.filter(
    (one) =>
      one.namespace === policy.namespace &&
      (isCustom(one) || hasContainers(one.group, one.kind)) &&
      fates.fateOf(one) !== 'go',
  );

  if (pods === 'Unseen') {
    const [store] = running;
    if (store === undefined) return undefined;
    return undecided(
      store,
      `it may guard the pods of ${describe(store)}, but this Release may not list the pods and policies`,
    );
  }

  if (pods.length === 0) {
    // The only pod of a database is missing for a moment while it restarts. So a policy that has guarded it before goes on doing so.
    const store = running.find(({ uid = '' }) => policy.leaving?.wait?.users?.includes(uid));
    return store && guarding(store);
  }

  // Some operators put no owner on the pods of a database.
  const ownerOf = ({ uids, isOfRelease }: GuardedPod): PruneCandidate | undefined =>
    fates.entryAmong(uids) ?? (isOfRelease ? undefined : running.find(isWellKnownDatabase));
  // The owners of the pods that no other policy would guard.
  const exposed = pods.filter(({ hasOtherPolicy }) => !hasOtherPolicy).map(ownerOf);
  const store = running.find((one) => exposed.includes(one));
  if (store === undefined) return undefined;
  return pods.some((pod) => ownerOf(pod) === undefined)
    ? undecided(store, `it guards the pods of ${describe(store)}, and is still in force for other pods too`)
    : guarding(store);
}

function guarding(store: PruneCandidate): Hold {
  const why = `it guards the pods of ${describe(store)}`;
  return {
    wait: { for: 'Workload', why, users: [store.uid ?? ''] },
    on: { key: store },
    inDeletion: 'leave at once',
  };
}

/** The policy may also admit somebody whose access was to end, so the Release is not ready. */
function undecided(store: PruneCandidate, why: string): Hold {
  return {
    wait: { for: 'Decision', why, users: [store.uid ?? ''] },
    on: { key: store },
    inDeletion: 'leave at once',
  };
}
