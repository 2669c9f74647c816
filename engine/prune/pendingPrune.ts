// What the inventory records about an object that has left its render.
import type { InventoryEntry, Leaving } from '../../api/inventory.ts';
import type { Release } from '../../api/release.ts';
import { isGenerated } from './data.ts';

/** The entry with its record, which is written once. @param change the change that removes it now */
export function asPendingPrune(
  entry: InventoryEntry,
  change: Leaving,
  release: Pick<Release, 'status'>,
): InventoryEntry {
  return entry.leaving === undefined
    ? { ...entry, leaving: { ...change, generated: isGenerated(entry, release) } }
    : entry;
}

/** Whether another Release may adopt an object, although the inventory lists it. */
export function isOffered({ handedOver, leaving }: Pick<InventoryEntry, 'handedOver' | 'leaving'>): boolean {
  return (
    handedOver === true ||
    leaving?.graceFrom !== undefined ||
    ['Grace', 'Claim', 'Pruning'].includes(leaving?.wait?.for ?? '')
  );
}
