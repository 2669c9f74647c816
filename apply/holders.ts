import type { InventoryEntry } from '../api/inventory.ts';
import { keyString } from '../api/object.ts';
import type { Release } from '../api/release.ts';
import { blamesHolder, dependsOnOthers } from '../engine/plan/denials.ts';
import { objectsOfPlan, type Plan } from '../engine/plan/plan.ts';
import type { TargetCluster } from './cluster.ts';
import type { Inventory } from './inventory.ts';
import { LiveObjects } from './liveObjects.ts';

const TAKEN =
  /(\d+): provided port is already allocated|allocate IP (\S+): provided IP is already allocated/g;

/** On the word of a webhook, only kinds are deleted that have neither data nor pods. */
const REPLACEABLE: ReadonlySet<string> = new Set([
  'networking.k8s.io/Ingress',
  'autoscaling/HorizontalPodAutoscaler',
  'keda.sh/ScaledObject',
]);

export interface HolderSearch {
  target: TargetCluster;
  inventory: Inventory | undefined;
  plan: Plan;
  release: Release;
  signal: AbortSignal;
}

/** Whether an object that is in the way may go before the new ones are applied. */
export function prunesHolders({ spec }: Release): boolean {
  const { orphaned = false, after } = spec.syncPolicy?.prune ?? {};
  return orphaned && after !== 'Healthy';
}

/** The objects that have left the source and hold what a refusal names: a port, an address, or what a webhook allows only once. */
export async function holdersOf(
  { target, inventory, plan, release, signal }: HolderSearch,
  refusal: string,
): Promise<InventoryEntry[]> {
  const taken = Array.from(refusal.matchAll(TAKEN), ([, port, address]) => port ?? address);
  if (taken.length === 0 && !dependsOnOthers(refusal)) return [];
  const wanted = new Set(objectsOfPlan(plan).map(({ key }) => keyString(key)));
  const objects = new LiveObjects(target, signal);
  const holders: InventoryEntry[] = [];
  for (const entry of inventory?.entries() ?? []) {
    if (wanted.has(keyString(entry))) continue;
    if (
      REPLACEABLE.has(`${entry.group}/${entry.kind}`) &&
      prunesHolders(release) &&
      blamesHolder(refusal, entry)
    )
      holders.push(entry);
    if (taken.length === 0 || entry.group !== '' || entry.kind !== 'Service') continue;
    const spec = ((await objects.find(entry))?.live['spec'] ?? {}) as {
      ports?: { nodePort?: number }[];
      clusterIPs?: string[];
    };
    const held = [...(spec.ports ?? []).map(({ nodePort }) => String(nodePort)), ...(spec.clusterIPs ?? [])];
    if (held.some((one) => taken.includes(one))) holders.push(entry);
  }
  return holders;
}
