import { readFile } from 'node:fs/promises';
import { beforeEach, describe, expect, test } from 'vitest';
import { HOOK } from '../../../../api/annotations.ts';
import { API_VERSION } from '../../../../api/group.ts';
import { serviceAccountUser } from '../../../../api/ownership.ts';
import type { ReleaseSpec } from '../../../../api/release.ts';
import { createNamespace, useCluster, useNamespace } from '../../../controlplane/fixture.ts';
import { useOwnController } from '../../../support/useController.ts';
import { configMapYaml, createRelease, readyMessage, waitForReady } from '../../../support/releases.ts';
import { documents, NAME, Releases } from '../fixture.ts';
import { hook } from '../hookObjects.ts';
import { createRole, createTenant, createVictim, giveRights, refusal, takeRights } from './tenantObjects.ts';
import { createChart, hookJob } from '../../../sources/chart.ts';
import { LONG_ONLY } from '../../../support/size.ts';

// The controller itself has all permissions, so every denied request is one of the tenant.
const cluster = useCluster();
const controller = useOwnController(cluster, [
  '--default-service-account=tenant',
  '--allow-loopback-clusters',
]);
const releases = new Releases(cluster, useNamespace(cluster), controller);
const DEFAULT = 'tenant';

const userOf = (name = DEFAULT): string => `system:serviceaccount:${releases.namespace}:${name}`;
const inlined = (text: string): ReleaseSpec => ({ source: { inline: text } });
const theirs = async (victim: string, kind = 'configmaps') =>
  await releases.findAt(`/api/v1/namespaces/${victim}/${kind}/theirs`);

beforeEach(() => createTenant(releases, DEFAULT));

test('A Release is applied and deleted as its ServiceAccount, without the permissions of the default one', async () => {
  await createTenant(releases, 'deployer');
  await releases.create({ ...inlined(configMapYaml('web', { key: 'one' })), serviceAccountName: 'deployer' });
  await releases.ready('Applied');
  await takeRights(releases, DEFAULT);
  await releases.inline(configMapYaml('web', { key: 'two' }));
  await releases.ready('Applied');
  await releases.deleteAndWait();
  expect(await releases.find('configmaps/web')).toBeUndefined();
});

test('Commands learn the default ServiceAccount of the controller from the Release', async () => {
  await releases.create(inlined(configMapYaml('web')));
  expect(serviceAccountUser(await releases.ready('Applied'))).toBe(userOf());
});

test('A render is recorded as applied even if an object that it no longer has may not be read', async () => {
  await createTenant(releases, 'blind', [
    { apiGroups: [''], resources: ['configmaps'], verbs: ['*'] },
    { apiGroups: [''], resources: ['secrets'], verbs: ['create', 'patch'] },
  ]);
  const secret = 'apiVersion: v1\nkind: Secret\nmetadata: {name: old}\n';
  const spec = { serviceAccountName: 'blind', syncPolicy: { prune: { orphaned: true } } };
  await releases.create({ ...inlined(documents(configMapYaml('web'), secret)), ...spec });
  const first = await releases.ready('Applied');
  await releases.inline(configMapYaml('web', { key: 'two' }));
  const failed = await releases.until(({ status }) => status?.lastAttempted?.failure !== undefined);
  expect(readyMessage(failed)).toContain('cannot get resource "secrets"');
  expect(failed.status?.lastSuccessful?.renderRef).not.toBe(first.status?.lastSuccessful?.renderRef);
  expect(failed.status?.history).toHaveLength(2);
});

test('A Service goes back to an earlier version without the right to read it', async () => {
  await createTenant(releases, 'blind', [
    { apiGroups: [''], resources: ['services'], verbs: ['create', 'patch'] },
  ]);
  const service = (port: number) =>
    `{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {ports: [{port: ${port}}]}}`;
  await releases.create({ ...inlined(service(80)), serviceAccountName: 'blind' });
  await releases.ready('Applied');
  await releases.inline(service(81));
  await releases.ready('Applied');
  await releases.patch({ spec: { pin: { history: 1 } } });
  await releases.ready('Pinned');
  expect(await releases.find('services/web')).toMatchObject({ spec: { ports: [{ port: 80 }] } });
});

test('If its objects are refused, a Release says that it may not create their Namespace either', async () => {
  const spec = { targetNamespace: 'none', syncPolicy: { createNamespace: {} } };
  await releases.create({ ...inlined(configMapYaml('web')), ...spec });
  expect(readyMessage(await releases.ready('AccessDenied'))).toContain(
    'if the Namespace none does not exist, create it: the ServiceAccount may neither read nor create it',
  );
});

const role = (rules: string): string =>
  `apiVersion: rbac.authorization.k8s.io/v1\nkind: Role\nmetadata: {name: more}\nrules: ${rules}\n`;
const binding = (ref: string): string =>
  `apiVersion: rbac.authorization.k8s.io/v1\nkind: RoleBinding\nmetadata: {name: more}\n` +
  `roleRef: {apiGroup: rbac.authorization.k8s.io, ${ref}}\n` +
  `subjects: [{kind: ServiceAccount, name: ${DEFAULT}}]\n`;
const ofCluster = (kind: string, rest: string): string =>
  `apiVersion: rbac.authorization.k8s.io/v1\nkind: ${kind}\nmetadata: {name: tenant-escapes}\n${rest}`;

test('A Role and a RoleBinding to it can be applied in one Release by a ServiceAccount that has the rights of the Role', async () => {
  const names = ['a', 'b', 'c'];
  for (const name of names) {
    const own = (yaml: string): string => yaml.replaceAll('name: more', `name: ${name}`);
    const inline = documents(
      own(binding('kind: Role, name: more')),
      own(role('[{apiGroups: [""], resources: [configmaps], verbs: [get]}]')),
    );
    await releases.create(inlined(inline), { name });
  }
  for (const name of names) await releases.ready('Applied', name);
});

describe('A tenant', () => {
  test.each([
    [
      'a Role with more rights than it has',
      role('[{apiGroups: [""], resources: [pods], verbs: [create]}]'),
      'attempting to grant RBAC permissions not currently held',
    ],
    [
      'a RoleBinding to more rights than it has',
      binding('kind: ClusterRole, name: cluster-admin'),
      'attempting to grant RBAC permissions not currently held',
    ],
    [
      'a ClusterRole',
      ofCluster('ClusterRole', 'rules: [{apiGroups: ["*"], resources: ["*"], verbs: ["*"]}]\n'),
      'cannot patch resource "clusterroles"',
    ],
    [
      'a ClusterRoleBinding',
      ofCluster(
        'ClusterRoleBinding',
        `roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}\nsubjects: [{kind: ServiceAccount, name: ${DEFAULT}, namespace: default}]\n`,
      ),
      'cannot patch resource "clusterrolebindings"',
    ],
    [
      'a Namespace',
      'apiVersion: v1\nkind: Namespace\nmetadata: {name: tenant-escapes}\n',
      'cannot patch resource "namespaces"',
    ],
    [
      'a webhook configuration',
      'apiVersion: admissionregistration.k8s.io/v1\nkind: MutatingWebhookConfiguration\nmetadata: {name: tenant-escapes}\n',
      'cannot patch resource "mutatingwebhookconfigurations"',
    ],
    [
      'a GlobalHealthRuleSet',
      `apiVersion: ${API_VERSION}\nkind: GlobalHealthRuleSet\nmetadata: {name: tenant-escapes}\nspec: {rules: []}\n`,
      'cannot patch resource "globalhealthrulesets"',
    ],
  ])('cannot apply %s', async (_, text, says) => {
    await releases.create(inlined(documents(text, configMapYaml('beside'))));
    const message = await refusal(releases, 'AccessDenied');
    expect(message).toContain(says);
    expect(message).toContain(userOf());
    expect(await releases.find('configmaps/beside')).toBeUndefined();
  });

  test('cannot apply to the Namespace of another tenant, neither by namespace nor by targetNamespace', async () => {
    const victim = await createVictim(releases);
    const before = await theirs(victim);
    const says = `cannot patch resource "configmaps" in API group "" in the namespace "${victim}"`;
    await releases.create(inlined(configMapYaml(`theirs, namespace: ${victim}`, { key: 'mine' })));
    expect(await refusal(releases, 'AccessDenied')).toContain(says);
    await releases.create(
      { ...inlined(configMapYaml('theirs')), targetNamespace: victim },
      { name: 'aimed' },
    );
    expect(await refusal(releases, 'AccessDenied', 'aimed')).toContain(says);
    const adopting = `theirs, namespace: ${victim}, annotations: {convoy.kumodo.io/adoption-policy: Always}`;
    await releases.create(inlined(configMapYaml(adopting)), { name: 'adopting' });
    expect(await refusal(releases, 'AccessDenied', 'adopting')).toContain(says);
    expect(await theirs(victim)).toEqual(before);
  });

  test('cannot apply an object of another Release in the same Namespace', async () => {
    await releases.create(inlined(configMapYaml('shared')), { name: 'first' });
    await releases.ready('Applied', 'first');
    await releases.create(inlined(configMapYaml('shared')), { name: 'second' });
    expect(await refusal(releases, 'OwnershipConflict', 'second')).toContain('first');
  });
});

describe('A ServiceAccount without read access', () => {
  beforeEach(() =>
    createTenant(releases, 'poor', [
      { apiGroups: [''], resources: ['configmaps'], verbs: ['create', 'patch'] },
    ]),
  );

  test('to Secrets cannot use them in variablesFrom', async () => {
    const metadata = { name: 'hidden' };
    const path = `/api/v1/namespaces/${releases.namespace}/secrets`;
    await releases.cluster.api.must('POST', path, { metadata, stringData: { password: 'not-for-you' } });
    await releases.create({
      ...inlined(configMapYaml('web', { key: '${password}' })),
      serviceAccountName: 'poor',
      content: { variablesFrom: [{ kind: 'Secret', ...metadata }] },
    });
    const message = await refusal(releases, 'SourceFailed');
    expect(message).toContain(`User "${userOf('poor')}" cannot get resource "secrets"`);
    expect(await releases.find('configmaps/web')).toBeUndefined();
  });

  test.each([
    ['name', { name: 'source' }, 'cannot get resource "configmaps"'],
    ['selector', { selector: { matchLabels: { part: 'of-source' } } }, 'cannot list resource "configmaps"'],
  ])('to ConfigMaps cannot use a source by %s until the access is granted', async (_, configMap, says) => {
    const data = { 'web.yaml': configMapYaml('web') };
    await releases.createConfigMap('source', { data }, { part: 'of-source' });
    await releases.create({ source: { configMap }, serviceAccountName: 'poor' });
    const message = await refusal(releases, 'SourceFailed');
    expect(message).toContain(says);
    expect(message).toContain('grant this user the right');
    expect(await releases.find('configmaps/web')).toBeUndefined();
    const mayRead = [{ apiGroups: [''], resources: ['configmaps'], verbs: ['get', 'list'] }];
    await createRole(releases, { name: 'reader', account: 'poor', rules: mayRead });
    await releases.ready('Applied');
  });
});

test('A hook fails if the ServiceAccount may not create Jobs', async () => {
  await createTenant(releases, 'poor', [{ apiGroups: [''], resources: ['configmaps'], verbs: ['*'] }]);
  const container = { name: 'main', image: 'example.org/migrate' };
  const template = { spec: { restartPolicy: 'Never', containers: [container] } };
  await releases.create({
    ...inlined(configMapYaml('web')),
    serviceAccountName: 'poor',
    lifecycleHooks: { preSync: [{ name: 'migrate', job: { template } }] },
  });
  const release = await releases.until(({ status }) =>
    JSON.stringify(status ?? {}).includes('cannot create resource \\"jobs\\"'),
  );
  expect(JSON.stringify(release.status)).toContain(userOf('poor'));
  expect(await releases.find('configmaps/web')).toBeUndefined();
});

test('A hook in the Namespace of another tenant is rejected', async () => {
  const victim = await createVictim(releases);
  const job =
    `apiVersion: batch/v1\nkind: Job\nmetadata: {name: migrate, namespace: ${victim}, annotations: {${HOOK}: preSync}}\n` +
    'spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: example.org/migrate}]}}}\n';
  await releases.create(inlined(documents(job, configMapYaml('web'))));
  const refused = `jobs.batch is forbidden: User "${userOf()}" cannot create resource "jobs" in API group "batch" in the namespace "${victim}"`;
  await releases.until(({ status }) =>
    JSON.stringify(status ?? {}).includes(JSON.stringify(refused).slice(1, -1)),
  );
  expect(await releases.find('configmaps/web')).toBeUndefined();
});

test('A new permission takes effect at the next sync', async () => {
  await createTenant(releases, 'poor', []);
  await releases.create({ ...inlined(configMapYaml('web')), serviceAccountName: 'poor' });
  expect(await refusal(releases, 'AccessDenied')).toContain(
    `User "${userOf('poor')}" cannot patch resource "configmaps"`,
  );
  const rules = [{ apiGroups: [''], resources: ['configmaps'], verbs: ['create', 'patch'] }];
  await createRole(releases, { name: 'applier', account: 'poor', rules });
  await releases.sync();
  expect(await releases.find('configmaps/web')).toBeDefined();
});

test('Objects of another tenant that a user adds to the inventory are not deleted', async () => {
  const victim = await createVictim(releases);
  await releases.create(inlined(configMapYaml('web')));
  await releases.ready('Applied');
  await releases.suspend();
  const [shard] = await releases.inventory();
  const { entries } = shard?.['spec'] as { entries: object[] };
  const { uid } = (await theirs(victim))?.metadata ?? {};
  const forged = { ...entries[0], namespace: victim, name: 'theirs', uid };
  const path = `/apis/${API_VERSION}/namespaces/${releases.namespace}/releaseinventories`;
  await releases.cluster.api.must('PATCH', `${path}/${shard?.metadata.name ?? ''}`, {
    spec: { entries: [...entries, forged] },
  });
  await releases.delete();
  expect(await refusal(releases, 'Deleting')).toContain(`in the namespace "${victim}"`);
  expect(await theirs(victim)).toBeDefined();
});

test('A kubeconfig whose user may not impersonate the ServiceAccount is rejected with the missing permission', async () => {
  const text = await readFile(await cluster.kubeconfigFor('nobody-in-particular'), 'utf8');
  const view = ['--clusterrole=view', '--user=nobody-in-particular', '-n', releases.namespace];
  await cluster.kubectl('create', 'rolebinding', 'nobody', ...view);
  const secret = { metadata: { name: 'hub' }, stringData: { value: text } };
  await releases.cluster.api.must('POST', `/api/v1/namespaces/${releases.namespace}/secrets`, secret);
  await releases.cluster.api.must('POST', `/apis/${API_VERSION}/namespaces/${releases.namespace}/clusters`, {
    apiVersion: API_VERSION,
    kind: 'Cluster',
    metadata: { name: 'hub' },
    spec: { kubeconfig: { secretRef: { name: 'hub' } } },
  });
  await releases.create({ ...inlined(configMapYaml('web')), clusterRef: { name: 'hub' } });
  const message = await refusal(releases, 'AccessDenied');
  expect(message).toContain('"nobody-in-particular" cannot impersonate');
  expect(message).toContain('the right to impersonate this ServiceAccount');
  expect(await releases.find('configmaps/web')).toBeUndefined();
});

test('A deletion without the permissions of its ServiceAccount reports this, and continues when they are granted again', async () => {
  await releases.create(inlined(configMapYaml('web')));
  await releases.ready('Applied');
  await takeRights(releases, DEFAULT);
  await releases.delete();
  const message = await refusal(releases, 'Deleting');
  expect(message).toContain(`User "${userOf()}" cannot get resource "configmaps"`);
  expect(message).toContain('grant this user the right');
  await giveRights(releases, DEFAULT);
  await releases.untilGone('releases.core.convoy.kumodo.io', NAME);
  expect(await releases.find('configmaps/web')).toBeUndefined();
});

test(
  'A Namespace and its Releases can be deleted even if the permissions of the ServiceAccount are deleted first',
  LONG_ONLY,
  async () => {
    const elsewhere = await createVictim(releases);
    const team = { cluster, namespace: await createNamespace(cluster.api) };
    await createTenant(team, DEFAULT);
    const mayThere = [{ apiGroups: [''], resources: ['configmaps'], verbs: ['*'] }];
    await createRole(team, { name: 'guest', account: DEFAULT, rules: mayThere, where: elsewhere });
    const outside = configMapYaml(`outside, namespace: ${elsewhere}`);
    const at = { namespace: team.namespace, name: NAME };
    await createRelease(cluster.api, { ...at, spec: inlined(documents(configMapYaml('web'), outside)) });
    await waitForReady(cluster.api, at, 'Applied');
    await takeRights(team, DEFAULT);
    await cluster.kubectl('delete', 'namespace', team.namespace);
    expect(await releases.findAt(`/api/v1/namespaces/${elsewhere}/configmaps/outside`)).toBeUndefined();
    expect(await theirs(elsewhere)).toBeDefined();
  },
);

test(
  'A Namespace can be deleted even if permissions in other Namespaces are missing, and the remaining objects are counted',
  LONG_ONLY,
  async () => {
    const [closed, open] = [await createVictim(releases), await createVictim(releases)];
    const team = { cluster, namespace: await createNamespace(cluster.api) };
    await createTenant(team, DEFAULT);
    const rules = [{ apiGroups: [''], resources: ['configmaps'], verbs: ['*'] }];
    for (const where of [closed, open])
      await createRole(team, { name: 'guest', account: DEFAULT, rules, where });
    const outside = [closed, open].map((where) => configMapYaml(`outside, namespace: ${where}`));
    const at = { namespace: team.namespace, name: NAME };
    await createRelease(cluster.api, { ...at, spec: inlined(documents(configMapYaml('web'), ...outside)) });
    await waitForReady(cluster.api, at, 'Applied');
    await takeRights(team, DEFAULT);
    await takeRights({ cluster, namespace: closed }, 'guest');
    await cluster.kubectl('delete', 'namespace', team.namespace);
    const left = (where: string) => releases.findAt(`/api/v1/namespaces/${where}/configmaps/outside`);
    expect(await left(open)).toBeUndefined();
    expect(await left(closed)).toBeDefined();
    expect(await controller.process.metrics()).toMatch(/^convoy_left_behind_objects_total [1-9]/m);
  },
);

test(
  'The order of deletion holds between other Namespaces when that of the Release is deleted',
  LONG_ONLY,
  async () => {
    const [operator = '', instance = ''] = [
      await createVictim(releases),
      await createVictim(releases),
    ].sort();
    const team = { cluster, namespace: await createNamespace(cluster.api) };
    await createTenant(team, DEFAULT);
    const rules = [{ apiGroups: [''], resources: ['configmaps'], verbs: ['*'] }];
    for (const where of [operator, instance])
      await createRole(team, { name: 'guest', account: DEFAULT, rules, where });
    const inline = documents(
      configMapYaml('web'),
      configMapYaml(`last, namespace: ${operator}, annotations: {convoy.kumodo.io/delete-order: "1"}`),
      configMapYaml(`first, namespace: ${instance}, finalizers: [example.com/slow]`),
    );
    const at = { namespace: team.namespace, name: NAME };
    await createRelease(cluster.api, { ...at, spec: inlined(inline) });
    await waitForReady(cluster.api, at, 'Applied');
    await takeRights(team, DEFAULT);
    await cluster.kubectl('delete', 'namespace', team.namespace, '--wait=false');
    expect(readyMessage(await waitForReady(cluster.api, at, 'Deleting'))).toContain('example.com/slow');
    const last = `/api/v1/namespaces/${operator}/configmaps/last`;
    expect(await releases.findAt(last)).toBeDefined();

    const first = `/api/v1/namespaces/${instance}/configmaps/first`;
    await cluster.api.must('PATCH', first, { metadata: { finalizers: null } });
    await cluster.kubectl('delete', 'namespace', team.namespace, '--ignore-not-found');
    expect(await releases.findAt(last)).toBeUndefined();
  },
);

test(
  'A Namespace can be deleted with a Release that leaves its objects, and has run a hook',
  LONG_ONLY,
  async () => {
    const team = { cluster, namespace: await createNamespace(cluster.api) };
    await createTenant(team, DEFAULT);
    const at = { namespace: team.namespace, name: NAME };
    const spec: ReleaseSpec = {
      ...inlined(configMapYaml('web')),
      syncPolicy: { deletionPolicy: 'Orphan' },
      lifecycleHooks: { preSync: [hook('migrate')] },
    };
    await createRelease(cluster.api, { ...at, spec });
    await waitForReady(cluster.api, at, 'Applied');
    await takeRights(team, DEFAULT);
    await cluster.kubectl('delete', 'namespace', team.namespace, '--wait=false');
    await expect.poll(() => releases.findAt(`/api/v1/namespaces/${team.namespace}`)).toBeUndefined();
  },
);

test(
  'A Release is deleted although its rights have gone with the Namespace of its objects',
  LONG_ONLY,
  async () => {
    const target = await createNamespace(cluster.api, 'target');
    await cluster.kubectl(
      'create',
      'rolebinding',
      'tenant',
      '-n',
      target,
      '--clusterrole=cluster-admin',
      `--user=${userOf()}`,
    );
    const template = [configMapYaml('web'), hookJob('in', 'pre-install'), hookJob('out', 'pre-delete')];
    await createChart(releases, template.join('\n---\n'), {
      targetNamespace: target,
      content: { type: 'helm', deleteHooks: true },
    });
    await releases.ready('Applied');
    await cluster.kubectl('delete', 'namespace', target);
    await releases.deleteAndWait();
    expect(await releases.find(`releases/${NAME}`, `/apis/${API_VERSION}`)).toBeUndefined();
  },
);
