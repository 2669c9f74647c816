import { expect, test } from 'vitest';
import type { Release, ReleaseStatus } from '../../../../api/release.ts';
import { FORMATS } from '../../../../api/notifications.ts';
import { releaseMessage } from '../../../../engine/notifications/messages.ts';
import { deletionNotifications, withNotifications } from '../../../../engine/notifications/ofRelease.ts';
import { condition, digest } from '../../plugin/release.ts';
import type { ReadyReason } from '../../../../api/conditions.ts';

const SLACK = { format: 'Slack', secretRef: { name: 'a' } } as const;
const release = {
  metadata: { name: 'shop', namespace: 'apps' },
  spec: { notifications: [SLACK] },
} as Release;

function statusOf(render: string, reason: string, message = 'a\nb'): ReleaseStatus {
  const record = { renderRef: digest(render), revision: render, at: '' };
  const isReady = reason === 'Applied';
  return {
    conditions: [condition('Ready', isReady ? 'True' : 'False', reason as ReadyReason, message)],
    lastAttempted: { ...record, ...(reason === 'SourceFailed' && { failure: { stage: 'Source', message } }) },
    ...(isReady && { lastSuccessful: record }),
  };
}

/** @param steps `RENDER REASON`, or the minutes that pass */
function eventsOf(steps: readonly (string | number)[]): string {
  let [now, status] = [0, {} as ReleaseStatus];
  return steps
    .flatMap((step) => {
      if (typeof step === 'number') now += step * 60_000;
      const [render = '', reason = ''] = String(step).split(' ');
      const { notified } = status;
      const next =
        typeof step === 'number' ? status : { ...statusOf(render, reason), ...(notified && { notified }) };
      const decided = withNotifications(release, next, new Date(now));
      ({ status } = decided);
      expect(withNotifications(release, status, new Date(now)).notifications, 'a restart').toEqual([]);
      return decided.notifications.map(({ event }) => event);
    })
    .join(' ');
}

test.each([
  [['a Progressing', 'a Applied', 'a Suspended', 'a Applied'], 'Succeeded'],
  [
    ['a WaveFailed', 'a RolledBack', 'b Progressing', 'b ApplyFailed', 'c Applied'],
    'Failed Failed Recovered Succeeded',
  ],
  [['a Applied', 'a Degraded', 'a Applied', 'a Degraded', 59, 'a Applied'], 'Succeeded Failed Recovered'],
  [
    ['a Applied', 'a Degraded', 'a Applied', 'a Degraded', 61, 200, 'a Applied'],
    'Succeeded Failed Recovered Failed Recovered',
  ],
  [['a Degraded', 'a SourceFailed', 'a Degraded', 'a SourceFailed'], 'Failed Failed'],
  [
    ['a Degraded', 'a Applied', 99, 'a SourceFailed', 'a Degraded', 61, 61],
    'Failed Recovered Succeeded Failed Failed',
  ],
  [['b DryRunFailed', 'a Applied', 'b DryRunFailed'], 'Failed Recovered Succeeded Failed'],
  [['a Applied', 'b DryRunFailed', 'a Applied', 'b DryRunFailed', 61], 'Succeeded Failed Recovered Failed'],
  [['a SignalsUndecided', 'a SignalFailed', 'a RolledBack'], 'Failed Failed'],
  [['a ClusterUnavailable', 'a WaitingForWaveHealth', 'a Retrying'], ''],
])('%j is announced as "%s"', (steps, events) => {
  expect(eventsOf(steps)).toBe(events);
});

test('A failure that is announced later says when, and the deletion of a failing Release ends its failure', () => {
  const notified = { failures: [digest('a')], failing: false, failedAt: '1970-01-01T00:00:00Z' };
  expect(withNotifications(release, { ...statusOf('a', 'Degraded'), notified }, new Date(0)).dueAt).toBe(
    3_600_000,
  );
  expect(deletionNotifications({ ...release, status: { notified } })).toEqual([]);
  expect(
    deletionNotifications({ ...release, status: { notified: { ...notified, failing: true } } }),
  ).toMatchObject([{ event: 'Recovered' }]);
});

test('Markup and terminal codes in a message stay text, and its length is limited', () => {
  const status = statusOf(
    'a',
    'ApplyFailed',
    `a\n<!here> <https://a|b> \u001b[2J\u202e\n${'x'.repeat(9000)}`,
  );
  const [body] = withNotifications(release, status, new Date()).notifications.map(
    (notification) => FORMATS.Slack.event(releaseMessage(release, notification)).body,
  );
  const { text, mrkdwn } = body as { text: string; mrkdwn: boolean };
  expect(text).toContain('&lt;!here&gt; &lt;https://a|b&gt; \ufffd[2J\ufffd');
  expect([mrkdwn, text.length < 2000]).toEqual([false, true]);
});

test('Tabs and the line ends of Windows are no control characters in a message, and a cut is shown', () => {
  const status = statusOf('a', 'ApplyFailed', `a\nb\tc\r\n${'x'.repeat(9000)}`);
  const [text] = withNotifications(release, status, new Date()).notifications.map(
    (notification) => releaseMessage(release, notification).text,
  );
  expect(text).toMatch(/\n {2}b c\n {2}x+…\n/);
});

test('A running version that degrades while the next one waits for a sync is announced, and so is a failure of that one', () => {
  const waiting = {
    ...statusOf('b', 'WaitingForSync'),
    lastSuccessful: { renderRef: digest('a'), revision: 'a', at: '' },
    rollout: { state: 'Progressing', renderRef: digest('b'), startedAt: '' },
    health: { healthy: 0, progressing: 0, degraded: 1, unknown: 0 },
  } as const;
  const { notifications, status } = withNotifications(release, waiting, new Date(0));
  expect(notifications).toMatchObject([{ event: 'Failed', title: 'Degraded (WaitingForSync)' }]);
  const synced = { ...status, ...statusOf('b', 'DryRunFailed') };
  expect(withNotifications(release, synced, new Date(0)).notifications).toMatchObject([{ event: 'Failed' }]);
});

test('A message about a commit that cannot be rendered names that commit', () => {
  const { lastAttempted } = statusOf('a', 'Applied');
  const status = {
    ...statusOf('a', 'RenderFailed'),
    lastAttempted: { ...lastAttempted, at: '', failure: { stage: 'Render', message: '' } },
    source: { revision: 'b', fetchedAt: '' },
  } satisfies ReleaseStatus;
  const messages = withNotifications(release, status, new Date(0)).notifications.map((notification) =>
    releaseMessage({ ...release, status }, notification),
  );
  expect(messages).toMatchObject([{ fields: { revision: 'b', renderRef: undefined } }]);
});

test.each([
  ['WaitingForSync', [[], ['Failed'], []]],
  ['DryRunFailed', [['Failed'], ['Failed'], []]],
])('With %s, the failure of a stranded version is announced once', (reason, expected) => {
  let before: ReleaseStatus = {};
  const events = (['Progressing', 'RollingBack', 'RolledBack'] as const).map((state) => {
    const stranded = { state, renderRef: digest('b'), revision: '', startedAt: '' };
    const { status, notifications } = withNotifications(
      release,
      { ...before, ...statusOf('c', reason), stranded },
      new Date(0),
    );
    before = status;
    return notifications.map(({ event }) => event);
  });
  expect(events).toEqual(expected);
});

test('An outage of the version that a rollback has restored is announced', () => {
  const after = (reason: string, { notified }: ReleaseStatus = {}) => {
    const rollout = { state: 'RolledBack', renderRef: digest('b') } as NonNullable<ReleaseStatus['rollout']>;
    return withNotifications(
      release,
      { ...statusOf('b', reason), rollout, ...(notified && { notified }) },
      new Date(0),
    );
  };
  const outage = after('Degraded', after('RolledBack').status);
  expect(outage.notifications).toMatchObject([{ event: 'Failed', title: 'Degraded (Degraded)' }]);
  expect(after('Degraded', outage.status).notifications).toEqual([]);
});
