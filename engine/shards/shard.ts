import { createHash } from 'node:crypto';
import { clusterKey } from '../../api/clusterRef.ts';
import type { Release } from '../../api/release.ts';

/** One of `count` controllers, each of which manages some of the clusters. */
export interface ControllerShard {
  /** Starts at 0. */
  index: number;
  count: number;
  /** If set, it manages nothing but these Releases, by `namespace/name`. */
  only?: ReadonlySet<string>;
}

/**
 * Whether a shard manages a cluster with all its Releases, which may wait for each other (docs/operation/controller.md,
 * "Shards").
 * @param cluster `namespace/name` of a Cluster; `namespace/` for Releases of a namespace without a Cluster
 */
export function holdsCluster({ index, count }: ControllerShard, cluster: string): boolean {
  return count === 1 || digestOf(cluster) % count === index;
}

/** Whether a shard manages a Release. */
export function holdsRelease(shard: ControllerShard, release: Pick<Release, 'metadata' | 'spec'>): boolean {
  const { namespace = '', name } = release.metadata;
  return (
    shard.only?.has(`${namespace}/${name}`) ?? holdsCluster(shard, clusterKey(release) ?? `${namespace}/`)
  );
}

/** Whether a shard handles everything that does not belong to a cluster. */
export function holdsTheRest({ index, only }: ControllerShard): boolean {
  return index === 0 && only === undefined;
}

/** Must never change, so that all controllers agree on the shard of a cluster. */
function digestOf(cluster: string): number {
  return createHash('sha256').update(cluster).digest().readUInt32BE(0);
}
