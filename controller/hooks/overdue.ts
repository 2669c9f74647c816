// Follows a preSync hook after its timeout (docs/reference/hooks.md, "A running hook may finish").
//
// Example: a migration needs 20 minutes, and its timeout is 5. The sync fails after 5 minutes, but the Job keeps running, and its status has
// `runsOn`. No other hook starts beside it. When the Job ends or has no working pod, that mark is removed.
import { type KubeObject, storeKey } from '../../api/object.ts';
import type { HookStatus } from '../../api/release.ts';
import { unlessNamespaceGone } from '../../apply/live/liveObjects.ts';
import { podsOf } from '../../apply/live/pods.ts';
import { hookKey } from '../../engine/hooks/chartHook.ts';
import { hasEnded, outcomeOf } from '../../engine/hooks/outcome.ts';
import { isStuck } from '../../engine/hooks/running.ts';
import { valueAt } from '../../engine/objects/pointer.ts';
import { omit } from '../../engine/objects/value.ts';
import { findLive } from '../../kube/find.ts';
import { JOBS } from '../../kube/resource.ts';
import { isForbidden, isNotFound, unless } from '../../kube/transport/errors.ts';
import type { ReleaseRun } from '../run/run.ts';
import { runnerOf } from './hookJob.ts';

/** @returns the status, without `runsOn` once nothing of the hook is at work. The hook stays failed, whatever its result is. */
export async function lookAtOverdue(run: ReleaseRun, status: HookStatus): Promise<HookStatus> {
  const { services, release, signal } = run;
  const { uid = '' } = status;
  const key = hookKey(status);
  const resource = await runnerOf(services, status);
  const job =
    resource &&
    (await findLive(services.target.client, resource, key, { signal }).catch(
      unlessNamespaceGone(services.target, key.namespace),
    ));
  const end = job?.metadata.uid === uid && !hasEnded(job) ? await endOf(run, status, job) : 'it was deleted';
  if (end === undefined) {
    services.hookJobs.follow({ release: storeKey(release), ...(resource && { resource }), ...key, uid });
    return status;
  }
  services.hookJobs.unfollow(uid);
  return { ...omit(status, 'runsOn'), message: [status.message, end].filter(Boolean).join('; ') };
}

/** @returns undefined while the Job or Pod is at work */
async function endOf(run: ReleaseRun, status: HookStatus, job: KubeObject): Promise<string | undefined> {
  const { target, now } = run.services;
  if (job.metadata.deletionTimestamp !== undefined) return undefined;
  const { state } = outcomeOf(job, { startedAt: 0, timeoutMs: Infinity, now: now().getTime() });
  if (state !== 'Running') return `it has ${state === 'Succeeded' ? 'succeeded' : 'failed'} since`;
  const found = await podsOf(target.client, hookKey(status)).catch(unless(isForbidden, isNotFound));
  // Without the right to list pods, the Job still says whether it has any.
  const pods = found?.pods ?? (hasPods(job) ? undefined : []);
  if (pods === undefined || !isStuck(status, pods, now().getTime())) return undefined;
  const idle = 'none of its pods is at work';
  if (status.object !== undefined) return idle;
  // It must not begin later, beside another hook. Unlike a deletion, the deadline leaves the logs of failed pods.
  const patch = { spec: { activeDeadlineSeconds: 1 } };
  const stopped = await target.client
    .patch(JOBS, hookKey(status), { type: 'merge', patch })
    .catch(unless(isForbidden, isNotFound));
  return stopped && `${idle}, so it was stopped`;
}

function hasPods(job: KubeObject): boolean {
  return ['active', 'terminating'].some((field) => Number(valueAt(job, `/status/${field}`) ?? 0) > 0);
}
