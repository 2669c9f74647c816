import { readFile } from 'node:fs/promises';
import { afterAll, expect, test, vi } from 'vitest';
import { useControlPlane } from '../../../controlplane/fixture.ts';
import { FLUX_LAYER, pushArtifact } from '../../../sources/artifact.ts';
import { useRegistry } from '../../../sources/registryServer.ts';
import { Repository } from '../../../sources/repository.ts';
import { serveRepository } from '../../../sources/servedRepository.ts';
import { tarGzOf } from '../../../support/archive.ts';
import { Receiver } from '../../../support/receiver.ts';
import { configMapYaml } from '../../../support/releases.ts';
import { usePages } from '../../dashboard/browser.ts';
import { useConvoy } from '../../plugin/plugin.ts';
import { useReleases } from '../fixture.ts';
import { useSet } from './fixture.ts';

const receiver = await Receiver.start();
vi.stubEnv('SSL_CERT_DIR', receiver.folder);
afterAll(async () => {
  vi.unstubAllEnvs();
  await receiver.stop();
});
const releases = useReleases(['--allow-loopback-sources', '--allow-loopback-clusters']);
const set = useSet(releases);
const production = useControlPlane({ kwok: false });
const registry = useRegistry();
const pages = usePages(useConvoy(releases.cluster));

const WAVES = {
  ownAccounts: ['staging'],
  canary: { soak: '1s' },
  waves: [{ soak: '1s' }],
  pace: { waveDeadline: '4s' },
};
const web = (fail?: string) =>
  JSON.stringify({
    ...{ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'web' } },
    data: { state: fail ?? 'good' },
  });

test('A bad commit stops in staging, the other API server never has it, and a revert changes nothing there', async () => {
  const { namespace } = releases;
  await production().api.must('POST', '/api/v1/namespaces', { metadata: { name: namespace } });
  await releases.createSecret('prod', { value: await readFile(production().kubeconfigPath, 'utf8') });
  await releases.createSecret('hook', { url: receiver.url('/sets') });
  await set.addCluster('prod', {}, { kubeconfig: { secretRef: { name: 'prod' } } });
  await set.addCluster('staging', {});
  const repository = await Repository.create();
  await repository.commit({ 'a.yaml': web() });
  const { git, server } = await serveRepository(releases, repository);
  const rules = [
    {
      target: { group: '', kind: 'ConfigMap' },
      healthy: "data.state == 'good'",
      degraded: "data.state != 'good'",
    },
  ];
  await set.create({
    interval: '1s',
    generators: [{ as: 'cluster', clusters: {} }],
    template: {
      metadata: {
        name: 'web-<< cluster.name >>',
        labels: { 'convoy.kumodo.io/account': '<< cluster.name >>' },
      },
      spec: { clusterRef: { name: '<< cluster.name >>' }, source: { git }, healthAssessment: { rules } },
    },
    fleet: WAVES,
    notifications: [{ format: 'JSON', secretRef: { name: 'hook' } }],
  });
  await set.until('ReleasesReady');
  const there = async () =>
    (await production().api.must('GET', `/api/v1/namespaces/${namespace}/configmaps/web`)).metadata
      .resourceVersion;
  const before = await there();

  const bad = await repository.commit({ 'a.yaml': web('broken') });
  await set.until('RolloutStopped');
  expect(await releases.dataOf('web')).toEqual({ state: 'broken' });
  const dashboard = await pages.start();
  const page = await pages.open(`${dashboard.origin}/#token=${dashboard.token}`);
  await page.getByRole('row', { name: new RegExp(`^staging Failed ${bad.slice(0, 7)}`) }).waitFor();

  await repository.commit({ 'a.yaml': web() });
  await set.until('ReleasesReady');
  expect(await releases.dataOf('web')).toEqual({ state: 'good' });
  expect([await there(), (await set.generations())['web-prod']]).toEqual([before, 1]);
  await expect.poll(() => receiver.at('/sets').map(({ event }) => event)).toEqual(['Failed', 'Recovered']);

  await server.stop();
  await set.until('ExpansionFailed', 'nothing is written or deleted');
  expect(await set.generations()).toEqual({ 'web-prod': 1, 'web-staging': 3 });
});

test('A new image reaches the Releases without a commit, and a renamed Release keeps its objects', async () => {
  const repository = `${registry().host}/team/${releases.namespace}`;
  const push = (tag: string) =>
    pushArtifact(`oci://${repository}`, tag, [
      { mediaType: FLUX_LAYER, content: tarGzOf([{ path: 'a', content: tag }]) },
    ]);
  await push('1.0.0');
  await set.create({
    interval: '1s',
    generators: [{ as: 'image', image: { repository, semver: '1.x', insecure: true } }],
    template: {
      metadata: { name: 'old' },
      spec: { source: { inline: configMapYaml('shop', { image: '<< image.tag >>@<< image.digest >>' }) } },
    },
    prune: { orphaned: true },
  });
  await set.until('ReleasesReady', 'revision 1.0.0-');
  await push('2.0.0');
  const digest = await push('1.1.0');
  await set.until('ReleasesReady', 'revision 1.1.0-');
  expect(await releases.dataOf('shop')).toEqual({ image: `1.1.0@${digest}` });

  const uid = async () => (await releases.find('configmaps/shop'))?.metadata.uid;
  const before = await uid();
  await set.edit({ template: { metadata: { name: 'new' } } });
  await releases.untilGone('releases', 'old');
  await releases.ready('Applied', 'new');
  expect(await uid()).toBe(before);
});
