// Storage is tied to other objects by owners, mounts and bindings. The real garbage collector and the protection of volumes judge.
import { setTimeout as delay } from 'node:timers/promises';
import { beforeAll, expect, test } from 'vitest';
import { ANY_SCHEMA, crdOf } from '../../../support/crd.ts';
import { readyMessage } from '../../../support/releases.ts';
import { claimOf, configMapIn, deploymentIn, sourceOf } from '../../../support/wavedObjects.ts';
import { useReleases } from '../fixture.ts';

const releases = useReleases();
const kubectl = (...words: string[]) => releases.cluster.kubectl(...words, '-n', releases.namespace);

const GROUP = 'tied.example.com';
beforeAll(async () => {
  const { api } = releases.cluster;
  const path = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
  await api.must('POST', path, crdOf({ group: GROUP, kind: 'Database', schema: ANY_SCHEMA }));
  await releases.cluster.kubectl('wait', '--for=condition=Established', `crd/databases.${GROUP}`);
});

const other = configMapIn({ wave: 0 }, 'other');
const KEEP = { 'helm.sh/resource-policy': 'keep' };
const database = (name = 'db', more = {}) => ({
  ...{ apiVersion: `${GROUP}/v1`, kind: 'Database', metadata: { name } },
  ...more,
});
/** Nothing binds a claim here. */
const IGNORED = { 'convoy.kumodo.io/health': 'ignore' };
const claim = (metadata: object) => ({ ...claimOf(''), metadata: { name: 'data', ...metadata } });
const pod = (more = {}) => ({
  metadata: { labels: { app: 'db' } },
  spec: { containers: [{ name: 'main', image: 'main:1' }], ...more },
});
const mount = (claimName: string) => ({ volumes: [{ name: 'data', persistentVolumeClaim: { claimName } }] });
const workload = (kind: string, spec: object, namespace?: string) => ({
  ...{ apiVersion: 'apps/v1', kind, metadata: { name: 'db', namespace, annotations: IGNORED } },
  spec: { replicas: 1, selector: { matchLabels: { app: 'db' } }, template: pod(), ...spec },
});
const stateful = (spec = {}, namespace?: string) =>
  workload('StatefulSet', { volumeClaimTemplates: [claim({})], ...spec }, namespace);
const WITH_CLAIMS = { persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Delete' } };
const volume = (name: string, namespace = releases.namespace) => ({
  ...{ apiVersion: 'v1', kind: 'PersistentVolume', metadata: { name: releases.namespace } },
  spec: {
    accessModes: ['ReadWriteOnce'],
    capacity: { storage: '1Gi' },
    hostPath: { path: '/data' },
    claimRef: { name, namespace },
  },
});
const liveVolume = () => releases.findAt(`/api/v1/persistentvolumes/${releases.namespace}`);
const untilBound = () => expect.poll(liveVolume).toMatchObject({ status: { phase: 'Bound' } });

async function install(objects: object[], more = {}) {
  const syncPolicy = { prune: { orphaned: true, grace: '0s', after: 'Applied' } } as const;
  await releases.create({ source: { inline: sourceOf(other, ...objects) }, syncPolicy, ...more });
  await releases.applied();
}

async function change(objects: object[], reason = 'Applied') {
  await releases.inline(sourceOf(other, ...objects));
  return readyMessage(await releases.ready(reason));
}

async function uidOf(name = 'data') {
  const metadata = (await releases.find(`persistentvolumeclaims/${name}`))?.metadata;
  return metadata?.deletionTimestamp === undefined ? metadata?.uid : undefined;
}

/** As an operator does. */
async function own(object: string, ...owners: string[]) {
  const ownerReferences = [];
  for (const name of owners) {
    const uid = await kubectl('get', `database/${name}`, '-o=jsonpath={.metadata.uid}');
    ownerReferences.push({ apiVersion: `${GROUP}/v1`, kind: 'Database', name, uid });
  }
  await kubectl('patch', object, '--type=merge', '-p', JSON.stringify({ metadata: { ownerReferences } }));
}

test.each([
  ['is in the source', claimOf('data-db-0')],
  ['is mounted', workload('Deployment', { template: pod(mount('data-db-0')) })],
])('A StatefulSet does not take along a claim that %s', async (_, successor) => {
  await install([stateful(WITH_CLAIMS)]);
  await expect
    .poll(() => releases.find('persistentvolumeclaims/data-db-0'))
    .toMatchObject({ metadata: { ownerReferences: [{ kind: 'StatefulSet' }] } });
  const before = await uidOf('data-db-0');

  const [, advice = ''] = (await change([successor], 'PruneFailed')).split('kubectl ');
  await releases.cluster.kubectl(...advice.split(' '));

  await releases.ready('Applied');
  expect(await uidOf('data-db-0')).toBe(before);
});

test('An owner of its owner does not take it along either', async () => {
  await install([database(), claimOf('data')]);
  const path = `/apis/${GROUP}/v1/namespaces/${releases.namespace}/databases`;
  await releases.cluster.api.must('POST', path, database('between'));
  await own('database/between', 'db');
  await own('pvc/data', 'between');

  expect(await change([claimOf('data')], 'PruneFailed')).toContain('PersistentVolumeClaim data');
});

test('An owner is pruned if another one stays, and together with its claim', async () => {
  await install([database(), database('second'), claimOf('data')]);
  await own('pvc/data', 'db', 'second');

  await change([database('second'), claimOf('data')]);
  expect(await uidOf()).toBeDefined();
  await change([]);

  expect([await uidOf(), await kubectl('get', 'databases', '-o=name')]).toEqual([undefined, '']);
});

test('A deleted Release leaves the owner of a kept claim', async () => {
  await install([database(), claim({ annotations: KEEP })]);
  await own('pvc/data', 'db');

  await releases.deleteAndWait();

  expect(await kubectl('get', 'databases', '-o=name')).toContain('/db');
});

test('A claim that an operator has taken over is left to it', async () => {
  await install([claimOf('data')], { healthAssessment: {} });
  const before = await uidOf();
  const status = (ready: string) => ({ status: { conditions: [{ type: 'Ready', status: ready }] } });

  await releases.inline(sourceOf(other, database('db', status('Unknown'))));
  await releases.until(({ status: now }) => now?.history?.length === 2);
  await own('pvc/data', 'db');
  await change([database('db', status('True'))]);

  expect([await uidOf(), await releases.listed()]).toEqual([before, ['db', 'other']]);
});

test.each([
  ['a volume', workload('Deployment', { template: pod(mount('data-db-0')) })],
  ['a template', stateful()],
  ['a custom resource', database('db', { spec: mount('data-db-0') })],
])('A claim that leaves the source stays if %s still names it', async (_, successor) => {
  await install([claimOf('data-db-0'), claimOf('data-db-old')]);
  const before = await uidOf('data-db-0');

  await change([successor]);

  expect([await uidOf('data-db-0'), await uidOf('data-db-old')]).toEqual([before, undefined]);
});

const namespace = () => ({
  apiVersion: 'v1',
  kind: 'Namespace',
  metadata: { name: `${releases.namespace}-db` },
});

test('A kept claim of a StatefulSet keeps its Namespace', async () => {
  const { name } = namespace().metadata;
  const path = `/api/v1/namespaces/${name}/persistentvolumeclaims/data-db-0`;
  await install([namespace(), stateful({ volumeClaimTemplates: [claim({ annotations: KEEP })] }, name)]);
  await expect.poll(() => releases.findAt(path)).toBeDefined();

  await releases.deleteAndWait();

  expect(await releases.findAt(path)).toBeDefined();
});

test('A volume stays with its claim, and is used again', async () => {
  const objects = [volume('data-db-0'), stateful()];
  await install(objects);
  await untilBound();
  const before = await liveVolume();

  await releases.deleteAndWait();
  await install(objects, { healthAssessment: {} });

  expect((await liveVolume())?.metadata.uid).toBe(before?.metadata.uid);
});

test.each([
  ['by itself', () => [volume('data'), claimOf('data')]],
  ['later', () => [volume('data'), claim({ annotations: { 'convoy.kumodo.io/delete-order': '1' } })]],
  ['with its StatefulSet', () => [volume('data-db-0'), stateful(WITH_CLAIMS)]],
  [
    'with its Namespace',
    (name = namespace().metadata.name) => [namespace(), volume('data-db-0', name), stateful({}, name)],
  ],
])('A volume is deleted if its claim goes %s', async (_, objects) => {
  await install(objects(), { healthAssessment: {} });
  await untilBound();

  await releases.deleteAndWait();

  expect(await liveVolume()).toBeUndefined();
});

test('The finished pod of a CronJob does not hold a claim', async () => {
  const backup = (more = {}) => ({
    ...{ apiVersion: 'batch/v1', kind: 'CronJob', metadata: { name: 'backup' } },
    spec: {
      ...{ schedule: '@yearly', suspend: true },
      jobTemplate: { spec: { template: pod({ restartPolicy: 'Never', ...more }) } },
    },
  });
  await install([volume('data'), claimOf('data'), backup(mount('data'))]);
  await kubectl('create', 'job', 'nightly', '--from=cronjob/backup');
  await kubectl('wait', '--for=condition=Complete', 'job/nightly');

  await change([backup()]);

  expect(await liveVolume()).toBeUndefined();
});

test('Neither does that of a hook, but that of somebody else does', async () => {
  const job = (metadata: object) => ({
    ...{ apiVersion: 'batch/v1', kind: 'Job', metadata },
    spec: { template: pod({ restartPolicy: 'Never', ...mount('data') }) },
  });
  const hook = job({ name: 'hook', annotations: { 'helm.sh/hook': 'post-install' } });
  await install([volume('data'), claimOf('data'), hook], { content: { compatibility: ['ArgoCD'] } });
  const path = `/apis/batch/v1/namespaces/${releases.namespace}/jobs`;
  await releases.cluster.api.must('POST', path, job({ name: 'foreign' }));
  await kubectl('wait', '--for=condition=Complete', 'job/foreign');

  await releases.delete();
  expect(readyMessage(await releases.ready('Deleting'))).toContain('a pod still mounts it');
  expect(await kubectl('get', 'pods', '-o=name')).toContain('foreign');
  await kubectl('delete', 'job/foreign');

  await expect.poll(liveVolume).toBeUndefined();
});

const RBAC = 'rbac.authorization.k8s.io';
const access = [
  { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'old' } },
  { apiVersion: `${RBAC}/v1`, kind: 'Role', metadata: { name: 'old' } },
  {
    ...{ apiVersion: `${RBAC}/v1`, kind: 'RoleBinding', metadata: { name: 'old' } },
    roleRef: { apiGroup: RBAC, kind: 'Role', name: 'old' },
    subjects: [{ kind: 'ServiceAccount', name: 'old' }],
  },
];
const user = workload('Deployment', { template: pod({ serviceAccountName: 'old' }) });
const failing = (name: string) => deploymentIn({ wave: 0 }, name, { fail: 'unready' });
const waiting = (spec: object) => database('db', { spec, status: { phase: 'Pending' } });

test.each([
  ['An account and its role wait for their workload', [...access, user], failing('db'), 3],
  ['They do not wait for another one', [...access, user], failing('web'), 0],
  ['Settings wait for a custom workload', [configMapIn({ wave: 0 }, 'old')], waiting({ template: pod() }), 1],
  ['They do not wait for what may replace them', [configMapIn({ wave: 0 }, 'old')], waiting({}), 0],
])('%s', async (_, old, unhealthy, left) => {
  await install(old, { healthAssessment: {} });

  await releases.inline(sourceOf(other, unhealthy));
  await releases.until(({ status }) => status?.history?.length === 2);

  expect((await releases.listed()).filter((name) => name === 'old')).toHaveLength(left);
});

test('A claim that only waits for a rollout does not fail the prune of its owner', async () => {
  await install([database(), claimOf('data')], { healthAssessment: {} });
  await own('pvc/data', 'db');

  await releases.inline(sourceOf(other, failing('web')));

  await expect.poll(() => kubectl('get', 'databases', '-o=name')).toBe('');
});

const secret = (annotations = {}) => ({
  apiVersion: 'v1',
  kind: 'Secret',
  metadata: { name: 'key', annotations },
});

test('An owner does not take along a Secret that is kept', async () => {
  await install([database(), secret(KEEP)]);
  await own('secret/key', 'db');

  expect(await change([secret(KEEP)], 'PruneFailed')).toContain('Secret key');
});

test.each([true, false])(
  'A Secret is left to an owner in the source if that controls it: %s',
  async (value) => {
    await install([database(), secret()]);
    await own('secret/key', 'db');
    const patch = [{ op: 'add', path: '/metadata/ownerReferences/0/controller', value }];
    await kubectl('patch', 'secret/key', '--type=json', '-p', JSON.stringify(patch));

    await change([database()]);

    expect((await releases.find('secrets/key')) !== undefined).toBe(value);
  },
);

test('A pin spares a Secret that only a later version has adopted', async () => {
  await releases.createSecret('key', { password: 'by hand' });
  await install([], { healthAssessment: {} });
  // Times of creation are in whole seconds.
  await delay(1_000);
  await change([secret()]);

  await releases.patch({ spec: { pin: { history: 1, reason: 'incident' } } });
  await releases.ready('Pinned');

  expect(await releases.find('secrets/key')).toBeDefined();
});

test('A copy with the labels of another Release does not keep a Namespace', async () => {
  const name = `${releases.namespace}-preview`;
  await install([{ apiVersion: 'v1', kind: 'Namespace', metadata: { name } }]);
  await releases.create({ source: { inline: sourceOf(secret()) } }, { name: 'platform' });
  await releases.ready('Applied', 'platform');
  const metadata = { name: 'key', labels: (await releases.find('secrets/key'))?.metadata['labels'] };
  await releases.cluster.api.must('POST', `/api/v1/namespaces/${name}/secrets`, { metadata });

  await change([]);

  expect(await releases.findAt(`/api/v1/namespaces/${name}`)).toBeUndefined();
});
