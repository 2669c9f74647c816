import { expect, test } from 'vitest';
import { withExternallyManaged } from '../../../../engine/drift/externallyManaged.ts';
import { operatedIn } from '../../../../engine/plan/operators.ts';

const object = (group: string, kind: string, rest: object, metadata = {}) => ({
  apiVersion: `${group}/v1`,
  kind,
  metadata: { name: 'web', namespace: 'shop', ...metadata },
  ...rest,
});
const rollout = (spec: unknown) => object('argoproj.io', 'Rollout', { spec });
const canary = (spec: unknown) => object('flagger.app', 'Canary', { spec });
const routed = (trafficRouting: object) =>
  rollout({ strategy: { canary: { stableService: 'stable', canaryService: 'canary', trafficRouting } } });
const route = (name: string | undefined, weight: number, rest = {}) => ({
  name,
  route: [
    { destination: { host: 'stable' }, weight: 100 - weight },
    { destination: { host: 'canary' }, weight },
  ],
  ...rest,
});
const subsets = (labels: object) => ({ subsets: [{ name: 'stable', labels }] });
const backends = (...weights: number[]) => ({
  backendRefs: weights.map((weight, index) => ({ name: ['stable', 'canary', 'other'][index], weight })),
});
const nodes = (nodeSelector: object) => ({ template: { spec: { nodeSelector } } });
const HASH = { 'rollouts-pod-template-hash': 'a' };
const PARKED = { 'flagger.app/scale-to-zero': 'true' };

test.each([
  {
    id: 'VirtualService/mesh/web',
    by: routed({
      managedRoutes: [{ name: 'h1' }, { name: 'h2' }],
      istio: { virtualServices: [{ name: 'web.mesh', routes: ['main'] }] },
    }),
    rendered: { http: [route('new', 1), route('main', 0, { timeout: '2s' }), route('other', 5)] },
    live: {
      http: [{ name: 'h1' }, { name: 'h2' }, { name: 'by-hand' }, route('main', 20), route('other', 50)],
    },
    sent: {
      http: [
        { name: 'h1' },
        { name: 'h2' },
        route('new', 1),
        route('main', 20, { timeout: '2s' }),
        route('other', 5),
      ],
    },
  },
  {
    id: 'VirtualService/shop/web',
    by: routed({ istio: { virtualService: { name: 'web' } } }),
    rendered: { tcp: [route(undefined, 0)] },
    live: { tcp: [route(undefined, 100)] },
    sent: { tcp: [route(undefined, 100)] },
  },
  {
    id: 'DestinationRule/shop/web',
    by: routed({ istio: { destinationRule: { name: 'web' } } }),
    rendered: subsets({ app: 'new' }),
    live: subsets({ app: 'old', ...HASH }),
    sent: subsets({ app: 'new', ...HASH }),
  },
  {
    id: 'HTTPRoute/shop/web',
    by: routed({ plugins: { 'argoproj-labs/gatewayAPI': { httpRoute: 'web' } } }),
    rendered: { rules: [backends(1), backends(95, 0, 5)] },
    live: { rules: [backends(0, 90, 10)] },
    sent: { rules: [backends(1), backends(0, 90, 5)] },
  },
  {
    id: 'DaemonSet/shop/web',
    by: canary({ targetRef: { kind: 'DaemonSet', name: 'web' } }),
    rendered: nodes({ os: 'linux' }),
    live: nodes(PARKED),
    sent: nodes({ os: 'linux', ...PARKED }),
  },
])('$id keeps only what a $by.kind has set', ({ id, by, rendered, live, sent }) => {
  const { externallyManaged = [] } = operatedIn([by]).get(id) ?? {};
  expect(withExternallyManaged({ spec: rendered }, { spec: live }, externallyManaged)).toEqual({
    spec: sent,
  });
});

const validator = (name: string) =>
  object('admissionregistration.k8s.io', 'ValidatingWebhookConfiguration', { webhooks: [{ name }] });

test.each([
  [rollout({ workloadRef: { name: 'web', scaleDown: 'onsuccess' } }), ['/spec/replicas']],
  [rollout({ workloadRef: { name: 'web' } }), []],
  [object('batch', 'Job', {}, { labels: { 'kueue.x-k8s.io/queue-name': 'a' } }), ['/spec/suspend']],
  [validator('rev.validation.istio.io'), ['/webhooks/*/failurePolicy']],
  [validator('validation.example.com'), []],
  [
    rollout({
      strategy: { canary: { stableService: 1, trafficRouting: { istio: [null], managedRoutes: [null] } } },
    }),
    [],
  ],
  [canary(null), []],
])('%j leaves %j to others', (one, paths) => {
  expect([...operatedIn([one]).values()].flatMap(({ yielded = [] }) => yielded)).toEqual(paths);
});

test('A Canary follows the settings of its target', () => {
  const workload = object('apps', 'Deployment', {
    spec: { template: { spec: { volumes: [{ configMap: { name: 'app' } }] } } },
  });
  expect(
    operatedIn([workload, canary({ targetRef: { name: 'web' } })]).get('ConfigMap/shop/app'),
  ).toMatchObject({
    followers: [{ key: { kind: 'Canary' }, lagMs: 64_000 }],
  });
});
