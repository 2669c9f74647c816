import { setTimeout as elapse } from 'node:timers/promises';
import { expect, test, vi } from 'vitest';
import { WriteRateLimiter } from '../../../controller/reports/writeRateLimiter.ts';

test('10,000 members whose outbox changes at every sample cause at most 1 status write/s, longest outdated first', async () => {
  const turns = new WriteRateLimiter();
  const members = Array.from({ length: 10_000 }, (_, number) => ({ number }));
  const written: number[] = [];
  const sample = (): void => {
    for (const member of members) turns.enter(member, () => written.push(member.number));
  };
  const started = performance.now();
  const clock = vi.spyOn(performance, 'now').mockReturnValue(started);
  sample();
  clock.mockRestore();
  const burst = written.length;
  for (let round = 0; round < 6; round += 1) {
    await elapse(500);
    sample();
  }
  const seconds = (performance.now() - started) / 1_000;
  turns.stop();
  expect(burst).toBe(20);
  expect(written.length - burst).toBeGreaterThan(0);
  expect(written.length - burst).toBeLessThanOrEqual(Math.ceil(seconds));
  expect(written).toEqual(members.slice(0, written.length).map(({ number }) => number));
});
