import { describe } from '../../../api/object.ts';
import { holdersOf } from '../../../apply/holders.ts';
import { Halt } from '../../base/halt.ts';
import type { CurrentRender, ReleaseRun } from '../../run/run.ts';
import { deleteObjects } from '../../waves/deleteObjects.ts';

const WAIT_MS = 10_000;

/**
 * If an object that has left the source holds what a new one needs, or the rule that rejects it, prunes it first, or else names it.
 * @returns the stop with what was found
 */
export async function clearHolders(run: ReleaseRun, current: CurrentRender, stop: Halt): Promise<Halt> {
  if (stop.reason !== 'ApplyFailed' && stop.reason !== 'Retrying') return stop;
  const { services, release, signal } = run;
  const { inventory, purpose } = current;
  const { pruned, staying } = await holdersOf(
    { ...current, target: services.target, release, signal },
    stop.message,
  );
  if (pruned.length > 0) {
    const obstacle = await deleteObjects(run, {
      cause: 'Prune',
      inventory,
      entries: pruned,
      waitMs: WAIT_MS,
      goingBack: purpose === 'Sync' ? undefined : purpose,
    });
    const message =
      obstacle?.message ??
      `${pruned.map(describe).join(', ')} has left the source and is in the way, so it is pruned first`;
    return new Halt(message, { reason: 'Retrying', stage: 'Apply', resume: 'retry' });
  }
  const [first] = staying;
  if (first === undefined) return stop;
  // After a rollback, a deleted one would come back at once.
  const advice =
    release.spec.syncPolicy?.prune?.orphaned === true
      ? `first apply a version with neither ${first.kind}`
      : 'delete it';
  const what =
    first.kind === 'Service'
      ? `holds it, and has left the source – ${advice}, or choose another one`
      : `is in the way, and has left the source – ${advice}`;
  const message = `${stop.message}\n${staying.map(describe).join(', ')} ${what}`;
  return new Halt(message, { reason: stop.reason, stage: 'Apply', resume: 'retry', cause: stop });
}
