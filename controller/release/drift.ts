import { firstLines } from '../../api/text.ts';
import pMap from 'p-map';
import {
  APPLIED_REASONS,
  type AppliedReason,
  type FailureStage,
  READY_REASONS,
  type ReadyReason,
} from '../../api/conditions.ts';
import { describe, keyString } from '../../api/object.ts';
import { labelledOwner, ownerLabels } from '../../api/ownership.ts';
import type { Condition, JobRecord, Release } from '../../api/release.ts';
import { RenderUnreadable } from '../../api/storedRender.ts';
import { applyErrorOf } from '../../apply/applyError.ts';
import { CONCURRENCY } from '../../apply/cluster.ts';
import { otherOwner } from '../../apply/ownership.ts';
import { compareObject } from '../../apply/compare.ts';
import { NotServed } from '../../apply/errors.ts';
import { objectsOfPlan, type PlannedObject } from '../../engine/plan/plan.ts';
import type { Wanted } from '../../engine/rollout/decide.ts';
import { conditionOf, hasUnexpectedError } from '../../engine/status/conditions.ts';
import { withDrift } from '../../engine/status/releaseConditions.ts';
import { withHealth } from '../../engine/status/waveEntries.ts';
import { waveProgress } from '../../engine/waves/health.ts';
import { Halt } from '../base/halt.ts';
import { haltOf } from '../base/haltOf.ts';
import type { ReleaseObjects } from '../observer/followed.ts';
import type { CurrentRender, ReleaseRun } from '../run/run.ts';
import { followingOf } from '../run/following.ts';
import { releaseKey } from '../run/services.ts';
import { assess, writeInventory } from './apply.ts';
import { markEndedJobs, recordJobs } from './renderJobs.ts';
import { DRIFTED } from './events.ts';
import type { Found } from './found.ts';
import { healthReader, isAssessed } from './health.ts';
import { existingNamespaces, isWhollyApplied, listBeforeApply } from './listing.ts';
import { planRender } from './render.ts';
import { decideAgain } from './rollout.ts';

/** Maximum number of objects that a message names. */
const NAMED = 5;

/**
 * Manual mode without a sync request: applies nothing, but reports drift and health, and decides the rollout by them
 * (docs/reference/rollout.md, "Manual mode").
 * @returns what was found, with `stop` `WaitingForSync`, or the failure of the last request; `apply`: `lastHealthy` if the rollout has
 *   failed and rolls back
 * @throws errors that say nothing about the Release
 */
export async function checkDrift(
  run: ReleaseRun,
  current: CurrentRender,
  begun: Found,
  jobs: readonly JobRecord[],
): Promise<{ found: Found; apply: Wanted['what'] }> {
  const { release, signal } = run;
  const { renderRef } = current.rendered;
  const failure = failureBefore(release, renderRef);
  let found = begun;
  let apply: Wanted['what'] = 'nothing';
  try {
    if (isWhollyApplied(release, current)) {
      const applied = {
        render: { renderRef, revision: current.revision },
        by: 'Before',
        plan: current.plan,
      } as const;
      found = { ...found, ...(await inspect(run, current, found, jobs)), applied };
      ({ found, apply } = await decideAgain(run, current, found, { isAuthorised: false }));
      return apply === 'nothing' && failure !== undefined
        ? { found: { ...found, stop: failure }, apply }
        : { found, apply };
    }
    const begunObjects = objectsOfPlan(current.plan).filter(
      ({ key }) => current.inventory.get(key)?.health?.renderRef === renderRef,
    );
    const refusal = failure?.stage === 'Apply' ? failure : undefined;
    if (begunObjects.length > 0 || refusal !== undefined) {
      await compareRender(run, current, begunObjects, jobs);
      found = { ...found, ...(await assessWithoutApply(run, current, found, jobs)) };
      ({ found, apply } = await decideAgain(run, current, found, { isAuthorised: false, stop: refusal }));
      if (apply === 'lastHealthy') return { found, apply };
    } else {
      found = { ...found, ...(await inspectLastSuccessful(run, current, found, jobs)) };
    }
    return { found: { ...found, stop: failure ?? waitsForSync(release, renderRef, found) }, apply };
  } catch (error) {
    signal.throwIfAborted();
    return { found: { ...found, stop: haltOf(error) }, apply: 'nothing' };
  }
}

/** While a new render waits, the one before it is inspected, if the store still has it. */
async function inspectLastSuccessful(
  run: ReleaseRun,
  { store, inventory }: CurrentRender,
  begun: Found,
  jobs: readonly JobRecord[],
): Promise<Found> {
  const { services, release } = run;
  const { lastSuccessful } = release.status ?? {};
  if (lastSuccessful === undefined) return {};
  const { renderRef, revision } = lastSuccessful;
  try {
    const rendered = await services.renders.load(services.target, release, renderRef);
    const applied = { plan: planRender(rendered, release), rendered, revision, store, inventory };
    return isWhollyApplied(release, applied) ? await inspect(run, applied, begun, jobs) : {};
  } catch (error) {
    if (!(error instanceof RenderUnreadable)) throw error;
    services.log.warn({ release: releaseKey(release) }, `drift detection skipped: ${error.message}`);
    return {};
  }
}

/** Drift and health of a completely applied render. */
async function inspect(
  run: ReleaseRun,
  current: CurrentRender,
  begun: Found,
  jobs: readonly JobRecord[],
): Promise<Found> {
  const { plan, inventory, rendered } = current;
  listBeforeApply(inventory, plan, rendered.renderRef, await existingNamespaces(run, current));
  const drifted = await compareRender(run, current, objectsOfPlan(plan), jobs);
  await restoreUids(run, current);
  return {
    drifted: drifted.length,
    drift: run.redaction.apply(driftText(run, drifted)),
    ...(await assessWithoutApply(run, current, begun, jobs)),
  };
}

/** If a user has emptied the inventory, it gets the objects of this Release again. */
async function restoreUids(
  { services, release }: ReleaseRun,
  { plan, inventory }: CurrentRender,
): Promise<void> {
  const observer = services.observer.of(releaseKey(release));
  const labels = ownerLabels(release);
  const own = labelledOwner({ metadata: { name: '', labels } });
  const scope = { home: services.home.client, target: services.target, release };
  for (const { key } of objectsOfPlan(plan)) {
    const uid = observer.uidOf(key);
    if (inventory.get(key)?.uid !== undefined || uid === '' || observer.ownerOf(key) !== own) continue;
    const live = { metadata: { name: key.name, labels } };
    const other = await otherOwner(scope, { key, live });
    if (other === undefined) inventory.applied(key, uid);
  }
}

async function assessWithoutApply(
  run: ReleaseRun,
  current: CurrentRender,
  { attempt }: Found,
  jobs: readonly JobRecord[],
): Promise<Found> {
  const { release, signal } = run;
  const healthOf = isAssessed(release) ? healthReader(run, current) : undefined;
  const health = assess(current, healthOf, true);
  const { waves: before } = release.status ?? {};
  // The stored attempt may be that of another render.
  const progress = before && waveProgress({ waves: before, ...(attempt && { attempt }) });
  const waves =
    healthOf === undefined || progress === undefined
      ? {}
      : { waves: withHealth(progress, current.plan, healthOf) };
  signal.throwIfAborted();
  return {
    ...health,
    ...waves,
    jobs: recordJobs(run, current, jobs),
    ...(await writeInventory(run, current)),
  };
}

/**
 * Compares objects with the applied render, without applying anything. Only objects that were changed cost a request, and all of them
 * after a restart of the controller.
 * @returns those that differ
 * @throws Halt `ClusterUnavailable` if the API server does not answer
 */
async function compareRender(
  run: ReleaseRun,
  current: CurrentRender,
  objects: readonly PlannedObject[],
  jobs: readonly JobRecord[],
): Promise<PlannedObject[]> {
  const { services, release, signal } = run;
  const { inventory } = current;
  const key = releaseKey(release);
  await services.observer.follow(key, followingOf(run, current, true), signal);
  const observer = services.observer.of(key);
  markEndedJobs(run, current, jobs);
  const present = objects.filter(
    ({ key: object }) => inventory.get(object)?.purged !== true && inventory.endOf(object) === undefined,
  );
  await pMap(present, (planned) => compare(run, current, observer, planned), { concurrency: CONCURRENCY });
  return present.filter((planned) => observer.differenceOf(planned.key) !== undefined);
}

async function compare(
  { services, signal }: ReleaseRun,
  { rendered }: CurrentRender,
  observer: ReleaseObjects,
  planned: PlannedObject,
): Promise<void> {
  const { key, updatePolicy, allowed } = planned;
  const { text = '', digest = '' } = rendered.bodies.get(keyString(key)) ?? {};
  const sent = { digest, renderRef: rendered.renderRef, isOnce: updatePolicy === 'Once', allowed };
  if (observer.isWatched(planned) && observer.isCompared(key, digest, allowed)) {
    observer.confirm(key, sent);
    return;
  }
  try {
    const isSeenAs = observer.matchesLastSeen.bind(observer, key);
    const comparison = await compareObject(services.target, planned, text, { isSeenAs, signal });
    await observer.compared(key, comparison, sent);
  } catch (error) {
    signal.throwIfAborted();
    if (error instanceof NotServed) throw error;
    const { message } = applyErrorOf(key, error, { sent: planned.object });
    throw new Halt(`drift detection failed: ${message}`, {
      reason: 'ClusterUnavailable',
      stage: 'Cluster',
      resume: 'retry',
      cause: error,
    });
  }
}

/** One line; empty if nothing differs. */
function driftText({ services, release }: ReleaseRun, drifted: readonly PlannedObject[]): string {
  if (drifted.length === 0) return '';
  const observer = services.observer.of(releaseKey(release));
  const why = ({ key }: PlannedObject): string => {
    const difference = observer.differenceOf(key) ?? '';
    const editor = observer.editorOf(key);
    return difference === 'changed' && editor !== '' ? `${difference} by ${editor}` : difference;
  };
  const named = firstLines(drifted, NAMED, (planned) => `${describe(planned.key)} (${why(planned)})`);
  return `${DRIFTED}${named.join('; ')} – a sync request corrects this`.replaceAll('\n', ' ');
}

function waitsForSync({ metadata }: Release, renderRef: string, { drift }: Found): Halt {
  const { name, namespace = '' } = metadata;
  const message = `render ${renderRef} waits for a sync request, since spec.syncPolicy.mode is Manual: kubectl convoy release sync ${name} -n ${namespace}`;
  return new Halt(withDrift(drift, message), { reason: 'WaitingForSync', resume: 'change' });
}

/** Stages whose failure is the result of a sync request. */
const OF_REQUEST: ReadonlySet<FailureStage> = new Set([
  'DryRun',
  'PreSync',
  'Apply',
  'Wave',
  'Prune',
  'PostSync',
]);

/** The failure of the last sync of this render, which stays until another sync is requested. */
function failureBefore({ status }: Release, renderRef: string): Halt | undefined {
  const { renderRef: attempted, failure } = status?.lastAttempted ?? {};
  if (attempted !== renderRef || failure === undefined || !OF_REQUEST.has(failure.stage)) return undefined;
  const reason = reasonBefore(status?.conditions, failure.stage);
  // A Release that was suspended since then does not report the failure any more.
  if (!isReason(reason) || reason === 'Suspended') return undefined;
  return new Halt(failure.message, { reason, stage: failure.stage, resume: 'change' });
}

/** An unexpected error has replaced the reason of Ready. Applied has the same one, unless a prune has failed. */
function reasonBefore(conditions: readonly Condition[] | undefined, stage: FailureStage): string {
  if (!hasUnexpectedError(conditions)) return conditionOf(conditions, 'Ready')?.reason ?? '';
  const applied = conditionOf(conditions, 'Applied');
  return applied?.status === 'False' ? applied.reason : stage === 'Prune' ? 'PruneFailed' : '';
}

function isReason(reason: string): reason is AppliedReason | ReadyReason {
  return reason in APPLIED_REASONS || reason in READY_REASONS;
}
