import { expect, test } from 'vitest';
import type { Release } from '../../../../api/release.ts';
import { clusterWaveStatusOf, judgeClusterWave } from '../../../../engine/waves/clusterWave.ts';
import { judgeDependencies } from '../../../../engine/waves/dependencies.ts';
import { judgeGate } from '../../../../engine/waves/gate.ts';
import { oneSignal } from '../../../prometheus/fake.ts';

const MINUTE = 60_000;
const releaseOf = (name: string, spec: object) =>
  ({
    metadata: { name, namespace: 'apps', creationTimestamp: new Date(0).toISOString() },
    spec: { source: {}, ...spec },
  }) as Release;
/** Its signals are undecided after 11 minutes. */
const database = releaseOf('database', { healthAssessment: oneSignal('5m', 'rate(a[1m])') });

test('The time limit for a dependency grows by the time of its signals', () => {
  const dependsOn = [{ name: 'database', strategy: 'waitForHealthyWithTimeout', timeout: '2m' }];
  const at = (minutes: number) =>
    judgeDependencies(
      releaseOf('shop', { syncPolicy: { dependsOn } }),
      new Map([['apps/database', database]]),
      { inputs: {}, since: 0 },
      minutes * MINUTE,
    )?.is;
  expect([at(12), at(13)]).toEqual(['waiting', 'failed']);
});

test('The time limit for a lower wave grows by the time of its signals', () => {
  const lower = [database].flatMap((one) => clusterWaveStatusOf(one) ?? []);
  const at = (minutes: number) =>
    judgeClusterWave(
      { wave: 1, strategy: 'waitForHealthyWithTimeout', limitMs: 2 * MINUTE },
      lower,
      minutes * MINUTE,
    ).gate;
  expect([at(12), at(13)]).toEqual(['hold', 'failed']);
});

test('A gate does not fail while a child waits for its signals or a window', () => {
  const key = { group: 'core.convoy.kumodo.io', kind: 'Release', namespace: 'apps', name: 'database' };
  const health = { state: 'Progressing', message: '', since: 0, cause: 'Guarded' } as const;
  const previous = { number: 0, startedAt: 0, objects: [{ key, health }] };
  expect(judgeGate({ limitMs: MINUTE }, previous, { wasOpen: false, now: 99 * MINUTE }).gate).toBe('hold');
});
