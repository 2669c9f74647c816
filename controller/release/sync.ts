import { isDeepStrictEqual } from 'node:util';
import type { KubeObject } from '../../api/object.ts';
import type { Release, Attempt, JobRecord } from '../../api/release.ts';
import { count, firstLines } from '../../api/text.ts';
import { hasSyncJobFailed, isOfArgo } from '../../engine/hooks/argoHooks.ts';
import { objectsOfPlan } from '../../engine/plan/plan.ts';
import { deadlineMsOf, rollsBack } from '../../engine/rollout/rollout.ts';
import { startClocks, syncAttempt } from '../../engine/status/attempt.ts';
import { isSet } from '../../engine/plan/deletion.ts';
import { conditionOf, type Observation, timestamp } from '../../engine/status/conditions.ts';
import { healthOfRender } from '../../engine/status/renderHealth.ts';
import { clusterWaveMessage, newRenderOf, placeOf } from '../../engine/waves/clusterWave.ts';
import { waveProgress } from '../../engine/waves/health.ts';
import { within } from '../../runtime/time/clock.ts';
import { Halt } from '../base/halt.ts';
import { haltOf, stopOf } from '../base/haltOf.ts';
import type { LifecycleHooks } from '../hooks/lifecycleHooks.ts';
import type { CurrentRender, ReleaseRun } from '../run/run.ts';
import { compareRender } from './drift.ts';
import { applyRender, assess, writeInventory, type Applied, type Observed } from './applying/apply.ts';
import { testBeforeHooks, testRender } from './applying/dryRun.ts';
import { type Ending, type Findings, merged, stopped } from './outcome/found.ts';
import { healthReader, isAssessed } from './health/health.ts';
import { appliedObjects, isWhollyApplied } from './rendering/listing.ts';
import { testRollback } from './applying/rollbackReady.ts';
import {
  asRolloutFailure,
  decideAgain,
  restartDeadline,
  type Decided,
  type Rolling,
} from './health/rollout.ts';
import { createNamespace, wantedNamespace } from '../../apply/object/targetNamespace.ts';
import { childrenOf } from './applying/children.ts';
import { handOver } from './applying/handOver.ts';
import { nameQuotaHolders } from './applying/holders.ts';
import { recordTakeover } from './applying/versionZero.ts';
import { makeRoomFor } from './rendering/room.ts';
import { applyAhead } from './applying/ahead.ts';
import { uncheckedBefore, untilChecked } from './applying/unchecked.ts';
import { keepLastApplied, unmetDependencies } from './applying/dependencies.ts';

/** A dry run that takes longer is reported in the status (ms). */
const LONG_TEST_MS = 1_000;

type Prepared = Findings<'attempt' | 'rollout' | 'waves'> & Observed;
type Synced = Prepared & Applied & Decided & Findings<'rollbackReady'>;

/**
 * Applies the render to the cluster: dependencies, cluster wave, namespace, dry run, preSync hooks, waves, prune, postSync hooks.
 * @returns `apply`: `lastHealthy` if the rollout has failed and rolls back
 * @throws errors that say nothing about the Release
 */
export async function sync(rolling: Rolling, decided: Decided): Promise<Synced> {
  const { run, current, hooks } = rolling;
  const prepared = merged(decided, await prepare(rolling, decided));
  const done: Synced =
    prepared.stop === undefined
      ? merged(prepared, await applyAndJudge({ ...rolling, jobs: prepared.jobs ?? rolling.jobs }, prepared))
      : prepared;
  if (done.stop?.reason === 'Retrying') {
    nameQuotaHolders(done.stop, current);
    await makeRoomFor(run, done.stop);
  }
  if (done.stop !== undefined) await hooks.failed(done.stop);
  return done.apply === 'render' ? { ...done, ...(await testRollback(run, current, done)) } : done;
}

/** Everything before the first wave. What was decided is stored before the first hook or object, so that the next reconcile can continue. */
async function prepare(rolling: Rolling, decided: Decided): Promise<Prepared> {
  const { run, current, hooks } = rolling;
  const { services, release, signal } = run;
  const { renderRef } = current.rendered;
  const prepared: Prepared = { attempt: rolling.attempt };
  const store = (): Promise<void> => storeAttempt(rolling, { ...decided, ...prepared });
  try {
    await hooks.begin();
    const isApplied = isWhollyApplied(release, current);
    const attempt = syncAttempt(release, rolling.attempt, {
      renderRef,
      isApplied,
      now: timestamp(services.now()),
    });
    prepared.attempt = attempt;
    const waiting = await waitForOthers(rolling, attempt);
    if (waiting !== undefined) return { ...prepared, ...waiting };

    const isSettled =
      attempt === undefined && conditionOf(release.status?.conditions, 'Ready')?.status === 'True';
    const made = !isSettled && (await createNamespace(services.target, release, { dryRun: false, signal }));
    const { isTested, jobs } = await dryRun(rolling, attempt, store).catch((error: unknown) => {
      throw made === 'unknown' ? withUnknownNamespace(haltOf(error), release) : error;
    });
    if (jobs.length > 0) prepared.jobs = jobs;
    if (isTested) prepared.attempt = asTested(attempt);
    if (hooks.isDue) {
      await store();
      await applyAhead(run, current, hooks.pendingBefore());
    }
    await hooks.preSync();
    if (!isApplied && wasHeldUp(run, current)) prepared.rollout = restartDeadline(run, decided.rollout);
    Object.assign(prepared, startApply(rolling, asTested(attempt), decided));
    await store();
    return prepared;
  } catch (error) {
    return { ...prepared, ...stopped(error, signal) };
  }
}

const HOLDS: ReadonlySet<string> = new Set([
  'Suspended',
  'WaitingForClusterWave',
  'ClusterWaveFailed',
  'ClusterUnavailable',
]);

/** Whether only something outside of the render has kept its remaining waves from being applied. */
function wasHeldUp(run: ReleaseRun, current: CurrentRender): boolean {
  if (!HOLDS.has(conditionOf(run.release.status?.conditions, 'Ready')?.reason ?? '')) return false;
  const { counts } = healthOfRender(current.plan, healthReader(run, current));
  return counts.progressing + counts.degraded === 0;
}

/** Without a right in a namespace, the API server gives the same answer whether it exists or not. */
function withUnknownNamespace(halt: Halt, release: Release): Halt {
  const name = wantedNamespace(release)?.metadata.name ?? '';
  const advice = `if the Namespace ${name} does not exist, create it: the ServiceAccount may neither read nor create it`;
  if (halt.reason === 'AccessDenied') halt.reword((text) => `${text}\n${advice}`);
  return halt;
}

/** @returns undefined if neither a dependency nor a lower cluster wave keeps the render from being applied */
async function waitForOthers(
  { run, current, inputs, jobs }: Rolling,
  attempt: Attempt | undefined,
): Promise<Observed | undefined> {
  const { spec, status } = run.release;
  // Going back waits for nobody.
  if (current.purpose === 'Pin') return undefined;
  const render = newRenderOf(spec, { attempt, inputs, lastSuccessful: status?.lastSuccessful });
  // Before their statuses are read.
  const unchecked = render.since === undefined ? undefined : uncheckedBefore(run);
  const unmet = await unmetDependencies(run, render);
  if (unmet !== undefined) return merged({ stop: unmet }, await keepLastApplied(run, current, jobs));
  const closed = closedClusterWave(run, render) ?? (unchecked && untilChecked(run, unchecked));
  return closed && { ...(await assessApplied(run, current, jobs)), stop: closed };
}

/** Applies the waves, and decides the rollout again by what has come of it. */
async function applyAndJudge(rolling: Rolling, prepared: Prepared & Decided): Promise<Applied & Decided> {
  const { run, current, jobs } = rolling;
  const { attempt, healthy } = prepared;
  const { conditions, waves } = run.release.status ?? {};
  const wasRefused = conditionOf(conditions, 'Applied')?.reason === 'Retrying';
  const before = waveProgress({
    ...(waves && !('waves' in prepared) && { waves }),
    ...(attempt && { attempt }),
  });
  // A rollout that is still undecided after its deadline had no controller, or nothing unhealthy.
  const endsAt = (prepared.rollout?.startedAt ?? Infinity) + (deadlineMsOf(run.release) ?? Infinity);
  const isLate = run.services.now().getTime() >= endsAt && !isWhollyApplied(run.release, current);
  // A Release of the render that waits for objects would never get through its gate. A rollback takes nothing back from a set.
  const children = childrenOf(run, current);
  const isForGood = rollsBack(run.release.spec.failurePolicy?.rollback) && children.some(isSet);
  if (children.length > 0 && !isForGood) await handOver(run, current);
  const applied = await applyRender(run, current, { before, wasRefused, jobs }).catch(
    (error: unknown): Applied => stopped(error, run.signal),
  );
  // The deadline does not count the time during which the API server rejected objects.
  const isAccepted = wasRefused && applied.stop?.reason !== 'Retrying';
  const isResumed =
    isLate && (applied.waves?.at(-1)?.number ?? -Infinity) > (before.at(-1)?.number ?? Infinity);
  const rollout = isAccepted || isResumed ? restartDeadline(run, prepared.rollout) : prepared.rollout;
  try {
    const judged = await decideAgain(
      rolling,
      { rollout, healthy },
      { ...applied, isAuthorised: attempt?.request !== undefined },
    );
    return merged(
      merged({ ...applied, stop: undefined }, judged),
      await afterApply(rolling, applied, judged),
    );
  } catch (error) {
    return { ...applied, rollout, apply: 'render', ...stopped(error, run.signal) };
  }
}

/** Runs the postSync hooks if everything is applied, and continues the syncFailed hooks of an earlier failure. */
async function afterApply(
  { run, hooks, current, jobs }: Rolling,
  applied: Applied,
  { apply, rollout }: Decided,
): Promise<Ending> {
  if (apply === 'lastHealthy') return { stop: await stopOf(hooks.continueFailed(), run.signal) };
  const render = { plan: current.plan, renderRef: current.rendered.renderRef };
  if (isOfArgo(run.release.spec) && hasSyncJobFailed(render, jobs, applied.jobs ?? []))
    await hooks.failed({ reason: 'HookFailed' });
  if (applied.stop !== undefined) return { stop: asRolloutFailure(applied.stop, rollout) };
  const before = hooks.verdict;
  const failure = await stopOf(postSync(run, hooks, applied), run.signal);
  // The next reconcile decides the rollout by the result.
  const requeueAt = isDeepStrictEqual(hooks.verdict, before) ? undefined : run.services.now().getTime();
  return { stop: failure ?? (await stopOf(hooks.continueFailed(), run.signal)), requeueAt };
}

/** @throws Halt while a hook runs; in manual mode also while one waits for health, since only the sync request can start it */
async function postSync({ release }: ReleaseRun, hooks: LifecycleHooks, { health }: Applied): Promise<void> {
  const unhealthy = typeof health === 'object' && health.reason !== 'AllHealthy' ? health : undefined;
  const hasPassed = await hooks.postSync({ isHealthy: unhealthy === undefined });
  if (hasPassed || unhealthy === undefined || release.spec.syncPolicy?.mode !== 'Manual') return;
  throw new Halt(unhealthy.message, { reason: unhealthy.reason, resume: 'event' });
}

/** Why Releases of lower waves on the same cluster keep this one from being applied; undefined if they do not. */
function closedClusterWave(
  { services, release }: ReleaseRun,
  render: ReturnType<typeof newRenderOf>,
): Halt | undefined {
  const decision = services.clusterWaves.judge(release, services.now().getTime(), render);
  if (decision.gate === 'open') return undefined;
  // The outage ends for this Release after it has for the lower ones, so that it neither exceeds a time limit nor changes Applied.
  if (decision.failing.every(({ isCutOff }) => isCutOff)) {
    const names = firstLines(decision.failing, 5, ({ name }) => name).join(', ');
    const why = `Releases of lower waves have not reached the cluster again: ${names}`;
    return new Halt(why, { reason: 'ClusterUnavailable', stage: 'Cluster', resume: 'event' });
  }
  const message = clusterWaveMessage(decision, placeOf(release));
  if (decision.gate === 'failed')
    return new Halt(message, { reason: 'ClusterWaveFailed', stage: 'ClusterWave', resume: 'event' });
  return new Halt(message, { reason: 'WaitingForClusterWave', resume: 'event', dueAt: decision.until });
}

/** Health of the objects that are already applied, which is reported while the Release waits. */
async function assessApplied(
  run: ReleaseRun,
  current: CurrentRender,
  jobs: Rolling['jobs'],
): Promise<Observed> {
  const applied = isAssessed(run.release) ? appliedObjects(run.release, current) : [];
  if (applied.length === 0) return {};
  await compareRender(run, current, applied, jobs);
  const { healthy, ...health } = assess(run, current, healthReader(run, current), false);
  const isProven = healthy !== undefined && current.postSync?.() === undefined;
  return { ...health, ...(isProven && { healthy }), ...(await writeInventory(run, current)) };
}

/** @returns `isTested`: false if the dry run is repeated after the hooks; `jobs`: see recordTakeover */
async function dryRun(
  { run, current, hooks }: Rolling,
  attempt: Attempt | undefined,
  store: () => Promise<void>,
): Promise<{ isTested: boolean; jobs: JobRecord[] }> {
  let foreign: KubeObject[] | undefined;
  const options = {
    isForced: attempt?.request?.force === true,
    isSkipped: attempt?.dryRunPassed !== false,
    onForeign: (tested: KubeObject[]) => void (foreign = tested),
  };
  const testing = hooks.mayPrepare
    ? testBeforeHooks(run, current, options)
    : testRender(run, current, options).then(() => true);
  if (!(await within(testing, LONG_TEST_MS)))
    for (const end of await Promise.allSettled([testing, store()]))
      if (end.status === 'rejected') throw end.reason;
  const isTested = await testing;
  return { isTested, jobs: options.isSkipped ? [] : await recordTakeover(run, current, foreign) };
}

function asTested(attempt: Attempt | undefined): Attempt | undefined {
  return attempt?.dryRunPassed === false ? { ...attempt, dryRunPassed: true } : attempt;
}

/** The clocks of a new attempt start, and its waves replace those of the render before. */
function startApply({ run, current }: Rolling, tested: Attempt | undefined, { rollout }: Decided): Prepared {
  const attempt = startClocks(tested, current.plan, run.services.now());
  return attempt === tested
    ? { attempt }
    : { attempt, waves: undefined, rollout: restartDeadline(run, rollout) };
}

/** Stores the attempt with everything that was decided before it. One that is stored already costs no request. */
async function storeAttempt({ run, current, hooks, store }: Rolling, prepared: Prepared): Promise<void> {
  const { release } = run.stored;
  if (isDeepStrictEqual(release.status?.attempt, prepared.attempt)) return;
  const ready = beginning(release, current, prepared.attempt) ?? 'unchanged';
  await store({ ...prepared, hooks: hooks.record, ready });
}

/** The condition Ready while the attempt runs, so that clients do not take the previous version for this one. */
function beginning(
  { status }: Release,
  { plan, rendered }: CurrentRender,
  attempt: Attempt | undefined,
): Observation | undefined {
  // After a revert, Ready is still about the version that has failed.
  const isRevert = status?.lastAttempted?.renderRef !== rendered.renderRef;
  if (!isRevert && (attempt === undefined || attempt.renderRef === status.lastSuccessful?.renderRef))
    return undefined;
  const what = `${count(objectsOfPlan(plan).length, 'object')} of a new version`;
  const [message, summary] =
    attempt?.dryRunPassed !== false
      ? [`applying ${what}`, 'A new version is being applied.']
      : [`testing ${what} before anything is applied`, 'A new version is being tested.'];
  return { status: 'False', reason: 'Progressing', message, summary };
}
