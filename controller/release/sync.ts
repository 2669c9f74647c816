import { isDeepStrictEqual } from 'node:util';
import type { JobRecord, Release } from '../../api/release.ts';
import { objectsOfPlan, type Plan } from '../../engine/plan/plan.ts';
import type { Wanted } from '../../engine/rollout/decide.ts';
import { startClocks, syncAttempt } from '../../engine/status/attempt.ts';
import { conditionOf, type Observation, timestamp } from '../../engine/status/conditions.ts';
import { count } from '../../engine/status/releaseConditions.ts';
import { statusOf } from '../../engine/status/statusOf.ts';
import { clusterWaveMessage, newRenderOf, placeOf } from '../../engine/waves/clusterWave.ts';
import { waveProgress } from '../../engine/waves/health.ts';
import { within } from '../../runtime/time/clock.ts';
import { Halt } from '../base/halt.ts';
import { haltOf, stopOf } from '../base/haltOf.ts';
import type { LifecycleHooks } from '../hooks/lifecycleHooks.ts';
import type { CurrentRender, ReleaseRun } from '../run/run.ts';
import { followingOf } from '../run/following.ts';
import { releaseKey } from '../run/services.ts';
import { applyRender, assess, writeInventory } from './apply.ts';
import { testBeforeHooks, testRender } from './dryRun.ts';
import { earlier, type Found } from './found.ts';
import { healthReader, isAssessed } from './health.ts';
import { isWhollyApplied } from './listing.ts';
import { asRolloutFailure, decideAgain, restartDeadline } from './rollout.ts';
import { createNamespace } from '../../apply/targetNamespace.ts';
import { applyAhead } from './ahead.ts';
import { keepLastApplied, unmetDependencies } from './dependencies.ts';

/** A dry run that takes longer is reported in the status (ms). */
const LONG_TEST_MS = 1_000;

export interface SyncInput {
  hooks: LifecycleHooks;
  jobs: readonly JobRecord[];
}

/**
 * Applies the render to the cluster: cluster wave, namespace, dry run, preSync hooks, waves, prune, postSync hooks. What was decided is stored
 * before the first hook or object, so that the next reconcile continues if this one is interrupted.
 * @returns what was found, with `stop` if the sync ended early; `apply`: `lastHealthy` if the rollout has failed and rolls back
 * @throws errors that say nothing about the Release
 */
export async function sync(
  run: ReleaseRun,
  current: CurrentRender,
  begun: Found,
  { hooks, jobs }: SyncInput,
): Promise<{ found: Found; apply: Wanted['what'] }> {
  const { services, release, signal } = run;
  const { plan, rendered } = current;
  const { renderRef } = rendered;
  let found = begun;
  let apply: Wanted['what'] = 'render';
  try {
    await hooks.begin();
    const now = timestamp(services.now());
    const isApplied = isWhollyApplied(release, current);
    found = { ...found, attempt: syncAttempt(release, found.attempt, { renderRef, isApplied, now }) };

    const unmet = await unmetDependencies(run, found);
    if (unmet !== undefined) {
      const { stop = unmet, ...kept } = await keepLastApplied(run, current, jobs);
      found = { ...found, ...kept };
      throw stop;
    }
    const closed = closedClusterWave(run, found);
    if (closed !== undefined) {
      found = { ...found, ...(await assessApplied(run, current)) };
      throw closed;
    }

    const isSettled =
      found.attempt === undefined && conditionOf(release.status?.conditions, 'Ready')?.status === 'True';
    if (!isSettled) await createNamespace(services.target, release, { dryRun: false, signal });
    if (await test(run, current, found, hooks)) found = asTested(found);

    if (hooks.isDue) {
      await storeAttempt(run, plan, { ...found, hooks: hooks.record });
      await applyAhead(run, current, hooks.pendingBefore());
    }
    await hooks.preSync();

    found = startApply(run, plan, asTested(found));
    await storeAttempt(run, plan, { ...found, hooks: hooks.record });
    const applied = await applyRender(run, current, {
      before: waveProgress(wavesBefore(release, found)),
      wasRefused: wasRefused(release),
      jobs,
    }).catch((error: unknown): Found => {
      signal.throwIfAborted();
      return { stop: haltOf(error) };
    });
    const { stop, ...rest } = applied;
    // The deadline does not count the time during which the API server rejected objects.
    const rollout =
      wasRefused(release) && stop?.reason !== 'Retrying'
        ? restartDeadline(run, found.rollout)
        : found.rollout;
    found = { ...found, ...rest, rollout };
    const isAuthorised = found.attempt?.request !== undefined;
    ({ found, apply } = await decideAgain(run, current, found, { isAuthorised, stop }));
    if (apply !== 'lastHealthy') {
      if (stop !== undefined) throw asRolloutFailure(stop, found.rollout);
      const before = hooks.verdict;
      const failure = await stopOf(postSync(run, hooks, found), signal);
      // The next reconcile decides the rollout by the result.
      if (!isDeepStrictEqual(hooks.verdict, before))
        found = { ...found, ...earlier(found.lookAt, services.now().getTime()) };
      if (failure !== undefined) throw failure;
    }
    await hooks.continueFailed();
  } catch (error) {
    signal.throwIfAborted();
    const stop = haltOf(error);
    await hooks.failed(stop);
    found = { ...found, stop };
  }
  return { found: { ...found, hooks: hooks.record, ...earlier(found.lookAt, hooks.lookAt) }, apply };
}

/** @throws Halt while a hook runs; in manual mode also while one waits for health, since only the sync request can start it */
async function postSync({ release }: ReleaseRun, hooks: LifecycleHooks, { health }: Found): Promise<void> {
  const unhealthy = typeof health === 'object' && health.reason !== 'AllHealthy' ? health : undefined;
  const hasPassed = await hooks.postSync({ isHealthy: unhealthy === undefined });
  if (hasPassed || unhealthy === undefined || release.spec.syncPolicy?.mode !== 'Manual') return;
  throw new Halt(unhealthy.message, { reason: unhealthy.reason, resume: 'event' });
}

/** Why Releases of lower waves on the same cluster keep this one from being applied; undefined if they do not. */
function closedClusterWave({ services, release }: ReleaseRun, { attempt, inputs }: Found): Halt | undefined {
  const render = newRenderOf({ attempt, inputs, lastSuccessful: release.status?.lastSuccessful });
  const decision = services.clusterWaves.judge(release, services.now().getTime(), render);
  if (decision.gate === 'open') return undefined;
  const message = clusterWaveMessage(decision, placeOf(release));
  if (decision.gate === 'failed')
    return new Halt(message, { reason: 'ClusterWaveFailed', stage: 'ClusterWave', resume: 'event' });
  const due = decision.until === undefined ? {} : { dueAt: decision.until };
  return new Halt(message, { reason: 'WaitingForClusterWave', resume: 'event', ...due });
}

/** Health of the objects that are already applied, which is reported while the Release waits. */
async function assessApplied(run: ReleaseRun, current: CurrentRender): Promise<Found> {
  const { services, release, signal } = run;
  const { rendered, inventory } = current;
  if (!isAssessed(release) || !inventory.isListedFor(rendered.renderRef)) return {};
  await services.observer.follow(releaseKey(release), followingOf(run, current, true), signal);
  const { healthy, ...health } = assess(current, healthReader(run, current), false);
  const isProven = healthy !== undefined && current.postSync?.() === undefined;
  return { ...health, ...(isProven && { healthy }), ...(await writeInventory(run, current)) };
}

/** @returns false if the dry run is repeated after the hooks */
async function test(
  run: ReleaseRun,
  current: CurrentRender,
  found: Found,
  hooks: LifecycleHooks,
): Promise<boolean> {
  const { request, dryRunPassed } = found.attempt ?? {};
  const options = { isForced: request?.force === true, isSkipped: dryRunPassed !== false };
  const testing = hooks.mayPrepare
    ? testBeforeHooks(run, current, options)
    : testRender(run, current, options).then(() => true);
  if (await within(testing, LONG_TEST_MS)) return await testing;
  const storing = storeAttempt(run, current.plan, { ...found, hooks: hooks.record });
  for (const end of await Promise.allSettled([testing, storing]))
    if (end.status === 'rejected') throw end.reason;
  return await testing;
}

function asTested(found: Found): Found {
  const { attempt } = found;
  return attempt?.dryRunPassed === false ? { ...found, attempt: { ...attempt, dryRunPassed: true } } : found;
}

/** The clocks of a new attempt start, and its waves replace those of the render before. */
function startApply(run: ReleaseRun, plan: Plan, found: Found): Found {
  const attempt = startClocks(found.attempt, plan, run.services.now());
  if (attempt === found.attempt) return found;
  return { ...found, attempt, waves: undefined, rollout: restartDeadline(run, found.rollout) };
}

/** Stores the attempt with everything that was decided before it. One that is stored already costs no request. */
async function storeAttempt({ services, stored }: ReleaseRun, plan: Plan, found: Found): Promise<void> {
  const { release } = stored;
  if (isDeepStrictEqual(release.status?.attempt, found.attempt)) return;
  const ready = beginning(release, plan, found) ?? 'unchanged';
  await stored.write(statusOf(release, { ...found, ready }, services.now()));
}

/** The condition Ready while the attempt runs, so that clients do not take the previous version for this one. */
function beginning({ status }: Release, plan: Plan, { attempt, render }: Found): Observation | undefined {
  // After a revert, Ready is still about the version that has failed.
  const isRevert = status?.lastAttempted?.renderRef !== render?.renderRef;
  if (!isRevert && (attempt === undefined || attempt.renderRef === status?.lastSuccessful?.renderRef))
    return undefined;
  const what = `${count(objectsOfPlan(plan).length, 'object')} of a new version`;
  const [message, summary] =
    attempt?.dryRunPassed !== false
      ? [`applying ${what}`, 'A new version is being applied.']
      : [`testing ${what} before anything is applied`, 'A new version is being tested.'];
  return { status: 'False', reason: 'Progressing', message, summary };
}

function wavesBefore({ status = {} }: Release, found: Found): Parameters<typeof waveProgress>[0] {
  const { attempt } = found;
  const { waves } = 'waves' in found ? {} : status;
  return { ...(waves === undefined ? {} : { waves }), ...(attempt === undefined ? {} : { attempt }) };
}

/** True if the last reconcile ended because the API server rejected objects temporarily. */
function wasRefused({ status }: Release): boolean {
  return conditionOf(status?.conditions, 'Applied')?.reason === 'Retrying';
}
