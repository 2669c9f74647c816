import { createHash } from 'node:crypto';
import { describe, expect, test } from 'vitest';
import { FileServer } from '../../../sources/fileServer.ts';
import { useFluxTypes } from '../../../sources/flux.ts';
import { tarGzOf } from '../../../support/archive.ts';
import { exampleIn } from '../../../support/docs.ts';
import { configMapYaml, readyMessage } from '../../../support/releases.ts';
import { useReleases } from '../fixture.ts';

const releases = useReleases(['--allow-loopback-sources']);
useFluxTypes(releases.cluster, ['gitrepositories']);

const path = (): string =>
  `/apis/source.toolkit.fluxcd.io/v1/namespaces/${releases.namespace}/gitrepositories`;

/** Stores an artifact, as the source-controller does. */
async function store(server: FileServer, commit: string, configMap: string): Promise<void> {
  const content = tarGzOf([{ path: 'deploy/a.yaml', content: configMapYaml(configMap) }]);
  server.files.set(`/${commit}.tar.gz`, content);
  const artifact = {
    path: `${commit}.tar.gz`,
    url: `${server.url}/${commit}.tar.gz`,
    revision: `main@sha1:${commit}`,
    digest: `sha256:${createHash('sha256').update(content).digest('hex')}`,
    size: content.length,
    lastUpdateTime: new Date().toISOString(),
  };
  await releases.cluster.api.must('PATCH', `${path()}/shop/status`, { status: { artifact } });
}

describe('A source of Flux, as in its documentation,', () => {
  test('is applied with each artifact that Flux stores', async () => {
    const server = await FileServer.start();
    await releases.create(await exampleIn('sources', 'Flux'));
    expect(readyMessage(await releases.ready('SourceFailed'))).toMatch(
      /GitRepository shop in .* does not exist/,
    );
    await releases.cluster.api.must('POST', path(), {
      apiVersion: 'source.toolkit.fluxcd.io/v1',
      kind: 'GitRepository',
      metadata: { name: 'shop' },
      spec: { interval: '1h', url: 'https://git.example/shop' },
    });
    await releases.until(
      ({ status }) => status?.lastAttempted?.failure?.message.includes('no artifact yet') === true,
    );
    await store(server, 'a'.repeat(40), 'one');
    expect((await releases.ready('Applied')).status?.source?.revision).toBe(`main@sha1:${'a'.repeat(40)}`);
    await store(server, 'b'.repeat(40), 'two');
    await releases.until(({ status }) => status?.source?.revision === `main@sha1:${'b'.repeat(40)}`);
    await releases.ready('Applied');
    expect(await releases.listed()).toContain('two');
  });
});
