import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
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
  expect(await first.succeed('uninstall')).toContain('suspended');
  expect(await first.image()).toBe('');
  expect(await first.get('lease/convoy-controller', '.kind')).toBe('');
  expect(await first.get('configmap/shop', '.data.a', 'default')).toBe('b');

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
