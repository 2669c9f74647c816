import { expect, test } from 'vitest';
import type { Release } from '../../../../api/release.ts';
import { usesRuleSets } from '../../../../engine/health/shipped.ts';
import { decideRollout } from '../../../../engine/rollout/decide.ts';
import { rollbackTarget } from '../../../../engine/rollout/rollout.ts';
import { DEGRADED, rolloutOf, situationOf, V1, V2 } from '../rollout/support.ts';
import { migratedStatus } from '../../../../engine/migrate/migrate.ts';

const statusOf = (state: string, lastHealthy: string | undefined, more = {}): object => ({
  rollout: { state, renderRef: V2, ...more },
  ...(lastHealthy !== undefined && { lastHealthy: { renderRef: lastHealthy } }),
});

test.each([
  ['without healthAssessment', undefined, {}, true],
  ['without a rollout', {}, {}, true],
  ['whose rollout was begun with them', {}, statusOf('Progressing', V1, { hasDefaultRules: true }), true],
  ['whose older rollout has succeeded', {}, statusOf('Succeeded', V2), true],
  ['whose older rollout was rolled back', {}, statusOf('RolledBack', V1), true],
  ['whose older rollout is its first', {}, statusOf('Progressing', undefined), true],
  ['whose older rollout still runs', {}, statusOf('Progressing', V1), false],
  ['whose older rollout has succeeded beside an emergency edit', {}, statusOf('Succeeded', V1), false],
  [
    'whose older rollout runs with a selector',
    { globalRuleSetSelector: {} },
    statusOf('Progressing', V1),
    true,
  ],
])('whether a Release %s uses rule sets', (_, healthAssessment, status, uses) => {
  const stored = { spec: { source: {}, healthAssessment }, status } as Release;
  expect(usesRuleSets({ ...stored, status: migratedStatus(stored) })).toBe(uses);
});

test.each([
  ['OnReleaseFailure', undefined],
  ['OnReleaseFailure', 'a gate has timed out'],
  ['OnWaveFailure', undefined],
  ['OnWaveFailure', 'a gate has timed out'],
] as const)(
  'a rollout that has succeeded is not rolled back if a rule finds an object Degraded: %s, %s',
  (rollback, waveFailure) => {
    const situation = situationOf({
      ...{ rollback, waveFailure, health: DEGRADED, before: rolloutOf('Succeeded') },
      ...{ lastHealthy: V2, target: rollbackTarget(V2, V2) },
    });
    const first = decideRollout(situation);
    const second = decideRollout({ ...situation, before: first.rollout });
    expect([first.apply.what, second.apply.what]).toEqual(['render', 'render']);
  },
);
