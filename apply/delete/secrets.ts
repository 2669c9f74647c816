// What the renders say about the Secrets that leave a Release (docs/reference/deletion.md, "Passwords").
import type { InventoryEntry } from '../../api/inventory.ts';
import { keyOf, keyString, type ObjectKey } from '../../api/object.ts';
import { userOf } from '../../engine/plan/successors.ts';
import { isSecret, mayMake } from '../../engine/prune/passwords.ts';
import type { Surroundings } from '../../engine/prune/snapshot.ts';
import type { DeletionScope } from './scope.ts';

type Around = Pick<Surroundings, 'users' | 'ownedSecrets'>;

/** The Secrets that would go with an entry. */
function secretsOf(entry: InventoryEntry, { ownedSecrets }: Around): readonly ObjectKey[] {
  return isSecret(entry) ? [entry] : (ownedSecrets.get(keyString(entry)) ?? []);
}

/** See Surroundings.named. */
export async function namedSecrets(
  scope: DeletionScope,
  entries: readonly InventoryEntry[],
  around: Around,
): Promise<Set<string>> {
  const holders = entries.filter((entry) => secretsOf(entry, around).length > 0);
  const former = (await scope.formerRendersOf?.(holders)) ?? [];
  const isNamed = (secret: ObjectKey): boolean =>
    userOf(secret, former) !== undefined || around.users.some(({ names }) => names.has(keyString(secret)));
  // The store has only the last renders, so a Secret that has begun to wait goes on.
  const named = holders.filter(
    (entry) => entry.leaving?.graceFrom !== undefined || secretsOf(entry, around).some(isNamed),
  );
  return new Set(named.map(keyString));
}

/** See Surroundings.successors. */
export async function successorsOf(
  scope: DeletionScope,
  entries: readonly InventoryEntry[],
  around: Around,
): Promise<Map<string, ObjectKey>> {
  const found = new Map<string, ObjectKey>();
  for (const entry of entries) {
    const candidates = secretsOf(entry, around)
      .flatMap((secret) => scope.manifests.filter((manifest) => mayMake(manifest, secret)))
      .map(keyOf);
    if (candidates.length === 0) continue;
    const former = (await scope.formerRendersOf?.([entry])) ?? [];
    const old = new Set(former.map((object) => keyString(keyOf(object))));
    // Without the former render, only what has been found before is known to be new.
    const isKnown = former.length > 0 || entry.leaving?.wait?.successor !== undefined;
    const successor = isKnown ? candidates.find((key) => !old.has(keyString(key))) : undefined;
    if (successor !== undefined) found.set(keyString(entry), successor);
  }
  return found;
}
