import pMap from 'p-map';
import { keyString, type KubeObject, type ObjectKey } from '../../api/object.ts';
import { isOwnedBy } from '../../api/ownership.ts';
import type { Release } from '../../api/release.ts';
import { claimsIn, isClaim, isFromTemplates, objectsNamedBy } from '../../engine/plan/successors.ts';
import type { PruneCandidate, Consumer } from '../../engine/prune/snapshot.ts';
import { asUser, isOver } from '../../engine/prune/users.ts';
import { wasHook } from '../../engine/objects/markHook.ts';
import { CONCURRENCY } from '../cluster/cluster.ts';
import type { RelatedCache } from './relatedCache.ts';

const DEPLOYMENT = { group: 'apps', kind: 'Deployment' };
const STATEFUL_SET = { group: 'apps', kind: 'StatefulSet' };
const POD = { group: '', kind: 'Pod' };

/** What people write. A message names the first user, so these come first. */
const WRITTEN = [
  ...[DEPLOYMENT, STATEFUL_SET, { group: 'apps', kind: 'DaemonSet' }],
  ...[
    { group: 'batch', kind: 'CronJob' },
    { group: 'networking.k8s.io', kind: 'Ingress' },
  ],
];
/** What controllers make, often by the thousand. */
const MADE = [
  ...[
    { group: 'batch', kind: 'Job' },
    { group: 'apps', kind: 'ReplicaSet' },
  ],
  ...[{ group: '', kind: 'ReplicationController' }, POD],
];

export interface UserSearch {
  /** Its hooks do not count while it is being deleted. */
  release?: Release;
  namespace: string;
  /** The objects whose users are wanted. */
  used: readonly PruneCandidate[];
  /** The live claims, if all workloads that mount one are wanted too. */
  claims: readonly ObjectKey[];
}

/** @returns `isUnseen`: neither pods nor their usual workloads may be listed. Other kinds that may not be listed are left out */
export async function usersIn(
  related: RelatedCache,
  search: UserSearch,
): Promise<{ users: Consumer[]; isUnseen: boolean }> {
  const { namespace, used, claims } = search;
  const read = async (types: typeof WRITTEN): Promise<Consumer[]> => {
    const lists = await Promise.all(types.map((type) => related.list(type, namespace)));
    return await usersAmong(
      related,
      lists.flatMap((items) => items ?? []),
      search,
    );
  };
  const written = await read(WRITTEN);
  // An object can wait for years, and must not cost a list of all pods in each reconcile.
  const isAsBefore = (entry: PruneCandidate): boolean =>
    written.some(
      ({ uids, names }) => uids[0] === entry.leaving?.wait?.users?.[0] && names.has(keyString(entry)),
    );
  if (claims.length === 0 && used.every(isAsBefore)) return { users: written, isUnseen: false };
  const users = [...written, ...(await read(MADE))];
  const usual = await Promise.all(
    [POD, DEPLOYMENT, STATEFUL_SET].map((type) => related.list(type, namespace)),
  );
  return { users, isUnseen: usual.every((items) => items === undefined) };
}

/** Those that nothing owns, and that are not being deleted. */
export async function workloadsIn(related: RelatedCache, namespace: string): Promise<KubeObject[]> {
  const lists = await Promise.all([...WRITTEN, ...MADE].map((type) => related.list(type, namespace)));
  return lists
    .flatMap((items) => items ?? [])
    .filter((one) => !isOver(one) && !one.metadata.ownerReferences && !one.metadata.deletionTimestamp);
}

async function usersAmong(
  related: RelatedCache,
  objects: readonly KubeObject[],
  { release, used, claims }: UserSearch,
): Promise<Consumer[]> {
  const keys = new Set(used.map(keyString));
  const allClaims = [...claims, ...used.filter(isClaim)];
  const isOfInterest = (object: KubeObject): boolean =>
    objectsNamedBy(object).some((key) => keys.has(keyString(key))) ||
    (claims.length > 0 && claimsIn(object).length > 0) ||
    allClaims.some(({ name }) => isFromTemplates(object, name));
  // No inventory lists a hook, so one that hangs would keep the objects of its deleted Release for ever.
  const isOwnHook = (object: KubeObject): boolean =>
    release?.metadata.deletionTimestamp !== undefined && wasHook(object) && isOwnedBy(object, release);
  const describe = async (object: KubeObject): Promise<Consumer[]> => {
    const owners = await related.ownersOf(object);
    const user = [object, ...owners.live].some(isOwnHook) ? undefined : asUser(object, owners, allClaims);
    return user === undefined ? [] : [{ ...user, isHidden: related.isHidden(object) }];
  };
  const found = objects.filter((object) => !isOver(object) && isOfInterest(object));
  return (await pMap(found, describe, { concurrency: CONCURRENCY })).flat();
}
