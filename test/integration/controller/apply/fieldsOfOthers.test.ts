import { expect, test } from 'vitest';
import { readyMessage } from '../../../support/releases.ts';
import { useReleases } from '../fixture.ts';
import { LONG_ONLY } from '../../../support/size.ts';

const releases = useReleases();
const kubectl = (...words: string[]) => releases.cluster.kubectl(...words, '-n', releases.namespace);
const field = (object: string, path: string) => kubectl('get', object, '-o', `jsonpath={${path}}`);

const web = (spec = '', container = '') =>
  `{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {selector: {matchLabels: {a: b}},
  template: {metadata: {labels: {a: b}}, spec: {containers: [{name: main, image: a, ${container}}]}}, ${spec}}}\n`;
const service = (port: number) =>
  `{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {ports: [{name: http, port: ${port}}]}}\n`;

async function next(source: string): Promise<void> {
  await releases.inline(source);
  await releases.ready('Applied');
}

test('A default or an edit that contradicts the manifest is removed', async () => {
  await releases.create({ source: { inline: `${web()}---\n${service(80)}` } });
  await releases.ready('Applied');
  await kubectl(
    'patch',
    'service/web',
    '--type=json',
    '-p=[{"op":"replace","path":"/spec/ports/0/port","value":83}]',
  );
  await expect.poll(() => field('service/web', '.spec.ports[*].port')).toBe('80');
  await next(`${web('strategy: {type: Recreate}')}---\n${service(81)}`);
  expect(await field('deployment/web', '.spec.strategy')).toBe('{"type":"Recreate"}');
  expect(await field('service/web', '.spec.ports[*].port')).toBe('81');
});

const withPod = (fields: string) => web().replace('spec: {containers', `spec: {${fields} containers`);

test(
  'A workload loses its ServiceAccount with the source, also in a pin, unless a controller has set it',
  LONG_ONLY,
  async () => {
    for (const name of ['a', 'b', 'c', 'injected']) await kubectl('create', 'serviceaccount', name);
    const account = () => field('deployment/web', '.spec.template.spec.serviceAccountName');
    await releases.create({ source: { inline: web() } });
    await releases.ready('Applied');
    for (const [fields, expected] of [
      ['serviceAccountName: a,', 'a'],
      ['serviceAccountName: "",', ''],
      ['serviceAccount: b,', 'b'],
      ['serviceAccount: c,', 'c'],
    ] as const) {
      await next(withPod(fields));
      expect(await account(), fields).toBe(expected);
    }
    await releases.patch({ spec: { pin: { history: 1 } } });
    await releases.ready('Pinned');
    expect(await account()).toBe('');
    await kubectl('set', 'serviceaccount', 'deployment/web', 'injected', '--field-manager=injector');
    await releases.patch({ spec: { pin: null, source: { inline: web('replicas: 2') } } });
    await releases.ready('Applied');
    expect(await account()).toBe('injected');
  },
);

test('Repeated variables, ports and pull secrets are applied, as kubectl and Helm 3 do', async () => {
  const env = 'env: [{name: A, value: default}, {name: B, value: b}, {name: A, value: extra}]';
  const source = (container: string) =>
    web('', container).replace(
      'spec: {containers',
      'spec: {imagePullSecrets: [{name: a}, {name: a}], containers',
    );
  await releases.create({
    source: { inline: source(`${env}, ports: [{containerPort: 80}, {containerPort: 80}]`) },
  });
  await releases.ready('Applied');
  expect(await field('deployment/web', '..env[*].value')).toBe('b extra');
  await next(source(env.replace('value: b', () => 'value: "$(A) $$(A)"')));
  expect(await field('deployment/web', '..env[*].value')).toBe('default $(CONVOY_0_A) $$(A) extra');
});

test('A port with two names keeps both, is not written again by a sync, and its drift is corrected', async () => {
  const ports = 'ports: [{containerPort: 80, name: http}, {containerPort: 80, name: metrics}]';
  const names = () => field('deployment/web', '..ports[*].name');
  await releases.create({ source: { inline: web('', ports) } });
  await releases.ready('Applied');
  await releases.sync();
  expect([await names(), await field('deployment/web', '.metadata.generation')]).toEqual([
    'http metrics',
    '1',
  ]);
  const edit = [{ op: 'remove', path: '/spec/template/spec/containers/0/ports/1' }];
  await kubectl('patch', 'deployment/web', '--type=json', `-p=${JSON.stringify(edit)}`);
  await expect.poll(names).toBe('http metrics');
});

test('Egress rules of a NetworkPolicy take effect, and end with a pin', async () => {
  const policy = (rules = '') =>
    `{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: a}, spec: {podSelector: {}, ${rules}}}`;
  const types = () => field('networkpolicy/a', '.spec.policyTypes[*]');
  await releases.create({ source: { inline: policy() } });
  await releases.ready('Applied');
  await next(policy('egress: [{}]'));
  expect(await types()).toBe('Ingress Egress');
  await releases.patch({ spec: { pin: { history: 1 } } });
  await releases.ready('Pinned');
  expect(await types()).toBe('Ingress');
});

test('A Service that was recreated as a headless one gets an address with a pin; without Recreate, an event says that it has none', async () => {
  const headless = service(80)
    .replace('{ports', '{clusterIP: None, ports')
    .replace('name: web', 'name: web, annotations: {convoy.kumodo.io/update-policy: Recreate}');
  const address = () => field('service/web', '.spec.clusterIP');
  await releases.create({ source: { inline: service(80) } });
  await releases.ready('Applied');
  await next(headless);
  await releases.patch({ spec: { pin: { history: 1 } } });
  await releases.ready('Pinned');
  expect(await address()).toMatch(/^\d/);
  await releases.patch({ spec: { pin: null } });
  await releases.ready('Applied');
  await next(service(81));
  expect(await address()).toBe('None');
  await expect
    .poll(() => kubectl('get', 'events', '--field-selector=reason=NotUpdated'))
    .toContain('stays headless');
});

test('An adoption changes a port that Helm has set', async () => {
  const path = `/api/v1/namespaces/${releases.namespace}/services?fieldManager=helm`;
  await releases.cluster.api.must('POST', path, {
    metadata: { name: 'web' },
    spec: { ports: [{ port: 81 }] },
  });
  const address = await field('service/web', '.spec.clusterIP');
  await releases.create({ source: { inline: service(80) } });
  await releases.ready('Applied');
  expect(await field('service/web', '.spec.ports[*].port} {.spec.clusterIP')).toBe(`80 ${address}`);
});

test('An adoption takes over the fields of Helm, but not its annotations or finalizers', async () => {
  const metadata = {
    name: 'a',
    finalizers: ['example.com/a'],
    annotations: { 'meta.helm.sh/release-name': 'a' },
  };
  const path = `/api/v1/namespaces/${releases.namespace}/configmaps`;
  await releases.cluster.api.must('POST', `${path}?fieldManager=helm`, {
    metadata,
    data: { a: 'b', debug: 'yes' },
  });
  await releases.create({
    source: { inline: '{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {a: b}}' },
  });
  await releases.ready('Applied');
  expect(await releases.find('configmaps/a')).toMatchObject({ metadata });
  expect(await releases.dataOf('a')).toEqual({ a: 'b' });
  await releases.patchConfigMap('a', { metadata: { finalizers: null } });
});

test('An ignored field is sent until another manager takes it, and keeps its number if the source drops it', async () => {
  const ignoreFields = [{ target: { kind: 'Deployment' }, paths: ['/spec/replicas'] }];
  await releases.create({ source: { inline: web('replicas: 2') }, syncPolicy: { ignoreFields } });
  await releases.ready('Applied');
  await next(web());
  expect(await field('deployment/web', '.spec.replicas')).toBe('2');
  await kubectl('scale', 'deployment/web', '--replicas=0');
  await next(web('replicas: 3', 'args: [a]'));
  expect(await field('deployment/web', '.spec.replicas')).toBe('0');

  const paths = ['/spec/template/spec/containers/*/args/0'];
  await releases.patch({
    spec: { source: { inline: web('', 'args: [b]') }, syncPolicy: { ignoreFields: [{ paths }] } },
  });
  expect(readyMessage(await releases.ready('DryRunFailed'))).toContain('name the whole list');
});

test('Ignored fields keep their edits in each later version, also if their maps have no other key', async () => {
  const source = (version: string) =>
    `${web('', `args: [${version}], resources: {limits: {cpu: 1}}`)}---
{apiVersion: v1, kind: ConfigMap, metadata: {name: a, labels: {version: ${version}}}, data: {a: rendered}}`;
  const ignoreFields = [{ paths: ['/data/a', '/spec/template/spec/containers/*/resources'] }];
  await releases.create({ source: { inline: source('one') }, syncPolicy: { ignoreFields } });
  await releases.ready('Applied');
  await kubectl('patch', 'configmap/a', '-p={"data":{"a":"edited"}}');
  await kubectl('set', 'resources', 'deployment/web', '--limits=cpu=2');
  await next(source('two'));
  await next(source('three'));
  expect([await releases.dataOf('a'), await field('deployment/web', '..limits.cpu')]).toEqual([
    { a: 'edited' },
    '2',
  ]);
});

test('Resources that kubectl adds to an empty map of the manifest are drift', LONG_ONLY, async () => {
  await releases.create({ source: { inline: web('', 'resources: {}') } });
  await releases.ready('Applied');
  await kubectl('set', 'resources', 'deployment/web', '--limits=cpu=2');
  await expect.poll(() => field('deployment/web', '..resources')).toBe('{}');
});

test('A renamed Service gets the node port of the old one', LONG_ONLY, async () => {
  const exposed = (name: string, port = '') =>
    `{apiVersion: v1, kind: Service, metadata: {name: ${name}}, spec: {type: NodePort, ports: [{port: 80, ${port}}]}}`;
  await releases.create({ source: { inline: exposed('old') }, syncPolicy: { prune: { orphaned: true } } });
  await releases.ready('Applied');
  const port = await field('service/old', '.spec.ports[0].nodePort');
  await next(exposed('new', `nodePort: ${port}`));
  expect([await releases.listed(), await field('service/new', '.spec.ports[0].nodePort')]).toEqual([
    ['new'],
    port,
  ]);
});

test('An edit that excludes a field of the manifest is reverted, and other edits stay', async () => {
  const source =
    '{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: a}, spec: {minAvailable: 1}}';
  await releases.create({ source: { inline: source } });
  await releases.ready('Applied');
  const edit = { metadata: { annotations: { a: 'b' } }, spec: { minAvailable: null, maxUnavailable: 1 } };
  await kubectl('patch', 'pdb/a', '--type=merge', `-p=${JSON.stringify(edit)}`);
  await expect.poll(() => field('pdb/a', '.spec} {.metadata.annotations.a')).toBe('{"minAvailable":1} b');
});

test('The dry run rejects an adoption that no update can do', async () => {
  const claim = (storage: string) => ({
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name: 'a' },
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage } } },
  });
  const path = `/api/v1/namespaces/${releases.namespace}/persistentvolumeclaims?fieldManager=helm`;
  await releases.cluster.api.must('POST', path, claim('2Gi'));
  await releases.create({ source: { inline: JSON.stringify(claim('1Gi')) } });
  await releases.ready('DryRunFailed');
  expect(await field('pvc/a', '.metadata.managedFields[*].manager')).not.toContain('convoy');
});

test('The dry run rejects an adoption with invalid metadata', async () => {
  const path = `/api/v1/namespaces/${releases.namespace}/configmaps?fieldManager=helm`;
  await releases.cluster.api.must('POST', path, { metadata: { name: 'a' }, data: { a: 'b' } });
  const inline = '{apiVersion: v1, kind: ConfigMap, metadata: {name: a, finalizers: [a b]}}';
  await releases.create({ source: { inline } });
  expect(readyMessage(await releases.ready('DryRunFailed'))).toContain('finalizers');
});
