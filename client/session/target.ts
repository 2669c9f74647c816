import type { TargetCluster } from '../../apply/cluster/cluster.ts';
import { findKubeconfig, KubeconfigError, readKubeconfig } from '../../apply/cluster/kubeconfig.ts';
import type { Discovery } from '../../kube/discovery/discovery.ts';
import { missingRight, rightText } from './inventory.ts';
import type { Cluster } from '../../api/cluster.ts';
import { RESOURCES } from '../../api/group.ts';
import type { Release } from '../../api/release.ts';
import { serviceAccountUser } from '../../api/ownership.ts';
import { CliProblem } from '../base/problem.ts';
import type { ConnectionConfig } from '../../kube/transport/connection.ts';
import { inContext, type Session, withConnection, withSession } from './session.ts';

/** You cannot reach the cluster that a Release is applied to. */
export class TargetUnreachable extends CliProblem {}

/**
 * Runs `use` with a connection to the cluster that a Release is applied to. For another cluster, that is the context that you select,
 * else the kubeconfig in the Secret of the Cluster, which you need the right to read.
 * @throws TargetUnreachable that names the missing right; the errors of KubeClient
 */
export async function withTarget<T>(
  session: Session,
  release: Release,
  use: (target: Session) => Promise<T>,
): Promise<T> {
  const cluster = await otherCluster(session, release);
  if (cluster === undefined) return await use(session);
  const { options, env } = session.opened;
  const { targetContext } = options;
  if (targetContext === undefined)
    return await withConnection(
      await connectionTo(session, release, cluster),
      { env, options: { ...options, networks: session.confined?.clusters } },
      use,
    );
  return await withSession(inContext(options, targetContext), env, use);
}

/** The Cluster that the Release is applied to; undefined if it is the cluster of the Release itself. */
async function otherCluster({ client }: Session, { metadata, spec }: Release): Promise<Cluster | undefined> {
  const { clusterRef } = spec;
  if (clusterRef === undefined) return undefined;
  const at = { namespace: metadata.namespace ?? '', name: clusterRef.name };
  const cluster = await client.get<Cluster>(RESOURCES.Cluster, at);
  return cluster.spec?.kubeconfig === undefined ? undefined : cluster;
}

/** The connection of the controller, as the ServiceAccount that the Release acts as. */
async function connectionTo(
  { client }: Session,
  release: Release,
  cluster: Cluster,
): Promise<ConnectionConfig> {
  try {
    const config = await readKubeconfig(await findKubeconfig(client, cluster));
    return { ...config, impersonate: { user: serviceAccountUser(release) } };
  } catch (error) {
    const right = missingRight(error);
    if (right === undefined && !(error instanceof KubeconfigError)) throw error;
    const why = right === undefined ? (error as Error).message : `you may not ${rightText(right)}`;
    throw new TargetUnreachable(
      `the objects of ${release.metadata.name} are on Cluster ${cluster.metadata.name}, which cannot be reached`,
      {
        why: [why],
        hints: [
          ...(right === undefined
            ? []
            : ['ask for that right: the Secret has the kubeconfig of the cluster']),
          'or select a context of your own kubeconfig that leads there: --target-context NAME',
        ],
        cause: error,
      },
    );
  }
}

/** The cluster of a session as the target of a Release that is on `home`. */
export function asTarget({ server, client }: Session, home: Session, discovery: Discovery): TargetCluster {
  return { name: server, client, watcher: client, discovery, isHome: client === home.client };
}
