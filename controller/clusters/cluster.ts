import type { Cluster, ClusterStatus } from '../../api/cluster.ts';
import { CLUSTER_REASONS } from '../../api/conditions.ts';
import { RESOURCES } from '../../api/group.ts';
import type { KubeObject } from '../../api/object.ts';
import { defined } from '../../engine/objects/value.ts';
import { timestamp, withCondition } from '../../engine/status/conditions.ts';
import type { KubeClient } from '../../kube/client.ts';
import { SECRETS } from '../../kube/resource.ts';
import { unlessGone } from '../../kube/transport/errors.ts';
import { holdFinalizer, releaseFinalizer } from '../base/own.ts';
import type { ProbeResult } from './connection.ts';

/**
 * Adds our finalizer to a Cluster in use and to its Secret: without them, Convoy could not delete what Releases have applied
 * there.
 */
export async function holdCluster(
  client: KubeClient,
  cluster: Cluster,
  secret: KubeObject | undefined,
): Promise<Cluster> {
  if (secret !== undefined && !isGoing(secret)) await holdFinalizer(client, SECRETS, secret);
  return isGoing(cluster) ? cluster : await holdFinalizer(client, RESOURCES.Cluster, cluster);
}

/**
 * Removes our finalizer from a Cluster that is no longer in use, and from its Secret.
 * @param secret undefined if it does not exist, or if another Cluster in use shares it
 */
export async function releaseCluster(
  client: KubeClient,
  cluster: Cluster,
  secret: KubeObject | undefined,
): Promise<void> {
  if (secret !== undefined) await releaseFinalizer(client, SECRETS, secret);
  await releaseFinalizer(client, RESOURCES.Cluster, cluster);
}

/** Removes our finalizer from a Secret that the Cluster no longer names. */
export async function releaseFormerSecret(
  client: KubeClient,
  at: { namespace: string; name: string },
): Promise<void> {
  const secret = await client.get(SECRETS, at).catch(unlessGone);
  if (secret !== undefined) await releaseFinalizer(client, SECRETS, secret);
}

/** True if the object is being deleted: the API server then rejects new finalizers. */
function isGoing({ metadata }: KubeObject): boolean {
  return metadata.deletionTimestamp !== undefined;
}

/** Computes the status of a Cluster from the last probe and the number of its Releases. Pure. */
export function clusterStatus(
  cluster: Cluster,
  found: ProbeResult,
  { releases, secret }: Pick<ClusterStatus, 'secret'> & { releases: number },
  now: Date,
): ClusterStatus {
  const { status: before = {}, metadata } = cluster;
  const { generation = 0 } = metadata;
  const at = timestamp(now);
  // While the cluster does not answer, the last contact shows since when.
  const { server, serverVersion, latencyMilliseconds, user } = found.reason === 'Connected' ? found : before;
  const lastContact = found.reason === 'Connected' ? at : before.lastContact;
  const observed = {
    status: CLUSTER_REASONS[found.reason].status,
    reason: found.reason,
    message: found.reason === 'Connected' ? `its API server answers (${found.serverVersion})` : found.message,
  };
  return {
    observedGeneration: generation,
    conditions: withCondition(before.conditions ?? [], 'Ready', observed, { now: at, generation }),
    releases,
    ...defined({ secret, user, server, serverVersion, lastContact, latencyMilliseconds }),
  };
}
