import pMap from 'p-map';
import { keyOf, type KubeObject, type ObjectKey } from '../api/object.ts';
import { sameJson } from '../engine/objects/value.ts';
import { blamesHolder, blamesMissing, dependsOnOthers } from '../engine/plan/denials.ts';
import { compareOrder } from '../engine/plan/existence.ts';
import type { Plan } from '../engine/plan/plan.ts';
import { ApiError, isForbidden, isUnserved, unless } from '../kube/transport/errors.ts';
import { CONCURRENCY, type TargetCluster } from './cluster.ts';
import type { TestedObject } from './objectPreview.ts';
import { readLive } from './ownership.ts';

/**
 * A webhook sees the cluster without the render. If it denies an object because of another one that the render creates or changes in
 * time, the object counts as untested.
 */
export async function withoutEarlyDenials(
  { cluster, plan }: { cluster: TargetCluster; plan: Plan },
  tested: TestedObject[],
): Promise<TestedObject[]> {
  const denied = tested.filter((one) => dependsOnOthers(refusalOf(one)));
  if (denied.length === 0) return tested;
  const hooks = plan.hooks.filter(({ phase }) => phase === 'preSync').map(({ object }) => keyOf(object));
  const known = new Map<TestedObject, Promise<Change>>();
  const isEarly = async (one: TestedObject): Promise<boolean> => {
    const isMissed = (key: ObjectKey): boolean => blamesMissing(refusalOf(one), key, one.planned.key);
    for (const other of tested) {
      const { key } = other.planned;
      if (other === one || !(isMissed(key) || blamesHolder(refusalOf(one), key))) continue;
      if (compareOrder(other.planned, one.planned) > 0) continue;
      const change = await known.getOrInsertComputed(other, () => changeOf(cluster, other));
      if (change === 'changed' || (change === 'created' && isMissed(key))) return true;
    }
    return hooks.some(isMissed);
  };
  const found = await pMap(denied, isEarly, { concurrency: CONCURRENCY });
  const early = new Set(denied.filter((_, index) => found[index]));
  return tested.map((one) => (early.has(one) ? { planned: one.planned } : one));
}

function refusalOf({ error }: TestedObject): string {
  return error?.cause instanceof ApiError ? error.cause.serverMessage : '';
}

type Change = 'created' | 'changed' | undefined;

async function changeOf(cluster: TargetCluster, { planned, sent }: TestedObject): Promise<Change> {
  if (sent?.created === true) return 'created';
  const live = await readLive(cluster, planned.key).catch(unless(isForbidden, isUnserved));
  if (sent === undefined) return live === undefined ? 'created' : undefined;
  return live === undefined || sameJson(contentOf(live), contentOf(sent.object)) ? undefined : 'changed';
}

/** Each version of a chart changes the labels of all its objects. */
function contentOf(object: KubeObject): object {
  return { ...object, apiVersion: '', metadata: {}, status: {} };
}
