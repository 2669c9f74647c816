import type { InventoryEntry } from '../api/inventory.ts';
import type { KubeObject } from '../api/object.ts';
import type { Release } from '../api/release.ts';
import { isNamedRule, rulesIn } from '../engine/plan/admissionRules.ts';
import { blamesHolder, isDenial } from '../engine/plan/denials.ts';
import type { Plan } from '../engine/plan/plan.ts';
import type { TargetCluster } from './cluster.ts';
import { type Inventory, redundantEntries } from './inventory.ts';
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
  purpose?: 'Sync' | 'Pin' | 'Rollback';
  signal: AbortSignal;
}

/** The objects that have left the source and cause a refusal, by whether they are pruned before the new ones are applied. */
export async function holdersOf(
  search: HolderSearch,
  refusal: string,
): Promise<Record<'pruned' | 'staying', InventoryEntry[]>> {
  const { target, inventory, plan, release, purpose, signal } = search;
  const { orphaned = false, after } = release.spec.syncPolicy?.prune ?? {};
  const taken = Array.from(refusal.matchAll(TAKEN), ([, port, address]) => port ?? address);
  const found: Record<'pruned' | 'staying', InventoryEntry[]> = { pruned: [], staying: [] };
  if (taken.length === 0 && !isDenial(refusal) && !/quota: |failed calling webhook/.test(refusal))
    return found;
  const objects = new LiveObjects(target, signal);
  for (const entry of inventory === undefined ? [] : redundantEntries(inventory, plan)) {
    const type = `${entry.group}/${entry.kind}`;
    const isBlamed = REPLACEABLE.has(type) && blamesHolder(refusal, entry);
    const mayHold = type === '/Service' ? taken.length > 0 : rulesIn(refusal, entry).length > 0;
    const live = isBlamed || mayHold ? (await objects.find(entry))?.live : undefined;
    if (live === undefined) continue;
    const isRule = isNamedRule(refusal, live);
    if (!isBlamed && !isRule && !addressesOf(live).some((one) => taken.includes(one))) continue;
    // No running pod needs a rule.
    const isDue = after !== 'Healthy' || purpose === 'Rollback' || isRule;
    found[orphaned && isDue ? 'pruned' : 'staying'].push(entry);
  }
  return found;
}

function addressesOf({ spec = {} }: KubeObject): string[] {
  const { ports = [], clusterIPs = [] } = spec as { ports?: { nodePort?: number }[]; clusterIPs?: string[] };
  return [...ports.map(({ nodePort }) => String(nodePort)), ...clusterIPs];
}
