import { expect, test } from 'vitest';
import { FORMATS } from '../../../../api/notifications.ts';
import type { Release } from '../../../../api/release.ts';
import { describeUnexpected } from '../../../../controller/release/outcome/failure.ts';
import { commitsOfRelease, type StoredCommit } from '../../../../engine/notifications/commits.ts';
import { fleetCommits, type FleetNews } from '../../../../engine/notifications/messages.ts';
import { commitOf } from '../../../../engine/sets/commits.ts';
import type { Latest } from '../../../../engine/sets/input.ts';

const revision = (letter: string) => `main@sha1:${letter.repeat(40)}`;

/** @param step the commit, its render, the reason of Ready, and for a failed source or render the commit that was fetched */
function releaseAt(step: string): Release {
  const [commit = '', renderRef, reason = '', fetched = commit] = step.split(' ');
  const isReady = reason === 'Applied' || reason === 'Pinned';
  const stage = /^(Source|Render)Failed$/.exec(reason)?.[1];
  return {
    metadata: { name: 'a' },
    spec: { source: { git: { url: '' } }, ...(reason === 'Pinned' && { pin: { history: 1 } }) },
    status: {
      conditions: [{ type: 'Ready', status: isReady ? 'True' : 'False', reason, message: reason }],
      source: { revision: revision(fetched) },
      lastAttempted: { renderRef, revision: revision(commit), ...(stage && { failure: { stage } }) },
      ...(isReady && { lastSuccessful: { renderRef } }),
    },
  } as unknown as Release;
}

test.for([
  ['is pending until it is ready', ['a 1 Progressing'], 'a Pending'],
  ['is green when it is ready', ['a 1 Progressing', 'a 1 Applied'], 'a Succeeded'],
  ['is not pending again when a pod restarts', ['a 1 Applied', 'a 1 Progressing'], 'a Succeeded'],
  ['fails with a rollback', ['a 1 Applied', 'b 2 Progressing', 'b 2 RolledBack'], 'b Failed, a Succeeded'],
  ['is green after a recovery', ['a 1 WaveFailed', 'a 1 Applied'], 'a Succeeded'],
  ['that is replaced does not stay pending', ['a 1 Progressing', 'b 2 Progressing'], 'b Pending, a Replaced'],
  ['that changes no render gets no status', ['a 1 Progressing', 'b 1 Applied'], 'a Succeeded'],
  [
    'that cannot be rendered fails, and its revert is green',
    ['a 1 Applied', 'a 1 RenderFailed b', 'c 1 Applied'],
    'c Succeeded, b Failed, a Succeeded',
  ],
  ['stays green while its server is down', ['a 1 Applied', 'a 1 SourceFailed'], 'a Succeeded'],
  ['stays failed while the Release is suspended', ['a 1 WaveFailed', 'a 1 Suspended'], 'a Failed'],
  ['is not green by a pin', ['a 1 Applied', 'b 2 Progressing', 'a 1 Pinned'], 'b Replaced, a Succeeded'],
] as const)('A commit %s', ([, steps, expected]) => {
  let commits: readonly StoredCommit[] = [];
  for (const step of steps) commits = commitsOfRelease(releaseAt(step), commits);
  expect(commits.map(({ commit, state }) => `${commit.charAt(0)} ${state}`).join(', ')).toBe(expected);
});

test.for([
  ['Applied', 'Applied', 'Degraded', 'Failed'],
  ['Applied', 'Applied', 'Progressing', 'Succeeded'],
  ['Progressing', 'Applied', 'AllHealthy', 'Succeeded'],
  ['Progressing', 'Applied', 'Degraded', 'Failed'],
  ['Progressing', 'RolledBack', 'AllHealthy', 'Failed'],
  ['Progressing', 'WaitingForWaveHealth', 'AllHealthy', 'Pending'],
  ['PruneFailed', 'Applied', 'AllHealthy', 'Failed'],
] as const)(
  'A commit that was %s, and is %s and %s while its source fails, is %s',
  ([was, applied, healthy, state]) => {
    const release = releaseAt('a 1 SourceFailed');
    const conditions = [
      ...(release.status?.conditions ?? []),
      {
        type: 'Applied',
        status: applied.startsWith('Waiting') ? 'False' : 'True',
        reason: applied,
        message: '',
      },
      { type: 'Healthy', status: healthy === 'AllHealthy' ? 'True' : 'False', reason: healthy, message: '' },
    ];
    const status = { ...release.status, conditions, lastSuccessful: { renderRef: '1' } };
    const before = commitsOfRelease(releaseAt(`a 1 ${was}`), []);
    expect(commitsOfRelease({ ...release, status } as Release, before)).toMatchObject([{ state }]);
  },
);

test.for([
  ['a 1 RenderFailed b', 'Render'],
  ['a 1 DryRunFailed', 'DryRun'],
] as const)(
  'A commit stays failed after %s while a new controller still reads the source',
  ([step, stage]) => {
    const failed = commitsOfRelease(releaseAt(step), []);
    const reading = releaseAt(step.replace(/\w+Failed/, 'Progressing'));
    Object.assign(reading.status?.lastAttempted ?? {}, { failure: { stage } });
    expect(commitsOfRelease(reading, failed)).toMatchObject([{ state: 'Failed' }]);
  },
);

test('The commit of the values stays pending while a new chart cannot be fetched whole', () => {
  const pending = commitsOfRelease(releaseAt('a 1 Progressing'), []);
  const { spec, status, ...release } = releaseAt('a 1 SourceFailed');
  const source = { revision: '2.0.0@sha256:ab', fetchedAt: '' };
  const failing = { ...release, spec: { ...spec, source: {} }, status: { ...status, source } };
  expect(commitsOfRelease(failing, pending)).toEqual(pending);
});

test.for([
  ['Progressing', 'Failed'],
  // The error may be that of a later commit, which is not stored yet.
  ['Applied', 'Succeeded'],
])('After an unexpected error, a commit that was %s is %s', ([reason = '', state]) => {
  const known = releaseAt(`a 1 ${reason}`);
  const release = { ...known, status: { ...known.status, commits: [...commitsOfRelease(known, [])] } };
  release.spec.notifications = [{ format: 'GitHub', secretRef: { name: 'a' } }];
  const notifier = { hasPolicyReceivers: () => false };
  const services = { now: () => new Date(), lease: 'a', notifier } as unknown as Parameters<
    typeof describeUnexpected
  >[0];
  expect({
    ...release.status,
    ...describeUnexpected(services, release, new Error('a')).statusOf?.(release, 'a'),
  }).toMatchObject({
    commits: [{ state }],
  });
});

test('A commit that waits for a sync does not fail with the version that runs', () => {
  const release = releaseAt('b 2 WaitingForSync');
  const health = { healthy: 0, progressing: 0, degraded: 1, unknown: 0 };
  expect(commitsOfRelease({ ...release, status: { ...release.status, health } }, [])).toMatchObject([
    { state: 'Pending' },
  ]);
});

test.for([
  [['a', 'a'], 'listed', 'a'],
  [[undefined, undefined], 'listed', 'listed'],
  [['of others', undefined], 'listed', 'listed'],
  [[undefined, 'a'], undefined, 'a'],
  [[undefined], undefined, undefined],
] as const)('A set of Releases at %j, made from %s, reports on %s', ([read, commit, expected]) => {
  const releases = read.map(
    (one, index) => [String(index), { spec: { source: one ? { git: { commit: one } } : {} } }] as const,
  );
  expect(commitOf({ releases: new Map(releases), commit } as unknown as Latest)).toBe(expected);
});

test('A Fleet has a status only if its version is a commit', () => {
  const of = (version: string) =>
    fleetCommits({
      reason: 'RolloutPaused',
      message: `${version} is paused`,
      rollout: { spec: { version } },
    } as FleetNews);
  expect(of('1.2.3')).toEqual([]);
  expect(of('a'.repeat(40))).toEqual([
    { commit: 'a'.repeat(40), state: 'Failed', description: 'aaaaaaa is paused' },
  ]);
});

test.for([
  ['RolloutStarted', []],
  ['RolloutSuperseded', []],
  ['RolloutPaused', ['Failed']],
  ['RolloutCompleted', ['Succeeded']],
] as const)('%s for members that have joined gives the commit %j', ([reason, states]) => {
  const rollout = { spec: { version: 'a'.repeat(40), joining: true } };
  expect(fleetCommits({ reason, message: '', rollout } as FleetNews).map(({ state }) => state)).toEqual(
    states,
  );
});

test('GitHub gets no characters of four bytes, nor halves of them', () => {
  const status = { commit: 'a', state: 'Failed', description: 'ü 🔥 火 🔥'.slice(0, -1) } as const;
  expect(FORMATS.GitHub.commit(status, { context: '', token: '' }).body.description).toBe('ü ? 火 ?');
});

test('Teams gets each line as plain text', () => {
  const { body } = FORMATS.Teams.event({ event: 'Failed', text: 'title\n[a](b) <at>all</at>', fields: {} });
  expect(body.attachments[0]?.content.body.map(({ inlines }) => inlines)).toEqual([
    [{ type: 'TextRun', text: 'title', weight: 'Bolder' }],
    [{ type: 'TextRun', text: '[a](b) <at>all</at>' }],
  ]);
});

test('A commit that waits for a sync request says so, until it is rolled out', () => {
  const waiting = commitsOfRelease(releaseAt('a 1 WaitingForSync'), []);
  expect(waiting).toMatchObject([{ state: 'Pending', description: 'WaitingForSync' }]);
  expect(commitsOfRelease(releaseAt('a 1 Progressing'), waiting)).toMatchObject([
    { state: 'Pending', description: 'It is being rolled out.' },
  ]);
});
