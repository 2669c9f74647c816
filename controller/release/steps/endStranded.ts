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
  const { current: wanted, attempt, jobs } = context;
  const stranded = strandedVersion(context.run.stored.release.status);
  // The sync of the stranded version itself comes here too.
  const isOwnSync = isStranded(wanted);
  if (stranded === undefined || isFrozenByUpgrade(stranded) || isOwnSync) return;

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
  const strandedHooks = new LifecycleHooks(run, version ?? wanted, undefined);
  await strandedHooks.observe();
  if (mayStillPass && version !== undefined && strandedHooks.verdict === undefined)
    await recordIfPassed(run, version, jobs);
  await strandedHooks.endForNextVersion({ isForced: attempt?.request?.force === true });
  if (wanted.purpose === 'Sync') context.hooks.refuseOutdated();
}

async function recordIfPassed(
  run: ReleaseRun,
  version: CurrentRender,
  jobs: RolloutContext['jobs'],
): Promise<void> {
  if (!isWhollyApplied(run.release, version)) return;
  await compareRender(run, version, appliedObjects(run.release, version), jobs, { isBesideNext: true });
  const { health } = assess(run, version, healthReader(run, version));
  // A version that only waits for a user to delete OnDelete pods counts too. That can take weeks, and a rollback must not skip them all.
  if (health === undefined || !hasDoneItsPart(health)) return;
  const healthy = { renderRef: version.rendered.renderRef, revision: version.revision };
  const patch: StatusPatch = { healthy, hasPods: workloadsOf(version.plan).length > 0, ready: 'unchanged' };
  await run.stored.write(statusOf(run.stored.release, patch, run.services.now()));
}
