import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { subjectsOf, healthSourcesOf } from '../../../controller/fleet/currentHealth.ts';
import type { KnownFleet } from '../../../controller/fleet/known.ts';
import type { FleetRollout } from '../../../api/fleet/rollout.ts';
import { Freshness } from '../../../controller/fleet/freshness.ts';

const OWN = new Set(['own']);

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test('ticks share one catch-up, which wakes the Fleet and counts for five seconds', async () => {
  const [wake, catchUp] = [vi.fn<() => void>(), vi.fn<() => Promise<void>>(() => Promise.resolve())];
  const freshness = new Freshness(wake);
  freshness.renew(OWN, catchUp);
  freshness.renew(OWN, catchUp);
  expect(OWN.isSubsetOf(freshness.subjects)).toBe(false);
  await vi.advanceTimersByTimeAsync(4_999);
  expect([OWN.isSubsetOf(freshness.subjects), catchUp.mock.calls.length, wake.mock.calls.length]).toEqual([
    true,
    1,
    1,
  ]);
  await vi.advanceTimersByTimeAsync(1);
  expect(OWN.isSubsetOf(freshness.subjects)).toBe(false);
});

test('the next ticks report a failure, and a later one tries again', async () => {
  const wake = vi.fn<() => void>();
  const freshness = new Freshness(wake);
  freshness.renew(OWN, () => Promise.reject(new Error('silent')));
  await vi.advanceTimersByTimeAsync(0);
  expect([OWN.isSubsetOf(freshness.subjects), wake.mock.calls.length]).toEqual([false, 1]);
  expect(() => freshness.renew(OWN, () => Promise.resolve())).toThrow('silent');
  await vi.advanceTimersByTimeAsync(5_000);
  freshness.renew(OWN, () => Promise.resolve());
  await vi.advanceTimersByTimeAsync(0);
  expect(OWN.isSubsetOf(freshness.subjects)).toBe(true);
});

test('a catch-up does not cover a required Fleet that has its first tick later, nor another version', async () => {
  const member = { key: 'apps/own', version: '1.1.0', isHealthy: true, isReachable: true };
  const fleet = (uid: string, ...members: object[]) => ({ uid, view: { members } }) as unknown as KnownFleet;
  const subjects = (version: string, required: KnownFleet) =>
    subjectsOf(healthSourcesOf({ spec: { version } } as FleetRollout, fleet('prod'), [required]));
  const freshness = new Freshness(() => undefined);
  freshness.renew(subjects('1.1.0', fleet('staging')), () => Promise.resolve());
  await vi.advanceTimersByTimeAsync(0);
  const asked = [
    subjects('1.1.0', fleet('staging')),
    subjects('1.1.0', fleet('staging', member)),
    subjects('1.2.0', fleet('staging')),
  ];
  expect(asked.map((one) => one.isSubsetOf(freshness.subjects))).toEqual([true, false, false]);
});
