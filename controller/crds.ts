import { GROUP, RESOURCES } from '../api/group.ts';
import { valueAt } from '../engine/objects/pointer.ts';
import type { KubeClient } from '../kube/client.ts';
import { CUSTOM_RESOURCE_DEFINITIONS } from '../kube/resource.ts';
import { KubeError } from '../kube/transport/errors.ts';
import type { Log } from '../runtime/program/log.ts';

const CLUSTER_REF =
  '/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/clusterRef/properties';

/**
 * An older CRD drops `clusterRef.namespace`, and the Release would then go to the Cluster of that name in its own namespace.
 * @returns what to do if the controller must not start
 */
export async function problemOfCrds(
  client: KubeClient,
  log: Log,
  signal: AbortSignal,
): Promise<string | undefined> {
  const name = `${RESOURCES.Release.plural}.${GROUP}`;
  try {
    if (
      valueAt(
        await client.get(CUSTOM_RESOURCE_DEFINITIONS, { name }, { signal }),
        `${CLUSTER_REF}/namespace`,
      ) !== undefined
    )
      return undefined;
  } catch (error) {
    // A controller for one namespace may not read it. For a missing CRD or API server, the watches wait.
    if (!(error instanceof KubeError) && !signal.aborted) throw error;
    log.debug({ err: error }, 'the CRD of Releases is not checked');
    return undefined;
  }
  return `the CRD ${name} is older than this controller, and would drop clusterRef.namespace: apply the CRDs of this version, as \`kubectl convoy upgrade\` does`;
}
