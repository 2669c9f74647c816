import type { InventoryEntry } from '../../api/inventory.ts';
import { describe } from '../../api/object.ts';
import { entryKey } from '../../apply/inventory.ts';
import { LiveObjects } from '../../apply/liveObjects.ts';
import { Halt } from '../base/halt.ts';
import type { CurrentRender, ReleaseRun } from '../run/run.ts';
import { deleteObjects } from '../waves/deleteObjects.ts';
import { redundantEntries } from './listing.ts';

const WAIT_MS = 10_000;

/**
 * If a Service that has left the source holds a port or an address that a new one needs, prunes it first, or else names it.
 * @returns the stop with what was found
 */
export async function clearHolders(run: ReleaseRun, current: CurrentRender, stop: Halt): Promise<Halt> {
  const holders = stop.reason === 'ApplyFailed' ? await holdersOf(run, current, stop.message) : [];
  if (holders.length === 0) return stop;
  const names = holders.map((entry) => describe(entryKey(entry))).join(', ');
  const { orphaned = false, after } = run.release.spec.syncPolicy?.prune ?? {};
  if (orphaned && after !== 'Healthy') {
    const { inventory } = current;
    const obstacle = await deleteObjects(run, {
      cause: 'Prune',
      inventory,
      entries: holders,
      waitMs: WAIT_MS,
    });
    const message =
      obstacle?.message ??
      `${names} has left the source and is pruned first: a new Service needs its port or address`;
    return new Halt(message, { reason: 'Retrying', stage: 'Apply', resume: 'retry' });
  }
  const message = `${stop.message}\n${names} holds it, and has left the source – delete it, or choose another one`;
  return new Halt(message, { reason: 'ApplyFailed', stage: 'Apply', resume: 'retry', cause: stop });
}

/** The Services that have left the source and hold what a refusal names. */
export async function holdersOf(
  { services, signal }: ReleaseRun,
  { inventory, plan }: CurrentRender,
  message: string,
): Promise<InventoryEntry[]> {
  const taken = Array.from(
    message.matchAll(
      /(\d+): provided port is already allocated|allocate IP (\S+): provided IP is already allocated/g,
    ),
    ([, port, address]) => port ?? address,
  );
  if (taken.length === 0) return [];
  const objects = new LiveObjects(services.target, signal);
  const holders: InventoryEntry[] = [];
  for (const entry of redundantEntries(inventory, plan).filter(
    ({ group, kind }) => group === '' && kind === 'Service',
  )) {
    const spec = ((await objects.find(entry))?.live['spec'] ?? {}) as {
      ports?: { nodePort?: number }[];
      clusterIPs?: string[];
    };
    const held = [...(spec.ports ?? []).map(({ nodePort }) => String(nodePort)), ...(spec.clusterIPs ?? [])];
    if (held.some((one) => taken.includes(one))) holders.push(entry);
  }
  return holders;
}
