import { describe } from '../../../api/object.ts';
import { entryKey } from '../../../apply/inventory.ts';
import { holdersOf } from '../../../apply/holders.ts';
import { Halt } from '../../base/halt.ts';
import type { CurrentRender, ReleaseRun } from '../../run/run.ts';
import { deleteObjects } from '../../waves/deleteObjects.ts';

const WAIT_MS = 10_000;

/**
 * If a Service that has left the source holds a port or an address that a new one needs, prunes it first, or else names it.
 * @returns the stop with what was found
 */
export async function clearHolders(run: ReleaseRun, current: CurrentRender, stop: Halt): Promise<Halt> {
  const search = { ...current, target: run.services.target, signal: run.signal };
  const holders = stop.reason === 'ApplyFailed' ? await holdersOf(search, stop.message) : [];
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
  // After a rollback, a deleted one would come back at once.
  const advice = orphaned ? 'first apply a version with neither Service' : 'delete it';
  const message = `${stop.message}\n${names} holds it, and has left the source – ${advice}, or choose another one`;
  return new Halt(message, { reason: 'ApplyFailed', stage: 'Apply', resume: 'retry', cause: stop });
}
