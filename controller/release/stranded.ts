import type { Stranded } from '../../api/release.ts';
import { RenderUnreadable } from '../../api/storedRender.ts';
import { hooksOf, isRollbackPhase } from '../../engine/hooks/hook.ts';
import { isRunning, mayFinish } from '../../engine/hooks/running.ts';
import type { HookRecord } from '../../engine/hooks/sync.ts';
import { isDiscredited } from '../../engine/rollout/probation.ts';
import { rendersToKeep } from '../../engine/rollout/renders.ts';
import { type PostSyncVerdict, type Rollout } from '../../engine/rollout/rollout.ts';
import { cut } from '../../engine/status/conditions.ts';
import { HAS_CRASHED, inDoubt } from '../../engine/status/renderHealth.ts';
import { readRollout, writtenRollout } from '../../engine/status/rolloutRecord.ts';
import { statusOf } from '../../engine/status/statusOf.ts';
import { isTakenBack, judgesStranded } from '../../engine/status/stranded.ts';
import { Halt } from '../base/halt.ts';
import { textOf } from '../hooks/hookRunner.ts';
import { LifecycleHooks } from '../hooks/lifecycleHooks.ts';
import type { CurrentRender, ReleaseRun } from '../run/run.ts';
import { assess, writeInventory } from './applying/apply.ts';
import { compareRender } from './drift.ts';
import { healthReader, rolloutHealth } from './health/health.ts';
import { judgePods, workloadsOf } from './health/probation.ts';
import { decide } from './health/rollout.ts';
import { earliest, type Found, merged } from './outcome/found.ts';
import { appliedObjects, isWhollyApplied } from './rendering/listing.ts';
import { loadEarlier, type Records, recordsOf } from './rendering/render.ts';
import { applyEarlier, asHalt } from './rollBack.ts';
import { endedAs } from '../../api/syncResult.ts';
import { policyOf } from '../../engine/objects/policy.ts';

/** The back-off of the Release is that of the version which is not applied, so this step has a timer of its own (ms). */
const RETRY_MS = 10_000;

/** Marks the first line of `status.stranded.message` if it is about the last reconcile only. */
const HELD_UP = 'held up: ';
const MAX_REASON = 2_000;

type Settled = Found & { stranded: Stranded };

/**
 * Decides the rollout of the version that runs while the wanted one is not applied, and rolls it back if it fails. The stop, the attempt
 * and the hooks of the wanted version stay as they are.
 * @param found what the reconcile has found so far
 * @returns undefined if there is no such version
 */
export async function settleStranded(
  run: ReleaseRun,
  wanted: CurrentRender | undefined,
  found: Found,
): Promise<Found | undefined> {
  const { services, stored, release } = run;
  if (!judgesStranded(release)) return undefined;
  const { stranded: known } = statusOf(stored.release, found, services.now());
  if (known === undefined || known.renderRef === wanted?.rendered.renderRef) return undefined;
  const awaitsHook = found.stop?.reason === 'WaitingForHook';
  if (awaitsHook && !runsOnlyTests(found.hooks, known)) return undefined;
  const message = (known.message ?? '').replace(new RegExp(`^${HELD_UP}.*\n`), '');
  let done: Settled = { stranded: { ...known, message }, healthy: undefined, isOfEarlier: true };
  try {
    const version = await loadEarlier(run, await recordsOf(run, wanted), known);
    // If the record is not its own, its hooks count as those of a sync that has not begun.
    const isRecorded = release.status?.hookSync?.renderRef === known.renderRef;
    const hooks = new LifecycleHooks(run, version, isRecorded ? undefined : known.since);
    // Observing a hook creates its missing Job, which must not come from another version.
    const mayObserve =
      isRecorded || hooks.record.hooks.every(({ state, uid }) => state !== 'Running' || uid !== undefined);
    if (wanted === undefined && mayObserve) {
      await hooks.observe();
      done.hooks = hooks.record;
    }
    if (!awaitsHook) awaitHooks(found.hooks ?? hooks.record);
    const postSync = (): PostSyncVerdict => (known.hasPassedHooks === true ? undefined : hooks.verdict);
    if (!isTakenBack(known))
      done = merged(
        done,
        await judge(run, { ...version, postSync }, done.stranded, {
          hasNoRender: wanted === undefined,
          isTested: awaitsHook,
        }),
      );
    if (isTakenBack(done.stranded) && awaitsHook) {
      await hooks.rolledBack();
      done = merged(done, { hooks: hooks.record, requeueAt: services.now().getTime() });
    }
    if (isTakenBack(done.stranded)) done = merged(done, await goBack(run, version, { ...found, ...done }));
  } catch (error) {
    run.signal.throwIfAborted();
    done.stop = asHalt(error);
  }
  const isUnread = done.stop !== undefined && (done.health ?? found.health) === undefined;
  const doubt = isUnread
    ? inDoubt(stored.release.status ?? {}, 'the running version is not assessed now')
    : {};
  return await withoutStop(run, { ...done, ...doubt });
}

/** The Release keeps the reason for which the wanted version is not applied. */
async function withoutStop(
  { services, release, stored, redaction }: ReleaseRun,
  { stop, ...done }: Settled,
): Promise<Settled> {
  if (stop === undefined) return done;
  redaction.hide(await services.renders.hidden(release, rendersToKeep(release, stored.release.status ?? {})));
  const why = redaction
    .apply(stop.message)
    .replaceAll(/[\r\n\u2028\u2029]+/g, '; ')
    .slice(0, MAX_REASON);
  return {
    ...done,
    stranded: { ...done.stranded, message: cut(`${HELD_UP}${why}\n${done.stranded.message ?? ''}`) },
    requeueAt: earliest(done.requeueAt, stop.dueAt, services.now().getTime() + RETRY_MS),
  };
}

/** Whether the wanted version waits only for postSync hooks of the stranded one, which its rollback stops. */
function runsOnlyTests(record: HookRecord | undefined, { renderRef }: Stranded): boolean {
  const running = record?.hooks.filter(isRunning) ?? [];
  const isOwn = record?.sync?.renderRef === renderRef && record.sync.ended !== true;
  return isOwn && running.length > 0 && !running.some((hook) => mayFinish(hook, 'GoingBack'));
}

/** @throws Halt while a hook may be changing the objects or their data */
function awaitHooks(record: HookRecord | undefined): void {
  const hook = record?.hooks.find(({ state, phase }) => state === 'Running' && phase !== 'syncFailed');
  if (hook !== undefined && record?.sync?.ended !== true)
    throw new Halt(`${textOf(hook)} is running`, { reason: 'WaitingForHook', resume: 'event' });
}

/** Reads the health of the version, and decides by the same rules as for any rollout. @param isTested a postSync hook of it runs */
async function judge(
  given: ReleaseRun,
  version: CurrentRender,
  stranded: Stranded,
  { hasNoRender, isTested }: { hasNoRender: boolean; isTested: boolean },
): Promise<Settled> {
  const { renderRef, revision, since } = stranded;
  const before = readRollout(stranded);
  const { run, current } = await observe(given, version, before);
  const { release, services } = run;
  const { status = {} } = release;
  const isWhole = isWhollyApplied(release, current);
  const seen = assess(run, current, healthReader(run, current), isWhole);
  const health = rolloutHealth(renderRef, seen.health);
  const ofHooks = isWhole ? version.postSync?.() : 'pending';
  // Workloads look healthy between two crashes, and an emergency edit may be all that keeps them so.
  const hasCrashed = isDiscredited(status, renderRef, undefined);
  const verdict = ofHooks ?? (hasCrashed || status.allowedDrift !== undefined ? 'pending' : undefined);
  const [now, deadlineMs = Infinity] = [services.now().getTime(), policyOf(release).deadlineMs];
  // Nothing completes it, but a short outage of the source must not cost a version that is healthy so far.
  const givenUpAt =
    ofHooks === 'pending' && !isTested && health?.isPaused !== true
      ? Date.parse(since) + deadlineMs
      : Infinity;
  const left = isWhole ? 'its postSync hooks have not passed' : 'not all of its objects were applied';
  const isReopened = current.crashing !== undefined && before.state === 'Succeeded';
  const { rollout = before } = await decide(
    run,
    { ...current, postSync: () => verdict },
    {
      before: isReopened ? { ...before, state: 'Progressing' } : before,
      health,
      isAuthorised: false,
      lastHealthy: status.lastHealthy?.renderRef,
      applyFailure: now >= givenUpAt ? `${left}\n${health?.unhealthy ?? ''}`.trim() : undefined,
    },
  );
  const isFailed = rollout.state === 'RolledBack';
  const { healthy } = seen;
  return {
    ...(hasCrashed && healthy !== undefined
      ? inDoubt(status, HAS_CRASHED)
      : seen.health !== undefined && { health: seen.health }),
    ...(verdict === undefined && healthy && { healthy, hasPods: workloadsOf(current.plan).length > 0 }),
    ...(await writeInventory(run, current)),
    ...(hasNoRender && !isFailed && status.rollout?.renderRef === renderRef && { rollout }),
    stranded: {
      ...writtenRollout(rollout),
      revision,
      since,
      ...(ofHooks === undefined && { hasPassedHooks: true }),
      ...(isFailed && { state: 'RollingBack' }),
    },
    requeueAt: earliest(...[rollout.startedAt + deadlineMs, givenUpAt].filter((at) => at > now)),
  };
}

/** Follows the objects that the version has applied, and looks at its pods if that is due. */
async function observe(
  given: ReleaseRun,
  current: CurrentRender,
  rollout: Rollout,
): Promise<{ run: ReleaseRun; current: CurrentRender }> {
  const { release } = given.stored;
  await compareRender(given, current, appliedObjects(release, current), release.status?.jobs ?? []);
  const status = { ...release.status, rollout: writtenRollout(rollout) };
  const judged = await judgePods({ ...given, release: { ...release, status } }, current);
  return { run: { ...given, release: given.stored.release }, current: judged.current };
}

/** Stores the decision, then applies the last healthy render. As any rollback, it runs again at each reconcile. */
async function goBack(run: ReleaseRun, records: Records, found: Settled): Promise<Found> {
  const { services, stored } = run;
  const { stranded } = found;
  const {
    lastHealthy,
    lastAttempted,
    jobs = [],
    ...status
  } = statusOf(stored.release, found, services.now());
  if (lastHealthy === undefined) throw new RenderUnreadable('status.lastHealthy does not exist any more');
  const earlier = await loadEarlier(run, records, lastHealthy);
  const { renderRef } = lastHealthy;
  // The status has room for the hooks of one sync, and those of the wanted version must not run twice.
  if (hooksOf(run.release, earlier.plan).some(({ phase }) => isRollbackPhase(phase))) {
    const [, ...details] = (stranded.message ?? '').split('\n');
    const why = `it has failed, and is not rolled back, since that needs hooks: pin ${renderRef} to run them`;
    return { stranded: { ...stranded, state: 'Failed', message: cut([why, ...details].join('\n')) } };
  }
  // If the source returns with the failed version, the usual steps continue from these.
  const isOwn = status.rollout?.renderRef === stranded.renderRef;
  const own: Found = isOwn
    ? {
        attempt: { renderRef, kind: 'Rollback', startedAt: stranded.startedAt, dryRunPassed: true },
        ...(stored.release.status?.attempt?.request && {
          requestResult: endedAs('RolledBack', stranded.message ?? ''),
        }),
      }
    : {};
  if (stranded.state === 'RollingBack' && stored.release.status?.stranded?.state !== 'RollingBack') {
    // The stop is not redacted yet.
    const decided = { ...found, ...own, stop: undefined, ready: 'unchanged' } as const;
    await stored.write(statusOf(stored.release, decided, services.now()));
  }
  const spared = lastAttempted?.renderRef === stranded.renderRef ? undefined : lastAttempted?.renderRef;
  const applied = await applyEarlier(run, { ...earlier, spared }, jobs);
  return {
    ...own,
    ...applied,
    ...(isOwn && { rollout: readRollout(stranded) }),
    ...(applied.applied && { stranded: { ...stranded, state: 'RolledBack' } }),
  };
}
