import { describe, keyString } from '../../../api/object.ts';
import { firstLines } from '../../../api/text.ts';
import { OwnershipConflict } from '../../../apply/cluster/errors.ts';
import { readLive } from '../../../apply/live/ownership.ts';
import { isForbidden, unless } from '../../../kube/transport/errors.ts';
import { withoutObjects } from '../../../engine/rollout/renders.ts';
import { waitForHeir } from '../../../engine/prune/verdict.ts';
import { markLeaving } from '../../deletion/asking/verdicts.ts';
import { report } from '../../run/report.ts';
import type { CurrentRender, ReleaseRun } from '../../run/run.ts';
import type { Findings } from '../outcome/found.ts';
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
): Promise<Findings<'inventory' | 'writeAt'>> {
  const { services, release } = run;
  const { inventory, plan } = current;
  if (services.command !== undefined && redundantEntries(inventory, plan).length > 0)
    await services.others.listed(run.signal);
  const waiting = services.heirs.waitingFor(release, { onlyStopped: true });
  const heirs = new Map(waiting.flatMap((heir) => Array.from(heir.awaits, (uid) => [uid, heir] as const)));
  const redundant = heirs.size === 0 ? [] : redundantEntries(inventory, plan);
  const heirOf = new Map<string, (typeof waiting)[number] | undefined>();
  for (const entry of redundant.filter(({ handedOver }) => handedOver !== true)) {
    // An entry has no UID if a newer version has interrupted its first apply.
    const uid =
      entry.uid ?? (await readLive(services.target, entry).catch(unless(isForbidden)))?.metadata.uid;
    heirOf.set(keyString(entry), heirs.get(uid ?? ''));
  }
  const moving = redundant.filter((entry) => heirOf.get(keyString(entry)) !== undefined);
  if (moving.length === 0) return {};
  for (const entry of markLeaving(run, inventory, moving, current)) {
    const heir = heirOf.get(keyString(entry));
    inventory.waits(entry, heir && waitForHeir(heir));
  }
  const written = await writeInventory(run, current);
  const message = firstLines(
    moving,
    10,
    (entry) => `${describe(entry)} is handed over to ${heirOf.get(keyString(entry))?.name ?? ''}`,
  ).join('; ');
  report(services, release, { type: 'Warning', reason: 'LeftBehind', action: 'Prune', message });
  services.heirs.wakeFor(release);
  return written;
}

/** Follows the objects of an earlier render, but leaves out those that belong to somebody else by now: one must not stop all others. */
export async function withoutForeign(
  run: ReleaseRun,
  earlier: CurrentRender,
): Promise<{ own: CurrentRender; obstacles: string[] }> {
  try {
    await testRender(run, earlier, { isForced: true, isSkipped: true });
    return { own: earlier, obstacles: [] };
  } catch (error) {
    if (!(error instanceof OwnershipConflict)) throw error;
    const rest = await withoutForeign(run, {
      ...earlier,
      plan: withoutObjects(earlier.plan, error.obstacles),
    });
    return { ...rest, obstacles: [...error.obstacles.values(), ...rest.obstacles] };
  }
}
