import { describe, expect, test } from 'vitest';
import { notHeld, rendersToKeep, resolvePin } from '../../../../engine/rollout/renders.ts';
import { V1, V2, V3 } from './support.ts';

const entry = (number: number, renderRef: string) => ({ number, renderRef, revision: 'r', appliedAt: 'now' });
const history = [entry(3, V3), entry(2, V2)];
const attempt = (renderRef: string) => ({ renderRef, revision: 'r', at: 'now' });

describe('A pin', () => {
  test('can select a render by its digest', () => {
    expect(resolvePin({ renderRef: V1 }, { history })).toEqual({ renderRef: V1 });
  });

  test('can select a render by its number in the history', () => {
    expect(resolvePin({ history: 2 }, { history })).toEqual({ renderRef: V2 });
  });

  test('remains valid after its entry is removed from the history', () => {
    expect(resolvePin({ history: 1 }, { history, pin: { renderRef: V1, history: 1 } })).toEqual({
      renderRef: V1,
    });
  });

  test('is invalid if its number was never in the history', () => {
    const { problem } = resolvePin({ history: 9 }, { history, pin: { renderRef: V1, history: 1 } }) as {
      problem: string;
    };
    expect(problem).toBe('spec.pin.history: status.history has no entry with the number 9: use one of 3, 2');
  });

  test('is invalid if the history is empty', () => {
    const { problem } = resolvePin({ history: 1 }, {}) as { problem: string };
    expect(problem).toContain(
      'it is empty, so restore the inventory and the renders of the Release, or correct the source first and then remove spec.pin',
    );
  });
});

test('If the store does not contain the pinned render, the error lists the available renders', () => {
  expect(notHeld(V1, [V3, V2], [entry(3, V3)])).toBe(
    `spec.pin: the render store does not contain ${V1}; available are ${V3} (history 3), ${V2}`,
  );
  expect(notHeld(V1, [])).toContain(
    'it is empty, so restore the inventory and the renders of the Release, or correct the source first and then remove spec.pin',
  );
});

describe('The render store keeps', () => {
  const nothing = { spec: { source: {} } };

  test.each([
    ['the current render', { lastAttempted: attempt(V1) }],
    ['the last healthy render', { lastHealthy: attempt(V1) }],
    ['the last successful render', { lastSuccessful: attempt(V1) }],
    ['the pinned render', { pin: { renderRef: V1 } }],
    ['the renders in the history', { history: [entry(1, V1)] }],
  ])('%s', (_, status) => {
    expect([...rendersToKeep(nothing, status)]).toEqual([V1]);
  });

  test('the render that spec.pin selects, even before it is applied', () => {
    expect([...rendersToKeep({ spec: { source: {}, pin: { renderRef: V1 } } }, {})]).toEqual([V1]);
  });
});
