import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { API_VERSION } from '../../../api/group.ts';
import { IMAGE_FOLDER } from '../../../tools/image/build.ts';
import { CertificateAuthority } from '../../controlplane/certificates.ts';
import { startControlPlane } from '../../controlplane/controlPlane.ts';
import { WAIT_LIMIT_MS } from '../../controlplane/limits.ts';
import { Kubelet } from '../../kubelet/kubelet.ts';
import { Processes } from '../../kubelet/processes.ts';
import { IMAGE } from '../../kubelet/runtime.ts';
import { GitServer } from '../../sources/gitServer.ts';
import { Repository } from '../../sources/repository.ts';
import { useConvoy } from '../plugin/plugin.ts';
import { hookJob } from '../../sources/chart.ts';
import { backUp, restore } from '../../support/backup.ts';
import { blocksIn, readPage } from '../../support/pages.ts';
import { configMapYaml } from '../../support/releases.ts';
import { Releases } from '../controller/fixture.ts';

const TOKEN = 'token-of-the-repository';
const TEST_MS = 8 * WAIT_LIMIT_MS;
/** Each look starts kubectl, which takes the cores from Convoy. */
const SELDOM = { interval: 1_000 };

function temporaryFolder() {
  const folder = mkdtempSync(join(tmpdir(), 'convoy-from-git-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

/** Its pods are processes, so that they reach the Git server. */
async function emptyCluster(cwd: string) {
  const plane = await startControlPlane({ podsOf: 'convoy-system' });
  const kubelet = await Kubelet.start(plane, new Processes(plane, { bundles: IMAGE_FOLDER, tools: [] }));
  onTestFinished(async () => {
    await kubelet.stop();
    await plane.stop();
  });
  const run = (line: string) => useConvoy(plane)(line.split(' '), { cwd });
  const succeed = async (line: string) => {
    const { code, stdout, stderr } = await run(line);
    expect(code, stdout + stderr).toBe(0);
    return stdout;
  };
  const get = (what: string, path: string, namespace = 'convoy-system') =>
    plane.kubectl('-n', namespace, 'get', what, '--ignore-not-found', '-o', `jsonpath={${path}}`);
  const receive = async (commit: string) => {
    await succeed('release sync root -n convoy-system');
    await expect.poll(() => get('release/root', '.status.lastHealthy.revision'), SELDOM).toContain(commit);
  };
  const image = () => get('deployment/convoy-controller', '.spec.template.spec.containers[0].image');
  return { plane, run, succeed, get, receive, image };
}

const configMap = (name: string) =>
  `{apiVersion: v1, kind: ConfigMap, metadata: {name: ${name}, namespace: default}, data: {a: b}}`;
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
  expect(await first.succeed(install)).toContain("git add 'clusters/prod/convoy'");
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

async function served() {
  const [keys, repository] = [temporaryFolder(), await Repository.create()];
  await repository.commit({ 'README.md': 'platform' });
  const server = await GitServer.start(repository.root, { ca: await CertificateAuthority.create(keys) });
  const flags = `--git-login ca.crt=${keys}/ca.crt --controller-arg=--allow-loopback-sources`;
  return { repository, url: `${server.url}/${repository.name}`, flags };
}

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
  'a cluster is rebuilt from Git and then restored, as the manual says',
  { timeout: TEST_MS },
  async () => {
    const { repository, url, flags } = await served();
    const releaseOf = (name: string, spec: object) =>
      JSON.stringify({ apiVersion: API_VERSION, kind: 'Release', metadata: { name, namespace: name }, spec });
    const shop = (round: number) => {
      const source = { git: { url, secretRef: { name: 'git' } } };
      return releaseOf('shop', {
        source,
        content: { type: 'helm', path: 'shop', helm: { values: { round } } },
      });
    };
    const secret =
      'apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData: {password: "{{ randAlpha 16 }}"}';
    const first = await emptyCluster(repository.folder);
    for (const name of ['shop', 'velero']) await first.plane.kubectl('create', 'namespace', name);
    await first.succeed(
      `install --from-git ${url} --path clusters/prod --grant edit --team shop --team velero ${flags}`,
    );
    await first.plane.kubectl(
      '-n',
      'shop',
      'create',
      'secret',
      'generic',
      'git',
      `--from-file=${/ca.crt=\S+/.exec(flags)?.[0]}`,
    );
    const app = new Releases(first.plane, () => 'shop');
    for (const round of [1, 2]) {
      const commit = await repository.commit({
        'shop/Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n',
        'shop/templates/all.yaml': [secret, hookJob('init', 'pre-install,pre-upgrade')].join('\n---\n'),
        'clusters/prod/shop.yaml': shop(round),
        'clusters/prod/velero.yaml': releaseOf('velero', { source: { inline: configMapYaml('velero') } }),
      });
      await first.receive(commit);
      await app.until(({ status }) => status?.history?.length === round, 'shop');
    }
    await first.succeed('rollback shop -n shop');
    const password = await first.get('secret/db', '.data.password', 'shop');
    const backup = (await backUp(first.plane)).map(({ plural, objects }) => ({
      plural,
      objects: objects.filter(({ metadata }) => metadata.namespace !== 'velero'),
    }));

    const second = await emptyCluster(repository.folder);
    const [section = ''] =
      readPage('docs/operation/backup.md').split('## Rebuild from Git')[1]?.split('\n## ') ?? [];
    const lines = blocksIn(section).flatMap(({ text }) => text.trim().split(/\n\s*/));
    expect(lines.length).toBeGreaterThan(3);
    for (const line of lines) {
      const own = line
        .replace('https://git.example/platform.git', url)
        .replace('--git-login password=token.txt', flags);
      if (line.startsWith('velero restore')) await restore(second.plane, backup);
      else if (line.startsWith('kubectl convoy ')) await second.succeed(own.slice('kubectl convoy '.length));
      else
        await second.plane.kubectl(
          ...own.replace(' clusters/', ` ${repository.folder}/clusters/`).split(' ').slice(1),
        );
    }
    await second.receive(await repository.commit({ 'clusters/prod/new.yaml': configMap('new') }));
    await new Releases(second.plane, () => 'shop').ready('Pinned', 'shop');
    expect(await second.get('secret/db', '.data.password', 'shop')).toBe(password);
    expect(await second.get('jobs', '.items[*].metadata.name', 'shop')).toBe('');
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
