// Runs the crash check of a baking version: it lists the pods of its workloads, and stores the result. engine/rollout/baking.ts says when a
// check is due, and which pods count (docs/reference/rollout.md, "Pods that crash later").
//
// Example: v2 has passed, and its deadline has come. Its Deployment looks healthy, but the pods have restarted three times. The check marks
// the Deployment as Degraded for the rest of this reconcile, so the rollout fails and is rolled back.
import { isDeepStrictEqual } from 'node:util';
import pMap from 'p-map';
import { describe, keyString, type KubeObject } from '../../../api/object.ts';
import { RenderUnreadable } from '../../../api/storedRender.ts';
import { podsOf } from '../../../apply/live/pods.ts';
import { oneLine } from '../../../engine/health/assessment.ts';
import { objectsOfPlan, type Plan, type PlannedObject } from '../../../engine/plan/plan.ts';
import { podGroups, podGroupText } from '../../../engine/pods/podGroups.ts';
import { keepsPodsRunning, templateOf } from '../../../engine/pods/workload.ts';
import {
  afterFailure,
  afterPass,
  crashingPods,
  dueCrashCheck,
  type CrashCheck,
} from '../../../engine/rollout/baking.ts';
import { anyUnhealthy } from '../../../engine/rollout/rollout.ts';
import { healthOfRender } from '../../../engine/status/renderHealth.ts';
import type { ObjectHealth } from '../../../engine/waves/gate.ts';
import { isForbidden, isNotFound } from '../../../kube/transport/errors.ts';
import { RegistryError } from '../../../source/registry/errors.ts';
import { report } from '../../run/report.ts';
import type { CurrentRender, ReleaseRun } from '../../run/run.ts';
import { healthReader } from './health.ts';
import { planRender } from '../rendering/render.ts';

/** Workloads whose pods are read at the same time. */
const AT_ONCE = 4;

export function workloadsOf(plan: Plan): PlannedObject[] {
  return objectsOfPlan(plan).filter(({ object }) => keepsPodsRunning(object));
}

/** @returns the run with the stored result, and the render with its crashing workloads */
export async function checkForCrashes(
  given: ReleaseRun,
  current: CurrentRender,
): Promise<{ run: ReleaseRun; current: CurrentRender }> {
  const { services, stored, release } = given;
  const { renderRef } = current.rendered;
  const mayBeHealthy = (): boolean =>
    current.inventory.isListedFor(renderRef) &&
    !anyUnhealthy({ ...healthOfRender(current.plan, healthReader(given, current)), renderRef }, renderRef);
  const check = dueCrashCheck(release, { renderRef, mayBeHealthy }, services.now().getTime());
  if (check === undefined) return { run: given, current };
  const isWanted = check.renderRef === renderRef;
  const plan = isWanted ? current.plan : await storedPlan(given, check.renderRef);
  const crashing = await crashingWorkloads(given, plan, check);

  const { status = {} } = stored.release;
  if (crashing.size > 0) await stored.write(afterFailure(status, check));
  else if (check.isLast) await stored.write(afterPass(status));
  const run = { ...given, release: stored.release };
  if (crashing.size === 0) return { run, current };
  if (isWanted) return { run, current: { ...current, crashing } };
  // The version that crashes is already being replaced, so it only stops being the fallback.
  const message = `pods of render ${check.renderRef} keep crashing, so no rollback returns to it`;
  report(services, release, { type: 'Warning', reason: 'PodsCrashing', action: 'RollOut', message });
  return { run, current };
}

/** @returns undefined if the store does not have the render or is down, which must not keep a new one from being applied */
async function storedPlan({ services, release }: ReleaseRun, renderRef: string): Promise<Plan | undefined> {
  try {
    return planRender(await services.renders.load(services.target, release, renderRef), release);
  } catch (error) {
    if (error instanceof RenderUnreadable || error instanceof RegistryError) return undefined;
    throw error;
  }
}

async function crashingWorkloads(
  run: ReleaseRun,
  plan: Plan | undefined,
  check: CrashCheck,
): Promise<Map<string, ObjectHealth>> {
  const { services, release } = run;
  const unreadable: string[] = [];
  let previousPlan: Promise<Plan | undefined> | undefined;
  const hasNewTemplate = async ({ key, object }: PlannedObject): Promise<boolean> => {
    if (check.previous === undefined) return true;
    previousPlan ??= storedPlan(run, check.previous.renderRef);
    const before = await previousPlan;
    const old: KubeObject | undefined =
      before && workloadsOf(before).find((one) => keyString(one.key) === keyString(key))?.object;
    return old === undefined || !isDeepStrictEqual(templateOf(old), templateOf(object));
  };
  const crashesOf = async (workload: PlannedObject): Promise<[string, ObjectHealth][]> => {
    const { pods = [] } =
      (await podsOf(services.target.client, workload.key).catch((error: unknown) => {
        if (isForbidden(error)) unreadable.push(describe(workload.key));
        else if (!isNotFound(error)) throw error;
        return undefined;
      })) ?? {};
    const now = services.now().getTime();
    // The earlier render is only read if a pod crashes.
    if (crashingPods(pods, check, { isChanged: true, now }).length === 0) return [];
    const [worst] = podGroups(crashingPods(pods, check, { isChanged: await hasNewTemplate(workload), now }), {
      now,
    });
    if (worst === undefined) return [];
    const message = oneLine(`its pods keep crashing: ${podGroupText(worst)}`);
    return [[keyString(workload.key), { state: 'Degraded', message, since: check.dueAt }]];
  };
  const found = await pMap(plan === undefined ? [] : workloadsOf(plan), crashesOf, { concurrency: AT_ONCE });
  if (unreadable.length > 0 && check.isLast) {
    const message = `whether the pods of ${unreadable[0] ?? ''} keep crashing is not known: allow the ServiceAccount of the Release to list pods`;
    report(services, release, { type: 'Warning', reason: 'PodsNotChecked', action: 'RollOut', message });
  }
  return new Map(found.flat());
}
