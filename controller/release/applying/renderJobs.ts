import { MAX_JOBS } from '../../../api/limits.ts';
import { keyString } from '../../../api/object.ts';
import type { JobRecord } from '../../../api/release.ts';
import { isJob } from '../../../engine/health/workloads.ts';
import { objectsOfPlan, type PlannedObject } from '../../../engine/plan/plan.ts';
import type { CurrentRender, ReleaseRun } from '../../run/run.ts';
import { deleteObjects } from '../../deletion/objects/deleteObjects.ts';
import { ReconcileError } from '../../base/reconcileError.ts';
import { recordsOf } from '../../../engine/plan/jobRecord.ts';

// A Job that has ended is not run again for the same render, even if it was removed since (docs/reference/waves.md, "Jobs").
// `status.jobs` records that for each render that the Release can go back to.

/** Before an apply: marks the Jobs of the render that have ended and are removed or replaced, so that they are not applied again. */
export function markEndedJobs(run: ReleaseRun, current: CurrentRender, jobs: readonly JobRecord[]): void {
  const { services, release } = run;
  const { rendered, inventory } = current;
  const observer = services.observer.of(release);
  for (const planned of jobsOf(current)) {
    const { key } = planned;
    const { exists = false, ended } = observer.get(key) ?? {};
    const wasSent = observer.get(key)?.wasSent(bodyOf(current, planned)) === true;
    // Without a watch, only a read after its apply tells that the Job is gone.
    if (!observer.isWatched(planned) && (exists || !wasSent)) continue;
    const recorded = recordsOf(jobs, rendered, planned)[0]?.result;
    // The Job of a later render may be in its place.
    const isGoingBack = current.purpose !== 'Sync' && !wasSent && planned.purgeOrder === undefined;
    if (exists && isGoingBack && recorded === 'Complete') inventory.endedAs(key, recorded);
    if (exists) continue;
    const { uid, renderRef, purged } = inventory.get(key) ?? {};
    // A UID means that the forced sync has applied it, and that its end was not recorded.
    const known = recorded === 'Due' && uid !== undefined ? undefined : recorded;
    if (purged === true && renderRef === rendered.renderRef) continue;
    const isOfRender = uid !== undefined && renderRef === rendered.renderRef;
    const wasApplied = isOfRender || (wasSent && planned.purgeOrder === undefined);
    const result = known ?? (wasApplied ? ((wasSent ? ended : undefined) ?? 'Unknown') : 'Due');
    if (result === 'Due') inventory.missing(key);
    else inventory.endedAs(key, result);
  }
}

/**
 * Deletes the Jobs of an abandoned render that still run in the place of completed ones, without waiting. One that has ended stays, with
 * its logs.
 * @returns ReconcileError `PruneFailed` if a deletion is refused
 */
export async function stopReplacedJobs(
  run: ReleaseRun,
  current: CurrentRender,
): Promise<ReconcileError | undefined> {
  const { inventory } = current;
  const observer = run.services.observer.of(run.release);
  const entries = jobsOf(current).flatMap((planned) => {
    const { exists = false, ended } = observer.get(planned.key) ?? {};
    const isRunning = exists && ended === undefined && inventory.endOf(planned.key) !== undefined;
    return (isRunning ? inventory.get(planned.key) : undefined) ?? [];
  });
  if (entries.length === 0) return undefined;
  const blocker = await deleteObjects(run, { cause: 'Prune', inventory, entries, waitMs: 0 });
  if (blocker?.resume !== 'retry') return undefined;
  return new ReconcileError(blocker.message, { reason: 'PruneFailed', stage: 'Prune', resume: 'retry' });
}

/** After an apply: the records of all renders, with how the Jobs of this one have ended. */
export function recordJobs(
  { services, release }: ReleaseRun,
  current: CurrentRender,
  before: readonly JobRecord[],
): JobRecord[] {
  const { inventory, rendered } = current;
  const { renderRef } = rendered;
  const observer = services.observer.of(release);
  const records = jobsOf(current).flatMap((planned): JobRecord[] => {
    const { namespace, name } = planned.key;
    const body = bodyOf(current, planned);
    const job = observer.get(planned.key);
    const { uid, purged } = inventory.get(planned.key) ?? {};
    const isApplied = job?.wasSent(body) === true && (uid !== undefined || purged === true);
    const known = recordsOf(before, rendered, planned)[0]?.result;
    const result = inventory.endOf(planned.key) ?? (isApplied ? job.ended : known);
    return result === undefined ? [] : [{ namespace, name, body, renderRef, result }];
  });
  return [...records, ...before.filter((job) => job.renderRef !== renderRef)].slice(0, MAX_JOBS);
}

/** A forced sync runs the removed Jobs of the render again, unless they were purged. The inventory is written first, then the status. */
export async function runJobsAgain(
  { services }: ReleaseRun,
  current: CurrentRender,
  before: readonly JobRecord[],
): Promise<readonly JobRecord[]> {
  const { renderRef } = current.rendered;
  const jobs = jobsOf(current).filter(({ key }) => current.inventory.get(key)?.purged !== true);
  const due = jobs.map((planned): JobRecord => {
    const { namespace, name } = planned.key;
    return { namespace, name, body: bodyOf(current, planned), renderRef, result: 'Due' };
  });
  if (due.length === 0) return before;
  for (const { key } of jobs) current.inventory.missing(key);
  await current.store.write(current.inventory, services.now().getTime());
  const isDue = (job: JobRecord): boolean =>
    jobs.some((planned) => recordsOf([job], current.rendered, planned).length > 0);
  return [...due, ...before.filter((job) => !isDue(job))].slice(0, MAX_JOBS);
}

function jobsOf({ plan }: CurrentRender): PlannedObject[] {
  return objectsOfPlan(plan).filter(({ key }) => isJob(key));
}

/** Equal for renders that do not change the Job: they do not run it again. */
function bodyOf({ rendered }: CurrentRender, { key }: PlannedObject): string {
  return rendered.bodies.get(keyString(key))?.digest ?? '';
}
