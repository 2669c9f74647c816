// Handles a *holder*: an object that has left the source, and that makes the API server reject a new one. The prune would delete it, but
// comes only after the new object is applied.
//
// Example: v2 renames an Ingress, and the admission webhook rejects the new one, because the old Ingress has its host. The controller prunes
// the old Ingress first, and retries. If it may not prune the holder, the status names it.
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

/** Prunes the holders of the rejected objects, or else names them. @returns the stop with what was found */
export async function clearHolders(
  run: ReleaseRun,
  current: CurrentRender,
  stop: ReconcileError,
): Promise<ReconcileError> {
  if (stop.reason !== 'ApplyFailed' && stop.reason !== 'Retrying') return stop;
  const search = searchOf(run, current);
  const rejections = await rejectionsOf(stop, search);
  const holders = rejections.flatMap((rejection) => rejection.holders);
  const prunable = entriesOf(holders.filter(({ goesFirst }) => goesFirst));

  // Nothing is given up for a new version that fails anyway.
  const isSolvable = ({ holders, error }: Rejection): boolean =>
    holders.some(({ goesFirst }) => goesFirst) || isRetryable(error);
  if (prunable.length > 0 && (isWayBack(search) || rejections.every(isSolvable))) {
    const blocker = await pruneEntries(run, current, prunable, { isUrgent: true });
    const message =
      blocker?.message ??
      `${firstLines(prunable, 10, describe).join(', ')} has left the source and is in the way, so it is pruned first`;
    return new ReconcileError(message, { reason: 'Retrying', stage: 'Apply', resume: 'retry' });
  }
  return withStayingHolders(run, current, stop, entriesOf(holders.filter(({ goesFirst }) => !goesFirst)));
}

interface Rejection {
  error: unknown;
  holders: Holder[];
}

/** One item for each object that the API server has rejected. */
async function rejectionsOf({ cause, refused }: ReconcileError, search: HolderSearch): Promise<Rejection[]> {
  const holdersOf = holderFinder(search);
  // The errors have the order of the rejected objects.
  const errors: unknown[] = cause instanceof AggregateError ? cause.errors : [];
  const rejections: Rejection[] = [];
  for (const [index, key] of refused.entries()) {
    const error = errors[index];
    rejections.push({
      error,
      holders: error instanceof ApiError ? await holdersOf(error.serverMessage, key) : [],
    });
  }
  return rejections;
}

/** Adds the holders that Convoy does not prune to the message, with what the user can do. */
function withStayingHolders(
  { release }: ReleaseRun,
  { purpose }: CurrentRender,
  stop: ReconcileError,
  staying: readonly InventoryEntry[],
): ReconcileError {
  const [first] = staying;
  if (first === undefined) return stop;
  // If the user deleted the holder by hand, a rollback would bring it back at once.
  const canBePruned = policyOf(release).prunes && purpose !== 'Rollback' && first.kept !== true;
  const advice = canBePruned ? `first apply a version with neither ${first.kind}` : 'delete it';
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

/** Names the old objects that fill a quota. After a rename, the old object counts against it until the new one exists. */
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
 * A bad version can bring an admission rule that rejects writes of the inventory. That would block a rollback, which writes the inventory
 * first. So this restores or prunes that rule without such a write. The stored inventory lists the rule already.
 * @throws the error in any case: the next reconcile writes the inventory again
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
  await pruneEntries(run, current, entriesOf(holders.filter(({ goesFirst }) => goesFirst)), {
    isUrgent: true,
  });
  throw error;
}

function entriesOf(holders: readonly Holder[]): InventoryEntry[] {
  return [...new Set(holders.map(({ entry }) => entry))];
}
