import { setImmediate } from 'node:timers/promises';
import { beforeEach, describe, expect, test } from 'vitest';
import { storeKey } from '../../../../api/object.ts';
import type { Condition, Release } from '../../../../api/release.ts';
import { ClusterWaves } from '../../../../controller/observer/clusterWaves.ts';
import { conditionOf, releaseOf } from '../../engine/waves/clusterWaveSupport.ts';

const HEALTHY = [conditionOf('Applied True Applied'), conditionOf('Healthy True AllHealthy')];
const SICK = [conditionOf('Applied True Applied'), conditionOf('Healthy False Degraded')];
const GATED = { wave: 1, strategy: 'waitForHealthy' } as const;

let woken: [string, number][];
let waves: ClusterWaves;

beforeEach(async () => {
  woken = [];
  waves = new ClusterWaves((release, delayMs) => woken.push([release, delayMs]));
  await learn(database(SICK), front(), front('other'));
  woken = [];
});

function database(conditions: Condition[], changes = {}): Release {
  return releaseOf('database', { conditions, ...changes });
}

function front(name = 'front', changes = {}): Release {
  return releaseOf(name, { waveStrategy: GATED, ...changes });
}

async function learn(...releases: Release[]): Promise<void> {
  for (const release of releases) waves.learn(storeKey(release), release);
  await setImmediate();
}

const BOTH_AT_ONCE = [
  ['apps/front', 0],
  ['apps/other', 0],
];

describe('Releases that wait for another Release are woken', () => {
  test('at once when it becomes healthy', async () => {
    await learn(database(HEALTHY));
    expect(woken).toEqual(BOTH_AT_ONCE);
    expect(waves.judge(front(), 0)).toEqual({ gate: 'open' });
  });

  test('when it becomes unhealthy', async () => {
    await learn(database(HEALTHY));
    woken = [];
    await learn(database(SICK));
    expect(woken).toEqual(BOTH_AT_ONCE);
  });

  test('when its spec changes, since its health belongs to the previous generation', async () => {
    await learn(database(HEALTHY));
    woken = [];
    await learn(database(HEALTHY, { generation: 3 }));
    expect(woken).toEqual(BOTH_AT_ONCE);
  });

  test('when its deletion starts', async () => {
    await learn(database(SICK, { isGoing: true }));
    expect(woken).toEqual(BOTH_AT_ONCE);
  });

  test('when it is deleted', async () => {
    waves.forget('apps/database');
    await setImmediate();
    expect(woken).toEqual(BOTH_AT_ONCE);
  });

  test('when it moves to a later wave', async () => {
    await learn(database(SICK, { waveStrategy: { wave: 5 } }));
    expect(woken).toEqual(BOTH_AT_ONCE);
  });

  test('when a new Release in an earlier wave appears', async () => {
    await learn(database(HEALTHY));
    woken = [];
    await learn(releaseOf('network'));
    expect(woken).toEqual(BOTH_AT_ONCE);
  });

  test('with a delay if they only wait for one more Release', async () => {
    await learn(releaseOf('network'));
    expect(woken).toEqual([
      ['apps/front', 1000],
      ['apps/other', 1000],
    ]);
  });

  test('only once for many changes at the same time', async () => {
    await learn(database(HEALTHY), database(SICK), database(HEALTHY));
    expect(woken).toEqual(BOTH_AT_ONCE);
  });
});

describe('a waiting Release is not woken', () => {
  test.each([
    ['if nothing has changed', database(SICK)],
    ['by a Release in another namespace', releaseOf('database', { namespace: 'web' })],
    ['by a Release for another cluster', releaseOf('far', { cluster: 'prod' })],
    ['by a Release in the same wave', front('third')],
    ['by a Release in a later wave', releaseOf('last', { waveStrategy: { wave: 2 } })],
  ])('%s', async (_, release) => {
    await learn(release);
    expect(woken).toEqual([]);
  });

  test('by a change of health if it only waits for the apply', async () => {
    await learn(releaseOf('eager', { waveStrategy: { wave: 1 } }));
    await learn(database(HEALTHY));
    expect(woken).toEqual(BOTH_AT_ONCE);
  });

  test('after it was deleted', async () => {
    waves.forget('apps/front');
    await learn(database(HEALTHY));
    expect(woken).toEqual([['apps/other', 0]]);
  });
});

test('a Release that moves to an earlier wave no longer waits', async () => {
  const early = { waveStrategy: { ...GATED, wave: -1 }, conditions: HEALTHY };
  await learn(front('front', early));
  expect(waves.judge(front('front', early), 0)).toEqual({ gate: 'open' });
  woken = [];
  await learn(database(HEALTHY));
  expect(woken).toEqual([['apps/other', 0]]);
});
