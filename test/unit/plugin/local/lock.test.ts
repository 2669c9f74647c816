import { expect, test } from 'vitest';
import { leaseTimes } from '../../../../plugin/local/lock.ts';

test('After an ordinary command is killed, the next one waits 20 seconds at most', () => {
  expect(leaseTimes(1_500).leaseDurationMs).toBe(20_000);
});

test.each([500, 7_900, 24_000, 120_000])(
  'A Lease outlasts a second render of %i ms at half the speed',
  (ms) => {
    const { leaseDurationMs, renewDeadlineMs, retryPeriodMs } = leaseTimes(ms);
    expect(renewDeadlineMs - retryPeriodMs).toBeGreaterThan(2 * ms);
    expect(leaseDurationMs).toBeGreaterThan(renewDeadlineMs);
  },
);
