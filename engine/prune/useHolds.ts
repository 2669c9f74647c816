// Holds an object that has left its Release while something still uses it (docs/reference/deletion.md, "Is it still in use?").
//
// Example: a commit removes a Secret, but a Deployment of another team still mounts it. The Secret waits until that Deployment no longer
// names it. If the Deployment goes in the same prune, it holds nothing, because workloads are deleted first.
import type { Wait } from '../../api/inventory.ts';
import { MAX_USERS } from '../../api/limits.ts';
import { describe, isNamespace, keyOf, keyString, type ObjectKey } from '../../api/object.ts';
import { isClaim, userOf } from '../plan/successors.ts';
import { isConfirmedDespiteUse } from './confirmation.ts';
import type { DataHolds } from './dataHolds.ts';
import type { Fates, Hold } from './hold.ts';
import { findRelative } from './relatives.ts';
import { isDeletion, type PruneCandidate, type Snapshot, type Consumer } from './snapshot.ts';

/** What a decision knows besides the object. */
export interface UseScope {
  snapshot: Snapshot;
  fates: Fates;
  data: DataHolds;
}

/** One hold for each workload or render that uses the object, or a Secret that would be deleted with it. */
export function usesOf(entry: PruneCandidate, scope: UseScope): Hold[] {
  const { release, ownedSecrets, users } = scope.snapshot;
  const owned = ownedSecrets.get(keyString(entry)) ?? [];
  // Workloads only name objects of the core group.
  const canBeUsed = entry.group === '' || owned.length > 0;
  if (!canBeUsed || isConfirmedDespiteUse(entry, release)) return [];

  // A pruned Namespace waits for the workloads in it that have claims.
  if (isNamespace(entry) && !isDeletion(scope.snapshot)) {
    const withClaims = users.filter(({ key, claims }) => key.namespace === entry.name && claims.length > 0);
    return withClaims.flatMap((user) => useBy(user, entry, 'a claim in it', scope) ?? []);
  }
  // What a failed version has added may be its fault. So in a rollback or a pin, only a claim stays for its workloads.
  if (entry.leaving?.goesBack === true && !isClaim(entry)) return [];
  return [
    ...usesOfKey(entry, { used: entry, what: 'it' }, scope),
    ...owned.flatMap((secret) =>
      usesOfKey(entry, { used: secret, what: `its Secret ${secret.name}` }, scope),
    ),
  ];
}

/** @param target `used`: the object itself, or a Secret that it owns; `what`: how a message calls that */
function usesOfKey(
  entry: PruneCandidate,
  { used, what }: { used: ObjectKey; what: string },
  scope: UseScope,
): Hold[] {
  const { snapshot } = scope;
  const inOwnRender = userOf(used, snapshot.manifests);
  if (inOwnRender !== undefined)
    return [
      {
        wait: { for: 'Workload', why: `${describe(keyOf(inOwnRender))} still names ${what}` },
        inDeletion: 'leave at once',
      },
    ];

  const key = keyString(used);
  const byLive = snapshot.users
    .filter(({ names }) => names.has(key))
    .flatMap((user) => useBy(user, entry, what, scope) ?? []);
  // Relatives are not asked in each reconcile. If their answer replaced a live workload as the reason, the status would keep changing.
  const isHeldAnyway =
    !isDeletion(snapshot) && byLive.some(({ inDeletion }) => inDeletion !== 'delete at the limit');
  const relative = findRelative(entry, snapshot, ({ names }) => names?.has(key));
  if (relative === undefined || isHeldAnyway) return byLive;

  const wait: Wait = { for: 'Workload', why: `the render of ${relative.name} names ${what}`, users: [] };
  return [
    ...byLive,
    { wait, inDeletion: relative.isRemoved === true ? 'leave at the limit' : 'leave at once' },
  ];
}

/** The hold of one live workload; undefined if it holds nothing. */
function useBy(
  user: Consumer,
  entry: PruneCandidate,
  what: string,
  { fates, data }: UseScope,
): Hold | undefined {
  const { key, uids, state, isEnding, isHidden = false, goesWith } = user;
  // The workload, or one of its owners, if that leaves this Release too.
  const leaving = fates.entryAmong(uids);
  if (leaving !== undefined) {
    const goesWithObject = leaving === entry;
    // If the workload, such as an operator, waits for this very object to go, the two would wait for each other.
    const waitsForObject = fates.waitOf(leaving)?.for === 'Object' && data.resourceBefore(leaving) === entry;
    if (fates.fateOf(leaving) === 'go' || goesWithObject || waitsForObject) return undefined;
  }

  const name =
    isHidden && leaving === undefined ? `a ${key.kind} that this Release may not list` : describe(key);
  const why = `${name} still names ${what}${isEnding ? ', and is being deleted' : ''}`;
  const wait: Wait = { for: 'Workload', why, users: [...uids, ...(goesWith ?? [])].slice(0, MAX_USERS) };
  const on = { key, state };
  if (isEnding) return { wait, on, inDeletion: 'delete at the limit' };
  const mayGoSoon = goesWith !== undefined || (leaving !== undefined && fates.fateOf(leaving) === 'wait');
  return { wait, on, inDeletion: mayGoSoon ? 'leave at the limit' : 'leave at once' };
}
