import { describe, expect, test } from 'vitest';
import { FLUX_LAYER, pushArtifact } from '../../../sources/artifact.ts';
import { tokenRegistry } from '../../../sources/faultyRegistry.ts';
import { useRegistry } from '../../../sources/registryServer.ts';
import { tarGzOf } from '../../../support/archive.ts';
import { configMapYaml, readyMessage } from '../../../support/releases.ts';
import { useReleases } from '../fixture.ts';
import { chartArchive } from '../../../sources/chart.ts';
import { hash } from 'node:crypto';

const releases = useReleases(['--allow-loopback-sources']);
const registry = useRegistry();

const archive = (name: string): Buffer => tarGzOf([{ path: 'a.yaml', content: configMapYaml(name) }]);
const flux = (name: string) => [{ mediaType: FLUX_LAYER, content: archive(name) }];
const DOCKER_CONFIG = '.dockerconfigjson';

async function createLogin(host: string, password: string): Promise<void> {
  const auths = { [host]: { username: 'robot', password } };
  const data = { [DOCKER_CONFIG]: JSON.stringify({ auths }) };
  await releases.createSecret('registry', data, 'kubernetes.io/dockerconfigjson');
}

describe('An OCI source', () => {
  test('follows a tag, a range of versions or a digest', async () => {
    const url = `oci://${registry().host}/team/shop`;
    const first = await pushArtifact(url, '1.2.0', flux('one'));
    const second = await pushArtifact(url, '1.10.0', flux('two'));
    await pushArtifact(url, '2.0.0', flux('three'));
    await releases.create({ source: { oci: { url, semver: '1.x' } } });
    expect((await releases.ready('Applied')).status?.source?.revision).toBe(`1.10.0@${second}`);
    await releases.create({ source: { oci: { url, digest: first } } }, { name: 'fixed' });
    expect((await releases.ready('Applied', 'fixed')).status?.source?.revision).toBe(first);
    await releases.create({ source: { oci: { url, tag: 'latest' } } }, { name: 'missing' });
    expect(readyMessage(await releases.ready('SourceFailed', 'missing'))).toBe(
      `${url} has no tag latest: correct spec.source.oci, or push it`,
    );
  });

  test('can be a repository of charts', async () => {
    const url = `oci://${registry().host}/charts`;
    const mediaType = 'application/vnd.cncf.helm.chart.content.v1.tar+gzip';
    const content = chartArchive(configMapYaml('chart'));
    const artifact = await pushArtifact(`${url}/shop`, '1.0.0_build', [{ mediaType, content }]);
    await releases.create({ source: { chart: { url, name: 'shop', semver: '^1' } } });
    await releases.ready('Applied');
    expect(await releases.listed()).toEqual(['chart']);

    await releases.create({ source: { chart: { url, name: 'shop', version: '2.0.0' } } }, { name: 'late' });
    expect(readyMessage(await releases.ready('SourceFailed', 'late'))).toContain(
      'correct spec.source.chart,',
    );

    const withDigest = (name: string, digest: string) =>
      releases.create(
        {
          source: { chart: { url, name: 'shop', version: '1.0.0+build', digest } },
          syncPolicy: { mode: 'Manual' },
        },
        { name },
      );
    await withDigest('other', `sha256:${'0'.repeat(64)}`);
    expect(readyMessage(await releases.ready('SourceFailed', 'other'))).toMatch(
      /has the digest sha256:.*spec\.source\.chart\.digest/,
    );
    for (const [name, digest] of Object.entries({ artifact, archive: `sha256:${hash('sha256', content)}` })) {
      await withDigest(name, digest);
      await releases.ready('WaitingForSync', name);
    }
  });

  test('reads single files, as oras pushes them', async () => {
    const url = `oci://${registry().host}/team/files`;
    const title = { 'org.opencontainers.image.title': 'deploy.yaml' };
    const content = Buffer.from(configMapYaml('file'));
    await pushArtifact(url, 'v1', [{ mediaType: 'application/yaml', content, annotations: title }]);
    await releases.create({ source: { oci: { url, tag: 'v1' } } });
    await releases.ready('Applied');
    expect(await releases.listed()).toEqual(['file']);
  });

  test('gets a token with the user name and password of its Secret', async () => {
    await pushArtifact(`oci://${registry().host}/private/shop`, 'v1', flux('one'));
    const login = { username: 'robot', password: 'registry-canary-password' };
    const server = await tokenRegistry(registry().url, login);
    await createLogin(server.host, 'another');
    const oci = { url: `oci://${server.host}/private/shop`, tag: 'v1', secretRef: { name: 'registry' } };
    await releases.create({ source: { oci } });
    expect(readyMessage(await releases.ready('SourceFailed'))).toMatch(
      /failed with status 401 – check the user name and password$/,
    );
    await releases.cluster.api.must('DELETE', `/api/v1/namespaces/${releases.namespace}/secrets/registry`);
    await createLogin(server.host, login.password);
    await releases.ready('Applied');
  });
});
