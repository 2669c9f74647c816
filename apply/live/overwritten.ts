// Finds the live values of a chart's Secrets that a sync would overwrite (docs/reference/content-helm.md, "Generated values").
//
// Example: the stored output of a chart has a generated password, and a user has since changed it in the Secret. That key is reported, so that
// the chart is rendered again with the live value.
import pMap from 'p-map';
import type { KubeObject } from '../../api/object.ts';
import type { ChartRender, Release } from '../../api/release.ts';
import { isAppliedVersion } from '../../api/version.ts';
import { keptKeysOf, nameOfKey } from '../../engine/chart/generated.ts';
import { withoutPaths } from '../../engine/drift/ignoredFields.ts';
import { planFor } from '../../engine/plan/chartPlan.ts';
import { lostKeys } from '../../engine/plan/lostKeys.ts';
import { objectsOfPlan, type PlannedObject, planOf } from '../../engine/plan/plan.ts';
import { isSecretObject } from '../../engine/source/secretObject.ts';
import type { KubeClient } from '../../kube/client.ts';
import { findLive } from '../../kube/find.ts';
import { SECRETS } from '../../kube/resource.ts';
import { isForbidden, unless } from '../../kube/transport/errors.ts';
import { CONCURRENCY } from '../cluster/cluster.ts';

export interface Overwritten {
  live: KubeObject;
  /** The keys that would be overwritten, each with the name of its Secret. */
  keys: string[];
}

/**
 * Compares each live Secret with the object that Convoy would apply. The output of helm would not do, since a mutation may have changed it.
 * @param needsNoRead true for a Secret that is known to be as the render has it
 */
export async function overwrittenOn(
  client: KubeClient,
  release: Release,
  { objects, chart }: { objects: readonly KubeObject[]; chart?: Omit<ChartRender, 'renderRef'> | undefined },
  needsNoRead: (planned: PlannedObject) => boolean = () => false,
): Promise<Overwritten[]> {
  const { status = {} } = release;
  const known = status.chart?.renders.find(({ input }) => input === chart?.input);
  if (chart === undefined || known?.output === undefined) return [];
  const isApplied = isAppliedVersion(status, known.renderRef);
  const compare = async (planned: PlannedObject): Promise<Overwritten[]> => {
    const { key, object, updatePolicy, yielded = [], allowed = [], placeholders = [] } = planned;
    if (updatePolicy === 'Once' || needsNoRead(planned)) return [];
    const live = await findLive(client, SECRETS, key).catch(unless(isForbidden));
    if (live === undefined) return [];
    const generated = keptKeysOf(chart, object);
    // Fields that Convoy leaves to others do not count. Until the render is applied, its ordinary values differ from the live ones
    // anyway, so only generated keys count then.
    const keys = lostKeys(withoutPaths(live, [...yielded, ...allowed, ...placeholders]), object)
      .filter(({ name, how }) => how === 'overwritten' && (isApplied || generated.includes(name)))
      .map(({ name }) => nameOfKey(object, name));
    return keys.length === 0 ? [] : [{ live, keys }];
  };
  const secrets = objectsOfPlan(planFor(planOf(objects.filter(isSecretObject)), release));
  return (await pMap(secrets, compare, { concurrency: CONCURRENCY })).flat();
}
