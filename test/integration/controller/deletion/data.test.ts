// No prune, rollback or `Recreate` deletes data. leftData.test.ts has the deletion of a Release.
import { expect, test } from 'vitest';
import { PRUNE, UPDATE_POLICY } from '../../../../api/annotations.ts';
import { tarGzOf } from '../../../support/archive.ts';
import { ANY_SCHEMA, crdOf } from '../../../support/crd.ts';
import { defineKind } from '../../../support/customKinds.ts';
import { readyMessage } from '../../../support/releases.ts';
import '../../../support/renderPrograms.ts';
import { LONG_ONLY } from '../../../support/size.ts';
import { claimOf, deploymentIn, sourceOf } from '../../../support/wavedObjects.ts';
import { ends, folderWith } from '../../apply/fixture.ts';
import { useConvoy } from '../../plugin/plugin.ts';
import { condition, useReleases } from '../fixture.ts';
import {
  childOf,
  DATA,
  filler,
  UNPRUNED,
  KEEPS_DATA,
  LOGIN,
  NONE,
  objectsOf,
  prunes,
  statefulSetOf,
  workloadOf,
} from './database.ts';

const releases = useReleases();
const convoy = useConvoy(releases.cluster);
const command = (...words: string[]) => convoy([...words, '-n', releases.namespace]);
const kubectl = (line: string) => releases.cluster.kubectl(...line.split(' '), '-n', releases.namespace);
const { uids, waits, install, change, ownerOfClaim, setPassword } = objectsOf(releases);

const DATABASE = [LOGIN, DATA, workloadOf()];
const BOTH_WAIT = { PersistentVolumeClaim: 'Grace', Secret: 'Grace' };

test('A claim and its password wait, return with a revert, and go when a grace is over', async () => {
  await install('app', DATABASE, KEEPS_DATA);
  await setPassword();
  const before = await uids();
  await change('app', []);
  await expect.poll(() => waits()).toEqual(BOTH_WAIT);
  expect(await releases.find('deployments/db', '/apis/apps/v1')).toBeUndefined();

  await change('app', DATABASE);
  expect([await uids(), await waits()]).toEqual([before, {}]);

  await releases.patch({ spec: { syncPolicy: prunes({ grace: '2s' }) } });
  await change('app', []);
  await expect.poll(() => uids()).toEqual(NONE);
});

test('Of the Secrets of a chart, only those wait that it generates or looks up', async () => {
  const secret = (name: string, value: string) =>
    `---\n{apiVersion: v1, kind: Secret, metadata: {name: ${name}}, stringData: {value: '{{ ${value} }}'}}\n`;
  const secrets = [
    secret('random', 'print "db://" (randAlpha 12)'),
    secret('copied', 'dig "data" "wave" "" (lookup "v1" "ConfigMap" .Release.Namespace "other")'),
    secret('plain', '.Release.Name'),
    secret('hashed', 'htpasswd "admin" "of-the-values"'),
  ];
  const archive = tarGzOf([
    { path: 'Chart.yaml', content: 'apiVersion: v2\nname: app\nversion: 1.0.0\n' },
    { path: 'templates/own.yaml', content: sourceOf(filler('app')) },
    { path: 'templates/secrets.yaml', content: `{{ if not .Values.off }}\n${secrets.join('')}{{ end }}` },
  ]);
  await releases.createConfigMap('other', { data: { wave: '1' } });
  await releases.createConfigMap('chart', { binaryData: { 'chart.tgz': archive.toString('base64') } });
  const source = { configMap: { name: 'chart' } };
  await releases.create({ source, content: { type: 'helm' }, syncPolicy: KEEPS_DATA });
  await releases.ready('Applied');

  await releases.patch({ spec: { content: { helm: { values: { off: true } } } } });

  await releases.untilPruneWaits('no source can bring back');
  expect((await releases.listed()).sort()).toEqual(['app', 'copied', 'random']);
});

test('A restart does not extend a grace, and `release prune` ends it', LONG_ONLY, async () => {
  await install('app', DATABASE, prunes({ grace: '1h' }));
  await setPassword();
  await releases.inline(sourceOf(filler('app')));
  await expect.poll(() => waits()).toEqual(BOTH_WAIT);
  const { status } = await releases.get();
  await releases.restartController();
  expect((await releases.sync()).status?.unpruned).toEqual(status?.unpruned);

  await ends(0, command('release', 'prune', 'app', '--with-data'));
  expect(await uids()).toEqual(NONE);
});

test('A late Release takes the data, although its old Release is suspended', LONG_ONLY, async () => {
  await install('app', DATABASE, KEEPS_DATA);
  await setPassword();
  const before = await uids();
  await change('app', []);
  await expect.poll(() => waits()).toEqual(BOTH_WAIT);
  await releases.suspend();

  await install('late', DATABASE);
  await releases.patch({ spec: { suspend: false } });

  await expect.poll(() => waits()).toEqual({});
  expect([await uids(), await ownerOfClaim()]).toEqual([before, 'late']);
});

test(
  'A StatefulSet that would take its claims along waits, and so does a Namespace with a claim',
  LONG_ONLY,
  async () => {
    const [full = '', empty = ''] = ['full', 'empty'].map((name) => `${releases.namespace}-${name}`);
    const namespaces = [full, empty].map((name) => ({
      apiVersion: 'v1',
      kind: 'Namespace',
      metadata: { name },
    }));
    await install('app', [LOGIN, statefulSetOf('Delete'), ...namespaces], KEEPS_DATA);
    await releases.cluster.api.must('POST', `/api/v1/namespaces/${full}/persistentvolumeclaims`, DATA);
    await releases.cluster.api.waitFor(
      `/api/v1/namespaces/${releases.namespace}/persistentvolumeclaims`,
      (claim) => JSON.stringify(claim.metadata).includes('ownerReferences'),
    );

    await change('app', []);

    await expect
      .poll(() => waits())
      .toEqual({ StatefulSet: 'Grace', Secret: 'Workload', Namespace: 'Grace' });
    await expect.poll(() => releases.listed()).not.toContain(empty);
  },
);

test('`apply` and `rollback` say that a claim stays, and refuse a version without workloads', async () => {
  const apply = async (...objects: object[]) =>
    await command(
      'apply',
      'app',
      '-f',
      await folderWith({ 'app.yaml': sourceOf(filler('app'), ...objects) }),
    );
  const web = deploymentIn({ wave: 0 }, 'web', { hasProbe: true });
  await ends(0, apply(web));
  await ends(0, apply(web, DATA));
  const before = await uids();

  const output = await ends(0, command('rollback', 'app'));
  expect(output).toMatch(
    /leave +PersistentVolumeClaim data .*it has data[^]*Not pruned yet: .*release prune app/s,
  );
  expect(await uids()).toEqual(before);

  const job = { template: { spec: { restartPolicy: 'Never', containers: [{ name: 'a', image: 'a' }] } } };
  const migration = { apiVersion: 'batch/v1', kind: 'Job', metadata: { name: 'migrate' }, spec: job };
  expect(await ends(1, apply(migration))).toContain('would lose all its workloads');
  expect(await ends(1, apply({ ...web, metadata: { name: 'web', namespace: 'default' } }))).toMatch(
    /would lose all its workloads[^]*those of the new version in default/,
  );
});

test('Recreate refuses a claim, unless its manifest says that it has no data', async () => {
  const claim = (storageClassName: string, more = {}) => ({
    ...DATA,
    metadata: { name: 'data', annotations: { [UPDATE_POLICY]: 'Recreate', ...more } },
    spec: { ...(DATA as { spec: object }).spec, storageClassName },
  });
  await install('app', [claim('slow')], {});
  const before = await uids();
  await releases.inline(sourceOf(claim('fast')));
  expect(readyMessage(await releases.ready('DryRunFailed'))).toContain('since it may have data');
  expect(await uids()).toEqual(before);

  await change('app', [claim('fast', { [PRUNE]: 'enabled' })]);
  expect((await uids()).claim).not.toBe(before.claim);
});

test('A resource of an unknown kind makes its Release not ready, and nothing is rolled back', async () => {
  const group = `${releases.namespace}.example.com`;
  const kinds = ['Widget', 'Bucket'];
  for (const kind of kinds) await defineKind(releases.cluster, { group, kind });
  const metadata = { name: 'a', finalizers: ['example.com/operator'] };
  const resources = kinds.map((kind) => ({ apiVersion: `${group}/v1`, kind, metadata }));
  const withChild = (...objects: object[]) => sourceOf(childOf('db', [filler('db'), ...objects], KEEPS_DATA));
  const failurePolicy = { rollback: 'OnReleaseFailure' } as const;
  await releases.create({
    source: { inline: withChild(...resources) },
    healthAssessment: { deadline: '10m' },
    failurePolicy,
  });
  await releases.ready('Applied');

  await releases.inline(withChild());

  await releases.ready('PruneUndecided', 'db');
  expect(await waits('db')).toEqual({ Widget: 'Decision', Bucket: 'Grace' });
  expect((await releases.ready('Applied')).status?.rollout?.state).toBe('Succeeded');

  const widget = `/apis/${group}/v1/namespaces/${releases.namespace}/widgets/a`;
  await releases.cluster.api.must('PATCH', widget, { metadata: { annotations: { [PRUNE]: 'enabled' } } });
  expect(readyMessage(await releases.ready('PruneFailed', 'db'))).toContain('only its operator can finish');
  await releases.cluster.api.must('PATCH', widget, { metadata: { finalizers: null } });
  await releases.ready('Applied', 'db');
  expect(await waits('db')).toEqual({ Bucket: 'Grace' });
});

test('A resource that makes a password waits with a database, and access does not', LONG_ONLY, async () => {
  const group = `own.${releases.namespace}.example.com`;
  const [password = {}, database = {}] = [
    { kind: 'Login', metadata: { name: 'a' } },
    { kind: 'Database', metadata: { name: 'a', finalizers: ['example.com/operator'] } },
  ].map((one) => ({ apiVersion: `${group}/v1`, ...one }));
  const rbac = 'rbac.authorization.k8s.io';
  const binding = {
    ...{ apiVersion: `${rbac}/v1`, kind: 'RoleBinding', metadata: { name: 'contractor' } },
    roleRef: { apiGroup: rbac, kind: 'ClusterRole', name: 'view' },
    subjects: [{ kind: 'User', name: 'contractor', apiGroup: rbac }],
  };
  await defineKind(releases.cluster, { group, kind: 'Login' });
  const definition = crdOf({ group, kind: 'Database', schema: ANY_SCHEMA });
  await install('app', [definition, password, database, binding], KEEPS_DATA);
  const path = `/apis/${group}/v1/namespaces/${releases.namespace}`;
  const { uid } = (await releases.cluster.api.must('GET', `${path}/logins/a`)).metadata;
  await releases.cluster.api.must('POST', `/api/v1/namespaces/${releases.namespace}/secrets`, {
    metadata: {
      name: 'made',
      ownerReferences: [{ apiVersion: `${group}/v1`, kind: 'Login', name: 'a', uid }],
    },
  });

  await releases.inline(sourceOf(filler('app')));

  await releases.ready('PruneUndecided');
  await expect
    .poll(() => waits())
    .toEqual({ Login: 'Decision', Database: 'Grace', CustomResourceDefinition: 'Object' });
  await releases.cluster.api.must('PATCH', `${path}/databases/a`, { metadata: { finalizers: null } });
});

test('Without pruning, a removed Namespace that is still in use outlasts the Release', async () => {
  const name = `${releases.namespace}-used`;
  const inside = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'inside', namespace: name } };
  await install('app', [{ apiVersion: 'v1', kind: 'Namespace', metadata: { name } }, inside], UNPRUNED);
  await change('app', [inside]);
  await releases.deleteAndWait();
  expect((await releases.findAt(`/api/v1/namespaces/${name}`))?.['status']).toEqual({ phase: 'Active' });
});

test('Without pruning, removed objects show in Pruned, are free to take, and outlast the Release', async () => {
  await install('app', [filler('moved'), filler('named'), filler('stays'), claimOf('data')], UNPRUNED);
  await change('app', []);
  expect(condition(await releases.untilPruneWaits('ConfigMap stays'), 'Ready')?.status).toBe('True');

  await install('other', [filler('moved')]);
  await ends(0, command('release', 'prune', 'app', 'cm/named'));
  await releases.deleteAndWait();

  const names = ['app', 'moved', 'named', 'stays'];
  const found = await Promise.all(names.map((name) => releases.dataOf(name)));
  expect(names.filter((_, index) => found[index] !== undefined)).toEqual(['moved', 'stays']);
  expect((await uids()).claim).toBeDefined();
});

test('`release prune` without names skips data, also if pruning is off', async () => {
  await install('app', [filler('access'), DATA], UNPRUNED);
  await change('app', []);
  await releases.untilPruneWaits('ConfigMap access');
  const before = await uids();

  expect(await ends(0, command('release', 'prune', 'app', '--dry-run'))).toContain('data in');
  expect(await ends(0, command('release', 'prune', 'app'))).toContain('release prune app --with-data');
  expect([await releases.dataOf('access'), await uids()]).toEqual([undefined, before]);

  await ends(0, command('release', 'prune', 'app', '--with-data'));
  expect(await uids()).toEqual(NONE);
});

test('A removed workload that waits makes its Release not ready, and keeps its last NetworkPolicy', async () => {
  const policyOf = (name: string) => ({
    ...{ apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: { name } },
    spec: { podSelector: { matchLabels: { app: name } } },
  });
  await install('app', [LOGIN, statefulSetOf('Delete'), policyOf('db'), policyOf('web')], UNPRUNED);
  await releases.cluster.api.waitFor(
    `/api/v1/namespaces/${releases.namespace}/persistentvolumeclaims`,
    (claim) => JSON.stringify(claim.metadata).includes('ownerReferences'),
  );
  await releases.cluster.api.waitForNamed(
    `/api/v1/namespaces/${releases.namespace}/pods`,
    'db-0',
    () => true,
  );

  await change('app', []);
  await ends(0, command('release', 'prune', 'app'));

  expect(readyMessage(await releases.ready('PruneUndecided'))).toMatch(/StatefulSet db .* it keeps running/);
  await expect
    .poll(() => kubectl('get networkpolicies -o name'))
    .toBe('networkpolicy.networking.k8s.io/db\n');
  await ends(0, command('release', 'prune', 'app', '--with-data'));
  await expect.poll(() => kubectl('get networkpolicies,statefulsets -o name')).toBe('');
});

test('An ExternalSecret with a generator waits, and one that copies its values goes', LONG_ONLY, async () => {
  const group = `secrets.${releases.namespace}.example.com`;
  await defineKind(releases.cluster, { group, kind: 'ExternalSecret' });
  const secretOf = (name: string, from: object) => ({
    ...{ apiVersion: `${group}/v1`, kind: 'ExternalSecret', metadata: { name } },
    spec: { dataFrom: [from] },
  });
  const generated = secretOf('generated', { sourceRef: { generatorRef: { kind: 'Password' } } });
  await install('app', [DATA, generated, secretOf('copied', { extract: { key: 'db' } })], KEEPS_DATA);
  await change('app', []);
  await expect.poll(async () => (await releases.listed()).sort()).toEqual(['app', 'data', 'generated']);
});
