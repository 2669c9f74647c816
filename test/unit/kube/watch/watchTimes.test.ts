import { describe, expect, it } from 'vitest';
import { IDLE_MS, idleMs, watchSeconds } from '../../../../kube/watch/watchTimes.ts';

const EARLIEST = (): number => 0;
const LATEST = (): number => 1 - Number.EPSILON;

describe('a watch', () => {
  it.each([
    [1, 15, 24],
    [75, 15, 24],
    [150, 30, 49],
    [1_000, 200, 333],
    [100_000, 300, 499],
  ])('that is one of %d lasts %d to %d seconds', (crowd, shortest, longest) => {
    expect(watchSeconds(EARLIEST, crowd)).toBe(shortest);
    expect(watchSeconds(LATEST, crowd)).toBe(longest);
  });

  it.each([1, 10, 100, 1_000])(
    'that is one of %d is restarted together with at most four others per second',
    (crowd) => {
      expect(crowd / watchSeconds(EARLIEST, crowd)).toBeLessThanOrEqual(5);
    },
  );

  it('has time to end before it counts as silent', () => {
    for (const crowd of [1, 1_000]) {
      const seconds = watchSeconds(LATEST, crowd);
      expect(idleMs(seconds)).toBeGreaterThan(seconds * 1_000);
    }
    expect(idleMs(watchSeconds(LATEST))).toBeLessThanOrEqual(IDLE_MS);
    expect(IDLE_MS).toBeLessThan(35_000);
  });
});
