// Several Releases can bring the same CRD in their charts. Applying an older one would remove fields from the objects of all of them.
// So such a CRD is compared with the live one before it is sent. engine/drift/definitions.ts decides.
import type { KubeObject } from '../../api/object.ts';
import { labelledOwner } from '../../api/ownership.ts';
import { decideDefinition, versionsServedAgain } from '../../engine/drift/definitions.ts';
import { REPAIR_MANAGER } from '../../engine/drift/takeOver.ts';
import { canonicalJson } from '../../engine/objects/canonical.ts';
import type { PlannedObject } from '../../engine/plan/plan.ts';
import { parseJson } from '../../engine/yaml/json.ts';
import type { ApiResource } from '../../kube/resource.ts';
import type { TargetCluster } from '../cluster/cluster.ts';
import { liveOf, type SendOptions, type Sent } from '../object/object.ts';

/**
 * What is sent for an object. Only a CRD that a chart shares with others costs a request, and in a rollback it may be patched.
 * @param options `isGoingBack`: for a rollback or a pin; `wasApplied`: the Release has already applied the CRD for this render
 * @returns the body to send; or, if the live CRD stays, the result that takes the place of an apply
 * @throws as applyObject
 */
export async function asShared(
  cluster: TargetCluster,
  { object, shared }: PlannedObject,
  body: string,
  options: SendOptions & { isGoingBack?: boolean; wasApplied?: boolean },
): Promise<string | Sent> {
  const { isGoingBack = false, wasApplied = false, signal } = options;
  if (shared === undefined) return body;
  const { resource, live } = await liveOf(cluster, object, signal);
  if (live === undefined) return body;
  const wanted = parseJson(body) as KubeObject;
  const decision = decideDefinition(wanted, live, { ...shared, isGoingBack, wasApplied });
  if ('apply' in decision) return canonicalJson(decision.apply);

  // The live CRD stays. If this is a rollback of its owner, the earlier instances still need their versions.
  const { notice, isNewer } = decision;
  const notRestored = 'it stays as it is: its objects would lose fields';
  const isOwn = labelledOwner(live) === labelledOwner(wanted);
  return {
    object: isGoingBack && isOwn ? await servedAgain(cluster, { resource, live, wanted }, options) : live,
    resource,
    created: false,
    isLeft: true,
    notice,
    ...(isGoingBack && isNewer && { notRestored }),
  };
}

/**
 * A CRD that cannot go back still has to serve the versions in which the earlier render has its instances.
 * @returns the object as it is then. Other callers pass any kind, which stays as it is
 */
export async function servedAgain(
  { client }: TargetCluster,
  { resource, live, wanted }: { resource: ApiResource; live: KubeObject; wanted: KubeObject },
  { dryRun = false, signal }: SendOptions,
): Promise<KubeObject> {
  const versions = versionsServedAgain(live, wanted);
  if (versions === undefined) return live;
  const patch = { metadata: { resourceVersion: live.metadata.resourceVersion }, spec: { versions } };
  const options = { fieldManager: REPAIR_MANAGER, dryRun, signal };
  return await client.patch(resource, live.metadata, { type: 'merge', patch }, options);
}
