import type { InventoryEntry } from '../api/inventory.ts';
import { keyString } from '../api/object.ts';
import { objectsOfPlan, type Plan } from '../engine/plan/plan.ts';
import type { TargetCluster } from './cluster.ts';
import type { Inventory } from './inventory.ts';
import { LiveObjects } from './liveObjects.ts';

const TAKEN =
  /(\d+): provided port is already allocated|allocate IP (\S+): provided IP is already allocated/g;

export interface HolderSearch {
  target: TargetCluster;
  inventory: Inventory | undefined;
  plan: Plan;
  signal: AbortSignal;
}

/** The Services that have left the source and hold the port or the address that a refusal names. */
export async function holdersOf(
  { target, inventory, plan, signal }: HolderSearch,
  refusal: string,
): Promise<InventoryEntry[]> {
  const taken = Array.from(refusal.matchAll(TAKEN), ([, port, address]) => port ?? address);
  if (taken.length === 0) return [];
  const wanted = new Set(objectsOfPlan(plan).map(({ key }) => keyString(key)));
  const objects = new LiveObjects(target, signal);
  const holders: InventoryEntry[] = [];
  for (const entry of inventory?.entries() ?? []) {
    if (entry.group !== '' || entry.kind !== 'Service' || wanted.has(keyString(entry))) continue;
    const spec = ((await objects.find(entry))?.live['spec'] ?? {}) as {
      ports?: { nodePort?: number }[];
      clusterIPs?: string[];
    };
    const held = [...(spec.ports ?? []).map(({ nodePort }) => String(nodePort)), ...(spec.clusterIPs ?? [])];
    if (held.some((one) => taken.includes(one))) holders.push(entry);
  }
  return holders;
}
