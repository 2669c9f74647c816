// The last look at a stranded version, before a hook or a wave of the wanted one.
import { RenderUnreadable } from '../../../api/storedRender.ts';
import { isProven } from '../../../engine/health/passed.ts';
import { hasDoneItsPart } from '../../../engine/status/renderHealth.ts';
import { statusOf } from '../../../engine/status/statusOf.ts';
import { isAtRest, isTakenBack } from '../../../engine/status/stranded.ts';
import { unless } from '../../../kube/transport/errors.ts';
import { RegistryError } from '../../../source/registry/errors.ts';
import { LifecycleHooks } from '../../hooks/lifecycleHooks.ts';
import type { CurrentRender, ReleaseRun } from '../../run/run.ts';
import { strandedRun } from '../../run/strandedRun.ts';
import { assess } from '../applying/apply.ts';
import { compareRender } from '../drift.ts';
import { healthReader } from '../health/health.ts';
import { workloadsOf } from '../health/crashCheck.ts';
import type { RolloutContext } from '../health/rollout.ts';
import { appliedObjects, isWhollyApplied } from '../rendering/listing.ts';
import { loadEarlier } from '../rendering/render.ts';

/**
 * Records the version if it has passed by now, so that a rollback returns to it, and ends its hooks.
 * @throws ReconcileError while a hook of it may finish
 */
export async function makeWay(context: RolloutContext): Promise<void> {
  const { run: wanted, current, attempt, jobs } = context;
  const { stranded } = wanted.stored.release.status ?? {};
  if (stranded === undefined || isAtRest(stranded) || current.next !== undefined) return;
  const run = strandedRun(wanted, stranded);
  const isOpen =
    current.purpose === 'Sync' && !isTakenBack(stranded) && !isProven(run.release, stranded.renderRef);
  if (!isOpen && stranded.hookSync === undefined) return;
  // A render that cannot be read must not keep the next one from being applied.
  const version = await loadEarlier(run, current, stranded).catch(
    unless((error) => error instanceof RenderUnreadable || error instanceof RegistryError),
  );
  const hooks = new LifecycleHooks(run, version ?? current, undefined);
  await hooks.observe();
  if (isOpen && version !== undefined && hooks.verdict === undefined)
    await proveIfHealthy(run, version, jobs);
  await hooks.makeWay({ isForced: attempt?.request?.force === true });
  if (current.purpose === 'Sync') context.hooks.refuseOutdated();
}

async function proveIfHealthy(
  run: ReleaseRun,
  version: CurrentRender,
  jobs: RolloutContext['jobs'],
): Promise<void> {
  if (!isWhollyApplied(run.release, version)) return;
  await compareRender(run, version, appliedObjects(run.release, version), jobs, { isBesideNext: true });
  const { health } = assess(run, version, healthReader(run, version));
  // Old OnDelete pods may wait for weeks, while hooks migrate the data. A rollback must not skip all versions of that time.
  if (health === undefined || !hasDoneItsPart(health)) return;
  const healthy = { renderRef: version.rendered.renderRef, revision: version.revision };
  const passed = { healthy, hasPods: workloadsOf(version.plan).length > 0, ready: 'unchanged' } as const;
  await run.stored.write(statusOf(run.stored.release, passed, run.services.now()));
}
