import { parseDuration } from '../../api/duration.ts';
import type { InventoryEntry } from '../../api/inventory.ts';
import { DEFAULTS } from '../../api/limits.ts';
import type { Release } from '../../api/release.ts';
import { policyOf } from '../objects/policy.ts';

// `syncPolicy.prune.grace` (docs/reference/deletion.md, "The grace").

/** @param inheritedMs for a Release without the field: the grace of its parent, when that prunes it */
export function graceMsOf(
  { spec }: Pick<Release, 'spec'>,
  inheritedMs = parseDuration(DEFAULTS.pruneGrace) ?? 0,
): number {
  return policyOf({ spec }).graceMs ?? inheritedMs;
}

/** Whether another Release may adopt an object, although the inventory lists it. */
export function isOffered({ handedOver, leaving }: Pick<InventoryEntry, 'handedOver' | 'leaving'>): boolean {
  return handedOver === true || leaving?.graceFrom !== undefined || leaving?.wait?.for === 'Claim';
}
