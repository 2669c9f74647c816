import { isNamespace } from '../../api/object.ts';
import type { HookStatus } from '../../api/release.ts';
import { isDefinition } from '../../engine/objects/types.ts';
import { readAnnotations } from '../../engine/plan/annotations.ts';
import { objectsOfPlan, planOf, type PlannedObject } from '../../engine/plan/plan.ts';
import type { CurrentRender, ReleaseRun } from '../run/run.ts';
import { applyWaves } from '../waves/applyWaves.ts';
import { writeInventory } from './apply.ts';
import { reportChanges } from './events.ts';
import { listObjects } from './listing.ts';

/**
 * Creates what the preSync hooks need of their own render: their Namespaces, and the CRDs that Helm installs before the hooks of a chart.
 * Objects that the Release has already stay as they are until the hooks have passed.
 * @throws Halt
 */
export async function applyAhead(
  run: ReleaseRun,
  current: CurrentRender,
  hooks: readonly HookStatus[],
): Promise<void> {
  const isOfChart = hooks.some(({ object }) => object !== undefined);
  const isNeeded = ({ key, object }: PlannedObject): boolean =>
    isNamespace(key)
      ? hooks.some(({ namespace }) => namespace === key.name)
      : isOfChart && isDefinition(object) && readAnnotations(object).pruneDisabled;
  const missing = objectsOfPlan(current.plan).filter(
    (planned) => current.inventory.get(planned.key)?.uid === undefined && isNeeded(planned),
  );
  if (missing.length === 0) return;
  const part = { ...current, plan: planOf(missing.map(({ object }) => object)) };
  await listObjects(run, part, { isRollback: false });
  const applied = await applyWaves(run, part, { healthOf: undefined, before: [], wasRefused: false });
  reportChanges(run, current.rendered.renderRef, applied);
  await writeInventory(run, part);
  if (applied.stop !== undefined) throw applied.stop;
}
