import { expect, test } from 'vitest';
import { READY_MEANINGS, type ReadyReason, READY_REASONS, HEALTHY_REASONS } from '../../../api/conditions.ts';
import type { JobRecord, Release } from '../../../api/release.ts';
import { RequestFollower } from '../../../client/follow/requestFollower.ts';
import { RolloutFollower } from '../../../client/follow/rolloutFollower.ts';
import { readinessOf } from '../../../client/state/readiness.ts';
import { readRelease } from '../../../engine/members/release.ts';
import { commitsOfRelease } from '../../../engine/notifications/commits.ts';
import { outcomeOf } from '../../../engine/sets/releaseHealth.ts';
import { plainLines } from '../../../engine/summary/advice.ts';
import { before, condition, digest, release } from './release.ts';
import { remedyFor } from '../../../engine/summary/remedies.ts';

// What each judge of a Release makes of each reason of its Ready condition.

const ANSWERS = `
reason                 apply        sync         set          commit       fleet        color
Applied                done         done         ready        Succeeded    -            good
RolledBack             failed       failed       failed       Failed       -            bad
Pinned                 done         done         ready        Succeeded    -            good
WaitingForWaveHealth   running      running      progressing  Pending      -            warn
WaitingForStage        running      running      progressing  Pending      -            warn
WaitingForClusterWave  running      running      progressing  Pending      -            warn
WaitingForDependency   running      running      progressing  Pending      -            warn
WaitingForPromotion    running      running      progressing  Pending      -            warn
WaitingForWindow       running      running      progressing  Pending      -            warn
WaitingForVerdict      running      running      progressing  Pending      -            warn
WaitingForSync         running      running      progressing  Pending      -            warn
WaitingForHook         running      running      progressing  Pending      -            warn
ClusterWaveFailed      failed       failed       failed       Failed       -            bad
DependencyFailed       failed       failed       failed       Failed       -            bad
WaveFailed             failed       failed       failed       Failed       now          bad
RolloutFailed          failed       failed       failed       Failed       now          bad
DryRunFailed           failed       failed       failed       Failed       now          bad
Retrying               running      running      progressing  Pending      later        warn
ApplyFailed            failed       failed       failed       Failed       later        bad
HookFailed             failed       failed       failed       Failed       now          bad
OwnershipConflict      failed       failed       failed       Failed       later        bad
AccessDenied           failed       failed       failed       Failed       later        bad
Deleting               failed       failed       progressing  -            -            warn
AllHealthy             done         done         ready        Succeeded    -            good
NotAssessed            done         done         ready        Succeeded    -            good
Progressing            running      running      progressing  Pending      -            warn
Degraded               running      running      failed       Failed       -            bad
AssessmentUnknown      running      running      progressing  Pending      -            warn
SourceFailed           failed       failed       failed       Failed       later        bad
RenderFailed           failed       failed       failed       Failed       later        bad
OrderInvalid           failed       failed       failed       Failed       later        bad
ClusterUnavailable     failed       failed       progressing  -            -            bad
PruneFailed            failed       failed       failed       Failed       -            bad
PruneUndecided         failed       failed       progressing  Pending      -            warn
HooksNeeded            failed       failed       progressing  Pending      -            warn
WaitingForSignals      running      running      progressing  Pending      -            warn
SignalsUndecided       failed       failed       failed       Failed       -            bad
SignalFailed           failed       failed       failed       Failed       now          bad
Suspended              running      running      progressing  -            -            warn
UnexpectedError        failed       failed       failed       Failed       -            bad
`;

function reporting(reason: ReadyReason): Release {
  const status = reason === 'RolledBack' ? 'False' : READY_MEANINGS[reason].status;
  const applied =
    reason in HEALTHY_REASONS
      ? condition('Applied', 'True', 'Applied')
      : reason in READY_REASONS
        ? condition('Applied', 'False', 'WaitingForSync')
        : condition('Applied', READY_MEANINGS[reason].status, reason);
  const version = { renderRef: digest('a'), revision: `main@sha1:${'c'.repeat(40)}`, at: before(9) };
  return release(
    {
      conditions: [condition('Ready', status, reason), applied],
      lastAttempted: version,
      lastSuccessful: version,
      sync: { recent: [{ id: 'mine', force: false, at: before(5), result: 'Applied' }] },
    },
    { spec: { source: { git: { url: 'https://example.com/shop' } }, healthAssessment: {} } },
  );
}

function answersTo(reason: ReadyReason): string[] {
  const seen = reporting(reason);
  const earlier = release(undefined);
  const { failure } = readRelease(seen, { apiVersion: '', kind: 'Release', selector: {} }, '1');
  return [
    new RolloutFollower({ release: earlier }).see(seen, 0).phase,
    new RequestFollower('mine', earlier).see(seen).phase,
    outcomeOf(seen),
    commitsOfRelease(seen, [])[0]?.state ?? '-',
    failure === undefined ? '-' : failure.mayPass ? 'later' : 'now',
    readinessOf(seen).tone,
  ];
}

test('Each reason has its answers', () => {
  const reasons = Object.keys(READY_MEANINGS) as ReadyReason[];
  const [, ...rows] = ANSWERS.trim()
    .split('\n')
    .map((line) => line.split(/ +/));
  expect(reasons.map((reason) => [reason, ...answersTo(reason)])).toEqual(rows);
});

test.for(['Progressing', 'WaitingForWaveHealth', 'WaitingForStage'])(
  'A failed Job that is awaited with the reason %s gets the advice to run it again',
  (reason) => {
    const failedJob = { namespace: 'apps', name: 'migrate' } as JobRecord;
    expect(plainLines(remedyFor(reason, { namespace: 'apps', name: 'shop', failedJob }))).toContain(
      'kubectl -n apps delete job migrate',
    );
  },
);
