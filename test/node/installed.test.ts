import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFile, writeFile } from 'node:fs/promises';
import { delimiter, join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { UPDATE_POLICY } from '../../api/annotations.ts';
import type { Release, ReleaseSpec } from '../../api/release.ts';
import type { Pod } from '../../engine/pods/podStatus.ts';
import { WAIT_LIMIT_MS } from '../controlplane/limits.ts';
import { tied } from '../controlplane/processes.ts';
import { Releases, rolloutIs } from '../integration/controller/fixture.ts';
import { useConvoy } from '../integration/plugin/plugin.ts';
import { packedImage } from '../kubelet/image.ts';
import { GitServer } from '../sources/gitServer.ts';
import { Repository } from '../sources/repository.ts';
import { readyMessage } from '../support/releases.ts';
import { useNode } from './fixture.ts';
import { BOX } from './images.ts';
import { SERVER_ADDRESS } from './machine.ts';
import { BEHAVIORS, objectOf } from './pods.ts';

const node = useNode();
const convoy = useConvoy({
  get kubeconfigPath() {
    return node().plane.kubeconfigPath;
  },
});
const kubectl = (...args: string[]) => node().plane.kubectl(...args);
let releases: Releases;

async function succeeds(...args: string[]): Promise<string> {
  const { code, stdout, stderr } = await convoy(args);
  expect(code, stdout + stderr).toBe(0);
  return stdout;
}

/** Four programs that start at once are too much for the emulation. */
async function scaleDown(name: string): Promise<void> {
  const { api } = node().plane;
  const path = '/apis/apps/v1/namespaces/convoy-system/deployments';
  await api.waitForNamed(path, name, () => true);
  await api.must('PATCH', `${path}/${name}`, { spec: { replicas: 1 } });
}

beforeAll(async () => {
  releases = new Releases(node().plane, () => 'default');
  const { archive } = await packedImage();
  const image = ['--push', `${node().registry}/convoy`, '-f', archive];
  // Emulation makes a render some twenty times slower.
  const slow = ['--controller-arg=--render-time=5m', '--timeout', '20m'];
  await Promise.all([
    succeeds('install', '--grant', 'edit', ...image, ...slow),
    ...['convoy-controller', 'convoy-webhook'].map(scaleDown),
  ]);
  await releases.createSecret('git', { 'ca.crt': node().plane.caPem });
});

async function serve(
  repository: Repository,
  login?: string,
): Promise<{ server: GitServer; source: ReleaseSpec['source'] }> {
  const ca = await node().plane.authority();
  const server = await GitServer.start(repository.root, {
    ca,
    address: SERVER_ADDRESS,
    ...(login && { login }),
  });
  return {
    server,
    source: { git: { url: `${node().expose(server.url)}/shop.git/.git`, secretRef: { name: 'git' } } },
  };
}

async function restarts(): Promise<number[]> {
  const { items } = await node().plane.api.must('GET', '/api/v1/namespaces/convoy-system/pods');
  return (items as Pod[]).map(({ status }) => status?.containerStatuses?.[0]?.restartCount ?? -1);
}

const CHART = 'apiVersion: v2\nname: shop\nversion: 1.0.0\n';

test('The tour passes, as `make test-kind` runs it', async () => {
  const { kubeconfigPath, binDir } = node().plane;
  const { CONVOY_TEST_NODE: _, CONVOY_TEST_REPORT: __, ...inherited } = process.env;
  const PATH = `${binDir}${delimiter}${process.env['PATH'] ?? ''}`;
  const env = { ...inherited, PATH, CONVOY_TEST_KUBECONFIG: kubeconfigPath };
  const command = tied(process.execPath, ['test/run/main.ts', 'test/e2e/tour.test.ts']);
  const [code] = (await once(spawn(...command, { env, stdio: 'inherit' }), 'close')) as [number];
  expect(code).toBe(0);
});

test('The tutorial works, from the first apply to the rollback', async () => {
  const page = await readFile(new URL('../../docs/guides/first-release.md', import.meta.url), 'utf8');
  const [, example = ''] = /```yaml\n([^]*?)```/.exec(page) ?? [];
  const apply = async (text: string): Promise<void> => {
    const file = join(node().plane.dir, 'podinfo.yaml');
    await writeFile(file, text);
    await kubectl('apply', '-f', file);
  };
  await apply(example);
  await succeeds('release', 'sync', 'podinfo', '--wait');
  await apply(example.replace('podinfo:6.7.1', 'podinfo:0.0.0'));
  await expect.poll(() => succeeds('release', 'why', 'podinfo')).toContain('ImagePullBackOff');
  expect(readyMessage(await releases.ready('RolledBack', 'podinfo'))).toMatch(/ImagePull.*podinfo:0\.0\.0/);
  await apply(example);
  await succeeds('release', 'sync', 'podinfo', '--wait');
  await releases.deleteAndWait('podinfo');
});

test('A version that crashes after 5 seconds is rolled back, and is no target of the next rollback', async () => {
  const version = (container: object): string =>
    JSON.stringify(objectOf('app', { kind: 'Deployment', container }));
  await releases.create({
    source: { inline: version({}) },
    healthAssessment: { deadline: '90s' },
    failurePolicy: { rollback: 'OnReleaseFailure' },
  });
  const good = (await releases.until(rolloutIs('Succeeded'))).status?.lastHealthy;
  const isBack = (release: Release): boolean =>
    rolloutIs('RolledBack')(release) && release.status?.attempt === undefined;
  for (const name of ['crash-later', 'image-pull'] as const) {
    await releases.inline(version(BEHAVIORS[name].container));
    const { status } = await releases.until(isBack);
    expect(status?.lastHealthy).toEqual(good);
    expect(status?.lastSuccessful?.renderRef).toBe(good?.renderRef);
    expect(status?.rollout?.message).toMatch(name === 'crash-later' ? /exit code 1/ : /ImagePull/);
  }
  await releases.deleteAndWait();
});

test('A finished Pod with Recreate runs again for a new image', async () => {
  const version = (image: string): string =>
    JSON.stringify({
      ...objectOf('once', { kind: 'Pod', container: { image, command: ['true'] } }),
      metadata: { name: 'once', annotations: { [UPDATE_POLICY]: 'Recreate' } },
    });
  await releases.create({ source: { inline: version(BOX) }, healthAssessment: {} });
  const runs = [];
  for (const image of [BOX, 'example.com/pause:1']) {
    await releases.inline(version(image));
    await succeeds('release', 'sync', 'app', '--wait');
    const { metadata, status } = (await releases.find('pods/once')) as Pod;
    expect(status?.phase).toBe('Succeeded');
    runs.push(metadata.uid);
  }
  expect(runs[1]).not.toBe(runs[0]);
  await releases.deleteAndWait();
});

test('A chart from Git runs its hook, and one that needs too much memory fails alone', async () => {
  const repository = await Repository.create();
  const job = objectOf('migrate', { kind: 'Job', container: { image: BOX, command: ['echo', 'migrated'] } });
  await repository.commit({
    'shop/Chart.yaml': CHART,
    'shop/templates/web.yaml': JSON.stringify(
      objectOf('web', { kind: 'Deployment', container: {} }),
      null,
      1,
    ),
    'shop/templates/migrate.yaml': JSON.stringify(
      { ...job, metadata: { name: 'migrate', annotations: { 'helm.sh/hook': 'pre-install' } } },
      null,
      1,
    ),
    'greedy/Chart.yaml': CHART,
    'greedy/templates/all.yaml':
      '{{ $all := list }}{{ range until 400 }}{{ $all = append $all (repeat 8000000 "x") }}{{ end }}',
  });
  const { source } = await serve(repository);
  for (const name of ['greedy', 'shop'])
    await releases.create({ source, content: { type: 'helm', path: name }, healthAssessment: {} }, { name });
  const { status } = await releases.ready('Applied', 'shop');
  expect(status?.hooks).toMatchObject([{ phase: 'preSync', state: 'Succeeded' }]);
  expect(readyMessage(await releases.ready('RenderFailed', 'greedy'))).toMatch(
    /more memory than 512 MiB.*now 1024Mi/s,
  );
  expect(await restarts()).toEqual([0, 0]);
  await releases.deleteAndWait('greedy', 'shop');
});

test('After 200 failed fetches, the controller has no zombie', async () => {
  const { server, source } = await serve(await Repository.create(), 'somebody:else');
  const names = Array.from({ length: 20 }, (_, index) => `refused-${index}`);
  for (const name of names)
    await releases.create(
      { source: { git: { ...source.git, url: source.git?.url ?? '', branch: name } } },
      { name },
    );
  // A fetch takes three seconds there.
  await expect.poll(() => server.received.length, { timeout: 3 * WAIT_LIMIT_MS }).toBeGreaterThanOrEqual(200);
  await releases.deleteAndWait(...names);
  const script = 'for file in /proc/[0-9]*/stat; do read -r line <$file && echo "$line"; done';
  const processes = await kubectl(
    'exec',
    '-n',
    'convoy-system',
    'deployment/convoy-controller',
    '--',
    'sh',
    '-c',
    script,
  );
  expect(processes).toMatch(/^1 \(tini\)/m);
  expect(processes).not.toContain(') Z ');
  expect(await restarts()).toEqual([0, 0]);
});
