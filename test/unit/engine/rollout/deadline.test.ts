import { expect, test } from 'vitest';
import { restartDeadline, type SyncMoment } from '../../../../engine/rollout/deadline.ts';
import type { Rollout } from '../../../../engine/rollout/rollout.ts';

const rollout: Rollout = { state: 'Progressing', renderRef: 'a', startedAt: 0, message: '' };
const limit = { isPinned: false, deadlineMs: 100, stableMs: 30, now: 500 };
const before = {
  at: 'BeforeWaves',
  wasApplied: false,
  isNewAttempt: false,
  readyReason: 'WaitingForWaveHealth',
  isWellSoFar: () => true,
} as const;
const after = {
  at: 'AfterWaves',
  wasApplied: false,
  beganAt: 99,
  wasRefused: false,
  isRefused: false,
  wavesBefore: [{ number: 0 }],
  wavesNow: [{ number: 0 }, { number: 1 }],
} as const;
const first = { ...before, isNewAttempt: true };

test.each<[string, SyncMoment]>([
  ['before the first object', first],
  ['after a suspension', { ...before, readyReason: 'Suspended' }],
  ['after a wait for a cluster wave', { ...before, readyReason: 'WaitingForClusterWave' }],
  ['after a failed cluster wave', { ...before, readyReason: 'ClusterWaveFailed' }],
  ['after an outage of the cluster', { ...before, readyReason: 'ClusterUnavailable' }],
  ['when rejected objects are accepted', { ...after, wasRefused: true }],
  ['when a wave begins at the deadline', { ...after, beganAt: 100 }],
])('The deadline restarts %s', (_, moment) => {
  expect(restartDeadline(rollout, moment, limit)).toMatchObject({ state: 'Progressing', startedAt: 500 });
});

test.each<[string, SyncMoment]>([
  ['while a gate is closed', before],
  [
    'after a suspension with an unhealthy object',
    { ...before, readyReason: 'Suspended', isWellSoFar: () => false },
  ],
  [
    'after a suspension that has held no wave back',
    { ...before, readyReason: 'Suspended', wasApplied: true },
  ],
  ['while objects are still rejected', { ...after, wasRefused: true, isRefused: true }],
  ['when a wave begins in time', after],
  ['after its end, if no wave begins', { ...after, beganAt: 100, wavesNow: after.wavesBefore }],
  ['after its end, if no wave is recorded', { ...after, beganAt: 100, wavesBefore: [] }],
  ['after its end, if all waves were applied', { ...after, beganAt: 100, wasApplied: true }],
])('The deadline keeps running %s', (_, moment) => {
  expect(restartDeadline(rollout, moment, limit)).toBe(rollout);
});

test('A rollout that has ended, or whose Release is pinned, gets no new deadline', () => {
  const failed: Rollout = { ...rollout, state: 'Failed' };
  expect(restartDeadline(failed, first, limit)).toBe(failed);
  expect(restartDeadline(rollout, first, { ...limit, isPinned: true })).toBe(rollout);
  expect(restartDeadline(undefined, first, limit)).toBeUndefined();
});

test('A gate that opens moves the deadline by stableFor', () => {
  const opened = { ...after, wavesBefore: [{ number: 0, completedAt: '2026-01-01T00:00:00Z' }] };
  expect(restartDeadline(rollout, opened, limit)).toMatchObject({ startedAt: 30 });
});
