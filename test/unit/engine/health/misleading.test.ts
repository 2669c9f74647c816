// Statuses that look better or worse than their objects are.
import { describe, expect, it } from 'vitest';
import { assess } from '../../../../engine/health/assess.ts';
import { ago, condition, decides, NOW, object, type Parts } from './support.ts';

const conditions = [condition('Ready', 'True')];

describe('A custom resource', () => {
  const counted = (status: object) => ({ spec: { replicas: 1 }, status: { updatedReplicas: 1, ...status } });
  decides('example.com/v1', 'Widget', [
    [
      'no pod is ready, so that count is omitted',
      counted({ replicas: 1, unavailableReplicas: 1 }),
      'Progressing',
      'unavailableReplicas is 1',
    ],
    [
      'only the old pod is ready',
      counted({ replicas: 2, readyReplicas: 1, unavailableReplicas: 1 }),
      'Progressing',
      'unavailableReplicas is 1',
    ],
    [
      'no pod is unavailable',
      counted({ readyReplicas: 1, unavailableReplicas: 0, maxUnavailable: 1 }),
      'Healthy',
      '1 of 1',
    ],
    [
      'its provider mirrors a setting',
      { status: { conditions, atProvider: { dropInvalidHeaderFields: true } } },
      'Healthy',
      'Ready',
    ],
    [
      'it repeats a flag of its spec',
      { spec: { rollback: true }, status: { conditions, rollback: true } },
      'Healthy',
      'Ready',
    ],
    [
      'it says what to do at a failure',
      { status: { conditions, plan: { retryOnFailure: true, ignoreErrors: true } } },
      'Healthy',
      'Ready',
    ],
    [
      'a part has failed',
      { status: { conditions, atProvider: { backupFailed: true } } },
      'Degraded',
      'backupFailed',
    ],
    [
      'its provider reports a failure',
      { status: { conditions, atProvider: { state: 'failed' } } },
      'Degraded',
      'state is failed',
    ],
  ]);

  it.each<[Parts, string]>([
    [{ status: { observedGeneration: -1 } }, 'Progressing'],
    [{ spec: { forProvider: {} } }, 'Progressing'],
    [{ spec: { suspend: true }, status: { observedGeneration: -1 } }, 'Healthy'],
    [{ spec: { type: 'oci' }, status: { observedGeneration: -1 } }, 'Healthy'],
  ])('%j that no controller has touched for an hour is %s', (parts, state) => {
    const old = object('example.com/v1', 'Widget', { ...parts, metadata: { creationTimestamp: ago(3600) } });
    expect(assess(old, NOW, { statusWithinMs: 300_000 }).state).toBe(state);
  });
});

describe('A Service', () => {
  const of = (one: object) => ({
    spec: { type: 'LoadBalancer' },
    status: { loadBalancer: { ingress: [{ ip: '192.0.2.1' }] }, conditions: [one] },
  });
  decides('v1', 'Service', [
    ['ports have failed', of(condition('LoadBalancerPortsError', 'True')), 'Degraded', 'PortsError'],
    [
      'they just have',
      of(condition('LoadBalancerPortsError', 'True', { lastTransitionTime: ago(5) })),
      'Progressing',
      'PortsError',
    ],
    [
      'its proxy has failed',
      of(condition('ProxyReady', 'False', { reason: 'ProxyFailed' })),
      'Degraded',
      'ProxyFailed',
    ],
    ['no port has failed', of(condition('LoadBalancerPortsError', 'False')), 'Healthy', 'address'],
  ]);
});

describe('A Job', () => {
  const metadata = { labels: { 'kueue.x-k8s.io/queue-name': 'gpus' } };
  decides('batch/v1', 'Job', [
    ['Kueue holds it', { metadata, spec: { suspend: true } }, 'Progressing', 'queue gpus'],
  ]);
});

const answer = (ref: string, name: string, controllerName: string, observedGeneration: number) => ({
  [ref]: { name },
  controllerName,
  conditions: [condition('Accepted', 'True', { observedGeneration })],
});

describe('A route', () => {
  const of = (name: string, controller: string) => ({
    spec: { parentRefs: [{ name }, { name: 'a' }] },
    status: { parents: [answer('parentRef', name, controller, 1), answer('parentRef', 'a', 'new', 2)] },
  });
  decides('gateway.networking.k8s.io/v1', 'HTTPRoute', [
    ['a former controller has left its answer', of('a', 'old'), 'Healthy', 'accepted'],
    ['another parent has not answered again', of('b', 'new'), 'Progressing', 'earlier generation'],
  ]);
});

describe.each([
  ['gateway.networking.k8s.io/v1', 'BackendTLSPolicy'],
  ['gateway.envoyproxy.io/v1alpha1', 'SecurityPolicy'],
])('%s %s', (apiVersion, kind) => {
  const of = (controller: string) => ({
    status: {
      ancestors: [answer('ancestorRef', 'b', controller, 1), answer('ancestorRef', 'a', 'envoy', 2)],
    },
  });
  decides(apiVersion, kind, [
    ['its controller has kept a former ancestor', of('envoy'), 'Healthy', 'ccepted'],
    ['another controller has not answered again', of('istio'), 'Progressing', 'earlier generation'],
  ]);
});

describe('A Rollout of Argo', () => {
  const of = (phase: string, availableReplicas = 2, more: object[] = []) => ({
    spec: { replicas: 2 },
    status: {
      ...{ phase, availableReplicas, replicas: 4, updatedReplicas: 2, observedGeneration: '2' },
      conditions: [
        condition('Available', 'True'),
        condition('Healthy', 'False', { reason: 'RolloutHealthy' }),
        ...more,
      ],
    },
  });
  decides('argoproj.io/v1alpha1', 'Rollout', [
    ['it waits to be promoted', of('Paused'), 'Unknown', 'paused until'],
    ['pods crash meanwhile', of('Paused', 1), 'Progressing', 'RolloutHealthy'],
    ['it is promoted, and keeps the old pods', of('Healthy'), 'Healthy', '2 of 2'],
    ['its spec is invalid', of('Paused', 2, [condition('InvalidSpec', 'True')]), 'Degraded', 'InvalidSpec'],
  ]);
});
