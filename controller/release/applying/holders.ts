import type { InventoryEntry } from '../../../api/inventory.ts';
import { describe, keyString } from '../../../api/object.ts';
import { firstLines } from '../../../api/text.ts';
import { type Holder, holderFinder, type HolderSearch, isWayBack } from '../../../apply/live/findHolders.ts';
import { redundantEntries } from '../../../apply/stored/inventory.ts';
import { sendObject } from '../../../apply/send/updatePolicy.ts';
import { isNamedRule } from '../../../engine/plan/admissionRules.ts';
import { objectsOfPlan } from '../../../engine/plan/plan.ts';
import { ApiError, isRetryable } from '../../../kube/transport/errors.ts';
import { ReconcileError } from '../../base/reconcileError.ts';
import type { CurrentRender, ReleaseRun } from '../../run/run.ts';
import { pruneEntries } from '../../deletion/pruning/prune.ts';
import { policyOf } from '../../../engine/objects/policy.ts';

export function searchOf({ services, release, signal }: ReleaseRun, current: CurrentRender): HolderSearch {
  return { ...current, target: services.target, release, renderRef: current.rendered.renderRef, signal };
}

/**
 * If an object that has left the source holds what a new one needs, or the rule that rejects it, prunes it first, or else names it.
 * @returns the stop with what was found
 */
export async function clearHolders(
  run: ReleaseRun,
  current: CurrentRender,
  stop: ReconcileError,
): Promise<ReconcileError> {
  if (stop.reason !== 'ApplyFailed' && stop.reason !== 'Retrying') return stop;
  const { release } = run;
  const search = searchOf(run, current);
  const holdersOf = holderFinder(search);
  const errors: unknown[] = stop.cause instanceof AggregateError ? stop.cause.errors : [];
  const ofEach: Holder[][] = [];
  for (const [index, key] of stop.refused.entries()) {
    const error = errors[index];
    ofEach.push(error instanceof ApiError ? await holdersOf(error.serverMessage, key) : []);
  }
  const [pruned, staying] = [entriesOf(ofEach.flat(), true), entriesOf(ofEach.flat(), false)];
  // Nothing is given up for a new version that fails anyway.
  const isOfUse =
    isWayBack(search) ||
    ofEach.every((holders, index) => holders.some(({ isPruned }) => isPruned) || isRetryable(errors[index]));
  if (pruned.length > 0 && isOfUse) {
    const blocker = await pruneEntries(run, current, pruned, { isUrgent: true });
    const message =
      blocker?.message ??
      `${firstLines(pruned, 10, describe).join(', ')} has left the source and is in the way, so it is pruned first`;
    return new ReconcileError(message, { reason: 'Retrying', stage: 'Apply', resume: 'retry' });
  }
  const [first] = staying;
  if (first === undefined) return stop;
  // After a rollback, a deleted one would come back at once.
  const advice =
    policyOf(release).prunes && current.purpose !== 'Rollback' && first.kept !== true
      ? `first apply a version with neither ${first.kind}`
      : 'delete it';
  const what =
    first.kind === 'Service'
      ? `holds it, and has left the source – ${advice}, or choose another one`
      : `is in the way, and has left the source – ${advice}`;
  const message = `${stop.message}\n${firstLines(staying, 10, describe).join(', ')} ${what}`;
  return new ReconcileError(message, {
    reason: stop.reason,
    stage: 'Apply',
    resume: 'retry',
    cause: stop,
    refused: stop.refused,
  });
}

/** After a rename, the old object takes the place that the new one needs, and is pruned only after that exists. */
export function nameQuotaHolders(stop: ReconcileError, { inventory, plan }: CurrentRender): void {
  const refusals = stop.message.split('\n').filter((line) => line.includes('exceeded quota'));
  if (refusals.length === 0) return;
  const full = objectsOfPlan(plan).flatMap(({ key }) =>
    refusals.some((line) => line.includes(`${describe(key)}:`)) ? key : [],
  );
  const old = redundantEntries(inventory, plan).filter(
    ({ kind, namespace, uid }) =>
      uid !== undefined && full.some((key) => key.kind === kind && key.namespace === namespace),
  );
  const names = firstLines(old, 10, describe).join(', ');
  if (old.length > 0)
    stop.reword(
      (text) =>
        `${text}\n${names} has left the source, and counts against the quota until the new version is applied – if it is not needed, delete it now`,
    );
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
  const search = searchOf(run, current);
  const { target, release, signal } = search;
  const { plan, rendered, inventory, purpose } = current;
  if (!(error instanceof ApiError) || !target.isHome || !isWayBack(search)) throw error;
  for (const rule of objectsOfPlan(plan)) {
    const knownUid = inventory.get(rule.key)?.uid;
    if (knownUid === undefined || !isNamedRule(error.serverMessage, rule.object)) continue;
    const body = rendered.bodies.get(keyString(rule.key))?.text ?? '';
    await sendObject(target, rule, body, { knownUid, isGoingBack: purpose !== 'Sync', signal });
  }
  const holders = await holderFinder(search)(error.serverMessage, {
    namespace: release.metadata.namespace ?? '',
  });
  await pruneEntries(run, current, entriesOf(holders, true), { isUrgent: true });
  throw error;
}

function entriesOf(holders: readonly Holder[], isPruned: boolean): InventoryEntry[] {
  return [...new Set(holders.filter((one) => one.isPruned === isPruned).map(({ entry }) => entry))];
}
