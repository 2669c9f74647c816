import { describe, expect, it } from 'vitest';
import type { Release } from '../../../../api/release.ts';
import { isLastPassed, lastPassed } from '../../../../api/version.ts';
import { notStableYet } from '../../../../engine/health/assessment.ts';
import { planOf } from '../../../../engine/plan/plan.ts';
import { checkpointOf } from '../../../../engine/status/checkpoint.ts';
import { migratedStatus } from '../../../../engine/migrate/migrate.ts';
import { healthOfRender } from '../../../../engine/status/renderHealth.ts';
import { statusOf } from '../../../../engine/status/statusOf.ts';
import { activeStranded, strandOrResume, strandedLines } from '../../../../engine/status/stranded.ts';
import { judgeGate } from '../../../../engine/waves/gate.ts';

const AT = '2026-05-01T10:00:00Z';
const plan = planOf([]);
const id = (renderRef: string) => ({ renderRef, revision: renderRef });
const record = (renderRef: string) => ({ ...id(renderRef), at: AT });
const entry = (renderRef: string, number: number, more = {}) => ({
  ...id(renderRef),
  number,
  appliedAt: AT,
  ...more,
});
const releaseOf = (status: object, spec = {}) =>
  ({ metadata: { name: 'shop', namespace: 'apps' }, spec: { source: {}, ...spec }, status }) as Release;

/** The status after one reconcile that applies a render. */
function applied(status: object, renderRef: string, isHealthy: boolean, spec = {}) {
  const render = id(renderRef);
  const health = { ...healthOfRender(plan, () => undefined), renderRef };
  const progress = {
    ...{ render, applied: { render, by: 'Sync', plan } },
    ...(isHealthy ? { health, healthy: render } : { health: { ...health, reason: 'Degraded' } }),
  };
  return statusOf(releaseOf({ ...status, format: 8 }, spec), progress as never, new Date(AT));
}

const UNWAITED = { healthAssessment: { wait: false } };

describe('With healthAssessment.wait: false', () => {
  const status = applied(applied({}, 'a', true, UNWAITED), 'b', false, UNWAITED);

  it('lastHealthy is each render, but only the healthy one has passed', () => {
    expect(status.lastHealthy?.renderRef).toBe('b');
    expect(isLastPassed(releaseOf(status, UNWAITED), 'b')).toBe(false);
    expect(lastPassed(releaseOf(status, UNWAITED))?.renderRef).toBe('a');
    expect(status.conditions?.find(({ type }) => type === 'Ready')?.status).toBe('False');
  });

  it('a version passes when it becomes healthy later', () => {
    expect(isLastPassed(releaseOf(applied(status, 'b', true, UNWAITED), UNWAITED), 'b')).toBe(true);
  });

  it.each(['b', 'c'])('removing the setting with version %s makes the crashing one no way back', (next) => {
    const after = applied(status, next, false);
    expect(after.lastHealthy?.renderRef).toBe('a');
    expect(after.history?.filter(({ unproven }) => unproven !== true)).toMatchObject([id('a')]);
  });
});

const TEST = { phase: 'postSync', name: 'smoke', namespace: 'apps', state: 'Pending' };
const OF_B = { hookSync: { renderRef: 'b', startedAt: AT }, hooks: [TEST] };
const UNDECIDED = {
  ...{ format: 8, lastAttempted: record('b'), lastSuccessful: record('b'), lastHealthy: record('a') },
  ...{ history: [entry('b', 2, { unproven: true }), entry('a', 1)], ...OF_B },
};
const HALF = {
  ...UNDECIDED,
  lastSuccessful: record('a'),
  attempt: { renderRef: 'b', kind: 'Sync', waves: [] },
};
const PASSED = { ...UNDECIDED, lastHealthy: record('b'), history: [entry('b', 2)] };

describe('If another version is wanted', () => {
  it.each([
    ['is not healthy yet', UNDECIDED, {}, true],
    ['is between two waves', HALF, {}, true],
    ['is on probation', { ...PASSED, probation: { renderRef: 'b' } }, {}, true],
    ['has passed', PASSED, {}, false],
    ['has only had its dry run', { ...HALF, attempt: { renderRef: 'b', kind: 'Sync' } }, {}, false],
    ['is replaced by a pin', UNDECIDED, { pin: { renderRef: 'c' } }, false],
  ])('a version that %s goes on or not', (_, status, spec, goesOn) => {
    for (const wanted of ['c', undefined]) {
      const after = strandOrResume(releaseOf(status, spec), wanted);
      expect(activeStranded(releaseOf(after, spec)) !== undefined).toBe(goesOn);
      expect(after.stranded?.hooks ?? after.hooks).toEqual([TEST]);
    }
  });

  const stranded = { ...strandOrResume(releaseOf(UNDECIDED), 'c'), lastAttempted: record('c') };

  it.each([{}, { pin: { renderRef: 'b' } }])('it still owes its test after a return with %j', (spec) => {
    const after = strandOrResume(releaseOf(stranded, spec), 'b');
    expect(after).toMatchObject(OF_B);
    expect(after.stranded).toBeUndefined();
  });

  it('it still owes its test after a restore', () => {
    expect(JSON.parse(checkpointOf(releaseOf(stranded), stranded))).toMatchObject({ status: OF_B });
  });

  it('its hooks run again after a migration of the other version', () => {
    const ofC = {
      hookSync: { renderRef: 'c' },
      hooks: [{ phase: 'preSync', state: 'Failed', startedAt: AT }],
    };
    expect(strandOrResume(releaseOf({ ...stranded, ...ofC }), 'b')).toMatchObject(ofC);
  });

  it('Ready names the setting if its test waits for health', () => {
    const hooks = [{ ...TEST, message: 'it runs when all objects are healthy' }];
    const status = { stranded: { ...stranded.stranded, hooks, message: '0 of 1 objects healthy' } };
    expect(strandedLines(releaseOf(status)).join()).toMatch(/0 of 1.*postSyncAfter: Applied/);
  });
});

describe('A status of format 7', () => {
  const afterUpgrade = (status: object, spec = {}) => ({
    ...migratedStatus(releaseOf({ ...status, format: undefined }, spec)),
    format: 8,
  });

  it.each([
    ['NotAssessed', [true, true]],
    ['AllHealthy', [undefined, undefined]],
  ])('with the health %s has the unproven versions %j', (reason, unproven) => {
    const history = [entry('b', 2), entry('a', 1)];
    const status = afterUpgrade({ ...PASSED, history, conditions: [{ type: 'Healthy', reason }] });
    expect(status.history?.map((one) => one.unproven)).toEqual(unproven);
  });

  it.each(['Source', 'Render'])('leaves a version between two waves after a failure at %s', (stage) => {
    const status = afterUpgrade({ ...HALF, lastAttempted: { ...record('b'), failure: { stage } } });
    for (const wanted of ['c', undefined])
      expect(activeStranded(releaseOf(strandOrResume(releaseOf(status), wanted)))).toBeUndefined();
    expect(strandOrResume(releaseOf(status), 'b')).toMatchObject({ attempt: HALF.attempt, ...OF_B });
  });

  it.each([
    ['Progressing', undefined, false],
    ['RollingBack', undefined, false],
    ['Progressing', 'RollBack', true],
    ['Failed', 'RollBack', false],
  ])('with a stranded version that is %s and the policy %s goes on: %s', (state, stranded, goesOn) => {
    const spec = { failurePolicy: { rollback: 'OnReleaseFailure', stranded } };
    const status = afterUpgrade({ ...UNDECIDED, stranded: { ...id('b'), state, since: AT } }, spec);
    expect(activeStranded(releaseOf(status, spec))?.hooks).toEqual(goesOn ? [TEST] : undefined);
  });

  it('rolls nothing back for a test that had failed without ending the rollout', () => {
    const status = { ...UNDECIDED, hooks: [{ ...TEST, state: 'Failed' }], rollout: { state: 'Progressing' } };
    expect(afterUpgrade(status, { failurePolicy: {} }).hookSync?.isAdvisory).toBe(true);
    expect(migratedStatus(releaseOf(status)).hookSync?.isAdvisory).toBeUndefined();
  });
});

it.each([
  [notStableYet(30_000, 5_000), 'hold'],
  [{ state: 'Progressing', message: '0 of 1 ready' }, 'failed'],
])('After its limit, a gate before %j is: %s', (health, gate) => {
  const previous = { number: 0, startedAt: 0, objects: [{ key: {}, health: { ...health, since: 0 } }] };
  expect(judgeGate({ limitMs: 20_000 }, previous as never, { wasOpen: false, now: 25_000 }).gate).toBe(gate);
});
