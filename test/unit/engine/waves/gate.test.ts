import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { SYNC_STRATEGIES } from '../../../../api/annotations.ts';
import { gateOf } from '../../../../engine/waves/gate.ts';

const applied = (timeoutMs = 1) => ({ strategy: 'waitForApplied', timeoutMs }) as const;
const healthy = (timeoutMs = 1) => ({ strategy: 'waitForHealthy', timeoutMs }) as const;
const timed = (timeoutMs: number) => ({ strategy: 'waitForHealthyWithTimeout', timeoutMs }) as const;

describe('The gate of a wave', () => {
  test.each([
    ['does not exist without objects', [], undefined],
    ['does not exist if all objects use waitForApplied', [applied(), applied()], undefined],
    ['exists if one object uses waitForHealthy', [applied(), healthy()], {}],
    [
      'has the timeout of an object with waitForHealthyWithTimeout',
      [applied(), timed(5000)],
      { limitMs: 5000 },
    ],
    ['has a timeout if only some objects have one', [healthy(), timed(5000)], { limitMs: 5000 }],
    ['has the longest of several timeouts', [timed(1000), timed(9000), timed(3000)], { limitMs: 9000 }],
    ['ignores the timeout of objects with waitForHealthy', [healthy(60_000), timed(1000)], { limitMs: 1000 }],
    ['ignores the timeout of objects with waitForApplied', [applied(60_000), timed(1000)], { limitMs: 1000 }],
  ])('%s', (_, objects, gate) => {
    expect(gateOf(objects)).toEqual(gate);
  });

  test('does not depend on the order of objects, and is never removed by another object', async () => {
    const object = fc.record({ strategy: fc.constantFrom(...SYNC_STRATEGIES), timeoutMs: fc.nat(1e6) });
    await fc.assert(
      fc.property(fc.array(object), object, (objects, other) => {
        const gate = gateOf(objects);
        expect(gateOf([...objects].reverse())).toEqual(gate);
        const more = gateOf([...objects, other]);
        if (gate !== undefined) expect(more).toBeDefined();
        expect(more?.limitMs ?? Infinity).toBeGreaterThanOrEqual(gate?.limitMs ?? 0);
      }),
    );
  });
});
