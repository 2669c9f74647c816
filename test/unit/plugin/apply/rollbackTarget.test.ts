import { expect, test } from 'vitest';
import { ROLLBACK_PIN } from '../../../../api/annotations.ts';
import type { Release } from '../../../../api/release.ts';
import { rollbackTargetOf } from '../../../../plugin/apply/rollbackTarget.ts';
import { versionName } from '../../../../plugin/apply/versionName.ts';
import { migratedStatus } from '../../../../engine/migrate/migrate.ts';

const at = (minute: number) => `2026-01-01T00:0${minute}:00Z`;
const record = (renderRef: string, minute = 1) => ({ renderRef, revision: '', at: at(minute) });

/** @param renders oldest first; one that ends in `?` was never healthy */
function releaseWith(
  renders: string[],
  status: object,
  pin?: { renderRef: string; number: number },
): Release {
  const history = renders.map((name, index) => ({
    ...{ renderRef: name.replace('?', ''), revision: '', number: index + 1, appliedAt: at(index + 1) },
    ...(name.endsWith('?') && { unproven: true }),
  }));
  const taken = pin && { renderRef: pin.renderRef, history: pin.number };
  return {
    metadata: { name: 'shop', namespace: 'apps', annotations: pin && { [ROLLBACK_PIN]: String(pin.number) } },
    spec: { healthAssessment: {}, pin: pin && { renderRef: pin.renderRef } },
    status: { history: history.toReversed(), pin: taken, ...status },
  } as unknown as Release;
}

const A = { lastHealthy: record('a') };
const REJECTED = { lastAttempted: { renderRef: 'x', failure: { stage: 'DryRun' } } };
const health = (status: string) => ({ conditions: [{ type: 'Healthy', status, reason: 'Progressing' }] });

const ofEarlierFormat = (stored: Release): Release => ({
  ...stored,
  status: migratedStatus({ ...stored, spec: { ...stored.spec, source: {} } }),
});

test.each<[string, Release, object]>([
  ['skips versions that crash', releaseWith(['a', 'b?', 'c?'], A), { to: { number: 1 } }],
  [
    'skips them behind a healthy one',
    releaseWith(['a', 'b?', 'c'], { lastHealthy: record('c') }),
    { to: { number: 1 } },
  ],
  [
    'skips them in a history of format 6',
    ofEarlierFormat(releaseWith(['a', 'b', 'c'], A)),
    { to: { number: 1 } },
  ],
  [
    'leaves a crashing version whose fix was rejected',
    releaseWith(['a', 'b?'], { ...A, ...REJECTED }),
    { to: { number: 1 } },
  ],
  [
    'does so in format 6 too',
    ofEarlierFormat(releaseWith(['a', 'b'], { ...A, ...REJECTED })),
    { to: { number: 1 } },
  ],
  [
    'leaves a healthy version alone',
    releaseWith(['a'], { ...A, ...REJECTED, ...health('True') }),
    { stays: 1 },
  ],
  [
    'finds a healthy version that the history has lost',
    releaseWith(['b?', 'c?'], { lastHealthy: record('a', 0) }),
    { to: { digest: 'a' } },
  ],
  [
    'continues an earlier rollback',
    releaseWith(['a', 'b'], { lastHealthy: record('b') }, { renderRef: 'a', number: 1 }),
    { to: { number: 1 }, isContinued: true },
  ],
  [
    'does not continue one to a version that was never healthy',
    releaseWith(['a', 'b?', 'c?', 'b?'], A, { renderRef: 'b', number: 2 }),
    { to: { number: 1 } },
  ],
])('Without --to, a rollback %s', (_, release, target) => {
  expect(rollbackTargetOf(release)).toEqual(target);
});

test('Without healthAssessment, a rollback does not trust lastHealthy', () => {
  const release = releaseWith(['a', 'b?', 'c?'], { lastHealthy: record('c'), ...REJECTED });
  expect(rollbackTargetOf({ ...release, spec: { source: {} } })).toEqual({ to: { number: 1 } });
});

test('A rollback chooses no version whose health an earlier release has never assessed', () => {
  const conditions = [{ type: 'Healthy', status: 'True', reason: 'NotAssessed' }];
  const release = releaseWith(['a', 'b'], { lastHealthy: record('b'), conditions });
  expect(() => rollbackTargetOf(ofEarlierFormat({ ...release, spec: { source: {} } }))).toThrow(
    'has no healthy version before',
  );
});

test.each([
  [releaseWith(['a?', 'b?'], {}), 'has no healthy version before the present one'],
  [
    releaseWith(['a', 'b'], { lastHealthy: record('b'), ...REJECTED, ...health('False') }),
    'runs version 2, which is not healthy now',
  ],
])('Without --to, a rollback fails instead of guessing: %#', (release, message) => {
  expect(() => rollbackTargetOf(release)).toThrow(message);
});

test('A pinned version keeps the number that was chosen', () => {
  const renders = ['a', 'b', 'a'];
  expect(versionName(releaseWith(renders, A, { renderRef: 'a', number: 1 }), 'a')).toBe('version 1');
  expect(versionName(releaseWith(renders, A), 'a')).toBe('version 3');
});
