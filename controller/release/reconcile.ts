import type { Release } from '../../api/release.ts';
import type { SyncRequest } from '../../api/syncRequest.ts';
import type { Wanted } from '../../engine/rollout/decide.ts';
import { allHealthy } from '../../engine/rollout/rollout.ts';
import { rendersToKeep } from '../../engine/rollout/renders.ts';
import { continueAttempt, isUnpinned } from '../../engine/status/attempt.ts';
import { timestamp } from '../../engine/status/conditions.ts';
import { healthOfRender } from '../../engine/status/renderHealth.ts';
import { statusOf } from '../../engine/status/statusOf.ts';
import { APPLIED, BEFORE_RENDER } from '../../engine/status/syncRequests.ts';
import type { Clusters } from '../clusters/clusters.ts';
import { LifecycleHooks } from '../hooks/lifecycleHooks.ts';
import type { Halt } from '../base/halt.ts';
import { haltOf } from '../base/haltOf.ts';
import { isLight } from '../render/rendered.ts';
import { type CurrentRender, type ReleaseRun, StoredRelease } from '../run/run.ts';
import { releaseKey, type Services } from '../run/services.ts';
import { InventoryStore } from '../store/inventory.ts';
import { namespacesReady } from '../waves/waits.ts';
import { begin, refuseOutside, takeRequest } from './begin.ts';
import { removeRelease } from './delete.ts';
import { checkDrift } from './drift.ts';
import { runJobsAgain } from './renderJobs.ts';
import { announce, warnOfRender } from './events.ts';
import { earlier, type Found } from './found.ts';
import { healthReader, isAssessed, rolloutHealth } from './health.ts';
import { inFleet } from './inFleet.ts';
import { isWhollyApplied } from './listing.ts';
import { migrate } from './migrate.ts';
import { collectRenders, loadPinned, planRender, renderSource, type WantedRender } from './render.ts';
import { type Result, resultOf } from './result.ts';
import { rollBack } from './rollBack.ts';
import { decide, failureOf, storedRollout } from './rollout.ts';
import { sync, type SyncInput } from './sync.ts';
import { readSource } from './source.ts';
import { adoptRestored } from './restored.ts';
import { testRollback } from './rollbackReady.ts';
import { baseText } from '../../engine/source/remoteBase.ts';
import { nextChangeOf, wasHealthyByEdits } from '../../engine/status/allowances.ts';
import { withNews } from '../../engine/notifications/news.ts';
import { takeAllowances } from './allowedDrift.ts';
import { RECOVERED_AFTER_MS } from '../../engine/pods/crashes.ts';
import { probationEnd } from '../../engine/rollout/probation.ts';
import { judgePods, workloadsOf } from './probation.ts';
import { takeOver } from './takeOver.ts';

/**
 * Reconciles one Release: applies its render to its cluster, or takes the next step towards that.
 *
 * 1. The emergency edits that are allowed now are stored. A pending sync request is accepted, and counts as handled from then on.
 * 2. The source is read and rendered, or the render that `spec.pin` names is loaded. The render is sorted into waves and stages.
 * 3. At the deadline of a healthy render, its pods are checked for crashes.
 *    The rollout is decided by what is known about the objects: apply the render, apply the last healthy one in its place, or, in manual
 *    mode, apply nothing.
 * 4. A sync waits for its dependencies and for lower cluster waves, asks the API server by a dry run, and runs the preSync hooks. Then it applies
 *    wave after wave. A wave whose predecessor is not healthy ends the reconcile; the next one skips what is applied already. When all
 *    waves are applied, objects that the render no longer has are pruned, and the postSync hooks run.
 * 5. The rollout is decided again by the health of the applied objects. If it has failed, the last healthy render is applied in one step.
 *
 * Each step returns what it has found, and the status follows from that alone (engine/status). A step that cannot continue throws or
 * returns a Halt: it has the reason for the status, and says what continues the Release. That is an event that is watched for, a retry
 * with back-off, or a change by a user. Nothing is polled.
 *
 * Every step can run twice, and a controller that is killed at any line leaves a Release that the next one continues: the inventory
 * lists an object before it is first applied, and `status.attempt` stores what was decided before the first hook or object.
 * @throws what no step expects, such as an error in writing the Release itself; the caller reports it as `UnexpectedError`
 */
export async function reconcile(
  home: Services,
  clusters: Clusters,
  given: Release,
  { signal, redaction, changedMs }: Pick<ReleaseRun, 'signal' | 'redaction' | 'changedMs'>,
): Promise<Result> {
  home.wakeups.clear(releaseKey(given));
  const read = await takeOver(home, await migrate(home, given));
  if (read.metadata.deletionTimestamp !== undefined || home.command?.deletes === true)
    return await removeRelease(home, clusters, read, signal);
  await adoptRestored(home, read);
  const stored = new StoredRelease(home, read);
  await takeAllowances(home, stored);
  const request = await takeRequest(home, stored);
  let run: ReleaseRun = { services: home, release: stored.release, stored, redaction, signal, changedMs };
  let found: Found;
  try {
    run = await begin(run, clusters);
    await run.services.reports.follow(releaseKey(run.release), run.release, run.services);
    found = await applyRelease(run, request);
  } catch (error) {
    signal.throwIfAborted();
    found = { stop: haltOf(error) };
  }
  return await finish(run, read, found);
}

/** Renders the Release and applies the render to its cluster. */
async function applyRelease(run: ReleaseRun, request: SyncRequest | undefined): Promise<Found> {
  const { services, release, signal } = run;
  let found: Found = {};
  let problem: Halt | undefined;
  try {
    let wanted: WantedRender;
    if (release.spec.pin === undefined) {
      wanted = await services.renderTurns.take(release.metadata.namespace ?? '', signal, async () => {
        const source = await readSource(run, request);
        const { revision, bases = [] } = source.content;
        found = {
          revision,
          bases: bases.map((one) => ({ url: baseText(one.base).slice(0, 2048), revision: one.revision })),
        };
        problem = source.problem && haltOf(source.problem);
        return await renderSource(run, source.content, request);
      });
      found = { ...found, chart: wanted.chart, inputs: wanted.inputs ?? {} };
    } else {
      const pinned = await loadPinned(run, release.spec.pin);
      found = { pin: pinned.pin };
      wanted = pinned;
    }
    const { rendered, revision } = wanted;
    found = { ...found, render: { renderRef: rendered.renderRef, revision }, isLight: isLight(rendered) };

    const plan = planRender(rendered, release);
    refuseOutside(services.target, plan);
    warnOfRender(run, rendered, plan);

    const store = new InventoryStore(services.home.client, release, services.inventories);
    const inventory = await store.read();
    const judged = await judgePods(run, { plan, rendered, revision, store, inventory });
    found = { ...found, hasPods: workloadsOf(plan).length > 0 };
    const rolledOut = await rollOut(judged.run, judged.current, found, request);
    const done = { ...rolledOut, ...inFleet(judged.run, judged.current, rolledOut) };
    // An outage of the source does not keep the last revision from being applied.
    return problem === undefined || done.stop !== undefined ? done : { ...done, stop: problem };
  } catch (error) {
    signal.throwIfAborted();
    return { ...found, stop: haltOf(error) };
  }
}

/** Decides what to apply, and applies it: the render, nothing, or the last healthy render if the rollout has failed. */
async function rollOut(
  run: ReleaseRun,
  current: CurrentRender,
  begun: Found,
  request: SyncRequest | undefined,
): Promise<Found> {
  const { services, release } = run;
  const { renderRef } = current.rendered;
  if (request !== undefined) services.observer.invalidate(releaseKey(release));
  const known = release.status?.jobs ?? [];
  const jobs = request?.force === true ? await runJobsAgain(run, current, known) : known;

  const now = timestamp(services.now());
  const isApplied = isWhollyApplied(release, current);
  const attempted = continueAttempt(release, { renderRef, isApplied, request, now });
  const found = { ...begun, ...attempted, jobs };
  const hooks = new LifecycleHooks(run, current, attempted.attempt?.request?.id);
  try {
    await hooks.observe();
    const judged = { ...current, postSync: () => hooks.verdict };
    return await applyWanted(run, judged, await decideFirst(run, judged, found, request), { hooks, jobs });
  } catch (error) {
    run.signal.throwIfAborted();
    return { ...found, hooks: hooks.record, stop: haltOf(error) };
  }
}

async function applyWanted(
  run: ReleaseRun,
  current: CurrentRender,
  decided: { found: Found; apply: Wanted['what'] },
  { hooks, jobs }: SyncInput,
): Promise<Found> {
  let { found, apply } = decided;
  if (apply === 'render') {
    ({ found, apply } = await sync(run, current, found, { hooks, jobs }));
    if (apply === 'render') found = { ...found, ...(await testRollback(run, current, found)) };
  } else if (apply === 'nothing') {
    await hooks.continueFailed();
    ({ found, apply } = await checkDrift(run, current, found, jobs));
    found = { ...found, hooks: hooks.record, ...earlier(found.lookAt, hooks.lookAt) };
  }
  const why = failureOf(run.release, found.rollout);
  if (apply === 'lastHealthy')
    return await rollBack(run, current, found, { why: why ?? '', hooks, jobs: found.jobs ?? jobs });
  if (found.stop !== undefined) return found;
  return {
    ...found,
    ...(apply === 'render' ? { requestResult: APPLIED } : {}),
    ...(why === undefined ? {} : { rolloutFailure: why }),
  };
}

/** Decides the rollout before anything is applied, by what is known about the objects of the render. */
async function decideFirst(
  run: ReleaseRun,
  current: CurrentRender,
  begun: Found,
  request: SyncRequest | undefined,
): Promise<{ found: Found; apply: Wanted['what'] }> {
  const { release } = run;
  const { plan, rendered, revision, inventory } = current;
  const { renderRef } = rendered;
  const isUnproven = isAssessed(release) && wasHealthyByEdits(release, renderRef);
  const isKnown = isAssessed(release) && plan.waves.length > 0 && !isUnproven;
  const health = isKnown
    ? rolloutHealth(renderRef, healthOfRender(plan, healthReader(run, current)))
    : undefined;
  const before = storedRollout(release, renderRef);
  const isAbandoned = before?.renderRef === renderRef && before.state === 'RolledBack';
  const isHealthy = !isAbandoned && allHealthy(health, renderRef) && current.postSync?.() === undefined;
  // No event says that a container has stopped crashing.
  const recoveredAt = current.crashing && run.services.now().getTime() + RECOVERED_AFTER_MS;
  const { rollout, apply, lookAt } = await decide(run, current, {
    before,
    health,
    lastHealthy: isHealthy ? renderRef : release.status?.lastHealthy?.renderRef,
    isForced: request?.force === true || isUnproven,
    isAuthorised: begun.attempt?.request !== undefined,
    wasPinned: release.status?.pin !== undefined,
  });
  const found: Found = {
    ...begun,
    rollout,
    ...(isHealthy ? { healthy: { renderRef, revision } } : {}),
    ...(isUnpinned(release) ? { pin: undefined } : {}),
    // Nothing is decided by time about a render that was never applied.
    ...(inventory.isListedFor(renderRef) ? earlier(lookAt, recoveredAt) : {}),
  };
  return { found, apply: apply.what };
}

/** Writes the status, reports what has changed, and returns when the next reconcile is due. */
async function finish(run: ReleaseRun, read: Release, found: Found): Promise<Result> {
  const { services, stored } = run;
  const now = services.now();
  const progress = { ...found, attemptedBefore: read.status?.lastAttempted };
  if (found.stop !== undefined) {
    await redact(run, found.stop, rendersToKeep(read, statusOf(stored.release, progress, now)));
    wakeWhenNamespacesExist(run, found.stop);
  }
  const { status, news, dueAt } = withNews(stored.release, statusOf(stored.release, progress, now), now);
  await stored.write(status);
  services.notifier.send(stored.release, news);
  if (stored.release !== read) announce(services, read, status, found.stoppedAt);
  if (status.lastSuccessful?.renderRef !== read.status?.lastSuccessful?.renderRef)
    services.heirs.wakeFor(read);
  services.metrics.drifted(releaseKey(read), found.drifted ?? 0);
  await collectRenders(run, status);
  const light = found.isLight === undefined ? {} : { isLight: found.isLight };
  const trialAt = found.hasPods === undefined ? undefined : probationEnd(status);
  const look = earlier(found.lookAt, dueAt, nextChangeOf(status.allowedDrift), trialAt);
  return { ...resultOf(read, { ...found, ...look }, now.getTime()), ...light, release: stored.release };
}

/** An API server may quote objects of renders that were applied before, with the values that Secrets had then. */
async function redact(
  { services, release, redaction }: ReleaseRun,
  stop: Halt,
  renders: ReadonlySet<string>,
): Promise<void> {
  if (stop.stage !== undefined && !BEFORE_RENDER.has(stop.stage))
    redaction.hide(await services.renders.hidden(release, renders));
  stop.reword((text) => redaction.apply(text));
}

/** Objects that were rejected because their Namespace does not exist are applied as soon as it does. */
function wakeWhenNamespacesExist({ services, release }: ReleaseRun, { namespaces }: Halt): void {
  if (namespaces.length === 0) return;
  services.wakeups.add(releaseKey(release), async (signal) => {
    await namespacesReady(services.target, namespaces, services.watchFault, signal);
  });
}
