import { expect, test } from 'vitest';
import { compacterOf } from '../../../runtime/program/restingMemory.ts';

test('The heap is compacted only at rest, after it has grown, and not soon again', () => {
  const state = { mib: 60, load: 0, now: 0, runs: 0 };
  const look = compacterOf({
    bytes: () => state.mib * 2 ** 20,
    load: () => state.load,
    now: () => state.now,
    compact: () => void Object.assign(state, { mib: 40, now: state.now + 100, runs: state.runs + 1 }),
  });
  const runsAfter = (ms: number, mib: number, load = 0) => {
    Object.assign(state, { mib, load, now: state.now + ms });
    look();
    return state.runs;
  };
  expect(runsAfter(5_000, 60, 0.5)).toBe(0);
  expect(runsAfter(5_000, 60)).toBe(1);
  expect(runsAfter(5_000, 60)).toBe(1);
  expect(runsAfter(60_000, 43)).toBe(1);
  expect(runsAfter(5_000, 45)).toBe(2);
});
