// What the inventory records about an object that has left its render.
import type { InventoryEntry, Leaving, Wait } from '../../api/inventory.ts';
import type { Release } from '../../api/release.ts';
import { isGenerated, isSecret } from './data.ts';

/** As `notBefore`: only a user ends the wait. */
export const NEVER = '9999-12-31T00:00:00Z';

/**
 * The entry with its record, which is written once.
 * @param change the change that removes it now
 * @param all the inventory
 */
export function asLeaving(
  entry: InventoryEntry,
  change: Leaving,
  { release, all }: { release: Pick<Release, 'status'>; all: () => readonly InventoryEntry[] },
): InventoryEntry {
  const { leaving } = entry;
  if (leaving === undefined)
    return { ...entry, leaving: { ...change, generated: isGenerated(entry, release) } };
  if (leaving.generated !== undefined) return entry;
  // Formats before 8 have kept other objects than data, such as a removed Release. An upgrade does not cut their wait short.
  const notBefore =
    leaving.wait?.for === 'Object'
      ? all()
          .flatMap((one) => one.leaving?.notBefore ?? formerEndOf(one.leaving?.wait) ?? [])
          .sort()
          .at(-1)
      : formerEndOf(leaving.wait);
  return { ...entry, leaving: { ...leaving, generated: isSecret(entry), ...(notBefore && { notBefore }) } };
}

function formerEndOf(wait: Wait | undefined): string | undefined {
  return ['Grace', 'Claim', 'Answer'].includes(wait?.for ?? '') ? (wait?.until ?? NEVER) : undefined;
}

/** Whether another Release may adopt an object, although the inventory lists it. */
export function isOffered({ handedOver, leaving }: Pick<InventoryEntry, 'handedOver' | 'leaving'>): boolean {
  return (
    handedOver === true ||
    leaving?.graceFrom !== undefined ||
    ['Grace', 'Claim', 'Pruning'].includes(leaving?.wait?.for ?? '')
  );
}
