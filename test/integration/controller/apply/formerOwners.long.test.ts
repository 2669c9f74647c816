// What the source drops or moves must not stay with whoever had it before.
import { afterEach, expect, test } from 'vitest';
import { deploymentIn, sourceOf } from '../../../support/wavedObjects.ts';
import { useReleases } from '../fixture.ts';

const releases = useReleases();
afterEach(() => releases.deleteAndWait());

const field = (object: string, path: string) =>
  releases.cluster.kubectl('get', object, '-o', `jsonpath={${path}}`, '-n', releases.namespace);
const settings = (data: object, annotations = {}) => ({
  ...{ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a', annotations } },
  data,
});

async function install(objects: object[], more = {}) {
  const syncPolicy = { prune: { orphaned: true } };
  await releases.create({ source: { inline: sourceOf(...objects) }, syncPolicy, ...more });
  await releases.ready('Applied');
}

async function change(objects: object[], reason = 'Applied') {
  await releases.inline(sourceOf(...objects));
  await releases.ready(reason);
}

const OF_HELM = { 'meta.helm.sh/release-name': 'a' };

test.each([
  ['terraform-provider-helm_v2.13.0_x5', OF_HELM, {}],
  ['fleetagent', OF_HELM, {}],
  ['Go-http-client', OF_HELM, {}],
  ['Go-http-client', {}, { debug: 'yes' }],
])('An adoption from %s with the annotations %j leaves %j', async (manager, annotations, left) => {
  const path = `/api/v1/namespaces/${releases.namespace}/configmaps?fieldManager=${manager}`;
  await releases.cluster.api.must('POST', path, settings({ a: 'b', debug: 'yes' }, annotations));

  await install([settings({ a: 'b' })]);

  expect(await releases.dataOf('a')).toEqual({ a: 'b', ...left });
});

test.each([{ 'convoy.kumodo.io/update-policy': 'Once' }, { 'argocd.argoproj.io/hook': 'PreSync' }])(
  'An object that was created with %j loses what the source drops later',
  async (annotations) => {
    const web = deploymentIn({ wave: 0 }, 'web');
    const content = { compatibility: ['ArgoCD'] };
    await install([web, settings({ a: 'b', debug: 'yes' }, annotations)], { content });
    await releases.patchConfigMap('a', { data: { added: 'by others' } });

    await change([web, settings({ a: 'b' })]);

    expect(await releases.dataOf('a')).toEqual({ a: 'b', added: 'by others' });
    expect(await field('configmap/a', '.metadata.annotations')).toBe('');
  },
);

test('A workload with an autoscaler starts again when the source drops replicas: 0', async () => {
  const parked = deploymentIn({ wave: 0 }, 'web', {}, 0) as { spec: object };
  const autoscaler = {
    ...{ apiVersion: 'autoscaling/v2', kind: 'HorizontalPodAutoscaler', metadata: { name: 'web' } },
    spec: { maxReplicas: 3, scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' } },
  };
  const free = (more = {}) => ({ ...parked, spec: { ...parked.spec, replicas: undefined, ...more } });
  await install([parked, autoscaler]);

  await change([free(), autoscaler]);
  expect(await field('deployment/web', '.spec.replicas')).toBe('1');
  await releases.cluster.kubectl('scale', 'deployment/web', '--replicas=0', '-n', releases.namespace);
  await change([free({ minReadySeconds: 1 }), autoscaler]);

  expect(await field('deployment/web', '.spec.replicas')).toBe('0');
});

test('Another PriorityClass becomes the default, but not a second one', async () => {
  const priority = (name: string, globalDefault: boolean) => ({
    ...{ apiVersion: 'scheduling.k8s.io/v1', kind: 'PriorityClass', metadata: { name } },
    ...{ value: 0, globalDefault },
  });
  await install([priority('a', false), priority('b', true)]);

  await change([priority('a', true), priority('b', true)], 'DryRunFailed');
  await change([priority('a', true), priority('b', false)]);
  await change([priority('renamed', true)]);

  expect(await field('priorityclass/renamed', '.globalDefault')).toBe('true');
});

test('A node port moves between Services, but not to both', async () => {
  const service = (name: string, type: string, nodePort?: number, port = 80) => ({
    ...{ apiVersion: 'v1', kind: 'Service', metadata: { name } },
    spec: { type, ports: [{ port, nodePort }] },
  });
  await install([service('a', 'ClusterIP'), service('b', 'NodePort', 30_011)]);

  await change([service('a', 'NodePort', 30_011), service('b', 'NodePort', 30_011, 81)], 'DryRunFailed');
  await change([service('a', 'NodePort', 30_011), service('b', 'ClusterIP')]);

  expect(await field('service/a', '.spec.ports[0].nodePort')).toBe('30011');
});
