// Applies the Releases of the page of examples. Only their addresses are replaced, and small charts stand in for the named ones.
import { expect, test } from 'vitest';
import { parse, parseAllDocuments } from 'yaml';
import type { Release } from '../../../api/release.ts';
import { pushArtifact } from '../../sources/artifact.ts';
import { useRegistry } from '../../sources/registryServer.ts';
import { Repository } from '../../sources/repository.ts';
import { serveRepository } from '../../sources/servedRepository.ts';
import { tarGzOf } from '../../support/archive.ts';
import { ANY_SCHEMA, crdOf } from '../../support/crd.ts';
import { readPage, yamlIn } from '../../support/pages.ts';
import { configMapYaml } from '../../support/releases.ts';
import { useOwnCluster } from '../../controlplane/fixture.ts';
import { releasesOn } from '../controller/fixture.ts';
import { useConvoy } from '../plugin/plugin.ts';
import { LONG_ONLY } from '../../support/size.ts';

const releases = releasesOn(useOwnCluster(), ['--allow-loopback-sources']);
const registry = useRegistry();
const convoy = useConvoy(releases.cluster);

async function apply(heading: string, url = '') {
  const [example] = yamlIn(readPage('docs/examples.md').split(`## ${heading}\n`)[1] ?? '');
  for (const document of parseAllDocuments(example?.text.replaceAll(/(?<=url: ")[^"]+/g, url) ?? '')) {
    const { metadata, spec } = document.toJS() as Release;
    await releases.create(spec, { name: metadata.name });
  }
}

async function inGit(files: Record<string, string>) {
  const repository = await Repository.create();
  await repository.commit(files);
  const login = { username: 'robot', password: 'TOKEN' };
  return (await serveRepository(releases, repository, { secret: 'shop-git', login })).git.url;
}

async function asChart(name: string, version: string, template: string) {
  const url = `oci://${registry().host}/charts`;
  const content = tarGzOf([
    { path: `${name}/Chart.yaml`, content: JSON.stringify({ apiVersion: 'v2', name, version }) },
    { path: `${name}/templates/all.yaml`, content: template },
  ]);
  await pushArtifact(`${url}/${name}`, version, [
    { mediaType: 'application/vnd.cncf.helm.chart.content.v1.tar+gzip', content },
  ]);
  return url;
}

test('The Release of the README', async () => {
  const repository = await Repository.create();
  await repository.commit({ 'deploy/web.yaml': configMapYaml('web') });
  const { spec } = parse(yamlIn(readPage('README.md'))[0]?.text ?? '') as Release;
  const { git } = await serveRepository(releases, repository);
  await releases.create({ ...spec, source: { git: { ...spec.source.git, ...git } } }, { name: 'shop' });
  await releases.ready('Applied', 'shop');
  expect(await releases.find('configmaps/web')).toBeDefined();
});

test('A private Git repository', async ({ task }) => {
  await apply(task.name, await inGit({ 'deploy/a.yaml': configMapYaml('web') }));
  await releases.ready('Applied', 'shop');
  expect(await releases.listed()).toEqual(['web']);
});

test('A chart with a password from a Secret', async ({ task }) => {
  await releases.createSecret('shop-passwords', { 'values.yaml': 'password: CHANGE-ME' });
  await apply(
    task.name,
    await asChart('shop', '1.4.2', configMapYaml('web', { password: '{{ .Values.password }}' })),
  );
  await releases.ready('Applied', 'shop');
  expect(await releases.dataOf('web')).toEqual({ password: 'CHANGE-ME' });
});

test('cert-manager and then its issuers', async ({ task }) => {
  const crd = crdOf({ group: 'cert-manager.io', kind: 'ClusterIssuer', schema: ANY_SCHEMA });
  const template = `{{ if .Values.crds.enabled }}\n${JSON.stringify({ ...crd, spec: { ...crd.spec, scope: 'Cluster' } })}\n{{ end }}`;
  await apply(task.name, await asChart('cert-manager', 'v1.18.2', template));
  await releases.ready('Applied', 'issuers');
  expect(await releases.findAt('/apis/cert-manager.io/v1/clusterissuers/self-signed')).toBeDefined();
});

test('A migration before the new version', async ({ task }) => {
  await apply(task.name);
  const { status } = await releases.ready('Applied', 'shop');
  expect(status?.hooks).toMatchObject([{ name: 'migrate', phase: 'preSync', state: 'Succeeded' }]);
});

test('Secrets encrypted with SOPS', async ({ task }) => {
  await releases.createSecret('sops-age', { 'identity.agekey': readPage('test/fixtures/sops/test.agekey') });
  await apply(task.name, await inGit({ 'deploy/secret.yaml': readPage('test/fixtures/sops/secret.yaml') }));
  await releases.ready('Applied', 'shop');
  expect(await releases.find('secrets/from-yaml')).toBeDefined();
});

test('Staging before production', LONG_ONLY, async ({ task }) => {
  const files = ['staging', 'production'].map(
    (name) => [`overlays/${name}/a.yaml`, configMapYaml(name)] as const,
  );
  await apply(task.name, await inGit(Object.fromEntries(files)));
  await releases.ready('WaitingForPromotion', 'shop');
  await releases.ready('Applied', 'shop');
  expect((await releases.listed()).sort()).toEqual(['production', 'staging']);
});

test('Protected data', async ({ task }) => {
  await apply(task.name);
  await releases.applied('shop');
  await releases.patch({ spec: { source: { inline: configMapYaml('other') } } }, 'shop');
  await releases.untilPruneWaits('uploads', 'shop');
  expect(await convoy(['release', 'prune', 'shop', '--with-data', '-n', releases.namespace])).toMatchObject({
    code: 0,
  });
  expect(await releases.find('persistentvolumeclaims')).toMatchObject({
    items: [{ metadata: { name: 'orders' } }],
  });
});
