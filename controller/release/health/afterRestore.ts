// After a Release is restored from a backup, checks whether the results of its Helm hooks are back too, and lists the missing ones in
// `status.afterRestore` (docs/operation/backup.md, "What hooks had made"). The check runs in each reconcile until it clears that field.
//
// Example: a post-install Job has written a CA bundle into a webhook configuration. The backup lacks that object, so Convoy creates it
// from the render, without the bundle. The restored status says that the Job has passed, so it does not run. This check lists the webhook,
// and the Release reports HooksNeeded until a user requests a sync.
import pMap from 'p-map';
import { MAX_UNMADE } from '../../../api/limits.ts';
import { describe, keyOf, keyString, type KubeObject, type ObjectKey } from '../../../api/object.ts';
import type { HookStatus, Release, ReleaseStatus } from '../../../api/release.ts';
import { appliedVersion, isAppliedVersion } from '../../../api/version.ts';
import { CONCURRENCY, type TargetCluster } from '../../../apply/cluster/cluster.ts';
import { readLive } from '../../../apply/live/ownership.ts';
import type { RolloutContext } from './context.ts';
import { type CurrentRender, isStranded } from '../../run/run.ts';
import {
  isUnfilled,
  isWebhookConfiguration,
  persistentAmong,
  syncHooksOf,
} from '../../../engine/hooks/afterRestore.ts';
import { isWork } from '../../../engine/hooks/chartHook.ts';
import { objectsOfPlan, type Plan } from '../../../engine/plan/plan.ts';
import { APPLIED } from '../../../engine/status/syncRequests.ts';
import { CLEAR, KEEP } from '../../../engine/status/update.ts';
import { isForbidden, unless } from '../../../kube/transport/errors.ts';
import type { Ending, StatusPatch } from '../outcome/statusPatch.ts';
import { NOTHING_LACKS_YET } from '../../../engine/status/arrival.ts';

/** The controller does not watch the objects of hooks, so it polls to notice that a user or an operator has brought one back (ms). */
const POLL_MS = 10_000;

/**
 * What the hooks had made, and the restore has not brought back:
 * - `missing`: objects of hooks that a sync creates again
 * - `unfilled`: webhook configurations without their CA bundle
 * - `ofInstall`: objects that only the hooks of the first install create
 */
type Lacks = NonNullable<ReleaseStatus['afterRestore']>;

export async function checkRestoredHooks(
  { run, current, attempt, hooks }: RolloutContext,
  done: StatusPatch,
): Promise<Required<Pick<StatusPatch, 'afterRestore'>> & Ending> {
  const { services, release } = run;
  const before = release.status?.afterRestore;
  // The field is about the wanted version, so the steps of a stranded one leave it alone.
  if (before === undefined || isStranded(current)) return { afterRestore: KEEP };

  // No sync brings back what only the first install creates. If nothing else is missing, a request means "go on without them".
  const hasAppliedRequest = done.requestResult === APPLIED && attempt?.request !== undefined;
  const lacksOnlyOfInstall =
    before.ofInstall !== undefined && before.missing === undefined && before.unfilled === undefined;
  if (hasAppliedRequest && lacksOnlyOfInstall) return { afterRestore: CLEAR };

  // Running hooks may be creating what is missing. Until they end, a sync request that replaces them needs the lists.
  const chartHooks = hooks.record.hooks.filter(({ object }) => object !== undefined);
  if (chartHooks.some(({ state }) => state === 'Pending' || state === 'Running'))
    return { afterRestore: KEEP };

  const lacks = await findLacks(services.target, release, current, chartHooks);
  const isApplied = done.applied !== undefined && done.stop === undefined;
  if (lacks === undefined && isApplied) return { afterRestore: CLEAR };
  // The rest of the apply may still create a webhook configuration without its CA bundle.
  return { afterRestore: lacks ?? NOTHING_LACKS_YET, requeueAt: services.now().getTime() + POLL_MS };
}

/** @returns undefined if nothing is missing */
async function findLacks(
  target: TargetCluster,
  release: Release,
  { plan, rendered }: CurrentRender,
  chartHooks: readonly HookStatus[],
): Promise<Lacks | undefined> {
  // A new version runs its hooks anyway. Only the version from the backup skips them, because they have passed before.
  const skipsHooks = isAppliedVersion(release.status, rendered.renderRef);
  const [missing, unfilled, ofInstall] = await Promise.all([
    skipsHooks ? describeMatching(target, persistentAmong(syncHooksOf(release, plan)), isAbsent) : [],
    skipsHooks ? webhooksWithoutCaBundle(target, release, plan, chartHooks) : [],
    describeMatching(target, onlyOfInstall(release, plan), isAbsent),
  ]);
  const lists = Object.entries({ missing, unfilled, ofInstall }).filter(([, names]) => names.length > 0);
  return lists.length === 0 ? undefined : Object.fromEntries(lists);
}

function isAbsent(live: KubeObject | undefined): boolean {
  return live === undefined;
}

/** The webhook configurations that were created after the hooks last ran, and lack their CA bundle. */
async function webhooksWithoutCaBundle(
  target: TargetCluster,
  release: Release,
  plan: Plan,
  chartHooks: readonly HookStatus[],
): Promise<string[]> {
  // Only a hook that runs, such as a Job, could have written the bundle.
  if (!syncHooksOf(release, plan).some(({ object }) => isWork(keyOf(object)))) return [];
  const runTimes = [appliedVersion(release.status)?.at, ...chartHooks.map(({ startedAt }) => startedAt)];
  const hooksLastRanMs = Math.max(...runTimes.map((time) => Date.parse(time ?? '') || 0));
  const lacksBundle = (live: KubeObject | undefined): boolean =>
    live !== undefined &&
    Date.parse(live.metadata.creationTimestamp ?? '') > hooksLastRanMs &&
    isUnfilled(live);
  const keys = objectsOfPlan(plan).map(({ key }) => key);
  return await describeMatching(target, keys.filter(isWebhookConfiguration), lacksBundle);
}

/** The objects that a hook of the first install has created, and that the present render does not have. */
function onlyOfInstall(release: Release, plan: Plan): ObjectKey[] {
  const objects = objectsOfPlan(plan).map(({ key }) => key);
  const inRender = new Set([...persistentAmong(syncHooksOf(release, plan)), ...objects].map(keyString));
  return (release.status?.chart?.madeByInstall ?? []).filter((key) => !inRender.has(keyString(key)));
}

/** Reads the objects, and describes those that match. It skips an object that the Release may not read. */
async function describeMatching(
  target: TargetCluster,
  keys: readonly ObjectKey[],
  matches: (live: KubeObject | undefined) => boolean,
): Promise<string[]> {
  const describeIfMatching = (key: ObjectKey): Promise<string | undefined> =>
    readLive(target, key)
      .then((live) => (matches(live) ? describe(key) : undefined))
      .catch(unless(isForbidden));
  const descriptions = await pMap(keys, describeIfMatching, { concurrency: CONCURRENCY });
  return descriptions.filter((description) => description !== undefined).slice(0, MAX_UNMADE);
}
