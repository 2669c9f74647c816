import pMap from 'p-map';
import type { InventoryEntry } from '../../api/inventory.ts';
import { isNamespace, keyString } from '../../api/object.ts';
import { describeOwner } from '../../api/ownership.ts';
import { isBuiltInGroup } from '../../engine/objects/builtIn.ts';
import { hasContainers } from '../../engine/objects/podSpec.ts';
import { mayHoldData } from '../../engine/plan/deletion.ts';
import { userOf } from '../../engine/plan/successors.ts';
import { isSecret, keptForClaimsOf } from '../../engine/prune/passwords.ts';
import type { Claim, KeptForClaims, Relative, Surroundings, User } from '../../engine/prune/snapshot.ts';
import { isUsable } from '../../engine/prune/users.ts';
import { isForbidden, unless } from '../../kube/transport/errors.ts';
import { CONCURRENCY } from '../cluster/cluster.ts';
import { LiveObjects } from '../live/liveObjects.ts';
import { otherOwner } from '../live/ownership.ts';
import { decideDeletions } from './decide.ts';
import { usersIn } from './liveUsers.ts';
import { Nearby } from './nearby.ts';
import type { DeletionScope } from './scope.ts';
import { storageAmong } from './storage.ts';

/**
 * Reads what the cluster has around objects that are about to be deleted, with the rights of their Release.
 * @param isOpen false for an object that has waited so far: only what can end that wait is read
 * @throws ApiError, ConnectionError, DiscoveryIncomplete
 */
export async function readSurroundings(
  scope: DeletionScope,
  entries: readonly InventoryEntry[],
  isOpen: (entry: InventoryEntry) => boolean,
): Promise<Surroundings> {
  const { cluster, release, signal } = scope;
  const nearby = new Nearby(cluster, signal);
  const inNamespaces = await pMap(
    Map.groupBy(
      entries.filter(({ namespace }) => namespace !== ''),
      ({ namespace }) => namespace,
    ),
    async ([namespace, own]) => ({
      namespace,
      ...(await readNamespace(scope, nearby, { namespace, own, isOpen })),
    }),
    { concurrency: NAMESPACES_AT_ONCE },
  );
  const users = inNamespaces.flatMap((one) => one.users);
  const claims = inNamespaces.flatMap((one) => one.claims);
  const keptForClaims = await readMarks(scope, entries, claims);
  const hasPasswords =
    keptForClaims.size > 0 || users.some((one) => one.secrets.length * one.claims.length > 0);
  const isDeletion = release.metadata.deletionTimestamp !== undefined;
  return {
    ...{ users, claims, keptForClaims },
    unseen: new Set(inNamespaces.flatMap(({ namespace, isUnseen }) => (isUnseen ? namespace : []))),
    storage: isDeletion ? new Map() : await storageAmong(scope, nearby, entries),
    spared: await sparedAmong(scope, entries, { users, claims: hasPasswords ? claims : [] }),
  };
}

/** Each one takes several lists. */
const NAMESPACES_AT_ONCE = 4;

async function readNamespace(
  { release, manifests }: DeletionScope,
  nearby: Nearby,
  {
    namespace,
    own,
    isOpen,
  }: { namespace: string; own: InventoryEntry[]; isOpen: (entry: InventoryEntry) => boolean },
): Promise<{ users: User[]; claims: Claim[]; isUnseen: boolean }> {
  const used = own.filter(
    (entry) =>
      isUsable(entry) &&
      (isOpen(entry) || (entry.leaving?.wait?.users !== undefined && userOf(entry, manifests) === undefined)),
  );
  const hasWorkloads = own.some(
    (entry) => isOpen(entry) && (hasContainers(entry.group, entry.kind) || !isBuiltInGroup(entry.group)),
  );
  const claims = (hasWorkloads || own.some(isSecret) ? await nearby.claimsIn(namespace) : undefined) ?? [];
  const mounted = hasWorkloads ? claims.map(({ key }) => key) : [];
  if (used.length === 0 && mounted.length === 0) return { users: [], claims, isUnseen: false };
  return { claims, ...(await usersIn(nearby, { release, namespace, used, claims: mounted })) };
}

async function readMarks(
  { cluster, signal }: DeletionScope,
  entries: readonly InventoryEntry[],
  claims: readonly Claim[],
): Promise<Map<string, KeptForClaims>> {
  const namespaces = new Set(claims.map(({ key }) => key.namespace));
  const objects = new LiveObjects(cluster, signal);
  const marks = new Map<string, KeptForClaims>();
  const read = async (entry: InventoryEntry): Promise<void> => {
    const found = await objects.find(entry);
    const mark = found && keptForClaimsOf(found.live);
    if (mark !== undefined) marks.set(keyString(entry), mark);
  };
  const secrets = entries.filter((entry) => isSecret(entry) && namespaces.has(entry.namespace));
  await pMap(secrets, read, { concurrency: CONCURRENCY });
  return marks;
}

/** Of the entries that are these workloads and claims, or that would take them along, those that are never deleted. */
async function sparedAmong(
  scope: DeletionScope,
  entries: readonly InventoryEntry[],
  { users, claims }: Pick<Surroundings, 'users' | 'claims'>,
): Promise<Set<string>> {
  const uids = new Set([...users.flatMap((one) => one.uids), ...claims.flatMap(({ owners }) => owners)]);
  const keys = new Set(claims.map(({ key }) => keyString(key)));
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
