import { expect, test } from 'vitest';
import type { Release } from '../../../../api/release.ts';
import { planOf } from '../../../../engine/plan/plan.ts';
import { settledHealth } from '../../../../engine/status/settling.ts';

const plan = planOf([
  { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'settings', namespace: 'apps' } },
]);
const timeOf = (seconds: number) => new Date(seconds * 1000).toISOString();

test.each([
  { appliedAt: 10, now: 39, lastHealthy: 'old', reason: 'Progressing' },
  { appliedAt: 10, now: 40, lastHealthy: 'old', reason: 'AllHealthy' },
  { appliedAt: 10, now: 11, lastHealthy: 'new', reason: 'AllHealthy' },
  { appliedAt: 50, now: 60, lastHealthy: 'old', reason: 'Progressing' },
])('With stableFor 30s and a deadline of 60s: %j', ({ appliedAt, now, lastHealthy, reason }) => {
  const release = {
    spec: { healthAssessment: { stableFor: '30s', deadline: '60s' }, failurePolicy: {} },
    status: {
      lastHealthy: { renderRef: lastHealthy },
      lastSuccessful: { renderRef: 'new', at: timeOf(appliedAt) },
      rollout: { renderRef: 'new', startedAt: timeOf(0) },
    },
  } as Release;
  const healthy = () => ({ state: 'Healthy', message: '', since: 0 }) as const;
  expect(settledHealth(release, { plan, renderRef: 'new' }, healthy, now * 1000).reason).toBe(reason);
});
