// Tells a set whether a Release that is not ready is crashing or only starting (docs/reference/sets.md, "Rollouts").
//
// Example: the new pods of a member cannot pull their image. Its Deployment only says Progressing. So the controller reads the pods, and
// names the Deployment in `status.crashing`. The set can then stop its rollout without waiting for the deadline.
import { describe, type ObjectKey } from '../../../api/object.ts';
import { podsOf } from '../../../apply/live/pods.ts';
import { objectsOfPlan } from '../../../engine/plan/plan.ts';
import { cannotStart } from '../../../engine/pods/crashes.ts';
import { revisionOf } from '../../../engine/pods/workload.ts';
import { isForbidden, isNotFound, unless } from '../../../kube/transport/errors.ts';
import type { CurrentRender, ReleaseRun } from '../../run/run.ts';
import type { StepResult } from '../outcome/statusPatch.ts';
import { healthReader } from './health.ts';
import type { HookStatus } from '../../../api/release.ts';
import { hookKey } from '../../../engine/hooks/chartHook.ts';
import { hasPods } from '../../../kube/find.ts';

/** No watch reports on pods, so they are polled: every 5 seconds at first, and every 30 seconds in the end (ms). */
const FIRST_MS = 5_000;
const SLOWEST_MS = 30_000;
const MAX_WORKLOADS = 5;

export async function findCrashing(
  run: ReleaseRun,
  current: CurrentRender,
  hooks: readonly HookStatus[],
): Promise<StepResult<'crashing'>> {
  const { services, stored } = run;
  if (services.fleets.membershipOf(run.release)?.isOfSet !== true) return {};
  const healthOf = healthReader(run, current);
  const unhealthy = [
    ...hooks.flatMap((hook) =>
      hook.state === 'Running' ? { key: hookKey(hook), since: Date.parse(hook.startedAt ?? '') || 0 } : [],
    ),
    ...objectsOfPlan(current.plan).flatMap(({ key }) => {
      const health = hasPods(key) ? healthOf(key) : undefined;
      return health === undefined || health.state === 'Healthy'
        ? []
        : { key, since: health.unhealthySince ?? health.since };
    }),
  ];
  if (unhealthy.length === 0) return {};
  const now = services.now().getTime();
  const { rollout } = stored.release.status ?? {};
  // Right after an apply, the status of a workload still names the pods of the previous version as its newest. So the first read waits.
  const appliedAt = rollout?.renderRef === current.rendered.renderRef ? Date.parse(rollout.startedAt) : 0;
  const since = Math.max(appliedAt, Math.min(...unhealthy.map((one) => one.since)));
  if (now < since + FIRST_MS) return { requeueAt: since + FIRST_MS };
  const requeueAt = now + Math.min(Math.max((now - since) / 4, FIRST_MS), SLOWEST_MS);
  for (const { key } of unhealthy.slice(0, MAX_WORKLOADS))
    if (await hasCrashingPods(run, key)) return { crashing: describe(key), requeueAt };
  return { requeueAt };
}

/** Without the right to list pods, the Release counts as starting until a deadline passes. */
async function hasCrashingPods({ services }: ReleaseRun, key: ObjectKey): Promise<boolean> {
  const found = await podsOf(services.target.client, key).catch(
    unless((error) => isForbidden(error) || isNotFound(error)),
  );
  const now = services.now().getTime();
  return (
    found?.pods.some(
      (pod) => revisionOf(pod) === (found.revision ?? revisionOf(pod)) && cannotStart(pod, now),
    ) === true
  );
}
