// Deletes objects that are only needed for a part of a rollout (docs/reference/waves.md, "Jobs").
//
// Example: a Job in wave 1 has `purge-order: 1`. When wave 1 is healthy, the Job is deleted, and the inventory remembers that it has run.
import { describe } from '../../../api/object.ts';
import {
  objectsOfPlan,
  objectsOfWave,
  type PlannedObject,
  type PlannedWave,
} from '../../../engine/plan/plan.ts';
import type { HealthOf } from '../../../engine/status/renderHealth.ts';
import { nameUnhealthy } from '../../../engine/waves/gate.ts';
import { ReconcileError } from '../../base/reconcileError.ts';
import type { CurrentRender, ReleaseRun } from '../../run/run.ts';
import { deleteObjects } from './deleteObjects.ts';

/** In milliseconds. Enough for a Job and its pods, which are deleted in the background. */
const WAIT_MS = 10_000;

/**
 * Deletes the objects whose purge-order is reached at the end of a wave. The inventory is written first, so that a Job does not run twice
 * if the controller is killed.
 * @param next the next wave; undefined after the last one
 * @param healthOf undefined without health assessment, and then purges do not wait
 * @throws ReconcileError `WaitingForStage` until their waves are healthy, and if an object cannot be deleted
 */
export async function purge(
  run: ReleaseRun,
  current: CurrentRender,
  next: PlannedWave | undefined,
  healthOf: HealthOf | undefined,
): Promise<void> {
  const { inventory, store } = current;
  const due = duePurges(current, next?.number ?? Infinity);
  if (due.length === 0) return;
  if (healthOf !== undefined) requireHealth(current, due, healthOf);
  for (const { key } of due) inventory.purging(key);
  await store.write(inventory, run.services.now().getTime());
  const entries = due.flatMap(({ key }) => inventory.get(key) ?? []);
  const blocker = await deleteObjects(run, { cause: 'Purge', inventory, entries, waitMs: WAIT_MS });
  if (blocker === undefined) return;
  throw new ReconcileError(`to be purged: ${blocker.message}`, {
    reason: 'WaitingForStage',
    resume: blocker.resume,
  });
}

/** A purge-order without a wave of that number is reached at the end of the wave before it. */
function duePurges({ plan, inventory }: CurrentRender, before: number): PlannedObject[] {
  return objectsOfPlan(plan).filter(
    ({ key, purgeOrder }) => purgeOrder !== undefined && purgeOrder < before && !inventory.isPurged(key),
  );
}

function requireHealth({ plan }: CurrentRender, due: readonly PlannedObject[], healthOf: HealthOf): void {
  const waves = new Set(due.map(({ wave }) => wave));
  const unhealthy = plan.waves
    .filter(({ number }) => waves.has(number))
    .flatMap(objectsOfWave)
    .map(({ key }) => ({ key, health: healthOf(key) }))
    .filter(({ health }) => health?.state !== 'Healthy');
  if (unhealthy.length === 0) return;
  const what = due.map(({ key }) => describe(key)).join(', ');
  throw new ReconcileError(`${what}: purged when its wave is healthy: ${nameUnhealthy(unhealthy)}`, {
    reason: 'WaitingForStage',
    resume: 'event',
  });
}
