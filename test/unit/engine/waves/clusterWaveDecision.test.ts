import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { ORDER_MAX, ORDER_MIN, SYNC_STRATEGIES } from '../../../../api/annotations.ts';
import {
  type ClusterWavePlace,
  judgeClusterWave,
  type ClusterWaveStatus,
} from '../../../../engine/waves/clusterWave.ts';
import { waveStatus } from './clusterWaveSupport.ts';

const APPLIED: ClusterWavePlace = { wave: 2, strategy: 'waitForApplied' };
const HEALTHY: ClusterWavePlace = { wave: 2, strategy: 'waitForHealthy' };
const TIMED: ClusterWavePlace = { wave: 2, strategy: 'waitForHealthyWithTimeout', limitMs: 1000 };
const NOT_HEALTHY = { isHealthy: false };
const NOT_APPLIED = { isApplied: false };

/** Returns the names of the Releases that block the wave. */
function awaited(place: ClusterWavePlace, others: ClusterWaveStatus[]): string[] {
  const verdict = judgeClusterWave(place, others, 0);
  return verdict.gate === 'open' ? [] : verdict.failing.map(({ name }) => name);
}

describe('A Release waits for', () => {
  test.each([
    ['no other Release if there is none', APPLIED, [], []],
    [
      'all Releases with lower waves, not only those in the previous wave',
      APPLIED,
      [
        [0, NOT_APPLIED],
        [1, {}],
      ],
      ['0'],
    ],
    [
      'several Releases, listed by wave',
      APPLIED,
      [
        [1, NOT_APPLIED],
        [-5, NOT_APPLIED],
      ],
      ['-5', '1'],
    ],
    ['no Release in the same wave', HEALTHY, [[2, { ...NOT_APPLIED, ...NOT_HEALTHY }]], []],
    ['no Release in a higher wave', HEALTHY, [[3, { ...NOT_APPLIED, ...NOT_HEALTHY }]], []],
    ['no unhealthy Release with waitForApplied', APPLIED, [[0, NOT_HEALTHY]], []],
    ['a Release that is not applied with waitForApplied', APPLIED, [[0, NOT_APPLIED]], ['0']],
    ['an unhealthy Release with waitForHealthy', HEALTHY, [[0, NOT_HEALTHY]], ['0']],
    ['no healthy Release with waitForHealthy, even if it is not applied', HEALTHY, [[0, NOT_APPLIED]], []],
    [
      'an unhealthy Release with waitForHealthyWithTimeout',
      TIMED,
      [
        [0, NOT_HEALTHY],
        [1, NOT_APPLIED],
      ],
      ['0'],
    ],
    [
      'only those Releases that are unhealthy',
      HEALTHY,
      [
        [0, {}],
        [1, NOT_HEALTHY],
      ],
      ['1'],
    ],
  ] as [string, ClusterWavePlace, [number, Partial<ClusterWaveStatus>][], string[]][])(
    '%s',
    (_, place, others, names) => {
      const waveStatuses = others.map(([wave, changes]) => waveStatus(String(wave), { wave, ...changes }));
      expect(awaited(place, waveStatuses)).toEqual(names);
    },
  );
});

describe('The timeout of a cluster wave', () => {
  const slow = waveStatus('slow', { ...NOT_HEALTHY, changedAt: 5000 });
  const old = waveStatus('old', { ...NOT_HEALTHY, changedAt: 100 });
  const fine = waveStatus('fine', { changedAt: 9000 });

  test.each([
    ['before the timeout', 5999, 'hold'],
    ['at the timeout', 6000, 'failed'],
    ['long after the timeout', 1e9, 'failed'],
  ])('starts at the latest change of a blocking Release: %s', (_, now, gate) => {
    expect(judgeClusterWave(TIMED, [old, slow, fine], now)).toEqual({
      gate,
      failing: [old, slow],
      since: 5000,
      until: 6000,
    });
  });

  test.each([
    [
      'waitForHealthyWithTimeout without a timeout',
      { wave: 2, strategy: 'waitForHealthyWithTimeout' } as const,
    ],
    ['waitForHealthy', HEALTHY],
  ])('never expires with %s', (_, place) => {
    const verdict = judgeClusterWave(place, [old], 1e12);
    expect(verdict).toEqual({ gate: 'hold', failing: [old], since: 100 });
  });

  test('does not matter once all Releases are ready', () => {
    expect(judgeClusterWave(TIMED, [waveStatus('old', { changedAt: 100 }), fine], 1e9)).toEqual({
      gate: 'open',
    });
  });
});

describe('For any set of Releases,', () => {
  const wave = fc.oneof(fc.integer({ min: -2, max: 2 }), fc.integer({ min: ORDER_MIN, max: ORDER_MAX }));
  const place: fc.Arbitrary<ClusterWavePlace> = fc.record(
    { wave, strategy: fc.constantFrom(...SYNC_STRATEGIES), limitMs: fc.nat(1e6) },
    { requiredKeys: ['wave', 'strategy'] },
  );
  const release = fc.record({
    place,
    isApplied: fc.boolean(),
    isHealthy: fc.boolean(),
    changedAt: fc.nat(1e6),
  });
  const releases = fc
    .array(release, { maxLength: 12 })
    .map((all) =>
      all.map((one, i) => ({ ...one, ...waveStatus(`r${i}`, { ...one, wave: one.place.wave }) })),
    );
  const now = fc.nat(2e6);

  test('at least one can be applied, so there are no deadlocks', async () => {
    await fc.assert(
      fc.property(releases, now, (all, at) => {
        const stuck = all.filter((one) => !(one.isApplied && one.isHealthy));
        const free = stuck.filter((one) => judgeClusterWave(one.place, all, at).gate === 'open');
        expect(free.length > 0).toBe(stuck.length > 0);
      }),
    );
  });

  test('no Release waits for itself or for one that waits for it', async () => {
    await fc.assert(
      fc.property(releases, now, (all, at) => {
        const waitsFor = new Map(
          all.map((one) => {
            const verdict = judgeClusterWave(one.place, all, at);
            return [one.name, verdict.gate === 'open' ? [] : verdict.failing.map(({ name }) => name)];
          }),
        );
        for (const [name, others] of waitsFor) {
          expect(others).not.toContain(name);
          for (const other of others) expect(waitsFor.get(other)).not.toContain(name);
        }
      }),
    );
  });

  test('the decision does not depend on their order', async () => {
    await fc.assert(
      fc.property(place, releases, now, (of, all, at) => {
        expect(judgeClusterWave(of, [...all].reverse(), at)).toEqual(judgeClusterWave(of, all, at));
      }),
    );
  });

  test('another ready Release changes nothing, and another one that is not ready closes the gate', async () => {
    await fc.assert(
      fc.property(place, releases, now, (of, all, at) => {
        fc.pre(of.wave > ORDER_MIN);
        const before = judgeClusterWave(of, all, at);
        const lower = { wave: of.wave - 1 };
        expect(judgeClusterWave(of, [...all, waveStatus('more', lower)], at)).toEqual(before);
        const bad = waveStatus('more', { ...lower, isApplied: false, isHealthy: false });
        expect(judgeClusterWave(of, [...all, bad], at).gate).not.toBe('open');
      }),
    );
  });

  test('a wave only fails after its timeout', async () => {
    await fc.assert(
      fc.property(place, releases, now, (of, all, at) => {
        const verdict = judgeClusterWave(of, all, at);
        if (verdict.gate === 'open') return;
        const { limitMs = Infinity } = of;
        expect(verdict.gate === 'failed').toBe(at >= verdict.since + limitMs);
        expect(verdict.since).toBe(Math.max(...verdict.failing.map(({ changedAt }) => changedAt)));
      }),
    );
  });
});
