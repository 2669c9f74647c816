import { expect, test } from 'vitest';
import type { Release, ReleaseStatus } from '../../../../api/release.ts';
import { type ReleaseNotification, withNotifications } from '../../../../engine/notifications/ofRelease.ts';
import { planOf } from '../../../../engine/plan/plan.ts';
import { conditionOf } from '../../../../engine/status/conditions.ts';
import type { Progress } from '../../../../engine/status/progress.ts';
import { statusOf } from '../../../../engine/status/statusOf.ts';
import type { Stop } from '../../../../engine/status/stop.ts';

const NOW = new Date('2026-05-01T10:00:00Z');
const GOOD = { renderRef: `sha256:${'a'.repeat(64)}`, revision: 'good' };
const BAD = { renderRef: `sha256:${'b'.repeat(64)}`, revision: 'bad' };
const WHY = 'release did not become healthy within 25s';
const OUTAGE: Stop = {
  reason: 'SourceFailed',
  stage: 'Source',
  resume: 'retry',
  message: 'Git is down',
  failure: 'Git is down',
  isNotApplied: false,
};
const RELEASE = {
  metadata: { name: 'shop', namespace: 'apps', generation: 1 },
  spec: { source: { inline: '' }, notifications: [{ format: 'Slack', secretRef: { name: 'a' } }] },
} as Release;

const WAITING: ReleaseStatus = {
  lastSuccessful: { ...BAD, at: '' },
  rollout: { renderRef: BAD.renderRef, state: 'Progressing', startedAt: '' },
};
const ROLLED_BACK: ReleaseStatus = {
  rollout: { renderRef: BAD.renderRef, state: 'RolledBack', startedAt: '' },
};
const ROLLBACK: Progress = {
  applied: { by: 'Rollback', render: GOOD, plan: planOf([]) },
  rolloutFailure: WHY,
};

function inOutage(
  before: ReleaseStatus,
  found: Progress,
): { status: ReleaseStatus; notifications: ReleaseNotification[] } {
  const status = statusOf({ ...RELEASE, status: before }, { ...found, render: BAD, stop: OUTAGE }, NOW);
  return withNotifications(RELEASE, status, NOW);
}

test('While the source cannot be read, Ready names both the outage and a rollback', () => {
  const { status } = inOutage({ ...WAITING, ...ROLLED_BACK }, ROLLBACK);
  const ready = conditionOf(status.conditions, 'Ready');
  expect(ready?.reason).toBe('SourceFailed');
  expect(ready?.message.split('\n')).toEqual([
    'The source cannot be read. The last version has failed. The last healthy one runs again.',
    'Git is down',
    WHY,
  ]);
  // A controller that starts during the outage has no render, and applies nothing.
  expect(inOutage(status, {})).toMatchObject({
    status: { conditions: status.conditions },
    notifications: [],
  });
});

test('A rollback during an outage that was announced is announced too', () => {
  const outage = inOutage(WAITING, {});
  expect(outage.notifications).toMatchObject([{ event: 'Failed', summary: 'The source cannot be read.' }]);
  const [notification, ...more] = inOutage({ ...outage.status, ...ROLLED_BACK }, ROLLBACK).notifications;
  expect(more).toEqual([]);
  expect(notification?.summary).toContain('The last healthy one runs again.');
  expect(notification?.remedies[0]).toMatch(/^The last healthy version stays\./);
});
