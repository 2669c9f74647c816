// Makes sure that a Job of a render runs once, even if it was removed since (docs/reference/waves.md, "Jobs"). `status.jobs` records how the
// Job has ended, for each render that the Release can go back to.
//
// Example: a Job seeds a database, completes, and is removed after its TTL. That looks like drift, but the record says Complete. So the Job
// is not applied again, and counts as healthy. A forced sync sets the record to Due, and then the Job runs again.
import { MAX_JOBS } from '../../../api/limits.ts';
import { keyString } from '../../../api/object.ts';
import type { JobRecord } from '../../../api/release.ts';
import { isJob } from '../../../engine/health/workloads.ts';
import { objectsOfPlan, type PlannedObject } from '../../../engine/plan/plan.ts';
import type { CurrentRender, ReleaseRun } from '../../run/run.ts';
import { deleteObjects } from '../../deletion/objects/deleteObjects.ts';
import { ReconcileError } from '../../base/reconcileError.ts';
import { recordsOf } from '../../../engine/plan/jobRecord.ts';

/** Before an apply: marks in the inventory which Jobs of the render have ended and must not be applied again. */
export function markEndedJobs(run: ReleaseRun, current: CurrentRender, jobs: readonly JobRecord[]): void {
  const { rendered, inventory } = current;
  const observer = run.services.observer.of(run.release);
  for (const planned of jobsOf(current)) {
    const { key } = planned;
    const tracked = observer.get(key);
    const exists = tracked?.exists === true;
    // This process has sent the Job as the render has it.
    const wasSent = tracked?.wasSent(bodyOf(current, planned)) === true;
    // Without a watch, only a read after its apply tells that the Job is gone.
    if (!observer.isWatched(planned) && (exists || !wasSent)) continue;

    const recorded = recordsOf(jobs, rendered, planned)[0]?.result;
    if (exists) {
      // When going back, the live Job may be that of a later render. The Job of this render has run, and must not replace it.
      const isOfLaterRender = current.purpose !== 'Sync' && !wasSent && planned.purgeOrder === undefined;
      if (isOfLaterRender && recorded === 'Complete') inventory.endedAs(key, recorded);
      continue;
    }

    const entry = inventory.get(key);
    if (entry?.purged === true && entry.renderRef === rendered.renderRef) continue;
    const result = resultOfMissingJob(current, planned, { recorded, wasSent, seenEnd: tracked?.ended });
    if (result === 'Due') inventory.missing(key);
    else inventory.endedAs(key, result);
  }
}

type JobResult = JobRecord['result'];

/** How a Job has ended that does not exist; Due if it has yet to run. */
function resultOfMissingJob(
  { rendered, inventory }: CurrentRender,
  { key, purgeOrder }: PlannedObject,
  {
    recorded,
    wasSent,
    seenEnd,
  }: { recorded: JobResult | undefined; wasSent: boolean; seenEnd: JobResult | undefined },
): JobResult {
  const { uid, renderRef } = inventory.get(key) ?? {};
  // A record that says Due is outdated once the entry has a UID: the forced sync has applied the Job, and its end was not recorded.
  const isOutdated = recorded === 'Due' && uid !== undefined;
  if (recorded !== undefined && !isOutdated) return recorded;

  const wasApplied =
    (uid !== undefined && renderRef === rendered.renderRef) || (wasSent && purgeOrder === undefined);
  if (!wasApplied) return 'Due';
  return wasSent ? (seenEnd ?? 'Unknown') : 'Unknown';
}

/**
 * When going back, deletes the running Job of the later render if the Job of this render has completed under the same name. It does not
 * wait for the deletion. A Job that has ended stays, with its logs.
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

/** The digest of the Job. It is equal for renders that do not change the Job, so those do not run it again. */
function bodyOf({ rendered }: CurrentRender, { key }: PlannedObject): string {
  return rendered.bodies.get(keyString(key))?.digest ?? '';
}
