import { clusterAt, clusterName, isHomeCluster, usesSharedCluster } from '../../api/clusterRef.ts';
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
  const at = clusterAt(release);
  if (at === undefined) return await use(session);
  const read = (): Promise<Cluster> => session.client.get<Cluster>(RESOURCES.Cluster, at);
  // A team has no right to read a shared Cluster, which is never the cluster of the controller.
  const own = usesSharedCluster(release) ? undefined : await read();
  if (own !== undefined && isHomeCluster(own)) return await use(session);
  const { options, env } = session.opened;
  const { targetContext } = options;
  if (targetContext === undefined)
    return await withConnection(
      await connectionTo(session, release, async () => own ?? (await read())),
      { env, options: { ...options, networks: session.confined?.clusters } },
      use,
    );
  return await withSession(inContext(options, targetContext), env, use);
}

/** The connection of the controller, as the ServiceAccount that the Release acts as. */
async function connectionTo(
  { client }: Session,
  release: Release,
  read: () => Promise<Cluster>,
): Promise<ConnectionConfig> {
  try {
    const config = await readKubeconfig(await findKubeconfig(client, await read()));
    return { ...config, impersonate: { user: serviceAccountUser(release) } };
  } catch (error) {
    const right = missingRight(error);
    if (right === undefined && !(error instanceof KubeconfigError)) throw error;
    const why = right === undefined ? (error as Error).message : `you may not ${rightText(right)}`;
    const mayAsk = right !== undefined && !usesSharedCluster(release);
    throw new TargetUnreachable(
      `the objects of ${release.metadata.name} are on Cluster ${clusterName(release) ?? ''}, which cannot be reached`,
      {
        why: [why],
        hints: [
          ...(mayAsk ? ['ask for that right: the Secret has the kubeconfig of the cluster'] : []),
          `${mayAsk ? 'or ' : ''}select a context of your own kubeconfig that leads there: --target-context NAME`,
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
