import { describe, expect, test } from 'vitest';
import { clusterOf, readWaveStrategy } from '../../../../engine/waves/clusterWave.ts';
import { releaseOf } from './clusterWaveSupport.ts';

describe('The cluster wave of a Release', () => {
  test.each([
    ['has defaults', undefined, { wave: 0, strategy: 'waitForApplied' }],
    ['can be set without a strategy', { wave: -3 }, { wave: -3, strategy: 'waitForApplied' }],
    [
      'can have the strategy waitForHealthy',
      { wave: 1, strategy: 'waitForHealthy' },
      { wave: 1, strategy: 'waitForHealthy' },
    ],
    [
      'can have a timeout',
      { wave: 1, strategy: 'waitForHealthyWithTimeout', timeout: '1m30s' },
      { wave: 1, strategy: 'waitForHealthyWithTimeout', limitMs: 90_000 },
    ],
    [
      'has no time limit by default',
      { wave: 1, strategy: 'waitForHealthyWithTimeout' },
      { wave: 1, strategy: 'waitForHealthyWithTimeout' },
    ],
    [
      'ignores a timeout that does not fit the strategy',
      { wave: 1, strategy: 'waitForHealthy', timeout: '1m' },
      { wave: 1, strategy: 'waitForHealthy' },
    ],
  ] as const)('%s', (_, waveStrategy, place) => {
    expect(readWaveStrategy(releaseOf('a', waveStrategy === undefined ? {} : { waveStrategy }))).toEqual(
      place,
    );
  });
});

describe('Releases wait for each other', () => {
  const home = clusterOf(releaseOf('a'));

  test('if they are in the same namespace and have no clusterRef', () => {
    expect(clusterOf(releaseOf('b'))).toBe(home);
  });

  test('if they are in the same namespace and refer to the same Cluster', () => {
    const prod = clusterOf(releaseOf('a', { cluster: 'prod' }));
    expect(clusterOf(releaseOf('b', { cluster: 'prod' }))).toBe(prod);
    expect(prod).not.toBe(home);
  });

  test('but not if they are in different namespaces', () => {
    expect(clusterOf(releaseOf('a', { namespace: 'web' }))).not.toBe(home);
    const [one, two] = ['apps', 'web'].map((namespace) =>
      clusterOf(releaseOf('a', { namespace, cluster: 'prod' })),
    );
    expect(one).not.toBe(two);
  });
});
