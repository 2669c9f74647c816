import { expect, test } from 'vitest';
import { type Condition, type Release, type ReleaseStatus } from '../../../../api/release.ts';
import { RolloutFollower, type Written } from '../../../../client/follow/rolloutFollower.ts';
import { before, condition, digest, release } from '../release.ts';

const spec: Release['spec'] = {
  source: { inline: 'x' },
  healthAssessment: { deadline: '1m' },
  failurePolicy: { rollback: 'OnWaveFailure' },
};
const ready = (reason: Condition['reason'], is: 'True' | 'False' = 'False') => ({
  conditions: [condition('Ready', is, reason)],
});
const rollout = (state: string, more = {}) => ({
  rollout: { state, message: '', ...more, renderRef: digest('b'), startedAt: before(5) },
});
const earlier = { lastHealthy: { renderRef: digest('a'), revision: '', at: before(99) } };
const begun = { attempt: { renderRef: digest('b'), kind: 'Sync', startedAt: before(5), waves: [] } };

function verdictOn(seen: Release, written: Written, afterMs: number) {
  const follower = new RolloutFollower(written);
  follower.see(seen, 0);
  return follower.see(seen, afterMs);
}

test.for<[string, object, string, number?]>([
  ['is ready', { ...ready('Applied', 'True'), ...rollout('Succeeded') }, 'done'],
  [
    'has a ready status of the generation before',
    { ...ready('Applied', 'True'), observedGeneration: 0 },
    'queued',
  ],
  [
    'is ready, with a rollout that is not decided',
    { ...ready('Applied', 'True'), ...rollout('Progressing') },
    'running',
  ],
  ['fails its dry run', { ...ready('DryRunFailed'), ...rollout('Progressing'), ...earlier }, 'failed'],
  [
    'fails half way, and can go back',
    { ...ready('ApplyFailed'), ...rollout('Progressing'), ...earlier, ...begun },
    'running',
  ],
  [
    'fails half way in its first version',
    { ...ready('ApplyFailed'), ...rollout('Progressing'), ...begun },
    'failed',
  ],
  [
    'goes back at its deadline',
    { ...ready('RolloutFailed'), ...rollout('Failed', { isRollbackAhead: true }), ...earlier },
    'running',
  ],
  ['has missed its deadline', { ...ready('Progressing'), ...rollout('Failed') }, 'failed'],
  ['is going back', { ...ready('Progressing'), ...rollout('RolledBack') }, 'running'],
  [
    'has gone back to a version that stays unhealthy',
    { ...ready('Degraded'), ...rollout('RolledBack') },
    'failed',
    61_000,
  ],
  ['has gone back', { ...ready('RolledBack'), ...rollout('RolledBack') }, 'failed'],
  ['still runs a hook for its failure', { ...ready('HookFailed'), hooks: [{ state: 'Running' }] }, 'running'],
])('A Release that %s', ([, status, phase, rolledBackMs = 0]) => {
  const written = { release: release(undefined, { spec }) };
  expect(verdictOn(release(status as ReleaseStatus, { spec }), written, rolledBackMs).phase).toBe(phase);
});

test('A ready Release is no success for a command whose change was replaced, or whose request waits', () => {
  const done = release(ready('Applied', 'True'));
  const changed = { ...done, metadata: { ...done.metadata, generation: 2 } };
  expect(verdictOn(changed, { release: done }, 0).phase).toBe('failed');
  expect(verdictOn(done, { release: done, request: 'r' }, 0).phase).toBe('queued');
});
