// After a restore, the record says that the hooks of a chart have passed, but what they had made may be gone
// (docs/operation/backup.md, "What hooks had made").
import pMap from 'p-map';
import { MAX_UNMADE } from '../../../api/limits.ts';
import { describe, keyOf, keyString, type KubeObject, type ObjectKey } from '../../../api/object.ts';
import { CONCURRENCY } from '../../../apply/cluster/cluster.ts';
import { readLive } from '../../../apply/live/ownership.ts';
import {
  isUnfilled,
  isWebhookConfiguration,
  persistentAmong,
  syncHooksOf,
} from '../../../engine/hooks/afterRestore.ts';
import { isWork } from '../../../engine/hooks/chartHook.ts';
import { objectsOfPlan } from '../../../engine/plan/plan.ts';
import { APPLIED } from '../../../engine/status/syncRequests.ts';
import { isForbidden, unless } from '../../../kube/transport/errors.ts';
import type { RolloutContext } from './rollout.ts';
import type { StepResult, StatusPatch } from '../outcome/statusPatch.ts';
import { NOTHING_LACKS_YET } from '../../../engine/status/arrival.ts';

/** Hooks are not watched, and a user or an operator may bring back what is lacking (ms). */
const AGAIN_MS = 10_000;

/** Looks for it until the version is applied and nothing is lacking. */
export async function afterRestore(
  { run, current, attempt }: RolloutContext,
  done: StatusPatch,
): Promise<StepResult<'afterRestore'>> {
  const { services, release } = run;
  const { afterRestore: before, lastSuccessful, chart } = release.status ?? {};
  if (before === undefined || current.next !== undefined) return {};
  // No hook brings these back, so a request for them alone says to go on without them.
  if (
    done.requestResult === APPLIED &&
    attempt?.request !== undefined &&
    Object.keys(before).join() === 'ofInstall'
  )
    return { afterRestore: undefined };
  const those = async (
    keys: readonly ObjectKey[],
    test: (live?: KubeObject) => boolean,
  ): Promise<string[]> => {
    const ifSo = (key: ObjectKey): Promise<string[] | undefined> =>
      readLive(services.target, key)
        .then((live) => (test(live) ? [describe(key)] : []))
        .catch(unless(isForbidden));
    const found = await pMap(keys, ifSo, { concurrency: CONCURRENCY });
    return found.flatMap((one) => one ?? []).slice(0, MAX_UNMADE);
  };
  const hooks = syncHooksOf(release, current.plan);
  const persistent = persistentAmong(hooks);
  const objects = objectsOfPlan(current.plan).map(({ key }) => key);
  const own = new Set([...persistent, ...objects].map(keyString));
  // The hooks of another version run anyway.
  const isSkipped = current.rendered.renderRef === lastSuccessful?.renderRef;
  const runs = done.hooks?.hooks.filter(({ object }) => object !== undefined) ?? [];
  // What is lacking is known only when the hooks have ended. Until then, a sync request that replaces them needs the list.
  if (runs.some(({ state }) => state === 'Pending' || state === 'Running')) return {};
  const lastRunMs = Math.max(
    ...[lastSuccessful?.at, ...runs.map((one) => one.startedAt)].map((at) => Date.parse(at ?? '') || 0),
  );
  const mayFill = isSkipped && hooks.some(({ object }) => isWork(keyOf(object)));
  const [missing, unfilled, ofInstall] = await Promise.all([
    those(isSkipped ? persistent : [], (live) => live === undefined),
    those(
      mayFill ? objects.filter(isWebhookConfiguration) : [],
      (live) =>
        live !== undefined &&
        Date.parse(live.metadata.creationTimestamp ?? '') > lastRunMs &&
        isUnfilled(live),
    ),
    those(
      (chart?.madeByInstall ?? []).filter((key) => !own.has(keyString(key))),
      (live) => live === undefined,
    ),
  ]);
  const lacking = Object.entries({ missing, unfilled, ofInstall }).filter(([, some]) => some.length > 0);
  const isApplied = done.applied !== undefined && done.stop === undefined;
  if (lacking.length === 0 && isApplied) return { afterRestore: undefined };
  const found = lacking.length === 0 ? NOTHING_LACKS_YET : Object.fromEntries(lacking);
  return { afterRestore: found, requeueAt: services.now().getTime() + AGAIN_MS };
}
