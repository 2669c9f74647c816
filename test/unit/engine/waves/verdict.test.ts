import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { HEALTH_STATES } from '../../../../api/healthRules.ts';
import { type AppliedWave, judgeGate, type ObservedObject } from '../../../../engine/waves/gate.ts';
import { observed } from './support.ts';

const LIMIT = { limitMs: 1000 };
const FIRST = { wasOpen: false, now: 500 };

function wave(...objects: ObservedObject[]): AppliedWave {
  return { number: 1, startedAt: 0, objects };
}

describe('The gate of a wave', () => {
  test('is always open for the first wave', () => {
    expect(judgeGate(LIMIT, undefined, FIRST)).toEqual({ gate: 'open' });
  });

  test('does not exist if the wave does not depend on health', () => {
    expect(judgeGate(undefined, wave(observed('a', 'Degraded')), FIRST)).toEqual({ gate: 'open' });
  });

  test.each(['Progressing', 'Degraded', 'Unknown'] as const)('is closed while an object is %s', (state) => {
    const web = observed('web', state);
    const verdict = judgeGate({}, wave(observed('a', 'Healthy'), web), FIRST);
    expect(verdict).toEqual({ gate: 'hold', unhealthy: [web], since: 0 });
  });

  test('is closed while an object is not assessed for this render', () => {
    expect(judgeGate({}, wave(observed('web')), FIRST)).toMatchObject({ gate: 'hold' });
  });

  test('opens when all objects of the previous wave are Healthy', () => {
    const verdict = judgeGate(LIMIT, wave(observed('a', 'Healthy'), observed('b', 'Healthy')), FIRST);
    expect(verdict).toEqual({ gate: 'open' });
  });

  test('stays closed forever if it has no timeout', () => {
    const verdict = judgeGate({}, wave(observed('web', 'Degraded')), { wasOpen: false, now: 1e12 });
    expect(verdict).toMatchObject({ gate: 'hold' });
    expect(verdict).not.toHaveProperty('until');
  });

  test.each([
    [999, 'hold'],
    [1000, 'failed'],
    [5000, 'failed'],
  ])('times out from the start of the previous wave: after %d ms, the result is %s', (now, gate) => {
    const late = observed('web', 'Progressing', { since: 900 });
    expect(judgeGate(LIMIT, wave(late), { wasOpen: false, now })).toMatchObject({
      gate,
      since: 0,
      until: 1000,
    });
  });

  test.each([
    [10_999, 'hold'],
    [11_000, 'failed'],
  ])(
    'times out from the loss of health at 10,000 ms if it was open before: after %d ms, the result is %s',
    (now, gate) => {
      const lost = observed('web', 'Degraded', { since: 10_000 });
      const verdict = judgeGate(LIMIT, wave(observed('a', 'Healthy'), lost), { wasOpen: true, now });
      expect(verdict).toMatchObject({ gate, since: 10_000, until: 11_000 });
    },
  );

  test('times out from the earliest of several losses of health', () => {
    const lost = [observed('b', 'Degraded', { since: 700 }), observed('a', 'Unknown', { since: 300 })];
    expect(judgeGate(LIMIT, wave(...lost), { wasOpen: true, now: 800 })).toMatchObject({ since: 300 });
  });

  test('does not restart its timeout if an object changes between unhealthy states', () => {
    const flapping = observed('web', 'Progressing', { since: 900, unhealthySince: 200 });
    expect(judgeGate(LIMIT, wave(flapping), { wasOpen: true, now: 1200 })).toMatchObject({
      gate: 'failed',
      since: 200,
    });
  });

  test('restarts its timeout after a forced sync', () => {
    const lost = observed('web', 'Degraded', { since: 10_000 });
    const restarted = { ...wave(lost), startedAt: 50_000 };
    expect(judgeGate(LIMIT, restarted, { wasOpen: true, now: 50_500 })).toMatchObject({
      gate: 'hold',
      until: 51_000,
    });
  });

  test('opens after a failure if the previous wave becomes healthy', () => {
    expect(judgeGate(LIMIT, wave(observed('web', 'Healthy')), { wasOpen: false, now: 1e9 })).toEqual({
      gate: 'open',
    });
  });

  test('is open if and only if all objects are Healthy, and its failure depends on the timeout', async () => {
    const state = fc.option(fc.constantFrom(...HEALTH_STATES), { nil: undefined });
    const objects = fc.array(fc.record({ state, since: fc.nat(5000) }), { minLength: 1 });
    await fc.assert(
      fc.property(objects, fc.boolean(), fc.nat(5000), fc.nat(5000), (sketches, wasOpen, limitMs, now) => {
        const previous = wave(...sketches.map(({ state: s, since }, i) => observed(`${i}`, s, { since })));
        const verdict = judgeGate({ limitMs }, previous, { wasOpen, now });
        expect(verdict.gate === 'open').toBe(sketches.every((sketch) => sketch.state === 'Healthy'));
        if (verdict.gate === 'open') return;
        expect(verdict.gate === 'failed').toBe(now >= verdict.since + limitMs);
        const later = judgeGate({ limitMs }, previous, { wasOpen, now: now + 1 });
        expect(later.gate).not.toBe('open');
      }),
    );
  });
});
