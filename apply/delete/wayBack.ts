import type { InventoryEntry } from '../../api/inventory.ts';
import { keyString, type ObjectKey } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { mayHoldData } from '../../engine/plan/deletion.ts';
import { wayBackOf } from '../../engine/prune/wayBack.ts';
import type { DeletionScope } from './scope.ts';

/**
 * The data among the leaving objects that an automatic rollback may still bring back. What a rollback or a pin has removed does not
 * count, since it may block the way back.
 * @param keysIn reads the objects of a stored render; it is called only if data leaves
 */
export async function readWayBack(
  applied: { release: Release; renderRef: string },
  leaving: readonly InventoryEntry[],
  keysIn: (renderRef: string) => Promise<readonly ObjectKey[]>,
): Promise<DeletionScope['wayBack']> {
  const data = leaving.filter((entry) => mayHoldData(entry) && entry.leaving?.goesBack !== true);
  const { renderRefs, until } = wayBackOf(applied.release, applied.renderRef);
  if (data.length === 0 || renderRefs.length === 0) return undefined;
  const stored = await Promise.all(renderRefs.map((renderRef) => keysIn(renderRef)));
  const returning = new Set(stored.flat().map(keyString));
  return { keys: new Set(data.map(keyString).filter((key) => returning.has(key))), until };
}
