import { expect, test } from 'vitest';
import type { Fleet } from '../../../../api/fleet/fleet.ts';
import type { FleetRollout, FleetRolloutStatus } from '../../../../api/fleet/rollout.ts';
import { statusWrites } from '../../../../engine/fleet/state/events.ts';
import { withReady } from '../../../../engine/fleet/rollout/summary.ts';
import { listedStateOfFleet } from '../../../../engine/summary/listedStateOfFleet.ts';

const AT = new Date('2026-05-01T10:00:00Z');
const spec = { fleet: 'kura', number: 7, version: '1.43.0', completedBefore: false, waves: [] };
const fleet = {
  metadata: { name: 'kura' },
  status: { conditions: [{ type: 'Ready', status: 'True', reason: 'Recorded', message: '' }] },
} as unknown as Fleet;

function rollout(status: FleetRolloutStatus): FleetRollout {
  const bare = { apiVersion: 'v1', kind: 'FleetRollout' as const, metadata: { name: 'kura-7' }, spec };
  return { ...bare, status: withReady(bare, status, AT) };
}

const paused = (by: 'Gate' | 'Operator', message: string): FleetRolloutStatus => ({
  state: 'Paused',
  pause: { by, wave: 2, message, at: AT.toISOString() },
});

test.each([
  ['Paused', paused('Gate', 'wave 2 did not complete within 60m'), 'Wave 2 did not complete within 60m.'],
  ['Held', paused('Operator', 'paused by anna: CHG-1'), 'Paused by anna: CHG-1.'],
  ['Healthy', { state: 'Completed' }, 'All members run 1.43.0.'],
  ['Stopped', { state: 'Aborted' }, 'The rollout was aborted.'],
] as const)(
  'A rollout that is %s has one sentence for the page, its condition and Slack',
  (state, status, summary) => {
    const now = rollout(status);
    expect(listedStateOfFleet(fleet, now)).toEqual({ state, summary });
    expect(now.status?.conditions?.[0]?.message).toBe(summary);
    expect(statusWrites({ ...now, status: { state: 'Running' } }, now.status ?? {}).slice(1)).toEqual([
      expect.objectContaining({ message: expect.stringContaining(summary) as string }),
    ]);
  },
);

test.each([
  [{ updated: 3, ready: 0, readyUpdated: 0 }, 'Degraded', '3 of 3 members are not ready.'],
  [{ updated: 0, ready: 2, readyUpdated: 0 }, 'Degraded', '1 of 3 members is not ready.'],
  [{ updated: 2, ready: 3, readyUpdated: 2 }, 'Waiting', '1 of 3 members does not run 1.43.0.'],
  [{ updated: 2, ready: 2, readyUpdated: 2, skipped: 1 }, 'Healthy', 'All members run 1.43.0.'],
  [{ updated: 3, ready: 3 }, 'Healthy', 'All members run 1.43.0.'],
])('After a complete rollout, a Fleet with the members %j is %s', (members, state, summary) => {
  const counted = { ...fleet, status: { ...fleet.status, members: { total: 3, skipped: 0, ...members } } };
  expect(listedStateOfFleet(counted, rollout({ state: 'Completed' }))).toEqual({ state, summary });
});

test.each([
  ['Approval', 'Waiting'],
  ['Window', 'Waiting'],
  ['Requirement', 'Waiting'],
  ['Soak', 'Updating'],
] as const)('A rollout that waits for %s is %s', (what, state) => {
  const waiting = { for: what, since: AT.toISOString(), message: 'it waits' };
  expect(listedStateOfFleet(fleet, rollout({ state: 'Running', waiting })).state).toBe(state);
});

test('Members whose health is not assessed never count as ready, which is no fault', () => {
  const members = { total: 2, updated: 2, ready: 0, readyUpdated: 0, skipped: 0 };
  const unassessed = { ...fleet, status: { ...fleet.status, members, reported: [] } };
  expect(listedStateOfFleet(unassessed, rollout({ state: 'Completed' })).state).not.toBe('Degraded');
});
