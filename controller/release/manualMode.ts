// A reconcile that may apply nothing, as in manual mode without a sync request. It still reports drift and health, and decides the rollout
// by them (docs/reference/rollout.md, "Manual mode").
//
// Example: v1 runs, and a user pushes v2. Ready says that v2 waits for a sync request, while Healthy and the drift are those of v1. After
// a request has applied v2, later reconciles come here too. If v2 is still unhealthy at its deadline, they decide on a rollback.
import { firstLines } from '../../api/text.ts';
import {
  APPLIED_REASONS,
  type AppliedReason,
  type FailureStage,
  READY_REASONS,
  type ReadyReason,
} from '../../api/conditions.ts';
import { describe } from '../../api/object.ts';
import { labelledOwner, ownerLabels } from '../../api/ownership.ts';
import type { Condition, Release } from '../../api/release.ts';
import { isWantedVersion, wantedFailure } from '../../api/version.ts';
import { otherOwner } from '../../apply/live/otherOwner.ts';
import { notPromoted } from './applying/promotion.ts';
import { compareRender } from './drift.ts';
import type { RolloutContext } from './health/context.ts';
import { objectsOfPlan, type PlannedObject } from '../../engine/plan/plan.ts';
import { conditionOf, hasUnexpectedError } from '../../engine/status/conditions.ts';
import { withDrift } from '../../engine/status/releaseConditions.ts';
import { CLEAR } from '../../engine/status/update.ts';
import { withHealth } from '../../engine/status/waveEntries.ts';
import { waveProgress } from '../../engine/waves/health.ts';
import { ReconcileError } from '../base/reconcileError.ts';
import type { CurrentRender, ReleaseRun } from '../run/run.ts';
import { assess, writeInventory, type Observed } from './applying/apply.ts';
import { pruneWaiting, unpruned } from '../deletion/pruning/prune.ts';
import { recordJobs } from './applying/renderJobs.ts';
import { type StepResult, merged, stopped } from './outcome/statusPatch.ts';
import { healthReader } from './health/health.ts';
import { appliedObjects, existingNamespaces, isWhollyApplied, listBeforeApply } from './rendering/listing.ts';
import { lastApplied } from './rendering/render.ts';
import { decideAgain, type Decided } from './health/rollout.ts';
import { hasHung, heldSinceUpgrade } from '../run/hung.ts';
import { syncCommand } from '../../engine/summary/remedies.ts';

/** Maximum number of objects that a message names. */
const NAMED = 5;

type Inspected = Observed & StepResult<'drifted' | 'drift' | 'waves' | 'applied'>;

/** How much of the wanted render is on the cluster. */
type Extent = 'NotApplied' | 'PartlyApplied' | 'Applied';

/**
 * @returns what was found, with the last decision. Its `stop` is `WaitingForSync`, or the failure of the last request
 * @throws errors that say nothing about the Release
 */
export async function checkDrift(context: RolloutContext, decided: Decided): Promise<Inspected & Decided> {
  const { run, current, hooks } = context;
  await hooks.continueFailed();
  const failure = failureOfLastSync(run.release, current.rendered.renderRef);
  const extent = extentOf(context, failure);
  let seen: Inspected = {};
  try {
    // Objects that wait to be pruned may become due without a request, as when their grace ends.
    const running = extent === 'NotApplied' ? await lastApplied(run, current) : current;
    const ofPrune = running && extent !== 'PartlyApplied' ? await pruneWaiting(run, running) : undefined;
    const earlierStop = failure ?? ofPrune;
    seen = await inspectByExtent(context, extent, running);
    if (extent === 'NotApplied') {
      const wait = notPromoted(run, context.choice) ?? waitsForSync(run.release, current, seen.drift);
      return { ...decided, ...seen, stop: earlierStop ?? wait };
    }

    const rejection = extent === 'PartlyApplied' && failure?.stage === 'Apply' ? failure : undefined;
    const judged = await decideAgain(context, decided, { ...seen, isAuthorised: false, stop: rejection });
    const result = merged(merged(decided, seen), judged);
    if (judged.apply === 'lastHealthy' || (judged.apply === 'render' && extent === 'Applied')) return result;
    return { ...result, stop: earlierStop ?? remainingWork(context, extent, seen) };
  } catch (error) {
    return { ...decided, ...seen, ...stopped(error, run.signal) };
  }
}

function extentOf({ run, current }: RolloutContext, failure: ReconcileError | undefined): Extent {
  if (isWhollyApplied(run.release, current)) return 'Applied';
  // A sync whose first object was rejected has begun too, and its rollout can fail.
  return appliedObjects(run.release, current).length > 0 || failure?.stage === 'Apply'
    ? 'PartlyApplied'
    : 'NotApplied';
}

/** @param running the render whose objects are on the cluster; undefined if there is none */
async function inspectByExtent(
  context: RolloutContext,
  extent: Extent,
  running: CurrentRender | undefined,
): Promise<Inspected> {
  const { run, current, jobs } = context;
  switch (extent) {
    case 'NotApplied':
      // The health of the earlier render proves nothing, since its hooks are not looked at.
      return running === undefined ? {} : { ...(await inspect(context, running)), healthy: CLEAR };
    case 'PartlyApplied':
      await compareRender(run, current, appliedObjects(run.release, current), jobs);
      return await assessWithoutApply(context, current);
    case 'Applied': {
      const render = { renderRef: current.rendered.renderRef, revision: current.revision };
      return {
        ...(await inspect(context, current)),
        applied: { render, by: 'EarlierReconcile', plan: current.plan },
      };
    }
  }
}

/** What the wanted render still waits for; undefined if its sync is complete. */
function remainingWork(context: RolloutContext, extent: Extent, seen: Inspected): ReconcileError | undefined {
  const { run, current, hooks } = context;
  if (extent === 'Applied') {
    const ofHooks = hooks.whyPostSyncIsOpen();
    if (ofHooks !== 'pending') return ofHooks ?? waitsForPrune(context, seen);
  }
  // Waves or postSync hooks are left, and only a sync request starts them.
  return hasHung(run, current)
    ? heldSinceUpgrade(run, 'the rest of this version')
    : waitsForSync(run.release, current, seen.drift);
}

/** Drift and health of a completely applied render. */
async function inspect(context: RolloutContext, current: CurrentRender): Promise<Inspected> {
  const { run, jobs } = context;
  const { plan, inventory, rendered } = current;
  listBeforeApply(inventory, plan, rendered.renderRef, await existingNamespaces(run, current));
  const drifted = await compareRender(run, current, objectsOfPlan(plan), jobs);
  await restoreUids(run, current);
  return {
    drifted: drifted.length,
    drift: run.redaction.apply(driftText(run, drifted)),
    ...(await assessWithoutApply(context, current)),
  };
}

/** If a user has emptied the inventory, its entries get their UIDs back from the live objects that belong to this Release. */
async function restoreUids(
  { services, release }: ReleaseRun,
  { plan, inventory }: CurrentRender,
): Promise<void> {
  const observer = services.observer.of(release);
  const labels = ownerLabels(release);
  const own = labelledOwner({ metadata: { name: '', labels } });
  const scope = { home: services.home.client, target: services.target, release };
  for (const { key } of objectsOfPlan(plan)) {
    const { uid = '', owner } = observer.get(key) ?? {};
    if (inventory.get(key)?.uid !== undefined || uid === '' || owner !== own) continue;
    const live = { metadata: { name: key.name, labels } };
    const other = await otherOwner(scope, { key, live });
    if (other === undefined) inventory.applied(key, uid);
  }
}

async function assessWithoutApply(
  { run, attempt, jobs }: RolloutContext,
  current: CurrentRender,
): Promise<Inspected> {
  const { release, signal } = run;
  const healthOf = healthReader(run, current);
  const health = assess(run, current, healthOf);
  const { waves: before } = release.status ?? {};
  // The stored attempt may be that of another render.
  const progress = before && waveProgress({ waves: before, ...(attempt && { attempt }) });
  const waves = progress && { waves: withHealth(progress, current.plan, healthOf) };
  signal.throwIfAborted();
  return {
    ...health,
    ...waves,
    jobs: recordJobs(run, current, jobs),
    ...(await writeInventory(run, current)),
  };
}

/** One line; empty if nothing differs. */
function driftText({ services, release }: ReleaseRun, drifted: readonly PlannedObject[]): string {
  if (drifted.length === 0) return '';
  const observer = services.observer.of(release);
  const why = ({ key }: PlannedObject): string => {
    const { difference = '', editor = '' } = observer.get(key) ?? {};
    return difference === 'changed' && editor !== '' ? `${difference} by ${editor}` : difference;
  };
  const named = firstLines(drifted, NAMED, (planned) => `${describe(planned.key)} (${why(planned)})`);
  return `Drifted: ${named.join('; ')} – a sync request corrects this`.replaceAll('\n', ' ');
}

function waitsForSync(
  { metadata }: Release,
  { rendered, revision }: CurrentRender,
  drift?: string,
): ReconcileError {
  const { name, namespace = '' } = metadata;
  const message = `render ${rendered.renderRef} waits for a sync request, since spec.syncPolicy.mode is Manual: ${syncCommand({ name, namespace, revision })}`;
  return new ReconcileError(withDrift(drift, message), { reason: 'WaitingForSync', resume: 'change' });
}

/** A sync request is needed if objects are left to prune, as after a prune that failed before a suspension. Bad health is reported first. */
function waitsForPrune(
  { run, current }: RolloutContext,
  { health, drift }: Inspected,
): ReconcileError | undefined {
  const left = unpruned(run, current);
  if (left.length === 0 || (health !== undefined && health.reason !== 'AllHealthy')) return undefined;
  const stopError = waitsForSync(run.release, current, drift);
  stopError.reword((text) => `${text}\nnot pruned yet: ${firstLines(left, NAMED, describe).join(', ')}`);
  return stopError;
}

/** Stages whose failure is the result of a sync request. */
const OF_REQUEST: ReadonlySet<FailureStage> = new Set([
  'DryRun',
  'Store',
  'PreSync',
  'Apply',
  'Wave',
  'Prune',
  'PostSync',
]);

/** The failure of the last sync of this render, which stays until another sync is requested. */
function failureOfLastSync({ status }: Release, renderRef: string): ReconcileError | undefined {
  const failure = wantedFailure(status);
  if (!isWantedVersion(status, renderRef) || failure === undefined || !OF_REQUEST.has(failure.stage))
    return undefined;
  const reason = storedReason(status?.conditions, failure.stage);
  // A Release that was suspended since then does not report the failure any more.
  if (!isReason(reason) || reason === 'Suspended') return undefined;
  return new ReconcileError(failure.message, { reason, stage: failure.stage, resume: 'change' });
}

/** The reason with which the failure was reported. If an unexpected error has replaced it in Ready, Applied still has it. */
function storedReason(conditions: readonly Condition[] | undefined, stage: FailureStage): string {
  if (!hasUnexpectedError(conditions)) return conditionOf(conditions, 'Ready')?.reason ?? '';
  const applied = conditionOf(conditions, 'Applied');
  if (applied?.status === 'False') return applied.reason;
  // A failed prune leaves Applied True.
  return stage === 'Prune' ? 'PruneFailed' : '';
}

function isReason(reason: string): reason is AppliedReason | ReadyReason {
  return reason in APPLIED_REASONS || reason in READY_REASONS;
}
