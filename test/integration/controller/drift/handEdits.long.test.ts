// Objects that people have exported, restored or edited, and parts of objects that platforms change.
import { afterEach, describe, expect, test } from 'vitest';
import { valueAt } from '../../../../engine/objects/pointer.ts';
import { crdOf } from '../../../support/crd.ts';
import { configMapYaml, readyMessage } from '../../../support/releases.ts';
import { claimOf, deploymentIn, sourceOf } from '../../../support/wavedObjects.ts';
import { useConvoy } from '../../plugin/plugin.ts';
import { useReleases } from '../fixture.ts';

const releases = useReleases();
afterEach(() => releases.deleteAndWait());

const kubectl = (...args: string[]) => releases.cluster.kubectl('-n', releases.namespace, ...args);
const convoy = useConvoy(releases.cluster);
const diff = async () => (await convoy(['release', 'diff', 'app', '-n', releases.namespace])).stdout;
const at = async (object: string, path: string) =>
  valueAt(JSON.parse(await kubectl('get', object, '-o', 'json')), path);
const edit = (object: string, manager: string, change: object) =>
  kubectl('patch', object, `--field-manager=${manager}`, '--type=json', '-p', JSON.stringify([change]));

async function install(inline: string, rest: object = {}) {
  await releases.create({ source: { inline }, ...rest });
  await releases.ready('Applied');
}

async function upgrade(inline: string) {
  await releases.inline(inline);
  await releases.ready('Applied');
}

const POD = '/spec/template/spec';

function web(container: object, pod: object = {}) {
  const { spec, ...rest } = deploymentIn({ wave: 0 }, 'web') as { spec: { template: object } };
  const containers = [{ name: 'main', image: 'app:1', ...container }];
  return sourceOf({
    ...rest,
    spec: { ...spec, template: { ...spec.template, spec: { containers, ...pod } } },
  });
}

describe.each(['Apply', 'Recreate'])('With the policy %s, adoption keeps a claim', (policy) => {
  test.each([
    ['its volume', { volumeName: 'restored', storageClassName: '' }, {}],
    ['a source', { dataSource: { kind: 'PersistentVolumeClaim', name: 'old' } }, {}],
    ['a selector', { selector: { matchLabels: { disk: 'a' } } }, {}],
    ['an annotated class', {}, { 'volume.beta.kubernetes.io/storage-class': 'fast' }],
  ])('that was restored with %s', async (_, binding, annotations) => {
    const claim = claimOf('data') as { spec: object };
    const path = `/api/v1/namespaces/${releases.namespace}/persistentvolumeclaims?fieldManager=kubectl-create`;
    await releases.cluster.api.must('POST', path, {
      ...claim,
      metadata: { name: 'data', annotations, labels: { dropped: 'yes' } },
      spec: { ...claim.spec, ...binding },
    });
    const uid = await at('pvc/data', '/metadata/uid');

    // No volume binds it.
    const own = { 'convoy.kumodo.io/update-policy': policy, 'convoy.kumodo.io/health': 'ignore' };
    const metadata = { name: 'data', annotations: own };
    await install(sourceOf({ ...claim, metadata }));
    await releases.sync();

    const live = await releases.find('persistentvolumeclaims/data');
    expect(live).toMatchObject({ metadata: { uid, annotations }, spec: binding });
    expect(live).not.toHaveProperty('metadata.labels.dropped');
  });
});

test('The output of kubectl get is a source that can be changed, and created again', async () => {
  await kubectl('create', 'deployment', 'web', '--image=app:1');
  await kubectl('rollout', 'status', 'deployment/web');
  const exported = await kubectl('get', 'deployment/web', '-o', 'yaml', '--show-managed-fields');
  await install(exported, { healthAssessment: {} });
  await upgrade(exported.replace('app:1', 'app:2'));
  const generation = await at('deployment/web', '/metadata/generation');
  await releases.sync();
  expect(await at('deployment/web', '/metadata')).toMatchObject({
    generation,
    annotations: { 'deployment.kubernetes.io/revision': '2' },
  });

  await kubectl('delete', 'deployment/web', '--wait=false');
  await releases.event('Normal', 'DriftCorrected', 'deleted');
  expect(await at('deployment/web', `${POD}/containers/0/image`)).toBe('app:2');
});

test.each([
  [
    'in manual mode',
    () => releases.patch({ spec: { syncPolicy: { mode: 'Manual' } } }).then(() => releases.ready('Applied')),
    () => releases.event('Warning', 'Drifted', 'web'),
  ],
  ['while the controller is down', () => releases.controller.kill(), () => releases.startController()],
])('A sync leaves nothing of `kubectl rollout undo` %s', async (_, before, after) => {
  await install(web({ args: ['--old'] }), { healthAssessment: {} });
  await upgrade(web({ image: 'app:2' }));
  await before();
  await kubectl('rollout', 'undo', 'deployment/web');
  await kubectl('annotate', 'deployment/web', 'incident=7');
  await after();
  await releases.requestSyncAndWait('after-undo');
  const container = await at('deployment/web', `${POD}/containers/0`);
  expect(container).toHaveProperty('image', 'app:2');
  expect(container).not.toHaveProperty('args');
  // A mix of both versions would have a third one.
  await kubectl('rollout', 'status', 'deployment/web');
  expect(await at('replicasets', '/items')).toHaveLength(2);
});

test('A diff shows what a sync removes of `kubectl rollout undo`', async () => {
  await install(web({ args: ['old'] }), { healthAssessment: {} });
  await upgrade(web({ image: 'app:2' }));
  await releases.suspend();
  await kubectl('rollout', 'undo', 'deployment/web');
  expect(await diff()).toMatch(/^- +- old$/m);
});

test('A limit of another program outlasts the undo of its edit, and the next version', async () => {
  await install(web({}), { healthAssessment: {} });
  for (const limit of ['64Mi', '16Mi']) {
    await kubectl('set', 'resources', 'deployment/web', `--limits=memory=${limit}`, '--field-manager=sizer');
    await kubectl('rollout', 'status', 'deployment/web');
  }
  await kubectl('rollout', 'undo', 'deployment/web');
  await upgrade(web({ image: 'app:2' }));
  expect(await at('deployment/web', `${POD}/containers/0/resources/limits/memory`)).toBe('64Mi');
});

test('An emergency edit stays with its variable if a version adds one before it', async () => {
  const [log, payments] = [
    { name: 'LOG', value: 'info' },
    { name: 'PAYMENTS', value: 'open' },
  ];
  const path = `${POD}/containers/0/env`;
  await install(web({ env: [payments] }));
  const words = `release allow-drift app deployment/web ${path}/0/value --for 1h --reason 7 -n ${releases.namespace}`;
  expect(await convoy(words.split(' '))).toHaveProperty('code', 0);
  await kubectl('set', 'env', 'deployment/web', 'PAYMENTS=closed');
  await upgrade(web({ env: [log, payments] }));
  await releases.sync();
  expect(await at('deployment/web', path)).toEqual([log, { ...payments, value: 'closed' }]);
});

describe('A key from kubectl edit', () => {
  const fill = (object: string, key = 'filled') =>
    edit(object, 'kubectl-edit', { op: 'add', path: `/data/${key}`, value: 'eA==' });

  test('stays in an adopted Secret, unless the source has had it since', async () => {
    const secret = (data: object) =>
      sourceOf({ apiVersion: 'v1', kind: 'Secret', metadata: { name: 'db' }, data });
    await kubectl('create', 'secret', 'generic', 'db', '--from-literal=user=x');
    await fill('secret/db');
    await fill('secret/db', 'shared');
    await install(secret({ user: 'eA==', shared: 'eA==' }));
    await upgrade(secret({ user: 'eA==' }));
    expect(await at('secret/db', '/data')).toEqual({ user: 'eA==', filled: 'eA==' });
  });

  test('stays if its Release is orphaned and created again', async () => {
    await install(configMapYaml('web'), { syncPolicy: { deletionPolicy: 'Orphan' } });
    await fill('configmap/web');
    await releases.deleteAndWait();
    await install(configMapYaml('web'));
    expect(await releases.dataOf('web')).toHaveProperty('filled');
  });

  test('is in the diff if an adoption removes it', async () => {
    await kubectl('create', 'configmap', 'web', '--from-literal=key=value', '--save-config');
    await fill('configmap/web');
    await releases.create({ source: { inline: configMapYaml('web') }, suspend: true });
    expect(await diff()).toMatch(/^- +filled:/m);
  });
});

test.each(['containers/0/env', 'initContainers'])('Another order of %s is corrected', async (list) => {
  const names = ['a', 'b'];
  const initContainers = names.map((name) => ({ name, image: 'app:1' }));
  await install(web({ env: names.map((name) => ({ name, value: '1' })) }, { initContainers }));
  const path = `${POD}/${list}`;
  await edit('deployment/web', 'kubectl-edit', { op: 'move', from: `${path}/1`, path: `${path}/0` });
  await expect.poll(() => at('deployment/web', `${path}/0/name`)).toBe('a');
});

describe.each(['node-fetch', 'Mozilla'])('After an edit as %s', (manager) => {
  test('a variable that the source has had since can be removed', async () => {
    const [path, env] = [`${POD}/containers/0/env`, [{ name: 'DEBUG', value: 'yes' }]];
    await install(web({}));
    await edit('deployment/web', manager, { op: 'add', path, value: env });
    await upgrade(web({ env }));
    await upgrade(web({}));
    expect(await at('deployment/web', path)).toBeUndefined();
  });

  test('a port without a name is corrected', async () => {
    const spec = { ports: [{ port: 80 }] };
    await install(sourceOf({ apiVersion: 'v1', kind: 'Service', metadata: { name: 'web' }, spec }));
    await edit('service/web', manager, { op: 'replace', path: '/spec/ports/0/port', value: 81 });
    await expect.poll(() => at('service/web', '/spec')).toMatchObject(spec);
  });
});

test.each(['*', '0'])('The ignored expressions in the selector of webhook %s stay', async (item) => {
  const [kind, name] = ['ValidatingWebhookConfiguration', releases.namespace];
  const own = { key: 'own', operator: 'Exists' };
  const source = (team: string) =>
    sourceOf({
      ...{ apiVersion: 'admissionregistration.k8s.io/v1', kind, metadata: { name } },
      webhooks: [
        {
          ...{ name: 'a.example.org', sideEffects: 'None', admissionReviewVersions: ['v1'] },
          clientConfig: { url: 'https://127.0.0.1:1' },
          namespaceSelector: { matchLabels: { team }, matchExpressions: [own] },
        },
      ],
    });
  const paths = [`/webhooks/${item}/namespaceSelector/matchExpressions`];
  await install(source('a'), { syncPolicy: { ignoreFields: [{ target: { kind }, paths }] } });
  const value = { key: 'control-plane', operator: 'DoesNotExist' };
  const path = '/webhooks/0/namespaceSelector';
  await edit(`${kind}/${name}`, 'admissionsenforcer', {
    op: 'add',
    path: `${path}/matchExpressions/-`,
    value,
  });
  await upgrade(source('b'));
  await releases.sync();
  expect(await at(`${kind}/${name}`, path)).toEqual({
    matchLabels: { team: 'b' },
    matchExpressions: [own, value],
  });
});

test('Empty fields that a CRD lacks are not sent, and one with a value is an error', async () => {
  const object = (properties: object) => ({ type: 'object', properties });
  const keyed = { 'x-kubernetes-list-type': 'map', 'x-kubernetes-list-map-keys': ['name'] };
  const items = { ...object({ name: { type: 'string' } }), required: ['name'] };
  const lists = { crew: { type: 'array', items, ...keyed }, stops: { type: 'array', items } };
  const crd = crdOf({ group: 'boats.example.org', kind: 'Boat', schema: object({ spec: object(lists) }) });
  const source = (b: unknown) =>
    sourceOf(crd, {
      ...{ apiVersion: 'boats.example.org/v1', kind: 'Boat', metadata: { name: 'ferry' } },
      spec: { a: null, b, crew: [{ name: 'x', c: null }], stops: [{ name: 'y', d: null }] },
    });
  await install(source(null));
  expect(await at('boats.boats.example.org/ferry', '/spec')).toEqual({
    crew: [{ name: 'x' }],
    stops: [{ name: 'y' }],
  });
  await releases.inline(source(1));
  expect(readyMessage(await releases.ready('DryRunFailed'))).toContain('.spec.b: field not declared');
});
