import { describe, expect, test } from 'vitest';
import type { Release, RevisionEntry } from '../../../../api/release.ts';
import { RequestFollower } from '../../../../client/follow/requestFollower.ts';
import { RolloutFollower } from '../../../../client/follow/rolloutFollower.ts';
import { stagesReport } from '../../../../client/stages/report.ts';
import { withNotifications } from '../../../../engine/notifications/ofRelease.ts';
import { stateOf } from '../../../../engine/status/revisionState.ts';
import { revertedBy } from '../../../../engine/promotion/withdrawals.ts';
import { revisionWord } from '../../../../engine/source/revisions.ts';
import type { RenderHealth } from '../../../../engine/status/renderHealth.ts';
import { stagesPage } from '../../../../plugin/release/stagesPage.ts';
import { type Commit, commitOf, SimulatedStage, versionOf } from '../../../promotion/stage.ts';

const [ONE, TWO, THREE] = [versionOf('one'), versionOf('two'), versionOf('three')];

/** Dev, staging and production, which all run the version ONE. */
function chain({ isManual = false, soak = 0 } = {}) {
  const commits = new Map<string, Commit>();
  const dev = new SimulatedStage('dev', commits, { soak });
  const staging = new SimulatedStage('staging', commits, { earlier: [dev] });
  const production = new SimulatedStage('production', commits, { earlier: [staging], isManual });
  const stages = [dev, staging, production];
  let now = 0;
  const wait = (seconds: number) => {
    for (const end = now + seconds; now < end; now += 10) for (const stage of stages) stage.reconcile(now);
  };
  const push = (version = ONE) => {
    const commit = commitOf(String(commits.size), version);
    commits.set(commit.revision, commit);
    for (const stage of stages) stage.poll(commit, now);
    wait(10);
    return commit.revision;
  };
  push();
  production.request({ id: 'first' });
  wait(soak + 100);
  const running = () => stages.map(({ runs }) => runs?.version.name).join(' ');
  return { dev, staging, production, push, wait, running };
}

const states = ({ release }: SimulatedStage) => release.status?.revisions?.map(({ state }) => state);

describe('A revert', () => {
  test('does not wait for the checks of the running version, while another commit does', () => {
    const { dev, push, wait, running } = chain({ soak: 300 });
    push(TWO);
    wait(30);
    push(THREE);
    expect([running(), dev.release.status?.nextRevision?.why]).toEqual([
      'two one one',
      expect.stringContaining('verdict first'),
    ]);
    push(ONE);
    expect([running(), states(dev)]).toEqual(['one one one', ['Pending', 'Withdrawn', 'Unhealthy']]);
  });

  test('withdraws what waits for its approval, before it has passed itself', () => {
    const { production, push, wait, running } = chain({ isManual: true });
    const two = push(TWO);
    wait(60);
    push(ONE);
    production.request({ id: 'late', revision: two });
    wait(10);
    expect(running()).toBe('one two one');
  });

  test('of a chart is known by its input, since its render may differ', () => {
    const { dev, push, wait } = chain();
    push(TWO);
    wait(30);
    const chart = { renders: [{ input: 'first', renderRef: ONE.renderRef }] };
    const release = { ...dev.release, status: { ...dev.release.status, chart } } as Release;
    const reverted = (chartInput: string) =>
      revertedBy(release, { renderRef: THREE.renderRef, chartInput }).length;
    expect([reverted('first'), reverted('other')]).toEqual([1, 0]);
  });
});

test.each(['pinned', 'suspended'])('A middle stage that is %s passes a withdrawal on', (how) => {
  const { dev, staging, production, push, wait, running } = chain({ isManual: true });
  const two = push(TWO);
  wait(60);
  if (how === 'pinned') staging.pin(TWO);
  else staging.suspend(true);
  dev.pin(ONE);
  wait(10);
  production.request({ id: 'late', revision: two });
  wait(10);
  expect([running(), states(staging)]).toEqual(['one two one', ['Withdrawn', 'Passed']]);
});

test('A withdrawn revision is promoted if a person runs it again, and it passes', () => {
  const { dev, push, wait, running } = chain({ soak: 60 });
  push(TWO);
  dev.pin(ONE);
  wait(200);
  expect(running()).toBe('one one one');
  dev.pin(undefined);
  wait(200);
  expect(running()).toBe('two two two');
});

test('The age of the oldest waiting revision does not restart with a commit, and ends when the head begins', () => {
  const { production, push, wait } = chain();
  push(versionOf('bad', true));
  const since = production.release.status?.behindSince;
  push(versionOf('worse', true));
  expect([typeof since, production.release.status?.behindSince]).toEqual(['string', since]);
  push(TWO);
  wait(60);
  expect(production.release.status).not.toHaveProperty('behindSince');
});

describe('The state of a revision whose version has not passed', () => {
  const { renderRef } = ONE;
  const STARTED = '2027-01-04T00:00:00Z';
  const waves = [0, 1].map((number) => ({ number, startedAt: STARTED }));
  const counts = { healthy: 1, progressing: 1, degraded: 0, unknown: 0 };
  const judge = (
    state: RevisionEntry['state'],
    health: Partial<RenderHealth>,
    { seconds = 0, passing = false, stop = undefined as object | undefined } = {},
  ) =>
    stateOf(
      { state, renderRef } as RevisionEntry,
      {
        release: { spec: {}, status: { lastSuccessful: { renderRef }, waves } } as unknown as Release,
        health: {
          renderRef,
          reason: 'Progressing',
          counts,
          missing: 0,
          unhealthy: '',
          message: '',
          ...health,
        },
        passing: passing ? renderRef : undefined,
        stop: stop as undefined,
        now: Date.parse(STARTED) + seconds * 1000,
      },
      { mayReturn: false },
    );
  const healthy = { reason: 'AllHealthy', counts: { ...counts, progressing: 0 } } as const;

  test.each([
    ['pods start', judge('Pending', {}), 'Pending'],
    ['pods soak', judge('Pending', { unstable: 1 }), 'Checking'],
    ['a gate waits for the soak', judge('Pending', { unstable: 1, missing: 2 }), 'Checking'],
    ['the next wave starts', judge('Checking', {}, { seconds: 119 }), 'Checking'],
    ['the next wave takes long', judge('Checking', {}, { seconds: 120 }), 'Pending'],
    ['the next wave is degraded', judge('Checking', { counts: { ...counts, degraded: 1 } }), 'Pending'],
    ['a hook runs', judge('Pending', healthy, { stop: { reason: 'WaitingForHook' } }), 'Checking'],
    ['the last hook has just ended', judge('Checking', healthy), 'Checking'],
    [
      'a hook has failed',
      judge('Checking', healthy, { stop: { reason: 'HookFailed', stage: 'PostSync' } }),
      'Pending',
    ],
    [
      'OnDelete pods wait for a user',
      judge('Pending', { unstable: 1, isPaused: true, awaitsUser: true }, { passing: true }),
      'Pending',
    ],
    ['all has passed', judge('Checking', healthy, { passing: true }), 'Passed'],
  ])('if %s', (_, state, expected) => {
    expect(state).toBe(expected);
  });
});

test('`apply` and `release sync --wait` do not succeed while the head waits', () => {
  const { production, push, wait } = chain();
  push(TWO);
  const asked = (): Release => {
    const { release } = production;
    return {
      ...release,
      status: { ...release.status, sync: { recent: [{ id: 'a', force: false, at: '', result: 'Applied' }] } },
    };
  };
  const [sync, apply] = [new RequestFollower('a', asked()), new RolloutFollower({ release: asked() })];
  const phases = () => [sync.see(asked()).phase, apply.see(asked(), 0).phase];
  expect(phases()).toEqual(['running', 'running']);
  wait(100);
  expect(phases()).toEqual(['done', 'done']);
});

test('The receivers of a manual Release hear once of each revision that they can approve', () => {
  const { production, push, wait } = chain({ isManual: true });
  const heard: string[] = [];
  let notified: NonNullable<Release['status']>['notified'];
  const listen = (seconds: number) => {
    wait(seconds);
    const { metadata, spec, status } = production.release;
    const receivers = {
      ...spec,
      notifications: [{ format: 'Slack' as const, secretRef: { name: 'slack' } }],
    };
    const told = withNotifications(
      { metadata, spec: receivers },
      { ...status, ...(notified && { notified }) },
      new Date(),
    );
    ({ notified } = told.status);
    heard.push(
      ...told.notifications.flatMap(({ event, remedies }) =>
        event === 'ApprovalNeeded' ? remedies.slice(-1) : [],
      ),
    );
  };
  const two = push(TWO);
  listen(10);
  expect(heard).toEqual([]);
  listen(60);
  listen(10);
  const three = push(THREE);
  listen(10);
  listen(60);
  expect(heard).toEqual(
    [two, three].map(
      (one) => `kubectl convoy release sync production -n shop --revision ${revisionWord(one)}`,
    ),
  );
});

test('`release stages` shows what runs, what waits, and how to approve it', () => {
  const { dev, staging, production, push, wait } = chain({ isManual: true });
  const two = push(TWO);
  wait(60);
  push(versionOf('bad', true));
  const commitNotes = [{ revision: two, subject: 'Raise the \u001b[31mlimit', author: 'Ada' }];
  const stages = [
    { key: 'other/first', release: 'unreadable' as const },
    { key: 'shop/dev', release: { ...dev.release, status: { ...dev.release.status, commitNotes } } },
    ...[staging, production].map(({ name, release }) => ({ key: `shop/${name}`, release })),
  ];
  const page = { now: new Date('2027-01-04T00:05:00Z'), width: Infinity, paint: (text: string) => text };
  expect(stagesPage(stagesReport(stages), page).join('\n')).toMatchInlineSnapshot(`
    "STAGE             RUNS           STATE                  NEXT           BEHIND   WHY IT WAITS
    other/first       -              not readable           -              -        -
    shop/dev          da4b9237bacc   Pending, Progressing   -              -        -
    shop/staging      356a192b7913   Passed                 da4b9237bacc   2m       it has not passed shop/dev
    shop/production   b6589fc6ab0d   Passed                 356a192b7913   3m10s    it needs a sync request

    REVISION       AGE     DEV       STAGING   PRODUCTION   AUTHOR   SUBJECT
    da4b9237bacc   2m      Pending   -         -            -        -
    356a192b7913   3m10s   Passed    Passed    Waiting      Ada      Raise the �[31mlimit
    b6589fc6ab0d   5m      Passed    Passed    Passed       -        -

    To approve: kubectl convoy release sync production -n shop --revision 356a192b7913"
  `);
});
