import pMap from 'p-map';
import type { InventoryEntry } from '../../api/inventory.ts';
import { isNamespace, keyOf, keyString, type KubeObject, type ObjectKey } from '../../api/object.ts';
import { describeOwner } from '../../api/ownership.ts';
import { otherOwner } from '../live/otherOwner.ts';
import { isBuiltInGroup } from '../../engine/objects/builtIn.ts';
import { isDefinition, mayHoldData } from '../../engine/plan/deletion.ts';
import { userOf } from '../../engine/plan/successors.ts';
import { isUnpruned } from '../../engine/prune/pruning.ts';
import type { Relative, ClusterSnapshot } from '../../engine/prune/snapshot.ts';
import { isCustom } from '../../engine/prune/data.ts';
import { isUsable } from '../../engine/prune/users.ts';
import { isForbidden, unless } from '../../kube/transport/errors.ts';
import { readLive } from '../live/ownership.ts';
import { dataAmong, leftDatabasesIn } from './data.ts';
import { decideDeletions } from './decide.ts';
import { guardedPods } from './guards.ts';
import { usersIn } from './liveUsers.ts';
import { RelatedCache } from './relatedCache.ts';
import type { DeletionScope } from './scope.ts';
import { mayGiveWay, successorsOf } from './secrets.ts';

/**
 * Reads what the cluster has around objects that are about to be deleted, with the rights of their Release.
 * @param isOpen false for an object that has waited so far: only what can end that wait is read
 * @throws ApiError, ConnectionError, DiscoveryIncomplete
 */
export async function readClusterSnapshot(
  scope: DeletionScope,
  entries: readonly InventoryEntry[],
  isOpen: (entry: InventoryEntry) => boolean,
): Promise<ClusterSnapshot> {
  const { cluster, signal } = scope;
  const related = new RelatedCache(cluster, signal);
  // What stays because pruning is off may pile up, and must not cost requests.
  const due = entries.filter((entry) => !isUnpruned(entry, scope.release) || mayGiveWay(scope, entry));
  const data = await dataAmong(scope, related, due);
  const isPassword = (entry: InventoryEntry): boolean => data.get(keyString(entry)) === 'Secret';
  const byNamespace = Map.groupBy(due, ({ namespace }) => namespace);
  const withClaims = new Set(
    due.filter((one) => isNamespace(one) && data.get(keyString(one)) === 'Claims').map(({ name }) => name),
  );
  const inNamespaces = await pMap(
    new Set([...byNamespace.keys(), ...withClaims].filter((name) => name !== '')),
    async (namespace) => {
      const own = byNamespace.get(namespace) ?? [];
      const needsClaims = withClaims.has(namespace) || own.some(isPassword);
      return { namespace, ...(await readNamespace(scope, related, { namespace, own, isOpen, needsClaims })) };
    },
    { concurrency: NAMESPACES_AT_ONCE },
  );
  const users = inNamespaces.flatMap((one) => one.users);
  const claims = inNamespaces.flatMap((one) => one.claims);
  const ownedSecrets = new Map<string, ObjectKey[]>();
  for (const { owner, secret } of inNamespaces.flatMap((one) => one.owned))
    ownedSecrets.getOrInsertComputed(keyString(owner), () => []).push(keyOf(secret));
  return {
    users,
    claims,
    ownedSecrets,
    data,
    guarded: await guardedPods(related, due, (key) => data.has(keyString(key))),
    forPeople: await forPeopleAmong(scope, data.size > 0 && due.some(isDefinition) ? due : []),
    successors: await successorsOf(scope, due, ownedSecrets),
    unseen: new Set(inNamespaces.flatMap(({ namespace, isUnseen }) => (isUnseen ? namespace : []))),
    excludedFromPrune: await excludedAmong(scope, entries, {
      users,
      claims,
      // Other objects wait only with a password or a custom resource.
      data: entries.some((one) => isPassword(one) || isCustom(one)) ? data : new Map(),
    }),
  };
}

/** Each one takes several lists. */
const NAMESPACES_AT_ONCE = 4;

interface Part {
  namespace: string;
  /** The entries in it. */
  own: readonly InventoryEntry[];
  isOpen: (entry: InventoryEntry) => boolean;
  /** One of them is a Secret that no source has, or the Namespace itself leaves with claims. */
  needsClaims: boolean;
}

interface Found extends Pick<ClusterSnapshot, 'users' | 'claims'> {
  owned: { owner: InventoryEntry; secret: KubeObject }[];
  isUnseen: boolean;
}

async function readNamespace(scope: DeletionScope, related: RelatedCache, part: Part): Promise<Found> {
  const { release, manifests } = scope;
  const { namespace, own, isOpen, needsClaims } = part;
  const owned = await ownedSecretsIn(scope, related, part);
  const needsUsers = (entry: InventoryEntry): boolean =>
    isOpen(entry) || (entry.leaving?.wait?.users !== undefined && userOf(entry, manifests) === undefined);
  const used = [
    ...own.filter((entry) => isUsable(entry) && needsUsers(entry)),
    ...owned
      .filter(({ owner }) => needsUsers(owner))
      .map(({ owner, secret }) => ({ ...owner, ...keyOf(secret) })),
  ];
  const listed = needsClaims ? await related.claimsIn(namespace) : [];
  const claims = listed ?? [];
  const mounted = claims.map(({ key }) => key);
  const found =
    used.length + mounted.length === 0
      ? { users: [], isUnseen: false }
      : await usersIn(related, { release, namespace, used, claims: mounted });
  const isDeletion = release.metadata.deletionTimestamp !== undefined;
  const left = needsClaims && isDeletion ? await leftDatabasesIn(scope, namespace) : [];
  return { ...found, claims: [...claims, ...left], owned, isUnseen: found.isUnseen || listed === undefined };
}

/** Of the bindings and Ingresses, those that give no ServiceAccount a right. */
async function forPeopleAmong(
  { cluster }: DeletionScope,
  entries: readonly ObjectKey[],
): Promise<Set<string>> {
  const found = new Set(entries.filter(({ kind }) => kind === 'Ingress').map(keyString));
  for (const key of entries.filter(({ kind }) => kind.endsWith('RoleBinding'))) {
    const live = await readLive(cluster, key).catch(unless(isForbidden));
    if (live && !/serviceaccount/i.test(JSON.stringify(live['subjects'] ?? []))) found.add(keyString(key));
  }
  return found;
}

/** Operators make Secrets for custom resources, and some have a password that cannot be made again. */
async function ownedSecretsIn(
  { listed }: DeletionScope,
  related: RelatedCache,
  { namespace, own }: Part,
): Promise<Found['owned']> {
  const owners = new Map(
    own.filter(({ group }) => !isBuiltInGroup(group)).map((entry) => [entry.uid, entry]),
  );
  const secrets = await related.secretsOwnedBy(namespace, new Set(owners.keys()));
  const known = new Set(secrets.length === 0 ? [] : listed.map(keyString));
  return secrets
    .filter((secret) => !known.has(keyString(keyOf(secret))))
    .flatMap((secret) =>
      (secret.metadata.ownerReferences ?? [])
        .flatMap(({ uid }) => owners.get(uid) ?? [])
        .map((owner) => ({ owner, secret })),
    );
}

/** Of the entries that are these workloads, claims and data, or that would take them along, those that are never deleted. */
async function excludedAmong(
  scope: DeletionScope,
  entries: readonly InventoryEntry[],
  { users, claims, data }: Pick<ClusterSnapshot, 'users' | 'claims' | 'data'>,
): Promise<Set<string>> {
  const uids = new Set([...users.flatMap((one) => one.uids), ...claims.flatMap(({ owners }) => owners)]);
  const keys = new Set([...claims.map(({ key }) => keyString(key)), ...data.keys()]);
  const namespaces = new Set(claims.map(({ key }) => key.namespace));
  const decisive = entries.filter(
    (entry) =>
      uids.has(entry.uid ?? '') ||
      keys.has(keyString(entry)) ||
      (isNamespace(entry) && namespaces.has(entry.name)),
  );
  const decisions = decisive.length === 0 ? [] : await decideDeletions(scope, decisive);
  return new Set(
    decisions.flatMap(({ entry, action }) =>
      action === 'delete' || action === 'gone' ? [] : keyString(entry),
    ),
  );
}

/** The Release that has applied this one lists an object before it takes it back. */
export async function listingParents(
  { cluster: target, home, release }: DeletionScope,
  entries: readonly InventoryEntry[],
): Promise<Relative[]> {
  const search = { home, target, release };
  const found: Relative[] = [];
  for (const key of target.isHome ? entries.filter(mayHoldData) : []) {
    const owner = await otherOwner(search, { key, live: release }).catch(unless(isForbidden));
    if (owner !== undefined)
      found.push({ uid: '', name: `the Release ${describeOwner(owner)}`, tracks: new Set([keyString(key)]) });
  }
  return found;
}
