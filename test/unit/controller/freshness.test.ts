import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Freshness } from '../../../controller/fleet/freshness.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test('ticks share one catch-up, which wakes the Fleet and counts for five seconds', async () => {
  const [wake, catchUp] = [vi.fn<() => void>(), vi.fn<() => Promise<void>>(() => Promise.resolve())];
  const freshness = new Freshness(wake);
  freshness.renew(catchUp);
  freshness.renew(catchUp);
  expect(freshness.isFresh).toBe(false);
  await vi.advanceTimersByTimeAsync(4_999);
  expect([freshness.isFresh, catchUp.mock.calls.length, wake.mock.calls.length]).toEqual([true, 1, 1]);
  await vi.advanceTimersByTimeAsync(1);
  expect(freshness.isFresh).toBe(false);
});

test('the next ticks report a failure, and a later one tries again', async () => {
  const wake = vi.fn<() => void>();
  const freshness = new Freshness(wake);
  freshness.renew(() => Promise.reject(new Error('silent')));
  await vi.advanceTimersByTimeAsync(0);
  expect([freshness.isFresh, wake.mock.calls.length]).toEqual([false, 1]);
  expect(() => freshness.renew(() => Promise.resolve())).toThrow('silent');
  await vi.advanceTimersByTimeAsync(5_000);
  freshness.renew(() => Promise.resolve());
  await vi.advanceTimersByTimeAsync(0);
  expect(freshness.isFresh).toBe(true);
});
