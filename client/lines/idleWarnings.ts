import type { InventoryEntry } from '../../api/inventory.ts';
import { describe } from '../../api/object.ts';
import { hasNoEffect } from '../../engine/health/assessment.ts';
import { printable } from '../text/text.ts';

/** A line for each object that fails no command, but does not do yet what its manifest says. */
export function idleWarnings({
  inventory,
}: {
  inventory: readonly InventoryEntry[] | { unreadable: string };
}): string[] {
  return ('unreadable' in inventory ? [] : inventory)
    .filter(({ health }) => hasNoEffect(health) || health?.cause === 'OnDelete')
    .map((entry) => `Warning: ${printable(`${describe(entry)}: ${entry.health?.message ?? ''}`)}`);
}
