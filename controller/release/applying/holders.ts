import { describe } from '../../../api/object.ts';
import { entryKey } from '../../../apply/inventory.ts';
import { holdersOf, prunesHolders } from '../../../apply/holders.ts';
import { Halt } from '../../base/halt.ts';
import type { CurrentRender, ReleaseRun } from '../../run/run.ts';
import { deleteObjects } from '../../waves/deleteObjects.ts';

const WAIT_MS = 10_000;

/**
 * If an object that has left the source holds what a new one needs, prunes it first, or else names it.
 * @returns the stop with what was found
 */
export async function clearHolders(run: ReleaseRun, current: CurrentRender, stop: Halt): Promise<Halt> {
  const search = { ...current, target: run.services.target, release: run.release, signal: run.signal };
  const holders =
    stop.reason === 'ApplyFailed' || stop.reason === 'Retrying' ? await holdersOf(search, stop.message) : [];
  if (holders.length === 0) return stop;
  const names = holders.map((entry) => describe(entryKey(entry))).join(', ');
  if (prunesHolders(run.release)) {
    const { inventory } = current;
    const obstacle = await deleteObjects(run, {
      cause: 'Prune',
      inventory,
      entries: holders,
      waitMs: WAIT_MS,
    });
    const message =
      obstacle?.message ??
      `${names} has left the source and is pruned first: it is in the way of a new object`;
    return new Halt(message, { reason: 'Retrying', stage: 'Apply', resume: 'retry' });
  }
  // After a rollback, a deleted one would come back at once.
  const advice =
    run.release.spec.syncPolicy?.prune?.orphaned === true
      ? 'first apply a version with neither Service'
      : 'delete it';
  const message = `${stop.message}\n${names} holds it, and has left the source – ${advice}, or choose another one`;
  return new Halt(message, { reason: 'ApplyFailed', stage: 'Apply', resume: 'retry', cause: stop });
}
