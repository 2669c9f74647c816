// Going back leaves a Secret alone that a user has made since (docs/reference/applying.md, "Secrets that were made by hand").
//
// Example: v1 had the Secret `db`, and v2 has pruned it. A user then creates `db` by hand, with a new password. A pin to v1 would overwrite
// that password, so its plan leaves the Secret out, and the status says so.
import pMap from 'p-map';
import { describe, keyString } from '../../../api/object.ts';
import { CONCURRENCY } from '../../../apply/cluster/cluster.ts';
import { readLive } from '../../../apply/live/ownership.ts';
import type { Inventory } from '../../../apply/stored/inventory.ts';
import { isMadeSince, LEFT_ALONE } from '../../../engine/plan/lostKeys.ts';
import { objectsOfPlan, type Plan, type PlannedObject } from '../../../engine/plan/plan.ts';
import { withoutObjects } from '../../../engine/rollout/renders.ts';
import { isSecretObject } from '../../../engine/source/secretObject.ts';
import { isForbidden, unless } from '../../../kube/transport/errors.ts';
import { report } from '../../run/report.ts';
import type { CurrentRender, ReleaseRun } from '../../run/run.ts';

/** The plan of a stored version without those Secrets. One that the watches see has the labels of a Release, and costs no request. */
export async function withoutUnmanaged(
  { services, release }: Pick<ReleaseRun, 'services' | 'release'>,
  plan: Plan,
  inventory: Inventory,
): Promise<Pick<CurrentRender, 'plan' | 'unmanaged'>> {
  const observed = services.observer.of(release);
  const unseen = objectsOfPlan(plan).filter(
    ({ key, object }) => isSecretObject(object) && observed.get(key)?.exists !== true,
  );
  const ifUnmanaged = async ({ key }: PlannedObject): Promise<PlannedObject['key'][]> => {
    const live = await readLive(services.target, key).catch(unless(isForbidden));
    return live !== undefined && isMadeSince(live, inventory.get(key)) ? [key] : [];
  };
  const unmanaged = (await pMap(unseen, ifUnmanaged, { concurrency: CONCURRENCY })).flat();
  return unmanaged.length === 0
    ? { plan }
    : { plan: withoutObjects(plan, new Set(unmanaged.map(keyString))), unmanaged };
}

/** Names each of them in one event. @returns their lines for `status.notRestored` */
export function reportUnmanaged(
  { services, stored }: ReleaseRun,
  { unmanaged = [] }: CurrentRender,
): string[] {
  const { release } = stored;
  const lines = unmanaged.map((key) => `${describe(key)}: ${LEFT_ALONE}`);
  for (const message of lines)
    if (release.status?.notRestored?.includes(message) !== true)
      report(services, release, { type: 'Warning', reason: 'NotUpdated', action: 'Reconcile', message });
  return lines;
}
