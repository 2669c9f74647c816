import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { holdsCluster, holdsRelease } from '../../../../engine/shards/shard.ts';

const indexesOf = (count: number): number[] => Array.from({ length: count }, (_, index) => index);
const cluster = fc.tuple(fc.stringMatching(/^[a-z0-9-]{1,20}$/), fc.stringMatching(/^[a-z0-9.-]{0,20}$/));

describe('Shards', () => {
  /**
   * A change would be dangerous: while controllers of two versions are running, both could manage the same cluster.
   */
  it.each([
    ['apps/', 3, 1],
    ['apps/prod', 3, 2],
    ['apps/staging', 3, 0],
    ['team-a/prod', 3, 1],
    ['apps/prod', 2, 0],
    ['apps/', 2, 0],
  ])('always assign the cluster %s among %d shards to number %d', (name, count, expected) => {
    expect(indexesOf(count).filter((index) => holdsCluster({ index, count }, name))).toEqual([expected]);
  });

  it('manage each cluster exactly once', async () => {
    await fc.assert(
      fc.property(cluster, fc.integer({ min: 1, max: 64 }), ([namespace, name], count) => {
        const holders = indexesOf(count).filter((index) =>
          holdsCluster({ index, count }, `${namespace}/${name}`),
        );
        expect(holders).toHaveLength(1);
      }),
    );
  });

  it('manage all Releases of a cluster together, or those of a namespace if they have no cluster', async () => {
    await fc.assert(
      fc.property(cluster, fc.integer({ min: 1, max: 64 }), ([namespace, name], count) => {
        const spec = { source: { inline: '' }, ...(name === '' ? {} : { clusterRef: { name } }) };
        for (const index of indexesOf(count)) {
          const shard = { index, count };
          const held = holdsRelease(shard, { metadata: { namespace, name: 'any' }, spec });
          expect(held).toBe(holdsCluster(shard, `${namespace}/${name}`));
        }
      }),
    );
  });

  it('are of similar size', () => {
    const clusters = Array.from({ length: 1000 }, (_, index) => `fleet/member-${index}`);
    for (const index of indexesOf(8)) {
      const held = clusters.filter((name) => holdsCluster({ index, count: 8 }, name)).length;
      expect(held).toBeGreaterThan(85);
      expect(held).toBeLessThan(165);
    }
  });

  it('include all clusters if there is only one shard', () => {
    expect(holdsCluster({ index: 0, count: 1 }, 'apps/prod')).toBe(true);
  });
});
