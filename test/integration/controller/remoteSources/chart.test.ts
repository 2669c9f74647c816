import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { FileServer } from '../../../sources/fileServer.ts';
import { tarGzOf } from '../../../support/archive.ts';
import { readyMessage } from '../../../support/releases.ts';
import { useConvoy } from '../../plugin/plugin.ts';
import { useReleases } from '../fixture.ts';
import { ROUND } from '../../../sources/chart.ts';
import { LONG_ONLY } from '../../../support/size.ts';

const releases = useReleases(['--allow-loopback-sources']);
const convoy = useConvoy(releases.cluster);

const archiveOf = (name: string, version: string) =>
  tarGzOf([
    { path: `${name}/Chart.yaml`, content: `apiVersion: v2\nname: ${name}\nversion: ${version}\n` },
    {
      path: `${name}/templates/a.yaml`,
      content:
        'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: {{ .Release.Name }}}\ndata: {v: {{ .Chart.Version }}}\n',
    },
  ]);

/** Serves the versions of the charts `web` and `db` below /charts. */
function publish(server: FileServer, versions: readonly string[], at = ''): void {
  const entriesOf = (name: string) =>
    versions.map((version) => {
      const [file, archive] = [`${name}-${version}.tgz`, archiveOf(name, version)];
      server.files.set(`/charts/${file}`, archive);
      return { digest: createHash('sha256').update(archive).digest('hex'), name, urls: [at + file], version };
    });
  server.files.set(
    '/charts/index.yaml',
    stringify({ entries: { db: entriesOf('db'), web: entriesOf('web') } }),
  );
}

test(
  'Charts of a repository share its index, follow their range, and get their namespace',
  LONG_ONLY,
  async () => {
    const server = await FileServer.start();
    publish(server, ['1.0.0', '2.0.0']);
    const url = `${server.url}/charts`;
    await releases.create({ source: { chart: { url, name: 'web', semver: '^1' } } });
    expect((await releases.ready('Applied')).status?.source?.revision).toMatch(/^1\.0\.0@sha256:/);

    const targetNamespace = `${releases.namespace}-db`;
    const syncPolicy = { createNamespace: { labels: { team: 'a' } } };
    const spec = { source: { chart: { url, name: 'db', version: '2.0.0' } }, targetNamespace, syncPolicy };
    await releases.create(spec, { name: 'db' });
    await releases.ready('Applied', 'db');
    expect(server.answered).toEqual(
      ['index.yaml', 'web-1.0.0.tgz', 'db-2.0.0.tgz'].map((file) => `/charts/${file} 200`),
    );

    publish(server, ['1.0.0', '1.1.0', '2.0.0']);
    await releases.patch({ spec: { suspend: true, targetNamespace: `${targetNamespace}2` } }, 'db');
    const diff = await convoy(['release', 'diff', 'db', '-n', releases.namespace, '-o', 'json']);
    const { items } = JSON.parse(diff.stdout) as { items: { object: { kind: string }; action: string }[] };
    expect(items.map(({ action, object }) => `${action} ${object.kind}`).sort()).toEqual([
      'create ConfigMap',
      'create Namespace',
      'delete ConfigMap',
    ]);
    await releases.sync();
    expect(await releases.dataOf('app')).toEqual({ v: '1.1.0' });

    await releases.deleteAndWait('db');
    const { metadata } = (await releases.findAt(`/api/v1/namespaces/${targetNamespace}`)) ?? {};
    expect(metadata?.labels).toMatchObject({ team: 'a' });
    expect(metadata).not.toHaveProperty('deletionTimestamp');
  },
);

test('A version that was published after the index was fetched is found at once', async () => {
  const server = await FileServer.start();
  publish(server, ['1.0.0']);
  const chart = (version: string) => ({ chart: { url: `${server.url}/charts`, name: 'web', version } });
  await releases.create({ source: chart('1.0.0') });
  await releases.ready('Applied');
  publish(server, ['1.0.0', '2.0.0']);
  await releases.patch({ spec: { source: chart('2.0.0') } });
  const { status } = await releases.until(
    ({ status }) => status?.conditions?.every(({ observedGeneration }) => observedGeneration === 2) === true,
  );
  expect(status?.source?.revision).toMatch(/^2\.0\.0@/);

  // However many Releases lack the same version, the server is asked once.
  for (const name of ['a', 'b', 'c']) {
    await releases.create({ source: chart('3.0.0') }, { name });
    expect(readyMessage(await releases.ready('SourceFailed', name))).toContain('has no version 3.0.0');
  }
  expect(server.answered.filter((line) => line.includes('index.yaml'))).toHaveLength(3);
});

test('An archive on another host gets no credentials, and is not applied if it differs from the index', async () => {
  const [server, other] = [await FileServer.start(), await FileServer.start()];
  publish(server, ['1.0.0'], `${other.url}/`);
  const logins: unknown[] = [];
  other.others.set('/web-1.0.0.tgz', (request, response) => {
    logins.push(request.headers.authorization);
    response.end(archiveOf('web', '6.6.6'));
  });
  await releases.createSecret('login', { username: 'a', password: 'b' });
  const chart = { url: `${server.url}/charts/`, name: 'web', version: '1.0.0', secretRef: { name: 'login' } };
  await releases.create({ source: { chart } });
  expect(readyMessage(await releases.ready('SourceFailed'))).toMatch(
    /web-1\.0\.0\.tgz has the digest \S+ instead of/,
  );
  expect(new Set(logins)).toEqual(new Set([undefined]));
  expect(await releases.find('configmaps/app')).toBeUndefined();
});

test('A Namespace that an earlier render had stays with createNamespace', async () => {
  const name = `${releases.namespace}-own`;
  const map = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n';
  const inline = `${map}---\napiVersion: v1\nkind: Namespace\nmetadata: {name: ${name}}\n`;
  await releases.create({ source: { inline }, targetNamespace: name });
  await releases.ready('Applied');
  await releases.patch({ spec: { syncPolicy: { createNamespace: {} } } });
  await releases.deleteAndWait();
  expect((await releases.findAt(`/api/v1/namespaces/${name}`))?.['status']).toEqual({ phase: 'Active' });
});

test('A chart gets its dependencies through remotes, keeps their versions, and has its values elsewhere', async () => {
  const server = await FileServer.start();
  publish(server, ['1.0.0', '1.1.0', '2.0.0']);
  const url = `${server.url}/charts`;
  const dependencies = [
    { name: 'db', repository: url, version: '^1' },
    { name: 'common', repository: 'file://../common', version: '*' },
  ];
  const files = {
    'shop/Chart.yaml': JSON.stringify({ apiVersion: 'v2', name: 'shop', version: '1.0.0', dependencies }),
    'common/Chart.yaml': 'apiVersion: v2\nname: common\nversion: 1.0.0\n',
    'common/templates/a.yaml': ROUND,
  };
  const archive = tarGzOf(Object.entries(files).map(([path, content]) => ({ path, content })));
  await releases.createConfigMap('source', { binaryData: { 'a.tgz': archive.toString('base64') } });
  await releases.createConfigMap('values', { data: { 'prod.yaml': 'common: {round: 1}' } });
  const helm = { valuesSource: { configMap: { name: 'values' } }, valuesFiles: [{ path: 'prod.yaml' }] };
  const content = { type: 'helm' as const, path: 'shop', helm, remotes: [{ url: `${server.url}/chart` }] };
  await releases.create({ source: { configMap: { name: 'source' } }, content });
  expect(readyMessage(await releases.ready('RenderFailed'))).toContain(
    `add {url: "${url}"} to spec.content.remotes`,
  );
  expect(server.answered).toEqual([]);

  await releases.patch({ spec: { content: { remotes: [{ url }] } } });
  const { status } = await releases.ready('Applied');
  expect(status?.chart?.dependencies).toEqual([
    { name: 'db', repository: url, range: '^1', version: '1.1.0' },
  ]);

  publish(server, ['1.0.0', '1.1.0', '1.2.0']);
  await releases.patchConfigMap('values', { data: { 'prod.yaml': 'common: {round: 2}' } });
  await releases.sync();
  expect([await releases.dataOf('web'), await releases.dataOf('app')]).toEqual([
    { round: '2' },
    { v: '1.1.0' },
  ]);
  expect(await convoy(['release', 'diff', 'app', '-n', releases.namespace])).toMatchObject({
    code: 0,
    stderr: '',
  });
  publish(server, ['1.2.0']);
  expect((await convoy(['release', 'diff', 'app', '-n', releases.namespace])).stderr).toContain('--rerender');
  await releases.requestSyncAndWait('newer', { rerender: true });
  expect(await releases.dataOf('app')).toEqual({ v: '1.2.0' });
});

test('100 Releases fetch an index once', LONG_ONLY, async () => {
  const server = await FileServer.start();
  publish(server, ['1.0.0']);
  const source = { chart: { url: `${server.url}/charts`, name: 'web', semver: '^1' } };
  const names = Array.from({ length: 100 }, (_, index) => `web-${index}`);
  await Promise.all(names.map((name) => releases.create({ source }, { name })));
  for (const name of names) await releases.ready('Applied', name);
  expect(server.answered).toEqual(['/charts/index.yaml 200', '/charts/web-1.0.0.tgz 200']);
});
