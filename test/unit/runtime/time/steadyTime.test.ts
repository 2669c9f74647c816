import { expect, test } from 'vitest';
import { SteadyTime } from '../../../../runtime/time/steadyTime.ts';

const HOUR_MS = 3_600_000;
const START = Date.parse('2026-01-01T00:00:00Z');

/** A machine whose clock can be set. */
function machine(): { time: SteadyTime; pass: (ms: number) => void; set: (byMs: number) => void } {
  let [system, monotonic] = [START, 0];
  const time = new SteadyTime(
    () => system,
    () => monotonic,
  );
  const pass = (ms: number): void => {
    system += ms;
    monotonic += ms;
  };
  return { time, pass, set: (byMs) => (system += byMs) };
}

const since = (time: SteadyTime): number => time.now().getTime() - START;

test('Without steps it is the system time', () => {
  const { time, pass } = machine();
  pass(HOUR_MS);
  expect(since(time)).toBe(HOUR_MS);
});

test.each([HOUR_MS, -HOUR_MS])('After a step by %i ms, ten minutes last ten minutes within 1%%', (step) => {
  const { time, pass, set } = machine();
  set(step);
  expect(since(time)).toBe(0);
  pass(600_000);
  expect(since(time)).toBe(600_000 + Math.sign(step) * 6_000);
});

test.each([HOUR_MS, -HOUR_MS])(
  'After a step by %i ms, it reaches the system time and stays there',
  (step) => {
    const { time, pass, set } = machine();
    set(step);
    pass(101 * HOUR_MS);
    expect(since(time)).toBe(101 * HOUR_MS + step);
    pass(HOUR_MS);
    expect(since(time)).toBe(102 * HOUR_MS + step);
  },
);

test('It catches up with a system time that is ahead, and never goes back', () => {
  const { time, set } = machine();
  set(HOUR_MS);
  time.catchUp();
  expect(since(time)).toBe(HOUR_MS);
  set(-HOUR_MS);
  time.catchUp();
  expect(since(time)).toBe(HOUR_MS);
});
