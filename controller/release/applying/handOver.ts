import { describe, keyString } from '../../../api/object.ts';
import { firstLines } from '../../../api/text.ts';
import { OwnershipConflict } from '../../../apply/errors.ts';
import { entryKey } from '../../../apply/inventory.ts';
import { namespacesInUse } from '../../../engine/plan/deletion.ts';
import { objectsOfPlan } from '../../../engine/plan/plan.ts';
import { withoutObjects } from '../../../engine/rollout/renders.ts';
import { report } from '../../run/report.ts';
import type { CurrentRender, ReleaseRun } from '../../run/run.ts';
import type { Findings } from '../outcome/found.ts';
import { redundantEntries } from '../rendering/listing.ts';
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
  const heirs = services.heirs.awaitedFrom(release, { onlyStopped: true });
  const redundant = heirs.size === 0 ? [] : redundantEntries(inventory, plan);
  const moving = redundant.filter(({ uid = '' }) => heirs.has(uid));
  if (moving.length === 0) return {};
  const homes = namespacesInUse(redundant, moving);
  for (const entry of [...moving, ...homes]) inventory.drop(entryKey(entry));
  const written = await writeInventory(run, current);
  const lines = firstLines([...new Set([...moving, ...homes])], 10, (entry) => {
    const heir = heirs.get(entry.uid ?? '');
    return `${describe(entry)} ${heir === undefined ? 'stays' : `is handed over to the Release ${heir}`}`;
  });
  report(services, release, {
    type: 'Warning',
    reason: 'LeftBehind',
    action: 'Prune',
    message: lines.join('; '),
  });
  services.heirs.wakeFor(release);
  return written;
}

/** An earlier render without what was handed over for the wanted one, which its heir may not have applied yet. */
export function withoutHandedOver(earlier: CurrentRender, { plan, inventory }: CurrentRender): CurrentRender {
  const wanted = new Set(objectsOfPlan(plan).map(({ key }) => keyString(key)));
  const unlisted = objectsOfPlan(earlier.plan).filter(({ key }) => inventory.get(key) === undefined);
  const gone = new Set(unlisted.map(({ key }) => keyString(key))).difference(wanted);
  return gone.size === 0 ? earlier : { ...earlier, plan: withoutObjects(earlier.plan, gone) };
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
