// Takes a last look at a stranded version, just before the first hook or wave of the wanted version replaces it.
//
// Example: v2 is stranded while the dry run of v3 runs, and becomes healthy during that time. This step records that v2 has passed, so
// that a rollback from v3 returns to v2 and not to v1. If a migration of v2 is still running, v3 waits for it.
import { RenderUnreadable } from '../../../api/storedRender.ts';
import { isLastPassed, strandedVersion } from '../../../api/version.ts';
import type { RolloutContext } from '../health/context.ts';
import type { StatusPatch } from '../outcome/statusPatch.ts';
import { hasDoneItsPart } from '../../../engine/status/renderHealth.ts';
import { statusOf } from '../../../engine/status/statusOf.ts';
import { isFrozenByUpgrade, hasRollbackBegun } from '../../../engine/status/stranded.ts';
import { unless } from '../../../kube/transport/errors.ts';
import { RegistryError } from '../../../source/registry/errors.ts';
import { LifecycleHooks } from '../../hooks/lifecycleHooks.ts';
import { type CurrentRender, isStranded, type ReleaseRun } from '../../run/run.ts';
import { strandedRun } from '../../run/strandedRun.ts';
import { assess } from '../applying/apply.ts';
import { compareRender } from '../drift.ts';
import { healthReader } from '../health/health.ts';
import { workloadsOf } from '../health/crashCheck.ts';
import { appliedObjects, isWhollyApplied } from '../rendering/listing.ts';
import { loadEarlier } from '../rendering/render.ts';

/** @throws ReconcileError while a hook of the stranded version may finish */
export async function endStrandedVersion(context: RolloutContext): Promise<void> {
  // The stranded version takes the same steps, and must not end itself.
  if (isStranded(context.current)) return;
  const { current: wanted, attempt, jobs } = context;
  const stranded = strandedVersion(context.run.stored.release.status);
  // A version that was stranded before an upgrade of Convoy is left alone.
  if (stranded === undefined || isFrozenByUpgrade(stranded)) return;

  const run = strandedRun(context.run, stranded);
  const mayStillPass =
    wanted.purpose === 'Sync' &&
    !hasRollbackBegun(stranded) &&
    !isLastPassed(run.release, stranded.renderRef);
  if (!mayStillPass && stranded.hookSync === undefined) return;

  // A render that cannot be read must not keep the wanted one from being applied.
  const version = await loadEarlier(run, wanted, stranded).catch(
    unless((error) => error instanceof RenderUnreadable || error instanceof RegistryError),
  );
  // These hooks are only observed and ended, by their record. None is started, so the wanted render does if the own one is lost.
  const strandedHooks = new LifecycleHooks(run, version ?? wanted, undefined);
  await strandedHooks.observe();
  const haveHooksPassed = strandedHooks.verdict === undefined;
  if (mayStillPass && version !== undefined && haveHooksPassed) await recordIfPassed(run, version, jobs);
  await strandedHooks.endForNextVersion({ isForced: attempt?.request?.force === true });
  // If the stranded version has just completed the install of a chart, the wanted one must be rendered again as an upgrade.
  if (wanted.purpose === 'Sync') context.hooks.refuseOutdated();
}

async function recordIfPassed(
  run: ReleaseRun,
  version: CurrentRender,
  jobs: RolloutContext['jobs'],
): Promise<void> {
  if (!isWhollyApplied(run.release, version)) return;
  // The comparison lets the observer assess the objects for this render.
  await compareRender(run, version, appliedObjects(run.release, version), jobs, { isBesideNext: true });
  const { health } = assess(run, version, healthReader(run, version));
  // A version that only waits for a user to delete OnDelete pods counts too. That can take weeks, and a rollback must not skip them all.
  if (health === undefined || !hasDoneItsPart(health)) return;
  const healthy = { renderRef: version.rendered.renderRef, revision: version.revision };
  const patch: StatusPatch = {
    health,
    healthy,
    hasPods: workloadsOf(version.plan).length > 0,
    ready: 'unchanged',
  };
  await run.stored.write(statusOf(run.stored.release, patch, run.services.now()));
}
