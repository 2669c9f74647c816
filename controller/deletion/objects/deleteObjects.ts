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
 * Deletes objects in delete waves, and in each wave in the reverse order of the stages (docs/reference/deletion.md, "Prune and deletion"). The
 * next stage begins when all objects of the previous one are deleted. The inventory drops an object as soon as it is deleted, and records
 * what the others wait for; the caller writes it. Every step can run twice.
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
  const remaining = (): InventoryEntry[] => {
    const waiting = new Set(deleter.waiting);
    return going.filter((entry) => inventory.get(entry) !== undefined && !waiting.has(entry));
  };
  const first = await deleteInOrder(deleter, going, cause === 'Delete' ? deleter.waiting : []);
  const blocker =
    (first?.isWaiting === true ? await deleteAwaited(run, deleter, remaining()) : undefined) ?? first;
  deleter.watchWaits();
  if (cause === 'Prune' && deleter.leftNamespaces.length > 0)
    await run.stored.write(withLeftNamespaces(run.stored.release.status ?? {}, deleter.leftNamespaces));
  const rest = remaining();
  const child = blocker?.isWaiting === true ? rest.find(isRelease) : undefined;
  const wait: Wait | undefined = child && {
    for: 'Object',
    why: `objects of ${describe(child)} wait, and that one is deleted first`,
  };
  // A time limit that has passed must not begin again. That of a grace is in `graceFrom`.
  for (const entry of rest)
    if (entry.leaving?.wait?.until === undefined || entry.leaving.wait.for === 'Grace')
      inventory.waits(entry, wait, entry.leaving?.graceFrom);
  if (blocker !== undefined) return blocker;
  if (cause !== 'Delete' || deleter.waiting.length === 0) deleter.forgetLeft();
  return deleter.waiting.length === 0 ? undefined : blockerOfWaits(run, inventory);
}

/** A Release that is deleted first may wait for a workload of a later stage, which would then wait for that Release in turn. */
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

/** @param barriers objects that wait, and that may need those of later stages in order to go */
async function deleteInOrder(
  deleter: Deleter,
  going: readonly InventoryEntry[],
  barriers: readonly InventoryEntry[],
): Promise<Blocker | undefined> {
  const rights = await ownRights(deleter.scope(), going);
  const due = new Set(going.filter((entry) => !rights.includes(entry)));
  const all = [...due, ...barriers];
  const waves = planDeletion(all, deleter.kept, await ordersOfMounted(deleter.scope().cluster, all));
  const stages = waves.flatMap((wave) => wave.stages);
  const beforeWorkloads = waves.find(hasWorkloads)?.stages.find(({ name }) => name !== 'Instances');
  const planned = stages.flatMap(({ entries }) => entries.filter((entry) => due.has(entry)));
  for (const stage of stages) {
    const ahead =
      stage === beforeWorkloads
        ? await deleter.deleteAhead(await doomedInstances(deleter.scope(), planned))
        : undefined;
    const entries = stage.entries.filter((entry) => due.has(entry));
    const blocker = ahead ?? (await deleter.deleteStage({ ...stage, entries }));
    if (blocker !== undefined || entries.length < stage.entries.length) return blocker;
  }
  return (
    (await deleter.deletePutOff()) ?? (barriers.length > 0 ? undefined : await deleter.deleteRights(rights))
  );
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
