import { execFile } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { CLIENT_VERSION } from '../../../client/base/version.ts';
import { tied } from '../../controlplane/processes.ts';
import { mayDo } from '../../support/mayDo.ts';
import { configMapYaml, createRelease, releasesPath, waitForReady } from '../../support/releases.ts';
import { useEmptyCluster } from './installed.ts';
import { LONG_ONLY } from '../../support/size.ts';

const run = promisify(execFile);
const ROOT = new URL('../../../', import.meta.url).pathname;
const BLOCK_MS = 180_000;
const cluster = useEmptyCluster();

/** The block of commands in the README that has this one. */
async function readmeBlock(command: string): Promise<string> {
  const readme = await readFile(join(ROOT, 'README.md'), 'utf8');
  return readme.match(/(?:^ {4}.*\n)+/gm)?.find((block) => block.includes(command)) ?? '';
}

test('Without Convoy, the dashboard says so, and does not wait', async () => {
  for (const flags of [[], ['-n', 'default']]) {
    const { code, stderr } = await cluster.convoy(['dashboard', ...flags]);
    expect(code).toBe(1);
    expect(stderr).toContain('Convoy is not installed in this cluster');
    expect(stderr).toContain('kubectl convoy install');
  }
});

test(
  'The commands of the README install Convoy on an empty cluster, and a Release becomes healthy',
  async () => {
    const { plane, convoy } = cluster;
    const env = convoy.environment();
    const path = `${plane.binDir}:${env['PATH'] ?? ''}`;
    const block = await readmeBlock('kubectl convoy install');
    expect(block).toContain('kubectl convoy dashboard');
    // The last command runs until it is interrupted.
    const [before = '', last = ''] = block.split(/^ *(?=kubectl convoy dashboard)/m);
    const options = { cwd: ROOT, env: { ...env, PATH: path } };
    await run(...tied('bash', ['-euo', 'pipefail', '-c', before]), options);
    const dashboard = convoy.start(last.trim().replace('kubectl convoy ', '').split(' '));
    await dashboard.says('/releases/default/hello#token=');
    dashboard.interrupt();
    await dashboard.ended;
    const release = await waitForReady(plane.api, { namespace: 'default', name: 'hello' }, 'Applied');
    expect(release.status?.conditions).toContainEqual(
      expect.objectContaining({ type: 'Healthy', status: 'True', reason: 'AllHealthy' }),
    );
  },
  BLOCK_MS,
);

test.each([[['--namespaced']], [[]]])(
  'A second controller for the same Releases is refused: %j',
  async (flags) => {
    const { code, stderr } = await cluster.convoy(['install', '-n', 'second', '--timeout', '5s', ...flags]);
    expect(stderr).toContain('kubectl convoy uninstall -n convoy-system');
    expect(code).toBe(1);
    expect((await cluster.plane.api.request('GET', '/api/v1/namespaces/second')).status).toBe(404);
  },
);

test('The installed webhook rejects an invalid Release, and gives an object of a Release its wave', async () => {
  const { api } = cluster.plane;
  const invalid = {
    apiVersion: 'core.convoy.kumodo.io/v1alpha1',
    kind: 'Release',
    metadata: { name: 'invalid' },
    spec: { source: { inline: 'kind: [' } },
  };
  const { status, body } = await api.request('POST', releasesPath('default'), invalid);
  expect(status).toBe(422);
  expect(body['message']).toContain('spec.source.inline');

  const mutations = [
    {
      type: 'syncWave',
      waveStrategy: { wave: 3, strategy: 'waitForApplied' },
      target: { kind: 'ConfigMap' },
    },
  ];
  await api.must('PATCH', `${releasesPath('default')}/hello`, { spec: { mutations } });
  const labels = { 'convoy.kumodo.io/release': 'hello' };
  await expect
    .poll(async () => {
      const path = '/api/v1/namespaces/default/configmaps?dryRun=All';
      const { metadata } = await api.must('POST', path, { metadata: { name: 'labelled', labels } });
      return metadata['annotations'];
    })
    .toMatchObject({ 'convoy.kumodo.io/sync-wave': '3' });
});

test(
  'Doctor finds nothing wrong, then names a right that the webhook lacks, and its advice repairs it',
  LONG_ONLY,
  async () => {
    const { plane, convoy } = cluster;
    expect((await convoy(['doctor'])).stdout).toMatch(/^The installed CRDs .*\n✔ \d+ checks passed\n$/);
    await plane.api.must('DELETE', '/apis/rbac.authorization.k8s.io/v1/clusterrolebindings/convoy-webhook');
    await expect
      .poll(async () => (await convoy(['doctor'])).stdout)
      .toMatch(/convoy-webhook in convoy-system lacks rights[^]*kubectl convoy upgrade/i);
    expect(await convoy(['upgrade'])).toMatchObject({ code: 0 });
    expect(await convoy(['doctor'])).toMatchObject({ code: 0 });
  },
);

test('An upgrade keeps the settings and the rights of Releases', async () => {
  const { plane, convoy } = cluster;
  const { code, stdout, stderr } = await convoy(['upgrade']);
  expect(code, stderr).toBe(0);
  expect(stdout).toContain('Convoy works');
  const bindings = '/apis/rbac.authorization.k8s.io/v1/namespaces/default/rolebindings';
  expect(await plane.api.must('GET', `${bindings}/convoy-deployer`)).toMatchObject({
    roleRef: { name: 'edit' },
  });
});

test('A team without a namespace is refused before anything is changed', async () => {
  const { code, stdout, stderr } = await cluster.convoy(['install', '--grant', 'edit', '--team', 'shopp']);
  expect(code).toBe(1);
  expect(stderr).toContain('kubectl create namespace shopp');
  expect(stdout + stderr).not.toMatch(/kinds of objects|uninstall/);
});

test('Install says if it removes an earlier grant', LONG_ONLY, async () => {
  const removed = 'The earlier grant is removed: ClusterRoleBinding convoy-deployer';
  expect((await cluster.convoy(['install', '--grant', 'cluster-admin'])).stdout).not.toContain(removed);
  expect((await cluster.convoy(['install', '--grant', 'edit'])).stdout).toContain(removed);
});

test(
  'If pods cannot get the image, install says so and names the flags that help, and Releases can still be written',
  LONG_ONLY,
  async () => {
    const { plane, convoy } = cluster;
    const { code, stderr } = await convoy(['install', '--image', 'registry.invalid/convoy:1']);
    expect(code).toBe(1);
    expect(stderr).toContain('pods cannot get the image registry.invalid/convoy:1');
    expect(stderr).toContain('--image');
    expect(stderr).toContain('--push');
    expect(stderr).toContain('--image-pull-secret NAME');
    const changed = { metadata: { labels: { tier: 'front' } } };
    await plane.api.must('PATCH', `${releasesPath('default')}/hello`, changed);
    expect(await convoy(['install', '--image', `convoy:${CLIENT_VERSION}`])).toMatchObject({ code: 0 });
  },
);

test(
  'An installation without pull secrets gets one, keeps it in an upgrade, and loses it by an empty value',
  { ...LONG_ONLY, timeout: 2 * BLOCK_MS },
  async () => {
    const { plane, convoy } = cluster;
    const secretsAfter = async (...flags: string[]): Promise<string> => {
      const { code, stderr } = await convoy(['upgrade', ...flags]);
      expect(code, stderr).toBe(0);
      const names = '--output=jsonpath={.items[*].spec.template.spec.imagePullSecrets[*].name}';
      return (await plane.kubectl('get', 'deployments', '-n', 'convoy-system', names)).trim();
    };
    expect(await secretsAfter('--image-pull-secret', 'login')).toBe('login login');
    expect(await secretsAfter()).toBe('login login');
    expect(await secretsAfter('--image-pull-secret=')).toBe('');
  },
);

test('Uninstall removes Convoy, and keeps Releases and their objects', async () => {
  const { plane, convoy } = cluster;
  const { code, stdout, stderr } = await convoy(['uninstall']);
  expect(code, stderr).toBe(0);
  expect(stdout).toContain('1 Release');
  const { api } = plane;
  expect(await api.must('GET', `${releasesPath('default')}/hello`)).toBeDefined();
  expect(await api.must('GET', '/apis/apps/v1/namespaces/default/deployments/database')).toBeDefined();
  const left = await plane.kubectl(
    'get',
    'all,configmaps,secrets,roles,serviceaccounts',
    '-n',
    'convoy-system',
    '-o',
    'name',
  );
  // Pods end a moment later.
  expect(
    left.split('\n').filter((name) => !/^$|^pod\/|kube-root-ca|^replicaset|default$/.test(name)),
  ).toEqual([]);
  const wide = await plane.kubectl('get', 'clusterroles,validatingwebhookconfigurations', '-o', 'name');
  expect(wide).not.toContain('convoy-controller');
  // Nothing blocks changes of Releases afterwards.
  await api.must('PATCH', `${releasesPath('default')}/hello`, { metadata: { labels: { tier: 'back' } } });
});

test('Installed for one namespace, Convoy works there without rights in others', LONG_ONLY, async () => {
  const { plane, convoy } = cluster;
  const namespace = 'convoy-system';
  const { code, stderr } = await convoy(['install', '--namespaced', '-n', namespace, '--grant', 'edit']);
  expect(code, stderr).toBe(0);
  const spec = { source: { inline: configMapYaml('web') } };
  await createRelease(plane.api, { namespace, name: 'own', spec });
  await waitForReady(plane.api, { namespace, name: 'own' }, 'Applied');
  const controller = `system:serviceaccount:${namespace}:convoy-controller`;
  const right = { group: 'core.convoy.kumodo.io', resource: 'releases', verb: 'list' };
  expect(await mayDo(plane.api, controller, { ...right, namespace })).toBe(true);
  expect(await mayDo(plane.api, controller, { ...right, namespace: 'default' })).toBe(false);
});

test('Uninstall keeps the rule sets of users, also without any Release', LONG_ONLY, async () => {
  const { plane, convoy } = cluster;
  const path = '/apis/core.convoy.kumodo.io/v1alpha1/globalhealthrulesets';
  await plane.kubectl('delete', 'release', 'own', '-n', 'convoy-system');
  await plane.kubectl(
    'patch',
    'release',
    'hello',
    '-n',
    'default',
    '--type=merge',
    '-p',
    '{"metadata":{"finalizers":null}}',
  );
  await plane.kubectl('delete', 'releases', '--all', '-A');
  await plane.api.must('POST', path, {
    apiVersion: 'core.convoy.kumodo.io/v1alpha1',
    kind: 'GlobalHealthRuleSet',
    metadata: { name: 'mine' },
    spec: { rules: [{ target: { group: 'a.example', kind: 'Boat' }, healthy: 'true' }] },
  });
  const { stdout, stderr } = await convoy(['uninstall', '-n', 'convoy-system']);
  expect(stdout, stderr).toMatch(/^1 GlobalHealthRuleSet /m);
  expect(await plane.api.must('GET', `${path}/mine`)).toMatchObject({ metadata: { name: 'mine' } });
});
