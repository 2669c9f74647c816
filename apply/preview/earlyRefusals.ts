import pMap from 'p-map';
import { keyOf } from '../../api/object.ts';
import { isWithin } from '../../engine/drift/comparable.ts';
import { sameJson } from '../../engine/objects/value.ts';
import { isException, mayBeRule, rulesFor, substanceOf } from '../../engine/plan/admissionRules.ts';
import {
  addressesIn,
  blamesHolder,
  blamesMissing,
  dependsOnOthers,
  holdsAddress,
} from '../../engine/plan/denials.ts';
import { compareOrder } from '../../engine/plan/existence.ts';
import type { Plan, PlannedObject } from '../../engine/plan/plan.ts';
import { ApiError, isForbidden, isUnserved, unless } from '../../kube/transport/errors.ts';
import { CONCURRENCY, type TargetCluster } from '../cluster/cluster.ts';
import type { TestedObject } from './objectPreview.ts';
import { readLive } from '../live/ownership.ts';
import { parametersFor } from './policyParameters.ts';

interface Scope {
  cluster: TargetCluster;
  plan: Plan;
  signal: AbortSignal;
}

type Change = 'created' | 'changed' | undefined;

/**
 * In a dry run, admission sees the cluster without the render. If it rejects an object because of another one that the render creates or
 * changes in time, the object counts as untested.
 */
export async function withoutEarlyRefusals(scope: Scope, tested: TestedObject[]): Promise<TestedObject[]> {
  if (tested.every(({ error }) => error === undefined)) return tested;
  const { cluster, plan } = scope;
  const results = new Map(tested.map((one) => [one.planned, one]));
  const render = [...results.keys()];
  const rules = render.filter(({ key }) => mayBeRule(key));
  const hooks = plan.hooks.filter(({ phase }) => phase === 'preSync').map(({ object }) => keyOf(object));
  const known = new Map<PlannedObject, Promise<Change>>();
  const changeTo = (planned: PlannedObject): Promise<Change> =>
    known.getOrInsertComputed(planned, () => changeOf(cluster, results.get(planned) ?? { planned }));
  const judge = async (one: TestedObject): Promise<TestedObject> => {
    const { planned, error } = one;
    if (!(error?.cause instanceof ApiError)) return one;
    const refusal = error.cause.serverMessage;
    const { needed, inTheWay } = await causesOf(scope, { refusal, refused: planned }, { render, rules });
    const isEarly =
      (await isFreed(cluster, { refusal, refused: planned }, tested)) ||
      hooks.some((key) => blamesMissing(refusal, key, planned.key)) ||
      (await Promise.all(needed.map(changeTo))).some((change) => change !== undefined) ||
      (await Promise.all(inTheWay.map(changeTo))).includes('changed');
    return isEarly ? { planned } : one;
  };
  return await pMap(tested, judge, { concurrency: CONCURRENCY });
}

/** The objects that a refusal depends on. Those in the way have to change; the needed ones may also be new. */
async function causesOf(
  { cluster, signal }: Scope,
  about: { refusal: string; refused: PlannedObject },
  { render, rules }: Record<'render' | 'rules', readonly PlannedObject[]>,
): Promise<Record<'needed' | 'inTheWay', PlannedObject[]>> {
  const { refusal, refused } = about;
  const inTime = (others: PlannedObject[]): PlannedObject[] =>
    others.filter((other) => other !== refused && compareOrder(other, refused) <= 0);
  const named = dependsOnOthers(refusal) ? render.filter(({ key }) => refusal.includes(key.name)) : [];
  return {
    needed: inTime([
      ...named.filter(({ key }) => blamesMissing(refusal, key, refused.key)),
      ...rules.filter((rule) => isException(refusal, rule)),
      ...(await parametersFor(cluster, about, render, signal)),
    ]),
    inTheWay: [
      ...inTime(named.filter(({ key }) => blamesHolder(refusal, key, refused.key))),
      ...rulesFor(refusal, refused, rules),
    ],
  };
}

/** Whether a Service of the render gives up the node port in time. */
async function isFreed(
  cluster: TargetCluster,
  { refusal, refused }: { refusal: string; refused: PlannedObject },
  tested: readonly TestedObject[],
): Promise<boolean> {
  if (addressesIn(refusal).length === 0) return false;
  for (const { planned, sent } of tested) {
    if (planned.key.kind !== 'Service' || sent?.created !== false || compareOrder(planned, refused) > 0)
      continue;
    const live = await readLive(cluster, planned.key).catch(unless(isForbidden));
    if (live !== undefined && holdsAddress(refusal, live)) return !holdsAddress(refusal, sent.object);
  }
  return false;
}

async function changeOf(cluster: TargetCluster, { planned, sent, error }: TestedObject): Promise<Change> {
  if (sent?.created === true) return 'created';
  if ((sent?.isRecreated ?? sent?.isRepaired) === true) return 'changed';
  const live = await readLive(cluster, planned.key).catch(unless(isForbidden, isUnserved));
  if (live === undefined) return sent === undefined ? 'created' : undefined;
  // Two that are rejected because of each other would both pass.
  if (error !== undefined) return undefined;
  const isSame =
    sent === undefined
      ? isWithin(substanceOf(planned.object), substanceOf(live))
      : sameJson(substanceOf(sent.object), substanceOf(live));
  return isSame ? undefined : 'changed';
}
