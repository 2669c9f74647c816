import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { API_VERSION } from '../../../api/group.ts';
import { CertificateAuthority } from '../../controlplane/certificates.ts';
import { WAIT_LIMIT_MS } from '../../controlplane/limits.ts';
import { IMAGE } from '../../kubelet/runtime.ts';
import { GitServer } from '../../sources/gitServer.ts';
import { Repository } from '../../sources/repository.ts';
import { type Backup, backUp, restore } from '../../support/backup.ts';
import { configMap, emptyCluster, rebuildAndRestore, SELDOM, served, temporaryFolder } from './fromGit.ts';

const TOKEN = 'token-of-the-repository';
const TEST_MS = 8 * WAIT_LIMIT_MS;
const SHOP = JSON.stringify({
  apiVersion: API_VERSION,
  kind: 'Release',
  metadata: { name: 'shop', namespace: 'default' },
  spec: { source: { inline: configMap('shop') } },
});

test('a cluster follows Git, and an empty one gets all of it back', { timeout: TEST_MS }, async () => {
  const [keys, repository] = [temporaryFolder(), await Repository.create()];
  await repository.commit({ 'README.md': 'platform' });
  const ca = await CertificateAuthority.create(keys);
  const server = await GitServer.start(repository.root, { ca, login: `git:${TOKEN}` });
  const install = [
    `install --from-git ${server.url}/${repository.name} --path clusters/prod --grant edit`,
    `--git-login password=${keys}/token --git-login ca.crt=${keys}/ca.crt --controller-arg=--allow-loopback-sources`,
  ].join(' ');

  const first = await emptyCluster(repository.folder);
  writeFileSync(join(keys, 'token'), 'expired\n');
  expect((await first.run(install)).stderr).toContain('cannot read the repository');
  expect(await repository.git('status', '--porcelain')).toBe('');
  writeFileSync(join(keys, 'token'), `${TOKEN}\n`);
  expect(await first.succeed(install)).toContain('git add clusters/prod/convoy &&');
  expect((await first.run('doctor')).stdout).toContain('its root Release is not ready');
  const pods = await first.get('pods', '.items[*].metadata.name');
  await first.receive(await repository.commit({}));
  expect(await first.get('pods', '.items[*].metadata.name')).toBe(pods);
  expect(await repository.git('show')).not.toMatch(new RegExp(`${TOKEN}|${btoa(TOKEN)}`));

  await first.receive(
    await repository.commit({ 'clusters/prod/shop.yaml': SHOP, 'clusters/prod/old.yaml': configMap('old') }),
  );
  await expect.poll(() => first.get('configmap/shop', '.data.a', 'default'), SELDOM).toBe('b');

  await first.succeed(`upgrade --image ${IMAGE}-next`);
  expect(await first.image()).toBe(IMAGE);
  const upgraded = await repository.commit({});
  await first.receive(upgraded);
  expect(await first.image()).toBe(`${IMAGE}-next`);
  expect(await first.succeed('uninstall')).toMatch(/suspended[^]*kubectl delete namespace convoy-system/);
  expect(await first.image()).toBe('');
  expect(await first.get('lease/convoy-controller', '.kind')).toBe('');
  expect(await first.get('configmap/shop', '.data.a', 'default')).toBe('b');
  await first.plane.kubectl('delete', 'namespace', 'convoy-system', `--timeout=${WAIT_LIMIT_MS}ms`);

  const second = await emptyCluster(repository.folder);
  await second.succeed(install);
  expect(await repository.git('status', '--porcelain')).toBe('');
  await expect
    .poll(() => second.get('release/root', '.status.lastHealthy.revision'), SELDOM)
    .toContain(upgraded);
  await expect.poll(() => second.get('configmap/shop', '.data.a', 'default'), SELDOM).toBe('b');

  await repository.git('rm', '-r', 'clusters/prod/convoy', 'clusters/prod/old.yaml');
  await second.receive(await repository.commit({}));
  await expect.poll(() => second.get('configmap/old', '.kind', 'default'), SELDOM).toBe('');
  await second.receive(await repository.commit({ 'clusters/prod/new.yaml': configMap('new') }));
  expect(await second.image()).toBe(`${IMAGE}-next`);
});

test('a copied folder is installed with its mutations, and stays its own', { timeout: TEST_MS }, async () => {
  const { repository, url, flags } = await served();
  const prod = await emptyCluster(repository.folder);
  await prod.succeed(`install --from-git ${url} --path clusters/prod ${flags}`);
  await prod.plane.kubectl('-n', 'convoy-system', 'delete', 'release', 'root');
  expect((await prod.run('doctor')).stdout).toContain('its Release root in convoy-system is gone');
  expect((await prod.run('upgrade')).stderr).toContain('no Release root');

  const read = (name: string) => readFileSync(join(repository.folder, 'clusters/prod/convoy', name), 'utf8');
  const mutations = [{ type: 'labels', target: { kind: 'Deployment' }, labels: { site: 'staging' } }];
  const root = read('root.yaml').replace('clusters/prod', 'clusters/staging');
  await repository.commit({ 'clusters/staging/convoy/convoy.yaml': read('convoy.yaml') });
  // Not committed, so that only the command can have applied them.
  const file = join(repository.folder, 'clusters/staging/convoy/root.yaml');
  writeFileSync(file, root.replace('\nspec:\n', `\nspec:\n  mutations: ${JSON.stringify(mutations)}\n`));
  const staging = await emptyCluster(repository.folder);
  await staging.succeed(`install --from-git ${url} --path clusters/staging ${flags}`);
  expect(await staging.get('deployment/convoy-controller', '.metadata.labels.site')).toBe('staging');
  await staging.succeed(`upgrade --image ${IMAGE}-next`);
  expect((await repository.git('diff', '--name-only')).trim()).toBe('clusters/staging/convoy/convoy.yaml');
});

test(
  'an installation keeps its size when it follows Git, and the branch of another cluster is refused',
  { timeout: TEST_MS },
  async () => {
    const { repository, url, flags } = await served();
    const { plane, run, succeed, get, receive } = await emptyCluster(repository.folder);
    await succeed('install');
    for (const line of ['resources --limits memory=7Gi', 'env PROXY=http://user:hunter2@proxy'])
      await plane.kubectl(
        '-n',
        'convoy-system',
        'set',
        ...line.replace(' ', ' deployment/convoy-controller ').split(' '),
      );
    const said = await succeed(`install --from-git ${url} --path cluster --branch main ${flags}`);
    expect(said).toContain('convoy-controller keeps the variable PROXY');
    await receive(await repository.commit({}));
    expect(said + (await repository.git('show'))).not.toContain('hunter2');
    const container = await get('deployment/convoy-controller', '.spec.template.spec.containers[0]');
    expect(container).toMatch(/hunter2.*"memory":"7Gi"/);

    await repository.git('checkout', '-b', 'staging');
    const file = join(repository.folder, 'cluster/convoy/root.yaml');
    writeFileSync(file, readFileSync(file, 'utf8').replace('branch: main', 'branch: staging'));
    await repository.commit({});
    expect((await run(`upgrade --image ${IMAGE}-next`)).stderr).toContain(
      'the cluster follows the branch main',
    );
    expect(await repository.git('status', '--porcelain')).toBe('');
  },
);

test(
  'a cluster is rebuilt from Git and then restored, as the manual says',
  { timeout: TEST_MS },
  async () => {
    let backup: Backup = [];
    await rebuildAndRestore({
      backUp: async (plane) => void (backup = await backUp(plane)),
      restore: (plane) =>
        restore(
          plane,
          backup.map((one) => ({
            ...one,
            objects: one.objects.filter(({ metadata }) => metadata.namespace !== 'velero'),
          })),
        ),
    });
  },
);

test('the printed manifests apply in the two steps that they name', { timeout: TEST_MS }, async () => {
  const folder = temporaryFolder();
  const { plane, succeed, get } = await emptyCluster(folder);
  const file = join(folder, 'convoy.yaml');
  for (const line of ['install --dry-run --no-shipped-rules', 'install --dry-run']) {
    writeFileSync(file, await succeed(line));
    await plane.kubectl('apply', '--server-side', '-f', file);
    await plane.kubectl('-n', 'convoy-system', 'rollout', 'status', 'deployment/convoy-webhook');
  }
  expect(await get('globalhealthrulesets', '.items[*].metadata.name')).not.toBe('');
});
