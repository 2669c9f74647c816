// Moves objects between Releases without a deletion (docs/reference/deletion.md, "Moving objects to another Release").
//
// Example: one commit moves a Service from the Release `a` to `b`, and makes `a` depend on `b`. Then `b` waits for the Service, and `a`
// waits for `b`, so the prune of `a` never comes. `handOver` gives the Service up at once, so that `b` can adopt it.
import type { InventoryEntry } from '../../../api/inventory.ts';
import { describe, keyString } from '../../../api/object.ts';
import { firstLines } from '../../../api/text.ts';
import { OwnershipConflict } from '../../../apply/cluster/errors.ts';
import { readLive } from '../../../apply/live/ownership.ts';
import { waitForNextOwner } from '../../../engine/prune/relatives.ts';
import type { Neighbor } from '../../../engine/prune/snapshot.ts';
import { isForbidden, unless } from '../../../kube/transport/errors.ts';
import { withoutObjects } from '../../../engine/rollout/renders.ts';
import { markPendingPrune } from '../../deletion/asking/verdicts.ts';
import { report } from '../../run/report.ts';
import type { CurrentRender, ReleaseRun } from '../../run/run.ts';
import type { StepResult } from '../outcome/statusPatch.ts';
import { redundantEntries } from '../../../apply/stored/inventory.ts';
import { writeInventory } from './apply.ts';
import { testRender } from './dryRun.ts';

/** Gives up the objects that the render no longer has, and for which another Release has stopped. */
export async function handOver(
  run: ReleaseRun,
  current: CurrentRender,
): Promise<StepResult<'inventory' | 'writeAt'>> {
  const { services, release } = run;
  const { inventory } = current;
  const moving = await awaitedByOthers(run, current);
  if (moving.size === 0) return {};

  const entries = [...moving.values()].map(({ entry }) => entry);
  for (const entry of markPendingPrune(run, inventory, entries, current)) {
    const { nextOwner } = moving.get(keyString(entry)) ?? {};
    inventory.waits(entry, nextOwner && waitForNextOwner(nextOwner));
  }
  const written = await writeInventory(run, current);
  const lines = firstLines(
    [...moving.values()],
    10,
    ({ entry, nextOwner }) => `${describe(entry)} is handed over to ${nextOwner.name}`,
  );
  report(services, release, {
    type: 'Warning',
    reason: 'LeftBehind',
    action: 'Prune',
    message: lines.join('; '),
  });
  services.nextOwners.wakeFor(release);
  return written;
}

/** The objects that have left the render and that another Release waits for, by their keys. */
async function awaitedByOthers(
  { services, release, signal }: ReleaseRun,
  { inventory, plan }: CurrentRender,
): Promise<Map<string, { entry: InventoryEntry; nextOwner: Neighbor }>> {
  // A command with `--local` does not watch other Releases until it needs them.
  if (services.command !== undefined && redundantEntries(inventory, plan).length > 0)
    await services.others.listed(signal);
  const waiting = services.nextOwners.waitingFor(release, { onlyStopped: true });
  const byAwaitedUid = new Map(
    waiting.flatMap((other) => Array.from(other.awaits, (uid) => [uid, other] as const)),
  );
  const moving = new Map<string, { entry: InventoryEntry; nextOwner: Neighbor }>();
  if (byAwaitedUid.size === 0) return moving;

  for (const entry of redundantEntries(inventory, plan).filter(({ handedOver }) => handedOver !== true)) {
    // An entry has no UID if a newer version has interrupted its first apply.
    const uid =
      entry.uid ?? (await readLive(services.target, entry).catch(unless(isForbidden)))?.metadata.uid;
    const nextOwner = byAwaitedUid.get(uid ?? '');
    if (nextOwner !== undefined) moving.set(keyString(entry), { entry, nextOwner });
  }
  return moving;
}

/**
 * Prepares an earlier render to be applied again. It leaves out the objects that belong to another Release by now, so that one of them does
 * not stop all others.
 * @returns `blockers`: a line for each object that is left out
 */
export async function withoutForeign(
  run: ReleaseRun,
  earlier: CurrentRender,
): Promise<{ own: CurrentRender; blockers: string[] }> {
  try {
    await testRender(run, earlier, { mode: 'OwnersOnly' });
    return { own: earlier, blockers: [] };
  } catch (error) {
    if (!(error instanceof OwnershipConflict)) throw error;
    const rest = await withoutForeign(run, {
      ...earlier,
      plan: withoutObjects(earlier.plan, error.blockers),
    });
    return { ...rest, blockers: [...error.blockers.values(), ...rest.blockers] };
  }
}
