// Creates the objects that the preSync hooks of a render need, ahead of its waves.
//
// Example: the migration Job of a first install runs as a ServiceAccount from the same render. That ServiceAccount is created before the
// Job. An object that an earlier version has applied stays as it is until the hooks have passed.
import type { Hook } from '../../../engine/hooks/hook.ts';
import { neededByHooks } from '../../../engine/hooks/needs.ts';
import { planFor } from '../../../engine/plan/chartPlan.ts';
import { objectsOfPlan, type PlannedObject, planOf } from '../../../engine/plan/plan.ts';
import type { CurrentRender, ReleaseRun } from '../../run/run.ts';
import { applyWaves } from '../../waves/applyWaves.ts';
import { writeInventory } from './apply.ts';
import { reportChanges } from '../outcome/events.ts';
import { listObjects } from '../rendering/listing.ts';

/** @throws ReconcileError */
export async function applyAhead(
  run: ReleaseRun,
  current: CurrentRender,
  hooks: readonly Hook[],
): Promise<void> {
  const isDue = ({ key }: PlannedObject): boolean => {
    const entry = current.inventory.get(key);
    // An object that only exists for an earlier hook is updated too, since no running version uses it.
    return entry?.uid === undefined || entry.ahead === true;
  };
  const missing = neededByHooks(hooks, objectsOfPlan(current.plan)).filter(isDue);
  if (missing.length === 0) return;
  const part = { ...current, plan: planFor(planOf(missing.map(({ object }) => object)), run.release) };
  await listObjects(run, part, { isAhead: true });
  const applied = await applyWaves(run, part, { healthOf: undefined, before: [], wasRefused: false });
  reportChanges(run, current.rendered.renderRef, applied);
  await writeInventory(run, part);
  if (applied.stop !== undefined) throw applied.stop;
}
