import { expect, test } from 'vitest';
import { hasVersionPassed } from '../../../../api/version.ts';
import {
  goodVersionBefore,
  goodVersionBehindFailure,
  versionsOf,
} from '../../../../engine/rollout/versions.ts';

const [good, bad] = ['good', 'bad'].map((name) => ({ renderRef: name, revision: name }));
const minute = (number: number) => `2026-01-01T00:0${number}:00Z`;
const rolledBack = {
  history: [
    { ...bad, number: 2, appliedAt: minute(2) },
    { ...good, number: 1, appliedAt: minute(1) },
  ],
  unfinished: [
    {
      ...bad,
      outcome: 'RolledBack',
      message: 'late',
      startedAt: minute(2),
      after: 2,
      next: { ...good, at: minute(3) },
    },
  ],
};
const running = (lastSuccessful: object) => ({ status: { ...rolledBack, lastSuccessful } }) as never;
const listOf = (lastSuccessful: object) => versionsOf(running(lastSuccessful));

test('A version that was rolled back and is tried again is the newest, and the way back is the one before', () => {
  const versions = listOf({ ...bad, at: minute(4) });
  expect(versions.map(({ number, outcome }) => `${number} ${outcome}`)).toEqual([
    '2 Restored',
    '1 Restored',
    '2 RolledBack',
    '1 Applied',
  ]);
  expect(goodVersionBefore(running({ ...bad, at: minute(4) }), 0)?.number).toBe(1);
});

test('Until then, the restored version is the newest', () => {
  expect(listOf({ ...good, at: minute(3) })[0]).toMatchObject({ number: 1, outcome: 'Restored' });
});

const two = {
  history: [
    { renderRef: 'two', number: 2, appliedAt: minute(2) },
    { ...good, number: 1, appliedAt: minute(1) },
  ],
};
const failure = { stage: 'PreSync', message: 'the hook has failed' };

const rejected = { ...two, lastAttempted: { renderRef: 'three', failure } };

test.each([
  ['runs', { ...two, lastAttempted: { renderRef: 'two' } }, undefined],
  ['runs while its source fails', { ...two, lastAttempted: { renderRef: 'two', failure } }, undefined],
  ['only waits', { ...two, lastAttempted: { renderRef: 'three' } }, undefined],
  ['has failed before its first object', rejected, 2],
  [
    'has failed half-way',
    { ...rejected, attempt: { kind: 'Sync', renderRef: 'three', waves: [] } },
    undefined,
  ],
  [
    'has failed over a degraded one',
    { ...rejected, conditions: [{ type: 'Healthy', reason: 'Degraded' }] },
    undefined,
  ],
  ['was taken back', { ...rolledBack, lastAttempted: bad, rollout: { state: 'RolledBack' } }, 1],
])('If the last version %s, a rollback leaves only a good one alone', (_, status, number) => {
  expect(goodVersionBehindFailure({ spec: {}, status } as never)).toBe(number);
});

test('A version that has never passed is no way back, even if it was restored before it failed', () => {
  const failed = { outcome: 'Failed', message: 'not healthy', after: 1 };
  const status = {
    history: [{ ...bad, number: 1, appliedAt: minute(1), unproven: true }],
    unfinished: [
      { ...bad, ...failed, startedAt: minute(3) },
      { renderRef: 'other', ...failed, startedAt: minute(2), next: { ...bad, at: minute(3) } },
    ],
  };
  expect(hasVersionPassed({ spec: {}, status } as never, 'bad')).toBe(false);
});
