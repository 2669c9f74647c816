import { describe, expect, test } from 'vitest';
import { asksForTarget, beginApply, decideRollout } from '../../../../engine/rollout/decide.ts';
import type { DecisionInput } from '../../../../engine/rollout/rollout.ts';
import {
  ALL_HEALTHY,
  DEADLINE,
  DEGRADED,
  healthOf,
  NOW,
  rolloutOf,
  situationOf,
  summary,
  V1,
  V2,
  V3,
} from './support.ts';

type Row = readonly [what: string, changes: Partial<DecisionInput>, outcome: string];

const early = { now: NOW - 1 };
const none = { none: 'no render of this Release has been healthy before' };
const rolledBack = { before: rolloutOf('RolledBack') };
const failed = { before: rolloutOf('Failed') };
const succeeded = { before: rolloutOf('Succeeded') };

const rows = (table: readonly Row[]): void => {
  test.each(table)('%s', (_, changes, outcome) => {
    expect(summary(decideRollout(situationOf(changes)))).toBe(outcome);
  });
};

describe('A rollout starts', () => {
  rows([
    ['for the first render', { before: undefined, lastHealthy: undefined }, 'Progressing, render'],
    ['for a new render', { renderRef: V3 }, 'Progressing, render'],
    ['for a new render after a rollback', { ...rolledBack, renderRef: V3 }, 'Progressing, render'],
    ['for a new render after a failure', { ...failed, renderRef: V3 }, 'Progressing, render'],
    ['for a new render after a success', { ...succeeded, renderRef: V3 }, 'Progressing, render'],
    ['for a forced sync of the same render', { ...succeeded, isForced: true }, 'Progressing, render'],
    ['for a forced sync after a rollback', { ...rolledBack, isForced: true }, 'Progressing, render'],
    ['for a forced sync after a failure', { ...failed, isForced: true }, 'Progressing, render'],
    ['only with a failurePolicy', { rollback: undefined, before: undefined }, 'none, render'],
  ]);

  test('with the current time', () => {
    const { rollout } = decideRollout(situationOf({ renderRef: V3 }));
    expect(rollout).toEqual({
      state: 'Progressing',
      renderRef: V3,
      startedAt: NOW,
      message: 'waiting for all objects to become healthy, within 5m0s',
    });
  });

  test('again when its first object is applied', () => {
    const waited = rolloutOf('Progressing', { startedAt: NOW - 10 * DEADLINE });
    expect(beginApply(waited, { deadlineMs: DEADLINE, now: NOW }).startedAt).toBe(NOW);
  });

  test('only once if it has already ended', () => {
    for (const state of ['Succeeded', 'Failed', 'RolledBack'] as const)
      expect(beginApply(rolloutOf(state), { deadlineMs: DEADLINE, now: NOW })).toEqual(rolloutOf(state));
  });

  test('only once for the same render', () => {
    const before = rolloutOf('Progressing');
    expect(decideRollout(situationOf({ before, ...early })).rollout).toEqual(before);
  });
});

describe('A running rollout', () => {
  rows([
    ['succeeds if every object is Healthy', { health: ALL_HEALTHY, ...early }, 'Succeeded, render'],
    ['can succeed after its deadline', { health: ALL_HEALTHY }, 'Succeeded, render'],
    [
      'succeeds if there are no objects',
      { health: healthOf(V2, { missing: 0 }), ...early },
      'Succeeded, render',
    ],
    [
      'continues while an object is not assessed',
      { health: healthOf(V2, { healthy: 3 }) },
      'Progressing, render',
    ],
    ['continues before its deadline', { health: DEGRADED, ...early }, 'Progressing, render'],
    ['fails at its deadline', { health: DEGRADED }, 'RolledBack, lastHealthy'],
    [
      'fails if an object is still Progressing at the deadline',
      { health: healthOf(V2, { progressing: 1 }) },
      'RolledBack, lastHealthy',
    ],
    [
      'does not fail because of Unknown objects',
      { health: healthOf(V2, { healthy: 3, unknown: 1 }) },
      'Progressing, render',
    ],
    [
      'does not fail because of objects that are not applied',
      { health: healthOf(V2, { missing: 4 }) },
      'Progressing, render',
    ],
    ['does not fail without a deadline', { health: DEGRADED, deadlineMs: undefined }, 'Progressing, render'],
    ['does not fail while nothing is assessed', {}, 'Progressing, render'],
    [
      'does not fail because of another render',
      { health: healthOf(V1, { degraded: 4 }) },
      'Progressing, render',
    ],
    [
      'does not succeed because of another render',
      { health: healthOf(V1, { healthy: 4 }) },
      'Progressing, render',
    ],
    ['does not succeed after a certain time', { now: NOW + 100 * DEADLINE }, 'Progressing, render'],
  ]);
});

describe('The policy decides about a failed rollout:', () => {
  const wave = { waveFailure: 'wave 0 did not become healthy within 30s', health: DEGRADED, ...early };
  rows([
    ['Never, at the deadline', { rollback: 'Never', health: DEGRADED }, 'Failed, render'],
    ['Never, after a failed wave', { rollback: 'Never', ...wave }, 'Failed, render'],
    ['OnReleaseFailure, at the deadline', { health: DEGRADED }, 'RolledBack, lastHealthy'],
    ['OnReleaseFailure, after a failed wave', wave, 'Failed, render'],
    ['OnReleaseFailure, when a wave fails at the deadline', { ...wave, now: NOW }, 'RolledBack, lastHealthy'],
    [
      'OnReleaseFailure, at the deadline after an earlier failed wave',
      { ...failed, health: DEGRADED },
      'RolledBack, lastHealthy',
    ],
    [
      'OnReleaseFailure, before the deadline after a failed wave',
      { ...failed, health: DEGRADED, ...early },
      'Failed, render',
    ],
    [
      'OnWaveFailure, at the deadline',
      { rollback: 'OnWaveFailure', health: DEGRADED },
      'RolledBack, lastHealthy',
    ],
    ['OnWaveFailure, after a failed wave', { rollback: 'OnWaveFailure', ...wave }, 'RolledBack, lastHealthy'],
    [
      'OnWaveFailure, after a failed wave without an earlier healthy render',
      { rollback: 'OnWaveFailure', ...wave, target: none },
      'Failed, render',
    ],
    [
      'OnWaveFailure, after a wave fails in a rollout that had succeeded',
      { rollback: 'OnWaveFailure', ...succeeded, ...wave },
      'RolledBack, lastHealthy',
    ],
    [
      'OnReleaseFailure, after a wave fails in a rollout that had succeeded',
      { ...succeeded, ...wave },
      'Failed, render',
    ],
    ['no policy, after a failed wave', { rollback: undefined, before: undefined, ...wave }, 'none, render'],
    [
      'OnReleaseFailure, at the deadline without an earlier healthy render',
      { health: DEGRADED, target: none },
      'Failed, render',
    ],
    [
      'OnReleaseFailure, after a failure without an earlier healthy render',
      { ...failed, health: DEGRADED, target: none },
      'Failed, render',
    ],
    [
      'Never, at the deadline after a failure',
      { rollback: 'Never', ...failed, health: DEGRADED },
      'Failed, render',
    ],
  ]);
});

describe('A finished rollout', () => {
  rows([
    [
      'changes from Failed to Succeeded if all objects become healthy',
      { ...failed, health: ALL_HEALTHY },
      'Succeeded, render',
    ],
    [
      'remains Failed if only another render is healthy',
      { ...failed, rollback: 'Never', health: healthOf(V1, { healthy: 4 }) },
      'Failed, render',
    ],
    [
      'remains Succeeded if objects become unhealthy',
      { ...succeeded, health: DEGRADED },
      'Succeeded, render',
    ],
    ['remains RolledBack', rolledBack, 'RolledBack, lastHealthy'],
    [
      'remains RolledBack if all objects are healthy',
      { ...rolledBack, health: ALL_HEALTHY },
      'RolledBack, lastHealthy',
    ],
    [
      'remains RolledBack if objects become unhealthy',
      { ...rolledBack, health: DEGRADED },
      'RolledBack, lastHealthy',
    ],
    [
      'remains RolledBack if the policy changes to Never',
      { ...rolledBack, rollback: 'Never' },
      'RolledBack, lastHealthy',
    ],
    [
      'remains RolledBack if a wave fails',
      { ...rolledBack, rollback: 'OnWaveFailure', waveFailure: 'wave 0' },
      'RolledBack, lastHealthy',
    ],
    [
      'remains RolledBack after a sync request that is not forced',
      { ...rolledBack, isAuthorised: true },
      'RolledBack, lastHealthy',
    ],
    ['is removed together with the policy', { ...rolledBack, rollback: undefined }, 'none, render'],
  ]);

  test('keeps the message of its first failure', () => {
    const before = rolloutOf('Failed', { message: 'a wave failed' });
    const waveFailure = 'wave 0 did not become healthy within 30s';
    const again = situationOf({ before, waveFailure, health: DEGRADED, target: none });
    expect(decideRollout(again).rollout).toEqual(before);
  });
});

describe('In manual mode,', () => {
  const mode = { mode: 'Manual' } as const;
  rows([
    ['a new render starts a rollout, but is not applied', { ...mode, renderRef: V3 }, 'Progressing, nothing'],
    [
      'a new render is applied after a sync request',
      { ...mode, renderRef: V3, isAuthorised: true },
      'Progressing, render',
    ],
    [
      'a failed render is rolled back without a sync request',
      { ...mode, health: DEGRADED },
      'RolledBack, lastHealthy',
    ],
    [
      'a rolled back Release is kept applied without a sync request',
      { ...mode, ...rolledBack },
      'RolledBack, lastHealthy',
    ],
    ['a rollout can succeed without a sync request', { ...mode, health: ALL_HEALTHY }, 'Succeeded, nothing'],
    [
      'a render is not applied without a policy either',
      { ...mode, rollback: undefined, before: undefined },
      'none, nothing',
    ],
    ['a pinned render is applied without a sync request', { ...mode, isPinned: true }, 'Progressing, render'],
  ]);
});

describe('With a pin,', () => {
  const pinned = { isPinned: true, renderRef: V1 } as const;
  const waveFailure = 'wave 0 did not become healthy within 30s';
  rows([
    [
      'the deadline has no effect',
      { ...pinned, health: healthOf(V1, { degraded: 4 }) },
      'Progressing, render',
    ],
    [
      'the deadline has no effect even if the current render is pinned',
      { isPinned: true, health: DEGRADED },
      'Progressing, render',
    ],
    ['a rollout does not succeed', { isPinned: true, health: ALL_HEALTHY }, 'Progressing, render'],
    ['no rollout starts', { ...pinned, before: undefined }, 'none, render'],
    ['no rollout starts for a forced sync', { ...pinned, ...succeeded, isForced: true }, 'Succeeded, render'],
    ['the pinned render replaces the rolled back one', { ...pinned, ...rolledBack }, 'RolledBack, render'],
    [
      'a failed wave does not cause a rollback',
      { ...pinned, rollback: 'OnWaveFailure', waveFailure },
      'Failed, render',
    ],
    ['a wave can fail after a rollback', { ...pinned, ...rolledBack, waveFailure }, 'Failed, render'],
    [
      'a wave can fail without an earlier rollout',
      { ...pinned, before: undefined, waveFailure },
      'Failed, render',
    ],
    [
      'a failed wave has no effect on the rollout without a policy',
      { ...pinned, rollback: undefined, before: undefined, waveFailure },
      'none, render',
    ],
    [
      'a new rollout starts after the pin is removed',
      { ...succeeded, wasPinned: true },
      'Progressing, render',
    ],
    [
      'a new rollout starts after the pin is removed, even after a rollback',
      { ...rolledBack, wasPinned: true },
      'Progressing, render',
    ],
  ]);

  test('a failed wave is reported for the pinned render', () => {
    const { rollout } = decideRollout(situationOf({ ...pinned, ...rolledBack, waveFailure }));
    expect(rollout).toMatchObject({ renderRef: V1, startedAt: NOW });
    expect(rollout?.message).toBe(
      `a wave failed; not rolled back, because the Release is pinned\n${waveFailure}`,
    );
  });
});

describe('The message of a rollout', () => {
  const messageOf = (changes: Partial<DecisionInput>): string | undefined =>
    decideRollout(situationOf({ health: DEGRADED, ...changes })).rollout?.message;
  const unhealthy = 'apps/Deployment web in shop (Degraded: it crashes)';

  test('after a rollback contains the deadline, the restored render and the unhealthy objects', () => {
    expect(messageOf({})).toBe(
      `release did not become healthy within 5m0s; rolled back to ${V1}\n${unhealthy}`,
    );
  });

  test('after a failure explains why there was no rollback', () => {
    const start = 'release did not become healthy within 5m0s; not rolled back';
    expect(messageOf({ rollback: 'Never' })).toBe(
      `${start}, because spec.failurePolicy.rollback is Never\n${unhealthy}`,
    );
    expect(messageOf({ target: none })).toBe(`${start}: ${none.none}\n${unhealthy}`);
  });

  test('after a failed wave announces a possible rollback', () => {
    expect(messageOf({ ...early, waveFailure: 'wave 0 is late' })).toBe(
      'a wave failed; it will be rolled back if it is not healthy by its deadline\nwave 0 is late',
    );
  });

  test('after a success says so', () => {
    expect(messageOf({ health: ALL_HEALTHY })).toBe('all objects became healthy');
  });
});

describe('The next decision about a rollout is due', () => {
  const lookIn = (changes: Partial<DecisionInput>): number | undefined => {
    const { now, ...others } = situationOf(changes);
    const { requeueAt } = decideRollout({ now, ...others });
    return requeueAt === undefined ? undefined : requeueAt - now;
  };

  test.each<readonly [string, Partial<DecisionInput>, number | undefined]>([
    ['after 10 s for a new render', { renderRef: V3 }, 10_000],
    ['at the deadline', { now: NOW - 4000, health: DEGRADED }, 4000],
    ['after 10 s if the deadline has passed', { now: NOW + 1000 }, 10_000],
    ['after 10 s without a deadline', { deadlineMs: undefined }, 10_000],
    ['at the deadline after a failed wave', { ...failed, now: NOW - 40_000, health: DEGRADED }, 40_000],
    [
      'on the next event after a failed wave without rollback',
      { ...failed, rollback: 'Never', ...early },
      undefined,
    ],
    ['on the next event after a failure', { ...failed, health: DEGRADED, target: none }, undefined],
    ['on the next event after a success', succeeded, undefined],
    ['on the next event after a rollback', rolledBack, undefined],
    ['on the next event with a pin', { isPinned: true }, undefined],
  ])('%s', (_, changes, ms) => {
    expect(lookIn(changes)).toBe(ms);
  });
});

describe('The render store is queried for the last healthy render', () => {
  test.each<readonly [string, Partial<DecisionInput>, boolean]>([
    ['if the deadline has passed', { health: DEGRADED }, true],
    ['if a failed wave causes a rollback', { rollback: 'OnWaveFailure', waveFailure: 'x', ...early }, true],
    ['if a wave fails after the deadline', { waveFailure: 'x', health: DEGRADED }, true],
    ['but not if a wave fails before the deadline', { waveFailure: 'x', health: DEGRADED, ...early }, false],
    ['but not before the deadline', { health: DEGRADED, ...early }, false],
    ['but not if the policy is Never', { rollback: 'Never', health: DEGRADED }, false],
    ['but not without a policy', { rollback: undefined, health: DEGRADED }, false],
    ['but not with a pin', { isPinned: true, rollback: 'OnWaveFailure', waveFailure: 'x' }, false],
    ['but not for a new render', { renderRef: V3, health: healthOf(V3, { degraded: 4 }) }, false],
    ['but not after a rollback', { ...rolledBack, health: DEGRADED }, false],
    ['but not if all objects are healthy', { health: ALL_HEALTHY }, false],
  ])('%s', (_, changes, asks) => {
    expect(asksForTarget(situationOf(changes))).toBe(asks);
  });
});
