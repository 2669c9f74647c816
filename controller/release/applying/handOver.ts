import { describe, keyString } from '../../../api/object.ts';
import { firstLines } from '../../../api/text.ts';
import { OwnershipConflict } from '../../../apply/cluster/errors.ts';
import { readLive } from '../../../apply/live/ownership.ts';
import { isForbidden, unless } from '../../../kube/transport/errors.ts';
import { withoutObjects } from '../../../engine/rollout/renders.ts';
import { waitForNextOwner } from '../../../engine/prune/verdict.ts';
import { markPendingPrune } from '../../deletion/asking/verdicts.ts';
import { report } from '../../run/report.ts';
import type { CurrentRender, ReleaseRun } from '../../run/run.ts';
import type { StepResult } from '../outcome/statusPatch.ts';
import { redundantEntries } from '../../../apply/stored/inventory.ts';
import { writeInventory } from './apply.ts';
import { testRender } from './dryRun.ts';

/**
 * Gives up the objects that the render no longer has, and that stop another Release. The prune would do that too, but never comes if
 * this Release waits for that one (docs/reference/deletion.md, "Moving objects to another Release").
 */
export async function handOver(
  run: ReleaseRun,
  current: CurrentRender,
): Promise<StepResult<'inventory' | 'writeAt'>> {
  const { services, release } = run;
  const { inventory, plan } = current;
  if (services.command !== undefined && redundantEntries(inventory, plan).length > 0)
    await services.others.listed(run.signal);
  const waiting = services.nextOwners.waitingFor(release, { onlyStopped: true });
  const nextOwners = new Map(
    waiting.flatMap((heir) => Array.from(heir.awaits, (uid) => [uid, heir] as const)),
  );
  const redundant = nextOwners.size === 0 ? [] : redundantEntries(inventory, plan);
  const nextOwnerOf = new Map<string, (typeof waiting)[number] | undefined>();
  for (const entry of redundant.filter(({ handedOver }) => handedOver !== true)) {
    // An entry has no UID if a newer version has interrupted its first apply.
    const uid =
      entry.uid ?? (await readLive(services.target, entry).catch(unless(isForbidden)))?.metadata.uid;
    nextOwnerOf.set(keyString(entry), nextOwners.get(uid ?? ''));
  }
  const moving = redundant.filter((entry) => nextOwnerOf.get(keyString(entry)) !== undefined);
  if (moving.length === 0) return {};
  for (const entry of markPendingPrune(run, inventory, moving, current)) {
    const heir = nextOwnerOf.get(keyString(entry));
    inventory.waits(entry, heir && waitForNextOwner(heir));
  }
  const written = await writeInventory(run, current);
  const message = firstLines(
    moving,
    10,
    (entry) => `${describe(entry)} is handed over to ${nextOwnerOf.get(keyString(entry))?.name ?? ''}`,
  ).join('; ');
  report(services, release, { type: 'Warning', reason: 'LeftBehind', action: 'Prune', message });
  services.nextOwners.wakeFor(release);
  return written;
}

/** Follows the objects of an earlier render, but leaves out those that belong to somebody else by now: one must not stop all others. */
export async function withoutForeign(
  run: ReleaseRun,
  earlier: CurrentRender,
): Promise<{ own: CurrentRender; blockers: string[] }> {
  try {
    await testRender(run, earlier, { isForced: true, isSkipped: true });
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
