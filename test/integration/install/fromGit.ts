// Clusters that follow Git.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { API_VERSION } from '../../../api/group.ts';
import { IMAGE_FOLDER } from '../../../tools/image/build.ts';
import { CertificateAuthority } from '../../controlplane/certificates.ts';
import { type ControlPlane, startControlPlane } from '../../controlplane/controlPlane.ts';
import { Kubelet } from '../../kubelet/kubelet.ts';
import { Processes } from '../../kubelet/processes.ts';
import { GitServer } from '../../sources/gitServer.ts';
import { Repository } from '../../sources/repository.ts';
import { useConvoy } from '../plugin/plugin.ts';
import { hookJob, ROUND } from '../../sources/chart.ts';
import { commandsIn, readPage } from '../../support/pages.ts';
import { configMapYaml } from '../../support/releases.ts';
import { Releases } from '../controller/fixture.ts';

/** Each look starts kubectl, which takes the cores from Convoy. */
export const SELDOM = { interval: 1_000 };

export function temporaryFolder() {
  const folder = mkdtempSync(join(tmpdir(), 'convoy-from-git-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

/** Its pods are processes, so that they reach the Git server. */
export async function emptyCluster(cwd: string) {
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

export const configMap = (name: string) =>
  `{apiVersion: v1, kind: ConfigMap, metadata: {name: ${name}, namespace: default}, data: {a: b}}`;
export async function served() {
  const [keys, repository] = [temporaryFolder(), await Repository.create()];
  await repository.commit({ 'README.md': 'platform' });
  const server = await GitServer.start(repository.root, { ca: await CertificateAuthority.create(keys) });
  const flags = `--git-login ca.crt=${keys}/ca.crt --controller-arg=--allow-loopback-sources`;
  return { repository, url: `${server.url}/${repository.name}`, flags };
}

interface BackupTool {
  backUp: (plane: ControlPlane) => Promise<void>;
  /** @param command of Velero, from the manual */
  restore: (plane: ControlPlane, command: string) => Promise<unknown>;
}

/** Follows docs/operation/backup.md, "Rebuild from Git, and then restore". The pin and the password must stay, and no hook may run. */
export async function rebuildAndRestore(tool: BackupTool) {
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
      'shop/templates/all.yaml': [secret, ROUND, hookJob('init', 'pre-install,pre-upgrade')].join('\n---\n'),
      'clusters/prod/shop.yaml': shop(round),
      'clusters/prod/velero.yaml': releaseOf('velero', { source: { inline: configMapYaml('velero') } }),
    });
    await first.receive(commit);
    await app.until(({ status }) => status?.history?.length === round, 'shop');
  }
  await first.succeed('rollback shop -n shop');
  const password = await first.get('secret/db', '.data.password', 'shop');
  await tool.backUp(first.plane);

  const second = await emptyCluster(repository.folder);
  const [section = ''] =
    readPage('docs/operation/backup.md').split('## Rebuild from Git')[1]?.split('\n## ') ?? [];
  const lines = commandsIn(section).flatMap(({ text }) => text.trim().split(/\n\s*/));
  expect(lines.length).toBeGreaterThan(3);
  for (const line of lines) {
    const own = line
      .replace('https://git.example/platform.git', url)
      .replace('--git-login password=token.txt', flags);
    if (line.startsWith('velero restore')) await tool.restore(second.plane, line);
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
}
