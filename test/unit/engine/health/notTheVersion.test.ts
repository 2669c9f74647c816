import { expect, test } from 'vitest';
import type { Release } from '../../../../api/release.ts';
import { assess } from '../../../../engine/health/assess.ts';
import { stableMsOf } from '../../../../engine/status/settling.ts';

const NOW = new Date('2027-01-01T10:00:00Z');
const ago = (seconds: number) => new Date(NOW.getTime() - seconds * 1000).toISOString();

const balancer = (age: number, finalizers: string[] = []) => ({
  ...{ apiVersion: 'v1', kind: 'Service', spec: { type: 'LoadBalancer' }, status: {} },
  metadata: { name: 'web', creationTimestamp: ago(age), finalizers },
});
const onDelete = (kind: string, status: object) => ({
  ...{ apiVersion: 'apps/v1', kind, metadata: { name: 'vault', generation: 1 } },
  spec: { replicas: 2, updateStrategy: { type: 'OnDelete' } },
  status: { observedGeneration: 1, ...status },
});
const replicas = (ready: number) => ({ replicas: 2, readyReplicas: ready, availableReplicas: ready });
const daemons = (ready: number) => ({
  ...{ desiredNumberScheduled: 2, currentNumberScheduled: 2 },
  ...{ numberReady: ready, numberAvailable: ready },
});
const autoscaler = (message: string) => ({
  ...{ apiVersion: 'autoscaling/v2', kind: 'HorizontalPodAutoscaler', metadata: { name: 'web' } },
  status: {
    conditions: [
      { type: 'AbleToScale', status: 'True' },
      {
        type: 'ScalingActive',
        status: 'False',
        reason: 'FailedGetResourceMetric',
        message,
        lastTransitionTime: ago(600),
      },
    ],
  },
});

test.each([
  ['a new LoadBalancer', balancer(3), 'Progressing', undefined],
  ['a LoadBalancer that no controller has taken', balancer(10), 'Healthy', 'NoEffect'],
  ['a LoadBalancer at which a cloud works', balancer(600, ['cloud/cleanup']), 'Progressing', undefined],
  ['a StatefulSet whose old pods work', onDelete('StatefulSet', replicas(2)), 'Progressing', 'OnDelete'],
  ['a StatefulSet with an unready pod', onDelete('StatefulSet', replicas(1)), 'Progressing', undefined],
  ['a DaemonSet whose old pods work', onDelete('DaemonSet', daemons(2)), 'Progressing', 'OnDelete'],
  ['a DaemonSet with an unready pod', onDelete('DaemonSet', daemons(1)), 'Progressing', undefined],
  ['an autoscaler without a metrics server', autoscaler('unable to fetch metrics'), 'Healthy', 'NoEffect'],
  [
    'an autoscaler whose container has no request',
    autoscaler('missing request for cpu'),
    'Degraded',
    undefined,
  ],
])('Health blames the version, or not, for %s', (_, object, state, cause) => {
  const found = assess(object, NOW);
  expect([found.state, found.cause]).toEqual([state, cause]);
});

const web = (container: object, more = {}) => ({
  ...{ apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'web' } },
  spec: { template: { spec: { containers: [container] } }, ...more },
});

test.each([
  ['no probe', web({}), undefined, 10_000],
  ['a probe', web({ readinessProbe: {} }), undefined, 0],
  ['minReadySeconds', web({}, { minReadySeconds: 5 }), undefined, 0],
  ['no probe, and a short deadline', web({}), { deadline: '9s' }, 4_000],
  ['no probe, if nothing waits', web({}), { wait: false }, 0],
  ['no probe, and stableFor', web({}), { stableFor: '0s' }, 0],
  ['a probe, and stableFor', web({ readinessProbe: {} }), { stableFor: '1m' }, 60_000],
])('How long a workload with %s has to stay healthy', (_, object, healthAssessment, ms) => {
  expect(stableMsOf({ metadata: {}, spec: { healthAssessment } } as Release, object)).toBe(ms);
});

test.each([
  [1, 'OnDelete'],
  [2, undefined],
])(
  'A child that has awaited a user in generation 1 does so for its parent, or not, in generation %i',
  (generation, cause) => {
    const conditions = [{ type: 'Ready', status: 'False', reason: 'Progressing', observedGeneration: 1 }];
    const child = {
      ...{
        apiVersion: 'core.convoy.kumodo.io/v1alpha1',
        kind: 'Release',
        metadata: { name: 'vault', generation },
      },
      status: { observedGeneration: 1, awaitsUser: true, conditions },
    };
    expect(assess(child, NOW).cause).toBe(cause);
  },
);
