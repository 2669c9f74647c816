import { expect, test } from 'vitest';
import type { ReleaseSpec } from '../../../../api/release.ts';
import { FLUX_LAYER, pushArtifact } from '../../../sources/artifact.ts';
import { CHART } from '../../../sources/chart.ts';
import { FileServer } from '../../../sources/fileServer.ts';
import { useRegistry } from '../../../sources/registryServer.ts';
import { Repository } from '../../../sources/repository.ts';
import { serveRepository } from '../../../sources/servedRepository.ts';
import { tarGzOf } from '../../../support/archive.ts';
import { exampleIn } from '../../../support/docs.ts';
import { configMapYaml } from '../../../support/releases.ts';
import { useReleases } from '../fixture.ts';

const releases = useReleases(['--allow-loopback-sources']);
const registry = useRegistry();

/** The page of each heading that is not in the page of sources. */
const PAGES: Readonly<Record<string, string>> = {
  Kustomizations: 'content',
  'Helm charts': 'content-helm',
};

/** By heading: creates what the source of its example needs, and returns the example with the address of a real server. */
const SERVERS: Readonly<Record<string, (spec: ReleaseSpec) => Promise<ReleaseSpec>>> = {
  Git: async (spec) => await fromGit(spec, { 'deploy/a.yaml': configMapYaml('shop') }),
  Kustomizations: async (spec) =>
    await fromGit(spec, {
      'deploy/production/kustomization.yaml': 'resources: [../base]\n',
      'deploy/base/kustomization.yaml': 'resources: [a.yaml]\n',
      'deploy/base/a.yaml': configMapYaml('shop'),
    }),
  OCI: async (spec) => {
    const url = `oci://${registry().host}/team/shop-manifests`;
    const content = tarGzOf([{ path: 'a.yaml', content: configMapYaml('shop') }]);
    await pushArtifact(url, '1.4.2', [{ mediaType: FLUX_LAYER, content }]);
    const config = { '.dockerconfigjson': '{"auths":{}}' };
    await releases.createSecret('shop-registry', config, 'kubernetes.io/dockerconfigjson');
    return { ...spec, source: { oci: { ...spec.source.oci, url } } };
  },
  HTTP: async (spec) => {
    const server = await FileServer.start();
    const { pathname } = new URL(spec.source.http?.url ?? '');
    server.files.set(pathname, configMapYaml('shop'));
    return { ...spec, source: { http: { url: `${server.url}${pathname}` } } };
  },
  'Helm charts': async (spec) => {
    const url = `oci://${registry().host}/charts/shop`;
    const files = Object.entries(CHART).map(([path, content]) => ({ path, content }));
    const mediaType = 'application/vnd.cncf.helm.chart.content.v1.tar+gzip';
    await pushArtifact(url, '1.4.0', [{ mediaType, content: tarGzOf(files) }]);
    await releases.createConfigMap('shop-values', { data: { 'values.yaml': 'greeting: hi\n' } });
    await releases.createSecret('shop-passwords', { 'values.yaml': 'password: unused\n' });
    return { ...spec, source: { oci: { ...spec.source.oci, url } } };
  },
};

async function fromGit(spec: ReleaseSpec, files: Readonly<Record<string, string>>): Promise<ReleaseSpec> {
  const repository = await Repository.create();
  await repository.commit(files);
  const { git } = await serveRepository(releases, repository, { secret: 'shop-git' });
  return { ...spec, source: { git: { ...spec.source.git, ...git } } };
}

test.each(Object.entries(SERVERS))(
  'The example below "%s" in the docs is applied',
  async (heading, serve) => {
    await releases.create(await serve(await exampleIn(PAGES[heading] ?? 'sources', heading)));
    await releases.ready('Applied');
    expect(await releases.listed()).not.toEqual([]);
  },
);
