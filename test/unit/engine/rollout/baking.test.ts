import { expect, test } from 'vitest';
import type { Release } from '../../../../api/release.ts';
import type { Pod } from '../../../../engine/pods/podStatus.ts';
import { crashingPods, dueCrashCheck } from '../../../../engine/rollout/baking.ts';

const [BEGUN, END] = ['2026-01-01T00:00:00Z', '2026-01-01T00:01:00Z'];
const pod = {
  metadata: { name: 'web', creationTimestamp: BEGUN },
  status: { containerStatuses: [{ restartCount: 3, state: { waiting: { reason: 'CrashLoopBackOff' } } }] },
} as unknown as Pod;

test.each([
  ['was never applied', 'tried', [pod]],
  ['is being rolled out', 'later', []],
])('A pod from the second in which a later version came, which %s', (_, renderRef, blamed) => {
  const release = {
    spec: { healthAssessment: { deadline: '1m' }, failurePolicy: { rollback: 'OnReleaseFailure' } },
    status: {
      lastHealthy: { renderRef: 'tried', at: BEGUN },
      probation: { renderRef: 'tried', since: BEGUN, until: END, replacedAt: BEGUN },
      rollout: { renderRef, state: 'Progressing', startedAt: BEGUN },
    },
  } as Release;
  const now = Date.parse(END);
  const trial = dueCrashCheck(release, { renderRef, mayBeHealthy: () => true }, now);
  expect(trial && crashingPods([pod], trial, { isChanged: true, now })).toEqual(blamed);
});
