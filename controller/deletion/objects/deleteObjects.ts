// Deletes objects in delete waves, and in each wave in the reverse order of the stages (docs/reference/deletion.md, "Prune and deletion"). The
// next stage begins when all objects of the previous one are gone. Every step can run twice.
//
// Example: a Release has an operator and one of its instances. The instance is deleted first, while the operator can still remove its
// finalizer. The operator follows, and last the RoleBinding that has allowed all this.
import { PRUNE_CONFIRMED_BY } from '../../../api/annotations.ts';
import type { InventoryEntry, Wait } from '../../../api/inventory.ts';
import { describe } from '../../../api/object.ts';
import { firstLines } from '../../../api/text.ts';
import { doomedInstances } from '../../../apply/delete/decide.ts';
import { ordersOfMounted } from '../../../apply/delete/mountedClaims.ts';
import type { Inventory } from '../../../apply/stored/inventory.ts';
import { ownRights } from '../../../apply/delete/ownRights.ts';
import { hasContainers } from '../../../engine/objects/podSpec.ts';
import { type DeletionWave, isRelease, planDeletion } from '../../../engine/plan/deletion.ts';
import { unprunedLines, unprunedOf } from '../../../engine/status/unpruned.ts';
import { withLeftNamespaces } from '../../../engine/status/warnings.ts';
import { isConfirmed } from '../../../engine/prune/confirmation.ts';
import { report } from '../../run/report.ts';
import { Deleter, type DeletionOptions } from './deleter.ts';
import type { DeletionRun } from './deletionScope.ts';
import type { Blocker } from './deleteRequests.ts';

/**
 * The inventory drops an object as soon as it is deleted, and records what the others wait for. The caller writes it.
 * @returns what blocks; undefined if nothing is left to delete
 */
export async function deleteObjects(
  run: DeletionRun,
  options: DeletionOptions,
): Promise<Blocker | undefined> {
  const { inventory, cause } = options;
  if (options.entries.length > 0) await run.services.others.listed(run.signal);
  const deleter = new Deleter(run, options);
  const going = await deleter.holdBack(options.entries);
  reportConfirmed(run, going);
  const notDeletedYet = (): InventoryEntry[] => {
    const waiting = new Set(deleter.waiting);
    return going.filter((entry) => inventory.get(entry) !== undefined && !waiting.has(entry));
  };

  // A prune passes objects that wait. A deletion stops at them, since the Release cannot end before they do.
  let blocker = await deleteInOrder(deleter, going, cause === 'Delete' ? deleter.waiting : []);
  if (blocker?.isWaiting === true) blocker = (await deleteAwaited(run, deleter, notDeletedYet())) ?? blocker;

  deleter.watchWaits();
  if (cause === 'Prune' && deleter.leftNamespaces.length > 0)
    await run.stored.write(withLeftNamespaces(run.stored.release.status ?? {}, deleter.leftNamespaces));
  recordWaitsBehind(inventory, notDeletedYet(), blocker);
  if (blocker !== undefined) return blocker;

  const hasWaiting = deleter.waiting.length > 0;
  // A deletion that goes on later still needs to know which objects it has left.
  if (cause !== 'Delete' || !hasWaiting) deleter.forgetLeft();
  return hasWaiting ? blockerOfWaits(run, inventory) : undefined;
}

/** Objects that may go, but were not reached, wait for a child Release if that is what blocks. Otherwise their earlier wait ends. */
function recordWaitsBehind(
  inventory: Inventory,
  entries: readonly InventoryEntry[],
  blocker: Blocker | undefined,
): void {
  const child = blocker?.isWaiting === true ? entries.find(isRelease) : undefined;
  const wait: Wait | undefined = child && {
    for: 'Object',
    why: `objects of ${describe(child)} wait, and that one is deleted first`,
  };
  for (const entry of entries) {
    const before = entry.leaving?.wait;
    // A time limit that has passed stays recorded, or it would begin again. A grace has its start in `graceFrom` instead.
    const hasPassedLimit = before?.until !== undefined && before.for !== 'Grace';
    if (!hasPassedLimit) inventory.waits(entry, wait, entry.leaving?.graceFrom);
  }
}

/**
 * Deletes out of turn the workloads that the deletion of a child Release waits for. The child comes first, and may have a Secret that such a
 * workload names. Otherwise each would wait for the other.
 */
async function deleteAwaited(
  { services }: DeletionRun,
  deleter: Deleter,
  remaining: readonly InventoryEntry[],
): Promise<Blocker | undefined> {
  const awaited = services.nextOwners.awaitedUsers();
  const entries = remaining.filter(({ uid = '' }) => awaited.has(uid));
  return entries.length === 0 ? undefined : await deleter.deleteStage({ name: 'Regular', entries });
}

/** Says what the objects of the inventory wait for. */
export function blockerOfWaits({ release }: DeletionRun, inventory: Inventory): Blocker | undefined {
  const unpruned = unprunedOf(inventory.waiting());
  const lines = unpruned && unprunedLines({ ...release, status: { ...release.status, unpruned } });
  return lines && { message: lines.join('\n'), resume: 'event', isWaiting: true };
}

/** @param barriers objects that wait. No stage after one of them begins, since it may need those objects in order to go */
async function deleteInOrder(
  deleter: Deleter,
  going: readonly InventoryEntry[],
  barriers: readonly InventoryEntry[],
): Promise<Blocker | undefined> {
  // The Roles and bindings that allow this deletion go last.
  const rights = await ownRights(deleter.scope(), going);
  const due = new Set(going.filter((entry) => !rights.includes(entry)));
  const all = [...due, ...barriers];
  const waves = planDeletion(all, deleter.staying, await ordersOfMounted(deleter.scope().cluster, all));
  const stages = waves.flatMap((wave) => wave.stages);
  const planned = stages.flatMap(({ entries }) => entries.filter((entry) => due.has(entry)));
  // A Namespace would take along instances that others have made in it. They go before this stage, while their operator still runs.
  const firstStageWithOperators = waves.find(hasWorkloads)?.stages.find(({ name }) => name !== 'Instances');

  for (const stage of stages) {
    if (stage === firstStageWithOperators) {
      const blocker = await deleter.deleteAhead(await doomedInstances(deleter.scope(), planned));
      if (blocker !== undefined) return blocker;
    }
    const entries = stage.entries.filter((entry) => due.has(entry));
    const blocker = await deleter.deleteStage({ ...stage, entries });
    const hasBarrier = entries.length < stage.entries.length;
    if (blocker !== undefined || hasBarrier) return blocker;
  }

  const blocker = await deleter.deletePutOff();
  if (blocker !== undefined || barriers.length > 0) return blocker;
  return await deleter.deleteRights(rights);
}

function hasWorkloads({ stages }: DeletionWave<InventoryEntry>): boolean {
  return stages.some(({ entries }) => entries.some(({ group, kind }) => hasContainers(group, kind)));
}

function reportConfirmed({ services, release }: DeletionRun, going: readonly InventoryEntry[]): void {
  const confirmed = going.filter((entry) => entry.leaving?.wait !== undefined && isConfirmed(entry, release));
  if (confirmed.length === 0) return;
  const by = release.metadata.annotations?.[PRUNE_CONFIRMED_BY] ?? 'a user';
  const message = `${by} has confirmed the deletion of ${firstLines(confirmed, 10, describe).join(', ')}`;
  report(services, release, { type: 'Normal', reason: 'PruneConfirmed', action: 'Prune', message });
}
