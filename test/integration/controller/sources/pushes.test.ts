import { afterAll, expect, test, vi } from 'vitest';
import { Repository } from '../../../sources/repository.ts';
import { serveRepository } from '../../../sources/servedRepository.ts';
import { ControllerProcess } from '../../../support/controllerProcess.ts';
import { PUSH_SECRET, pushUrlOf, usePushSecret } from '../../../support/pushes.ts';
import { Receiver } from '../../../support/receiver.ts';
import { configMapYaml } from '../../../support/releases.ts';
import { useReleases } from '../fixture.ts';
import { useSet } from '../sets/fixture.ts';
import { LONG_ONLY } from '../../../support/size.ts';

const receiver = await Receiver.start();
vi.stubEnv('SSL_CERT_DIR', receiver.folder);
afterAll(async () => {
  vi.unstubAllEnvs();
  await receiver.stop();
});
const PUSHES = ['--push-listen=127.0.0.1:0', '--leader-elect-namespace=default'];
const releases = useReleases([
  '--allow-loopback-sources',
  '--allow-loopback-clusters',
  '--installation-name=eu',
  ...PUSHES,
]);
const set = useSet(releases);
usePushSecret(releases.cluster);

async function push(to: ControllerProcess): Promise<void> {
  const init = { method: 'POST', headers: { authorization: `Bearer ${PUSH_SECRET}` } };
  await expect.poll(async () => (await fetch(`${pushUrlOf(to)}/push/SHOP`, init)).status).toBe(202);
}

const statusesOf = (commit: string) =>
  receiver
    .at(`/projects/1/statuses/${commit}`)
    .map(({ name = '', state = '' }) => `${name.replace(releases.namespace, 'NS')} ${state}`);

test(
  'A push to any process reaches Releases and sets, applies nothing in manual mode, and the commit gets its statuses',
  LONG_ONLY,
  async () => {
    const repository = await Repository.create();
    await repository.commit({
      'a/a.yaml': configMapYaml('a', { v: '1' }),
      'b/b.yaml': configMapYaml('b', { v: '1' }),
      'c/c.yaml': configMapYaml('c', { v: '1' }),
    });
    const { git } = await serveRepository(releases, repository);
    await releases.createSecret('gitlab', { url: receiver.url('/projects/1'), token: 'glpat' });
    const notifications = [{ format: 'GitLab' as const, secretRef: { name: 'gitlab' } }];
    const specOf = (path: string) => ({ source: { git }, content: { path }, interval: '1h' });
    await releases.create({ ...specOf('a'), notifications });
    await releases.create(specOf('b'), { name: 'manual' });
    const template = { metadata: { name: '<< one.name >>' }, spec: specOf('c') };
    await set.create({
      generators: [{ as: 'one', list: [{ name: 'c' }] }],
      template,
      interval: '1h',
      notifications,
    });
    await Promise.all([
      releases.ready('Applied'),
      releases.ready('Applied', 'manual'),
      set.until('ReleasesReady'),
    ]);
    await releases.patch({ spec: { syncPolicy: { mode: 'Manual' } } }, 'manual');

    // This one has no Release, like a replica on standby.
    const other = await ControllerProcess.start(releases.cluster.kubeconfigPath, [
      ...PUSHES,
      '--namespace=default',
    ]);
    const second = await repository.commit(
      Object.fromEntries(
        ['a', 'b', 'c'].map((name) => [`${name}/${name}.yaml`, configMapYaml(name, { v: '2' })]),
      ),
    );
    await push(other);
    await other.stop();
    await expect
      .poll(() => statusesOf(second))
      .toEqual(
        expect.arrayContaining(['convoy/eu/NS/app success', 'convoy/eu/NS/releaseset/addons success']),
      );
    await releases.ready('WaitingForSync', 'manual');
    expect(await Promise.all(['a', 'b', 'c'].map((name) => releases.dataOf(name)))).toEqual([
      { v: '2' },
      { v: '1' },
      { v: '2' },
    ]);

    // It follows the other one so soon that its fetch has to wait.
    const broken = await repository.commit({ 'a/a.yaml': 'a: [' });
    await push(releases.controller);
    await expect.poll(() => statusesOf(broken), { timeout: 30_000 }).toEqual(['convoy/eu/NS/app failed']);
    await releases.restartController();
    await expect
      .poll(() => statusesOf(broken))
      .toEqual(['convoy/eu/NS/app failed', 'convoy/eu/NS/app failed']);
  },
);

test('A set whose Releases read no Git reports on the commit of its generator', LONG_ONLY, async () => {
  const repository = await Repository.create();
  const commit = await repository.commit({ 'versions/a.yaml': 'v: one' });
  const { git } = await serveRepository(releases, repository);
  await releases.createSecret('gitlab', { url: receiver.url('/projects/1'), token: 'glpat' });
  await set.create({
    generators: [{ as: 'one', files: { source: { git }, include: ['versions/*'] } }],
    template: { metadata: { name: 'a' }, spec: { source: { inline: configMapYaml('<< one.data.v >>') } } },
    notifications: [{ format: 'GitLab', secretRef: { name: 'gitlab' } }],
  });
  await expect
    .poll(() => statusesOf(commit), { timeout: 30_000 })
    .toContain('convoy/eu/NS/releaseset/addons success');
});

test('A commit fails if its chart needs another that cannot be fetched, or if the API server rejects its set', async () => {
  const repository = await Repository.create();
  const chart = 'apiVersion: v2\nname: a\nversion: 1.0.0\n';
  const first = await repository.commit({
    'a/Chart.yaml': chart,
    'a/templates/a.yaml': configMapYaml('a'),
    'versions/a.yaml': 'size: small',
  });
  const { git } = await serveRepository(releases, repository);
  await releases.createSecret('gitlab', { url: receiver.url('/projects/1'), token: 'glpat' });
  const notifications = [{ format: 'GitLab' as const, secretRef: { name: 'gitlab' } }];
  const { origin } = new URL(git.url);
  const content = { type: 'helm' as const, path: 'a', remotes: [{ url: origin }] };
  await releases.create({ source: { git }, content, notifications });
  const metadata = { name: 'b', labels: { size: '<< one.data.size >>' } };
  await set.create({
    generators: [{ as: 'one', files: { source: { git }, include: ['versions/*'] } }],
    template: { metadata, spec: { source: { inline: configMapYaml('b') } } },
    notifications,
  });
  const both = (state: string): unknown =>
    expect.arrayContaining([`convoy/eu/NS/app ${state}`, `convoy/eu/NS/releaseset/addons ${state}`]);
  await expect.poll(() => statusesOf(first), { timeout: 30_000 }).toEqual(both('success'));

  const broken = await repository.commit({
    'a/Chart.yaml': `${chart}dependencies: [{name: b, version: 1.0.0, repository: "${origin}/none"}]`,
    'versions/a.yaml': 'size: not valid',
  });
  await push(releases.controller);

  await Promise.all([releases.ready('SourceFailed'), set.until('Rejected')]);
  await expect.poll(() => statusesOf(broken)).toEqual(both('failed'));
}, 60_000);

test('A hundred pushes at once are all accepted', LONG_ONLY, async () => {
  await push(releases.controller);
  const init = { method: 'POST', headers: { authorization: `Bearer ${PUSH_SECRET}` } };
  const answers = await Promise.all(
    Array.from({ length: 100 }, (_, at) => fetch(`${pushUrlOf(releases.controller)}/push/a/${at}`, init)),
  );
  expect(new Set(answers.map(({ status }) => status))).toEqual(new Set([202]));
});
