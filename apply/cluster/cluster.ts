import type { KubeClient } from '../../kube/client.ts';
import type { Discovery } from '../../kube/discovery/discovery.ts';
import { isForbidden } from '../../kube/transport/errors.ts';
import type { Owner } from '../../api/ownership.ts';
import type { Release } from '../../api/release.ts';

/** Requests in flight for one Release. */
export const CONCURRENCY = 32;

/** Splits a list into the items that pass the test and the others, and keeps their order. */
export function partition<T>(items: readonly T[], test: (item: T) => boolean): [T[], T[]] {
  const [yes, no]: [T[], T[]] = [[], []];
  for (const item of items) (test(item) ? yes : no).push(item);
  return [yes, no];
}

/** The cluster that a Release is applied to. */
export interface TargetCluster {
  /** For messages and log lines. */
  name: string;
  /** Reads and writes objects of the Release, as the identity that it acts as. */
  client: KubeClient;
  /** Watches objects that the Release waits for, as Convoy itself. Users see only that they exist. */
  watcher: KubeClient;
  discovery: Discovery;
  /** Whether it is the cluster that Releases and their inventories are on. Others may be in the hands of a tenant. */
  isHome: boolean;
  /** On another cluster: whether a Release of another namespace, as labels name it, has the same target as this one. */
  isNeighbor?: (release: Release, owner: Owner) => boolean;
  /** The only namespace that objects may be applied to; undefined if there is no limit. */
  onlyNamespace?: string | undefined;
}

/** Reads as the Release, or as Convoy itself if that is forbidden. */
export async function withEitherIdentity<T>(
  cluster: TargetCluster,
  read: (as: TargetCluster) => Promise<T>,
): Promise<T> {
  try {
    return await read(cluster);
  } catch (error) {
    if (!isForbidden(error) || cluster.watcher === cluster.client) throw error;
    return await read({ ...cluster, client: cluster.watcher });
  }
}
