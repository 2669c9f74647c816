import type { InventoryEntry } from '../../../api/inventory.ts';
import { DEFAULTS } from '../../../api/limits.ts';
import { describe } from '../../../api/object.ts';
import type { Release } from '../../../api/release.ts';
import { firstLines } from '../../../api/text.ts';
import { entryKey, redundantEntries } from '../../../apply/inventory.ts';
import { namespacesInUse } from '../../../engine/plan/deletion.ts';
import { keysOfHooks, objectsOfPlan } from '../../../engine/plan/plan.ts';
import { Halt } from '../../base/halt.ts';
import { report } from '../../run/report.ts';
import type { CurrentRender, ReleaseRun } from '../../run/run.ts';
import { deleteObjects } from '../../waves/deleteObjects.ts';
import { waitForChildren } from './children.ts';
import { movesToSilent } from './moves.ts';
import { movesInSet } from './siblings.ts';

/** How long to wait for deletions before the reconcile ends: the next one applies the whole render again (ms). */
const WAIT_MS = 10_000;

/**
 * Deletes the objects that the inventory lists and the render no longer has, after all waves are applied (docs/reference/deletion.md, "Prune and
 * deletion"). With `prune.orphaned: false`, they stay on the cluster and leave the inventory.
 * @param needed objects that are kept for now
 * @returns Halt `PruneFailed` if an object cannot be deleted; it stays in the inventory
 */
export async function prune(
  run: ReleaseRun,
  current: CurrentRender,
  needed: ReadonlySet<InventoryEntry>,
): Promise<Halt | undefined> {
  const { inventory, plan, purpose, spared } = current;
  for (const key of keysOfHooks(plan)) inventory.drop(key);
  const entries = redundantEntries(inventory, plan).filter(
    (entry) =>
      (spared === undefined || (entry.renderRef !== spared && entry.ahead !== true)) &&
      !(purpose === 'Rollback' && entry.handedOver === true) &&
      !needed.has(entry),
  );
  if (entries.length === 0) return undefined;
  if (!prunes(run.release)) {
    for (const entry of entries) inventory.drop(entryKey(entry));
    const names = firstLines(entries.map(entryKey).map(describe), 10).join(', ');
    const message = `no longer in the source, but left: ${names} – delete what is not needed; with spec.syncPolicy.prune.orphaned: true, Convoy does that from then on`;
    report(run.services, run.release, { type: 'Warning', reason: 'LeftBehind', action: 'Prune', message });
    return undefined;
  }
  const waiting = await waitForChildren(run, current, entries);
  if (waiting !== undefined) return waiting;
  const due = new Set(unpruned(run, current));
  const { heirs, undecided } = await movesInSet(
    run,
    entries.filter((entry) => due.has(entry)),
  );
  const held = new Set(undecided);
  const obstacle = await deleteObjects(run, {
    cause: 'Prune',
    inventory,
    entries: entries.filter((entry) => !held.has(entry)),
    heirs,
    findMoves: (rest) =>
      movesToSilent(
        run,
        rest.filter((entry) => due.has(entry) && !heirs.has(entry.uid ?? '')),
        current.revision,
      ),
    manifests: objectsOfPlan(plan).map(({ object }) => object),
    later: needed,
    waitMs: WAIT_MS,
    goingBack: purpose === 'Sync' ? undefined : purpose,
  });
  if (obstacle === undefined) return undefined;
  if (obstacle.isWaiting === true)
    return new Halt(obstacle.message, { reason: 'WaitingForStage', resume: 'event' });
  return new Halt(obstacle.message, { reason: 'PruneFailed', stage: 'Prune', resume: obstacle.resume });
}

export function prunes({ spec }: Release): boolean {
  return spec.syncPolicy?.prune?.orphaned ?? DEFAULTS.pruneOrphaned;
}

/** What the prune of an applied render has yet to deal with. */
export function unpruned({ release }: ReleaseRun, { inventory, plan }: CurrentRender): InventoryEntry[] {
  const entries = prunes(release) ? redundantEntries(inventory, plan) : [];
  const inUse = namespacesInUse(
    entries,
    objectsOfPlan(plan).map(({ key }) => key),
  );
  return entries.filter(
    (entry) =>
      entry.uid !== undefined && entry.purged !== true && entry.handedOver !== true && !inUse.includes(entry),
  );
}
