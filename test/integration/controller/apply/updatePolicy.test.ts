import { describe, expect, test } from 'vitest';
import type { ApiObject } from '../../../controlplane/apiAccess.ts';
import { readyMessage } from '../../../support/releases.ts';
import { deploymentIn, sourceOf } from '../../../support/wavedObjects.ts';
import { condition, useReleases } from '../fixture.ts';
import { boatCrdYaml, boatYaml } from '../objects.ts';

const releases = useReleases();

type Annotations = Record<string, string>;
const RECREATE = { 'convoy.kumodo.io/update-policy': 'Recreate' };
const ONCE = { 'convoy.kumodo.io/update-policy': 'Once' };
const KEEP = { 'convoy.kumodo.io/prune': 'disabled' };

function configMap(name: string, data: object, annotations: Annotations = {}, more: object = {}): object {
  return { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name, annotations }, data, ...more };
}

const sealed = (value: string, annotations: Annotations = RECREATE, more: object = {}): object => ({
  ...configMap('sealed', { value }, annotations, { immutable: true }),
  ...more,
});

async function create(...objects: object[]): Promise<void> {
  await releases.create({ source: { inline: sourceOf(...objects) } });
  await releases.applied();
}

async function change(...objects: object[]): Promise<void> {
  await releases.inline(sourceOf(...objects));
}

const uidOf = (object: ApiObject | undefined): string | undefined => object?.metadata.uid;

async function patch(path: string, body: object): Promise<void> {
  await releases.cluster.api.must('PATCH', path, body);
}

const path = (collection: string): string => `/api/v1/namespaces/${releases.namespace}/${collection}`;

describe('A change of an immutable field', () => {
  test('is rejected before anything is applied, with the field and the solution in the message', async () => {
    await create(configMap('plain', { a: '1' }), sealed('one', {}));
    await change(configMap('plain', { a: '2' }), sealed('two', {}));
    const message = readyMessage(await releases.ready('DryRunFailed'));
    expect(message).toContain(`ConfigMap sealed in ${releases.namespace}: data: field is immutable`);
    expect(message).toContain('convoy.kumodo.io/update-policy: Recreate');
    expect(await releases.dataOf('plain')).toEqual({ a: '1' });
  });

  test('recreates only objects with the update policy Recreate', async () => {
    await create(configMap('plain', { a: '1' }), sealed('one'));
    const [plain, first] = [
      await releases.find('configmaps/plain'),
      await releases.find('configmaps/sealed'),
    ];
    await change(configMap('plain', { a: '2' }), sealed('two'));
    const { status } = await releases.ready('Applied');
    const second = await releases.find('configmaps/sealed');
    expect(second?.['data']).toEqual({ value: 'two' });
    expect(uidOf(second)).not.toBe(uidOf(first));
    expect(uidOf(await releases.find('configmaps/plain'))).toBe(uidOf(plain));
    expect(status?.inventory).toEqual({ entries: 2, shards: 1 });
    const [shard] = await releases.inventory();
    expect(JSON.stringify(shard)).toContain(uidOf(second));
  });

  test('does not recreate an object that the same version protects', async () => {
    await create(sealed('one'));
    await change(sealed('two', { ...RECREATE, ...KEEP }));
    expect(readyMessage(await releases.ready('DryRunFailed'))).toContain('so it is not recreated');
  });

  test('does not recreate an object that would be rejected as a new object, too', async () => {
    await create(sealed('one'));
    const first = await releases.find('configmaps/sealed');
    await change(sealed('two', RECREATE, { data: { 'no key!': 'two' } }));
    expect(readyMessage(await releases.ready('DryRunFailed'))).toContain('no key!');
    expect(await releases.find('configmaps/sealed')).toEqual(first);
  });

  test('does not recreate an object with the annotation prune: disabled', async () => {
    const kept = { ...RECREATE, 'convoy.kumodo.io/prune': 'disabled' };
    await create(sealed('one', kept));
    const first = await releases.find('configmaps/sealed');
    await change(sealed('two', kept));
    expect(readyMessage(await releases.ready('DryRunFailed'))).toContain('prune: disabled');
    expect(await releases.find('configmaps/sealed')).toEqual(first);
  });

  test('recreates an object with a finalizer when the finalizer is removed', async () => {
    await create(sealed('one'));
    const first = await releases.find('configmaps/sealed');
    await patch(path('configmaps/sealed'), { metadata: { finalizers: ['example.org/hold'] } });
    await change(sealed('two'));
    await releases.cluster.api.waitForNamed(
      path('configmaps'),
      'sealed',
      ({ metadata }) => metadata['deletionTimestamp'] !== undefined,
    );
    await patch(path('configmaps/sealed'), { metadata: { finalizers: null } });
    await releases.ready('Applied');
    const second = await releases.find('configmaps/sealed');
    expect(second?.['data']).toEqual({ value: 'two' });
    expect(uidOf(second)).not.toBe(uidOf(first));
  });

  test('does not recreate a CRD that has instances', async () => {
    const group = `${releases.namespace}.convoy.kumodo.io`;
    const crd = (scope: string): string =>
      boatCrdYaml(group)
        .replace('scope: Namespaced', `scope: ${scope}`)
        .replace('metadata: {', 'metadata: {annotations: {convoy.kumodo.io/update-policy: Recreate}, ');
    await releases.create({ source: { inline: `${crd('Namespaced')}---${boatYaml(group, 'ferry')}` } });
    await releases.ready('Applied');
    await releases.inline(crd('Cluster'));
    const message = readyMessage(await releases.ready('DryRunFailed'));
    expect(message).toContain(`1 instance of it would go with it: ${group}/Boat ferry`);
    expect(await releases.find('boats/ferry', `/apis/${group}/v1`)).toBeDefined();
    await releases.inline(`${crd('Namespaced')}---${boatYaml(group, 'ferry')}`);
    await releases.ready('Applied');
    await releases.deleteAndWait();
  });
});

test.for([
  ['has a number too', { replicas: 1 }],
  ['has none', {}],
] as const)(
  'A recreated StatefulSet keeps the pods of its autoscaler if the source %s',
  async ([, replicas]) => {
    const metadata = { labels: { app: 'db' } };
    const statefulSet = (serviceName: string, image: string) => ({
      apiVersion: 'apps/v1',
      kind: 'StatefulSet',
      metadata: { name: 'db', annotations: RECREATE },
      spec: {
        ...replicas,
        serviceName,
        updateStrategy: { type: 'OnDelete' },
        selector: { matchLabels: metadata.labels },
        template: { metadata, spec: { containers: [{ name: 'main', image }] } },
      },
    });
    const syncPolicy = { ignoreFields: [{ target: { kind: 'StatefulSet' }, paths: ['/spec/replicas'] }] };
    await releases.create({ source: { inline: sourceOf(statefulSet('a', 'db:1')) }, syncPolicy });
    await releases.ready('Applied');
    const scale = `/apis/apps/v1/namespaces/${releases.namespace}/statefulsets/db/scale`;
    await patch(scale, { spec: { replicas: 3 } });
    const last = await releases.cluster.api.waitForNamed(path('pods'), 'db-2', () => true);
    for (const image of ['db:1', 'db:2']) {
      await change(statefulSet('b', image));
      await releases.applied();
      const live = await releases.find('statefulsets/db', '/apis/apps/v1');
      expect(live?.['spec']).toMatchObject({ serviceName: 'b', replicas: 3 });
    }
    expect(uidOf(await releases.find('pods/db-2'))).toBe(uidOf(last));
  },
);

test('A StatefulSet is recreated without its pods, and keeps its claims', async () => {
  const labels = { app: 'db' };
  const statefulSet = (storage: string): object => ({
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: { name: 'db', annotations: RECREATE },
    spec: {
      replicas: 1,
      serviceName: 'db',
      persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Delete', whenScaled: 'Retain' },
      selector: { matchLabels: labels },
      template: {
        metadata: { labels },
        spec: { containers: [{ name: 'main', image: 'registry.example/main:1' }] },
      },
      volumeClaimTemplates: [
        {
          metadata: { name: 'data' },
          spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage } } },
        },
      ],
    },
  });
  await create(statefulSet('1Gi'));
  const pod = await releases.cluster.api.waitForNamed(path('pods'), 'db-0', () => true);
  const claim = await releases.cluster.api.waitForNamed(
    path('persistentvolumeclaims'),
    'data-db-0',
    () => true,
  );
  const first = await releases.find('statefulsets/db', '/apis/apps/v1');

  await change(statefulSet('2Gi'));
  await releases.applied();
  const second = await releases.find('statefulsets/db', '/apis/apps/v1');
  expect(uidOf(second)).not.toBe(uidOf(first));
  const adopted = await releases.cluster.api.waitForNamed(path('pods'), 'db-0', ({ metadata }) =>
    JSON.stringify(metadata['ownerReferences'] ?? []).includes(uidOf(second) ?? '-'),
  );
  expect(uidOf(adopted)).toBe(uidOf(pod));
  const kept = await releases.find('persistentvolumeclaims/data-db-0');
  expect(uidOf(kept)).toBe(uidOf(claim));
  expect(kept?.metadata['deletionTimestamp']).toBeUndefined();
});

describe('An object with the update policy Once', () => {
  test('is created but never updated, neither by a new render nor after an edit', async () => {
    await create(configMap('seed', { a: '1' }, ONCE));
    const first = await releases.find('configmaps/seed');
    expect(first?.['data']).toEqual({ a: '1' });
    await patch(path('configmaps/seed'), { data: { a: 'mine' } });
    await change(configMap('seed', { a: '2' }, ONCE), configMap('plain', {}));
    await releases.cluster.api.waitForNamed(path('configmaps'), 'plain', () => true);
    await releases.ready('Applied');
    const now = await releases.find('configmaps/seed');
    expect(now?.['data']).toEqual({ a: 'mine' });
    expect(uidOf(now)).toBe(uidOf(first));
  });

  test('is created again if it is deleted', async () => {
    await create(configMap('seed', { a: '1' }, ONCE));
    await releases.cluster.api.must('DELETE', path('configmaps/seed'));
    const again = await releases.cluster.api.waitForNamed(path('configmaps'), 'seed', () => true);
    expect(again['data']).toEqual({ a: '1' });
  });

  test('is left unchanged if it existed before, and is kept when the Release is deleted', async () => {
    await releases.createConfigMap('sealed', { data: { value: 'old' }, immutable: true });
    const before = await releases.find('configmaps/sealed');
    await create(sealed('new', ONCE));
    expect(await releases.find('configmaps/sealed')).toEqual(before);
    await releases.deleteAndWait();
    expect(await releases.find('configmaps/sealed')).toEqual(before);
  });

  test('is assessed if it existed before, and changes of its health are reported', async () => {
    const { metadata, ...rest } = deploymentIn({ wave: 0 }, 'db', {}, 0) as ApiObject;
    const deployments = `/apis/apps/v1/namespaces/${releases.namespace}/deployments`;
    await releases.cluster.api.must('POST', deployments, { ...rest, metadata });
    await releases.create({
      source: { inline: sourceOf({ ...rest, metadata: { ...metadata, annotations: ONCE } }) },
      healthAssessment: { deadline: '5m' },
    });
    const healthy = await releases.until((release) => condition(release, 'Healthy')?.reason === 'AllHealthy');
    expect(healthy.status?.health).toEqual({ healthy: 1, progressing: 0, degraded: 0, unknown: 0 });
    await patch(`${deployments}/db`, {
      spec: { paused: true, template: { metadata: { annotations: { changed: 'yes' } } } },
    });
    const paused = await releases.until((release) => condition(release, 'Healthy')?.status !== 'True');
    expect(condition(paused, 'Healthy')?.message).toContain('Deployment db');
    const live = await releases.find('deployments/db', '/apis/apps/v1');
    expect(live?.metadata['labels']).toBeUndefined();
  });
});

test('An object stays if the version that protects it waits at a gate', async () => {
  const gated = { 'convoy.kumodo.io/sync-wave': '1', 'convoy.kumodo.io/sync-strategy': 'waitForHealthy' };
  const inline = sourceOf(deploymentIn({ wave: 0 }, 'web'), configMap('seed', { a: '1' }, gated));
  await releases.create({ source: { inline }, healthAssessment: {} });
  await releases.ready('Applied');
  await change(
    deploymentIn({ wave: 0 }, 'web', { fail: 'unready' }),
    configMap('seed', { a: '1' }, { ...gated, ...KEEP }),
  );
  await releases.ready('WaitingForWaveHealth');
  await releases.deleteAndWait();
  expect(await releases.dataOf('seed')).toEqual({ a: '1' });
});

test('An object that is never updated stays if a later version protects it', async () => {
  await create(configMap('seed', { a: '1' }, ONCE), configMap('other', { a: '1' }, ONCE));
  await change(configMap('seed', { a: '1' }, { ...ONCE, ...KEEP }), configMap('other', { a: '1' }, ONCE));
  await releases.ready('Applied');
  await releases.deleteAndWait();
  expect([await releases.dataOf('seed'), await releases.find('configmaps/other')]).toEqual([
    { a: '1' },
    undefined,
  ]);
});

describe('A finished Pod with Recreate', () => {
  const pod = (images: { init: string; main: string }, labels = {}): object => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'migrate', annotations: RECREATE, labels },
    spec: {
      restartPolicy: 'Never',
      initContainers: [{ name: 'init', image: images.init }],
      containers: [{ name: 'main', image: images.main }],
    },
  });
  const FIRST = { init: 'init:1', main: 'main:1' };

  async function finished(): Promise<string | undefined> {
    await create(pod(FIRST));
    await releases.cluster.kubectl('wait', '--for=condition=Ready', '-n', releases.namespace, 'pod/migrate');
    await patch(path('pods/migrate/status'), { status: { phase: 'Succeeded' } });
    return uidOf(await releases.find('pods/migrate'));
  }

  async function fillQuota(): Promise<void> {
    const { api } = releases.cluster;
    await api.must('POST', path('resourcequotas'), {
      metadata: { name: 'one' },
      spec: { hard: { 'count/pods': '1' } },
    });
    await api.waitForNamed(path('resourcequotas'), 'one', ({ status }) =>
      JSON.stringify(status).includes('"used":{"count/pods":"1"}'),
    );
  }

  test.for([
    ['runs again for a new image', { ...FIRST, main: 'main:2' }, true],
    ['runs again for a new image of an init container', { ...FIRST, init: 'init:2' }, true],
    ['does not run again for a new label', FIRST, false],
  ] as const)('%s', async ([, images, runsAgain]) => {
    const before = await finished();
    await change(pod(images, { round: 'two' }));
    await releases.applied();
    expect(uidOf(await releases.find('pods/migrate')) !== before).toBe(runsAgain);
  });

  test('runs again for a new image although its quota has no room for a second one', async () => {
    const before = await finished();
    await fillQuota();
    await change(pod({ ...FIRST, main: 'main:2' }));
    await releases.applied();
    expect(uidOf(await releases.find('pods/migrate'))).not.toBe(before);
  });

  test.for([false, true])(
    'does not run again for the image of a mirror (full quota: %s)',
    async (isFull, { onTestFinished }) => {
      const { api } = releases.cluster;
      const { namespace: name } = releases;
      const group = '/apis/admissionregistration.k8s.io';
      const isStable = (await api.request('GET', `${group}/v1/mutatingadmissionpolicies`)).status === 200;
      const version = isStable ? 'v1' : 'v1beta1';
      const policies = `${group}/${version}/mutatingadmissionpolicies`;
      const bindings = `${group}/${version}/mutatingadmissionpolicybindings`;
      const expression = `[JSONPatch{op: 'add', path: '/spec/containers/0/image', value: 'mirror/' + object.spec.containers[0].image}]`;
      await api.must('POST', policies, {
        metadata: { name },
        spec: {
          reinvocationPolicy: 'Never',
          matchConstraints: {
            namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': name } },
            resourceRules: [
              { apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['pods'] },
            ],
          },
          mutations: [{ patchType: 'JSONPatch', jsonPatch: { expression } }],
        },
      });
      await api.must('POST', bindings, { metadata: { name }, spec: { policyName: name } });
      onTestFinished(async () => {
        for (const collection of [bindings, policies]) await api.must('DELETE', `${collection}/${name}`);
      });
      const admitted = async () =>
        JSON.stringify((await api.request('POST', path('pods?dryRun=All'), pod(FIRST))).body);
      await expect.poll(admitted).toContain('mirror/main:1');
      const before = await finished();
      if (isFull) await fillQuota();
      await releases.sync();
      expect(uidOf(await releases.find('pods/migrate'))).toBe(before);
    },
  );
});
