import { describe, expect, test } from 'vitest';
import type { Release, RevisionEntry } from '../../../../api/release.ts';
import { RequestFollower } from '../../../../client/follow/requestFollower.ts';
import { RolloutFollower } from '../../../../client/follow/rolloutFollower.ts';
import { stagesReport } from '../../../../client/stages/report.ts';
import { withNotifications } from '../../../../engine/notifications/ofRelease.ts';
import { stateOf } from '../../../../engine/status/revisionState.ts';
import { revertedBy, takenAfterPin } from '../../../../engine/promotion/withdrawals.ts';
import { revisionWord } from '../../../../engine/source/revisions.ts';
import type { RenderHealth } from '../../../../engine/status/renderHealth.ts';
import { stagesPage } from '../../../../plugin/release/stagesPage.ts';
import { SimulatedStage } from '../../../promotion/stage.ts';
import { type Commit, commitOf, versionOf } from '../../../promotion/version.ts';
import { promotionGrants } from '../../../../engine/installation/grants.ts';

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
    const revisions = dev.release.status?.revisions?.map((one, index) => ({
      ...one,
      chartInput: `input ${2 - index}`,
    }));
    const release = { ...dev.release, status: { ...dev.release.status, revisions } } as Release;
    const reverted = (chartInput: string) =>
      revertedBy(release, { renderRef: THREE.renderRef, chartInput }).length;
    expect(['input 1', 'input 2', 'input 3'].map(reverted)).toEqual([1, 0, 0]);
  });

  test('stays in force if a commit tries the reverted version again', () => {
    const { dev, push, wait } = chain();
    for (const version of [TWO, ONE, TWO]) {
      push(version);
      wait(30);
    }
    expect(states(dev)).toEqual(['Passed', 'Passed', 'Withdrawn', 'Passed']);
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

test('If the offered revision is withdrawn, the one before it is offered, and else the Release is ready again', () => {
  const { staging, production, push, wait } = chain({ isManual: true });
  const ready = () => production.release.status?.conditions?.find(({ type }) => type === 'Ready')?.reason;
  const two = push(TWO);
  wait(60);
  push(THREE);
  wait(60);
  staging.pin(TWO);
  wait(30);
  expect([ready(), production.release.status?.source?.revision]).toEqual(['WaitingForSync', two]);
  staging.pin(ONE);
  wait(30);
  expect(ready()).toBe('Applied');
});

test('After an unpin, no older revision starts, even if the head is withdrawn', () => {
  const { staging, production, push, wait, running } = chain();
  production.pin(ONE);
  for (const version of [TWO, THREE]) {
    push(version);
    wait(60);
  }
  staging.pin(TWO);
  wait(30);
  production.pin(undefined);
  wait(60);
  expect(running()).toBe('three two one');
});

test('In manual mode, an approved version that is not healthy does not hide its fix', () => {
  const { production, push, wait } = chain({ isManual: true });
  push(TWO);
  wait(60);
  production.request({ id: 'two' });
  wait(10);
  production.runs = { version: TWO, since: Infinity };
  const fix = push(THREE);
  wait(60);
  expect(production.release.status?.source?.revision).toBe(fix);
});

test('A rollback of a change of the spec withdraws no revision', () => {
  const entries = ['b', 'a'].map(
    (revision) => ({ revision, renderRef: `${revision} with the new spec` }) as RevisionEntry,
  );
  expect(takenAfterPin(entries, { revision: 'b', renderRef: 'b with the old spec' })).toEqual([]);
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

describe('The state of a revision', () => {
  const { renderRef } = ONE;
  const STARTED = '2027-01-04T00:00:00Z';
  const waves = [0, 1].map((number) => ({ number, startedAt: STARTED }));
  const counts = { healthy: 1, progressing: 1, degraded: 0, unknown: 0 };
  const judge = (
    state: RevisionEntry['state'],
    health: Partial<RenderHealth>,
    { seconds = 0, passing = false, stop = undefined as object | undefined, hook = 'Succeeded' } = {},
  ) =>
    stateOf(
      { state, renderRef } as RevisionEntry,
      {
        release: {
          spec: {},
          status: {
            lastSuccessful: { renderRef },
            waves,
            hookSync: { renderRef },
            hooks: [{ phase: 'postSync', state: hook }],
          },
        } as unknown as Release,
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
    [
      'a hook fails when it runs again',
      judge('Passed', healthy, { passing: true, hook: 'Failed' }),
      'Unhealthy',
    ],
    [
      'that hook runs once more',
      judge('Unhealthy', healthy, { passing: true, hook: 'Running' }),
      'Unhealthy',
    ],
    [
      'a commit changes nothing after that',
      judge('Pending', healthy, { passing: true, hook: 'Failed', stop: { stage: 'PostSync' } }),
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

test('`install --promote-from` lets a team get that one Release', () => {
  const [account, role, binding] = promotionGrants([{ namespace: 'staging', name: 'shop' }], ['production']);
  const { name } = role?.metadata ?? {};
  expect(role).toMatchObject({
    kind: 'Role',
    metadata: { namespace: 'staging' },
    rules: [{ resources: ['releases'], resourceNames: ['shop'], verbs: ['get'] }],
  });
  expect(binding).toMatchObject({
    kind: 'RoleBinding',
    metadata: { namespace: 'staging' },
    roleRef: { kind: 'Role', name },
    subjects: [account?.metadata],
  });
});
