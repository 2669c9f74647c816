import type { KubeObject } from '../api/object.ts';
import { decideDefinition } from '../engine/drift/definitions.ts';
import { canonicalJson } from '../engine/objects/canonical.ts';
import type { PlannedObject } from '../engine/plan/plan.ts';
import { parseJson } from '../engine/yaml/json.ts';
import type { TargetCluster } from './cluster.ts';
import { liveOf, type Sent } from './object.ts';

/**
 * What is sent for an object. Only a CRD that a chart shares with others costs a request.
 * @returns the body, or the live object if it stays as it is
 * @throws as applyObject
 */
export async function asShared(
  cluster: TargetCluster,
  { object, shared }: PlannedObject,
  body: string,
  { isGoingBack = false, signal }: { isGoingBack?: boolean; signal: AbortSignal },
): Promise<string | Sent> {
  if (shared === undefined) return body;
  const { resource, live } = await liveOf(cluster, object, signal);
  if (live === undefined) return body;
  const decision = decideDefinition(parseJson(body) as KubeObject, live, { ...shared, isGoingBack });
  if ('apply' in decision) return canonicalJson(decision.apply);
  const { notice, isNewer } = decision;
  const notRestored = 'it stays as it is: its objects would lose fields';
  return {
    object: live,
    resource,
    created: false,
    isLeft: true,
    notice,
    ...(isGoingBack && isNewer && { notRestored }),
  };
}
