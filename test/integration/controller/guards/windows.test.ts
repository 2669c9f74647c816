import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { parse } from 'yaml';
import type { ReleasePolicy } from '../../../../api/releasePolicy.ts';
import { createNamespace } from '../../../controlplane/fixture.ts';
import { readPage, yamlIn } from '../../../support/pages.ts';
import { createPolicy, denyFor, policiesPath } from '../../../support/policies.ts';
import { Receiver } from '../../../support/receiver.ts';
import { LONG_ONLY } from '../../../support/size.ts';
import { useConvoy } from '../../plugin/plugin.ts';
import { useReleases } from '../fixture.ts';
import { fromGit, runningIn, settings } from './fixture.ts';

const receiver = await Receiver.start();
vi.stubEnv('SSL_CERT_DIR', receiver.folder);
afterAll(async () => {
  vi.unstubAllEnvs();
  await receiver.stop();
});
const releases = useReleases([
  '--allow-loopback-sources',
  '--allow-loopback-clusters',
  '--leader-elect-namespace=default',
]);
const convoy = useConvoy(releases.cluster);
const run = (...words: string[]) => convoy([...words, '-n', releases.namespace]);
const freeze = () => run('freeze', '--for', '2h', '--reason', 'sale');

test('The example of the manual holds a new version outside of its windows, and reports a failure', async () => {
  const { api } = releases.cluster;
  const { spec } = parse(yamlIn(readPage('docs/reference/policies.md'))[0]?.text ?? '') as ReleasePolicy;
  const secrets = '/api/v1/namespaces/default/secrets';
  await api.must('POST', secrets, {
    metadata: { name: 'on-call' },
    stringData: { url: receiver.url('/slack') },
  });
  // The freeze closes it also in office hours.
  const windows = [...(spec.windows ?? []), denyFor(3_600)];
  await createPolicy(api, 'default', 'production', {
    ...spec,
    windows,
    namespaces: [`${releases.namespace}*`],
  });
  onTestFinished(async () => {
    await api.must('DELETE', `${policiesPath('default')}/production`);
    await api.must('DELETE', `${secrets}/on-call`);
  });
  await releases.create({ source: { inline: 'kind: [' } });
  await expect.poll(() => receiver.at('/slack')[0]?.['text']).toContain('Failed (RenderFailed)');

  await releases.inline(settings(1));
  const { policy, opensAt = '' } = (await releases.ready('WaitingForWindow')).status?.window ?? {};
  const opening = Temporal.Instant.from(opensAt).toZonedDateTimeISO('Europe/Berlin');
  expect([policy, opening.dayOfWeek <= 4, opening.hour >= 9 && opening.hour < 16]).toEqual([
    'default/production',
    true,
    true,
  ]);
});

test('A freeze holds new versions, but neither drift nor a revert, and a bypass passes one revision', async () => {
  const push = await fromGit(releases);
  await freeze();
  const hotfix = await push(2);
  const waited = await run('release', 'sync', 'app', '--force', '--wait');
  expect(waited.code).toBe(1);
  expect(waited.stderr).toMatch(/it starts at \d{4}-[^]*the window sale[^]*--bypass/);
  await releases.patchConfigMap('settings', { data: { version: '0' } });
  await expect.poll(() => runningIn(releases)).toBe(1);

  const bypass = ['--revision', hotfix, '--bypass', '--reason', 'INC-7', '--wait'];
  expect(await run('release', 'sync', 'app', ...bypass)).toMatchObject({ code: 0 });
  expect((await run('release', 'status', 'app')).stdout).toMatch(/Bypass .*INC-7/);
  await push(3);
  await releases.ready('WaitingForWindow');
  expect(await runningIn(releases)).toBe(2);

  await push(1);
  await expect.poll(() => runningIn(releases)).toBe(1);
  // The version that the revert has taken back is new again.
  await push(2);
  await releases.ready('WaitingForWindow');
  await run('freeze', '--for', '1s', '--reason', 'shorter');
  expect((await run('release', 'why', 'app')).stdout).toContain('the window sale');
  await run('freeze', '--for', '0');
  await expect.poll(() => runningIn(releases)).toBe(2);
});

test('A hotfix that waits for a dependency keeps its bypass through later requests', async () => {
  const push = await fromGit(releases);
  await freeze();
  await releases.patch({ spec: { syncPolicy: { dependsOn: [{ name: 'missing' }] } } });
  await run('release', 'sync', 'app', '--revision', await push(2), '--bypass', '--reason', 'INC-7');
  await releases.ready('WaitingForDependency');
  await releases.requestSync('pipeline', { force: true });
  await releases.until(({ status }) => status?.attempt?.request?.id === 'pipeline');
  await releases.patch({ spec: { syncPolicy: { dependsOn: null } } });
  await expect.poll(() => runningIn(releases)).toBe(2);
});

test(
  '`apply` exits at once if the window opens after its timeout, waits if it opens before, and takes --bypass',
  LONG_ONLY,
  async () => {
    const apply = (version: number, ...flags: string[]) =>
      convoy(['apply', 'app', '-f', '-', '-n', releases.namespace, ...flags], { stdin: settings(version) });
    await createPolicy(releases.cluster.api, releases.namespace, 'short', { windows: [denyFor(3)] });
    expect(await apply(1)).toMatchObject({ code: 0 });
    await freeze();
    for (const { code, stderr } of [await apply(2), await apply(2)]) {
      expect(code).toBe(1);
      expect(stderr).toMatch(/does not start before the timeout[^]*it starts at \d{4}-[^]*--bypass/);
    }
    expect(await apply(2, '--bypass', '--reason', 'INC-7')).toMatchObject({ code: 0 });
    expect(await apply(3, '--bypass', '--reason', 'INC-8')).toMatchObject({ code: 0 });
    expect(await runningIn(releases)).toBe(3);
  },
);

test(
  'A version whose migration runs when the window closes finishes, although the next commit has come',
  LONG_ONLY,
  async () => {
    const push = await fromGit(releases);
    const containers = [{ name: 'main', image: 'registry.example/migrate:1' }];
    const metadata = { annotations: { 'convoy.kumodo.io/test-delay': '8s' } };
    const job = { template: { metadata, spec: { restartPolicy: 'Never', containers } } };
    await releases.suspend();
    await push(2);
    await releases.patch({
      spec: { suspend: false, lifecycleHooks: { preSync: [{ name: 'migrate', job }] } },
    });
    await releases.ready('WaitingForHook');
    await freeze();
    await push(3);
    await expect.poll(() => runningIn(releases)).toBe(2);
    await releases.ready('WaitingForWindow');
  },
);

test('A policy of another team holds nothing', LONG_ONLY, async () => {
  const other = await createNamespace(releases.cluster.api, 'other');
  await createPolicy(releases.cluster.api, other, 'all', { namespaces: ['*'], windows: [denyFor(3_600)] });
  await releases.create({ source: { inline: settings(1) } });
  await releases.ready('Applied');
  expect(await runningIn(releases)).toBe(1);
});
