// From format 8 to 9. More kinds of custom resources are known to be harmless, so a Namespace with such a resource is no longer data.
import type { InventoryEntry } from '../../api/inventory.ts';
import { NEVER } from '../../api/limits.ts';
import { isNamespace } from '../../api/object.ts';

/** An upgrade deletes nothing, so a Namespace that waits as data goes on waiting. */
export function withWaitingNamespaces(entries: readonly InventoryEntry[]): InventoryEntry[] {
  return entries.map((entry) => {
    const { leaving } = entry;
    if (!isNamespace(entry) || leaving?.wait?.for !== 'Grace' || leaving.notBefore !== undefined)
      return entry;
    return { ...entry, leaving: { ...leaving, notBefore: leaving.wait.until ?? NEVER } };
  });
}
