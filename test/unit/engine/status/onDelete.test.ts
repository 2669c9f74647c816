import { expect, test } from 'vitest';
import { TimedHealth } from '../../../../controller/observer/timedHealth.ts';
import { planOf } from '../../../../engine/plan/plan.ts';
import { decideRollout } from '../../../../engine/rollout/decide.ts';
import { healthOfRender } from '../../../../engine/status/renderHealth.ts';
import { judgeGate } from '../../../../engine/waves/gate.ts';
import { NOW, rolloutOf, situationOf } from '../rollout/support.ts';

const WEEK = 7 * 86_400_000;
const WAITS = { state: 'Progressing', message: '', since: 0, cause: 'OnDelete' } as const;
const STARTS = { state: 'Progressing', message: '', since: 0 } as const;
const WELL = { state: 'Healthy', message: '', since: 0 } as const;
const plan = planOf(
  ['vault', 'other'].map((name) => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, namespace: 'apps' },
  })),
);
const healthOf = (vault: object, other?: object) =>
  healthOfRender(plan, ({ name }) => (name === 'vault' ? vault : other) as never);

test.each([
  ['is healthy', WELL, true],
  ['is not ready', STARTS, undefined],
  ['is behind a gate', undefined, undefined],
])(
  'A version with old OnDelete pods only awaits a user, or not, if another object %s',
  (_, other, awaits) => {
    expect(healthOf(WAITS, other).awaitsUser).toBe(awaits);
  },
);

test.each([
  ['is healthy', WELL],
  ['is behind a gate', undefined],
])('A pod that is replaced after a week has the rest of the deadline, if the other object %s', (_, other) => {
  const begun = { ...rolloutOf('Progressing'), startedAt: NOW };
  const after = (before: typeof begun | undefined, vault: object, now: number) => {
    const health = { ...healthOf(vault, other), renderRef: begun.renderRef };
    return decideRollout(situationOf({ before, health, now })).rollout;
  };
  const replaced = after(after(begun, WAITS, NOW), STARTS, NOW + WEEK);
  expect(replaced?.state).toBe('Progressing');
  expect(after(replaced, STARTS, NOW + 2 * WEEK)?.state).toBe('RolledBack');
});

test('It also has the whole timeout of a gate', () => {
  const timed = new TimedHealth(undefined);
  const gateAt = (now: number) => {
    const objects = [{ key: { group: '', kind: 'Pod', namespace: '', name: '' }, health: timed.current }];
    return judgeGate({ limitMs: 30_000 }, { number: 0, startedAt: 0, objects }, { wasOpen: false, now }).gate;
  };
  timed.set(WAITS, 0);
  expect(gateAt(WEEK)).toBe('hold');
  timed.set(STARTS, WEEK);
  expect([gateAt(WEEK + 29_000), gateAt(WEEK + 30_000)]).toEqual(['hold', 'failed']);
});
