import { describe, keyString } from '../../../api/object.ts';
import { holdersOf } from '../../../apply/holders.ts';
import { sendObject } from '../../../apply/updatePolicy.ts';
import { isNamedRule } from '../../../engine/plan/admissionRules.ts';
import { objectsOfPlan } from '../../../engine/plan/plan.ts';
import { ApiError } from '../../../kube/transport/errors.ts';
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

/**
 * A bad version can bring a rule that rejects the inventory too, which is written before anything goes back. The stored one lists that
 * rule, so it is restored or pruned without a write.
 * @throws the error in any case: the next reconcile writes again
 */
export async function clearForInventory(
  run: ReleaseRun,
  current: CurrentRender,
  error: unknown,
): Promise<never> {
  const {
    services: { target },
    release,
    signal,
  } = run;
  const { plan, rendered, inventory, purpose } = current;
  const isGoingBack = purpose !== 'Sync';
  const isProven = rendered.renderRef === release.status?.lastHealthy?.renderRef;
  if (!(error instanceof ApiError) || !target.isHome || !(isGoingBack || isProven)) throw error;
  for (const rule of objectsOfPlan(plan)) {
    const knownUid = inventory.get(rule.key)?.uid;
    if (knownUid === undefined || !isNamedRule(error.serverMessage, rule.object)) continue;
    const body = rendered.bodies.get(keyString(rule.key))?.text ?? '';
    await sendObject(target, rule, body, { knownUid, isGoingBack, signal });
  }
  await clearHolders(run, current, new Halt(error.serverMessage, { reason: 'Retrying', resume: 'retry' }));
  throw error;
}
