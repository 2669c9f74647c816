import { execFile } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import type { ReleaseSpec } from '../../../../api/release.ts';
import { OUTPUT_SECRET_TYPE } from '../../../../api/storedRender.ts';
import { chartArchive, createChart, setRound } from '../../../sources/chart.ts';
import { readyMessage } from '../../../support/releases.ts';
import { LONG_ONLY } from '../../../support/size.ts';
import { useConvoy } from '../../plugin/plugin.ts';
import { useReleases } from '../fixture.ts';

const releases = useReleases();
const convoy = useConvoy(releases.cluster);

const configMap = (data: string) =>
  `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: web}\ndata: {${data}}\n`;
const STATE = '{{ .Release.IsInstall }} {{ .Release.Revision }}';
/** It keeps its password by a lookup, but not its token. */
const DATABASE = `{{ $old := lookup "v1" "Secret" .Release.Namespace "db" }}
{{ $password := dig "data" "password" (randAlphaNum 20 | b64enc) $old }}
apiVersion: v1
kind: Secret
metadata: {name: db}
data: {password: {{ $password }}}
---
${configMap(`token: "{{ randAlpha 20 }}", round: "{{ .Values.round }}", state: "${STATE}"`)}`;

const create = (template: string, spec: Partial<ReleaseSpec> = {}) => createChart(releases, template, spec);
const command = (...words: string[]) => convoy([...words, '-n', releases.namespace]);

async function applied(): Promise<Record<string, string>> {
  await releases.ready('Applied');
  const secret = await releases.find('secrets/db');
  return { ...((await releases.dataOf('web')) as object), ...(secret?.['data'] as object | undefined) };
}

async function storedOutputs(): Promise<string[]> {
  const selector = `--field-selector=type=${OUTPUT_SECRET_TYPE}`;
  const names = await releases.cluster.kubectl(
    'get',
    'secrets',
    '-n',
    releases.namespace,
    selector,
    '-o',
    'name',
  );
  return names.split('\n').filter((name) => name !== '');
}

test('Random values stay until --rerender, and a password that is looked up stays longer', async () => {
  await create(DATABASE);
  const first = await applied();
  expect(first).toMatchObject({ round: '1', state: 'true 1' });

  await releases.restartController();
  await releases.requestSyncAndWait('forced', { force: true });
  await releases.patchConfigMap('source', { data: { 'README.md': 'beside the chart' } });
  const waveStrategy = { wave: 1, strategy: 'waitForApplied' };
  await releases.patch({
    spec: { mutations: [{ type: 'syncWave', target: { kind: 'Secret' }, waveStrategy }] },
  });
  expect(await applied()).toEqual(first);
  expect(await command('release', 'diff', 'app')).toMatchObject({ code: 0, stderr: '' });

  await setRound(releases, 2);
  const second = await applied();
  expect(second).toMatchObject({ round: '2', state: 'false 2', password: first['password'] });
  expect(second['token']).toBe(first['token']);

  expect(await command('release', 'sync', 'app', '--rerender', '--wait')).toMatchObject({ code: 0 });
  const third = await applied();
  expect(third).toMatchObject({ round: '2', state: 'false 3', password: first['password'] });
  expect(third['token']).not.toBe(second['token']);
  await releases.requestSyncAndWait('again');
  expect(await applied()).toEqual(third);

  await expect.poll(storedOutputs).toHaveLength(1);
  await releases.deleteAndWait();
  expect(await storedOutputs()).toEqual([]);
});

test('Taking back values that were rejected changes nothing, and a lost output replaces no password silently', async () => {
  await create(DATABASE.replace('{name: web}', '{name: web, labels: {round: "{{ .Values.round }}"}}'));
  const first = await applied();
  await setRound(releases, 'not a label');
  await releases.until(({ status }) => status?.lastAttempted?.failure !== undefined);
  await setRound(releases, 1);
  expect(await applied()).toEqual(first);

  await expect.poll(storedOutputs).toHaveLength(1);
  const [output = ''] = await storedOutputs();
  const { cluster, namespace } = releases;
  await cluster.kubectl('delete', output, '-n', namespace);
  await releases.restartController();
  expect(readyMessage(await releases.ready('RenderFailed'))).toMatch(
    /stored output cannot be read.*--rerender/,
  );
  expect(await releases.dataOf('web')).toMatchObject({ token: first['token'] });
  expect(await command('release', 'sync', 'app', '--rerender', '--wait')).toMatchObject({ code: 0 });
});

test('A rotated password stays through a restart and a pin, and the chart gives it to its other objects', async () => {
  await create(DATABASE.replace('token:', 'copy: {{ $password }}, token:'));
  const first = await applied();
  const rotate = async (text: string) => {
    const path = `/api/v1/namespaces/${releases.namespace}/secrets/db`;
    await releases.cluster.api.must('PATCH', path, { stringData: { password: text } });
    return btoa(text);
  };
  const spreads = (password: string) => expect.poll(applied).toEqual({ ...first, password, copy: password });
  await spreads(await rotate('the-second'));

  await releases.controller.stop();
  const third = await rotate('the-third');
  await releases.startController();
  await spreads(third);

  await releases.patch({ spec: { pin: { history: 1 } } });
  await releases.ready('Pinned');
  expect((await releases.find('secrets/db'))?.['data']).toEqual({ password: third });
  const fourth = await rotate('the-fourth');
  await releases.requestSyncAndWait('pinned');
  await releases.patch({ spec: { pin: null } });
  // Leaving an earlier version is an upgrade.
  first['state'] = 'false 2';
  await spreads(fourth);

  await releases.cluster.kubectl('delete', 'secret/db', '-n', releases.namespace, '--wait=false');
  await spreads(fourth);
});

test('A chart that leaves out objects of other Helm releases keeps its own', async () => {
  const owner = 'dig "metadata" "annotations" "meta.helm.sh/release-name" ""';
  const old = '{{ $old := lookup "v1" "ConfigMap" .Release.Namespace "web" }}';
  await create(`${old}\n${configMap(`round: "{{ .Values.round }}", owner: "{{ ${owner} $old }}"`)}`);
  await applied();
  await setRound(releases, 2);
  expect(await applied()).toEqual({ round: '2', owner: 'app' });
});

test('A takeover from Helm keeps its random values, and continues its revisions', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'convoy-chart-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  await writeFile(join(folder, 'shop.tgz'), chartArchive(DATABASE));
  const { cluster, namespace } = releases;
  const flags = ['--set=round=1', '-n', namespace, '--kubeconfig', cluster.kubeconfigPath];
  for (const verb of ['install', 'upgrade'])
    await promisify(execFile)('helm', [verb, 'app', join(folder, 'shop.tgz'), ...flags], {
      env: { ...process.env, HOME: folder },
    });
  const ofHelm = await releases.dataOf('web');
  await create(DATABASE);
  const first = await applied();
  expect(await releases.dataOf('web')).toEqual(ofHelm);
  await setRound(releases, 2);
  expect(await applied()).toMatchObject({ state: 'false 3', password: first['password'] });
});

test('A lookup has the rights of the ServiceAccount, and what it reads from a Secret is in no output', async () => {
  const { cluster, namespace } = releases;
  const kubectl = (line: string) => cluster.kubectl(...line.split(' '), '-n', namespace);
  await kubectl('create serviceaccount deployer');
  await kubectl('create role maps --verb=* --resource=configmaps');
  await kubectl(`create rolebinding maps --role=maps --serviceaccount=${namespace}:deployer`);
  await releases.createSecret('given', { key: 'sesame-open' });
  const template = `{{ $key := (lookup "v1" "Secret" .Release.Namespace "given").data.key | b64dec }}
{{ if eq (toString .Values.round) "fail" }}{{ fail $key }}{{ end }}
${configMap('url: "{{ printf "user:%s" $key | b64enc }}", round: "round-{{ .Values.round }}"')}`;
  await create(template, { serviceAccountName: 'deployer' });
  expect(readyMessage(await releases.ready('SourceFailed'))).toMatch(
    /^Secret given in \S+, which the chart looks up, cannot be read: .*cannot get resource "secrets".*RoleBinding/,
  );

  await kubectl('create role secrets --verb=get --resource=secrets');
  await kubectl(`create rolebinding secrets --role=secrets --serviceaccount=${namespace}:deployer`);
  const url = btoa('user:sesame-open');
  expect(await applied()).toMatchObject({ url });
  for (const words of ['render app', 'release history app show 1']) {
    const { stdout } = await command(...words.split(' '));
    expect(stdout).toMatch(/round: round-1\n +url: \(hidden\)/);
  }
  expect((await command('render', 'app', '--show-secrets')).stdout).toContain(url);

  await setRound(releases, 'fail');
  expect(readyMessage(await releases.ready('RenderFailed'))).toContain('(a value from a Secret)');
  expect((await command('release', 'diff', 'app')).stderr).toContain('(a value from a Secret)');
});

test('A chart sees a type that was added since the last sync, and stays an install; a stored output names it', async () => {
  const group = `${releases.namespace}.example.com`;
  await create(configMap(`served: "{{ .Capabilities.APIVersions.Has "${group}/v1" }}", state: "${STATE}"`));
  expect(await applied()).toEqual({ served: 'false', state: 'true 1' });
  const random = configMap(`a: "{{ .Capabilities.APIVersions.Has "${group}/v1" }}{{ now }}"`).replace(
    'web',
    'time',
  );
  await releases.createConfigMap('random', {
    binaryData: { 'chart.tgz': chartArchive(random).toString('base64') },
  });
  await releases.create(
    { source: { configMap: { name: 'random' } }, content: { type: 'helm' } },
    { name: 'stored' },
  );
  await releases.ready('Applied', 'stored');
  const { api } = releases.cluster;
  const crds = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
  const versions = [
    { name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } },
  ];
  const spec = { group, scope: 'Namespaced', names: { kind: 'Thing', plural: 'things' }, versions };
  await api.must('POST', crds, { metadata: { name: `things.${group}` }, spec });
  onTestFinished(() => api.must('DELETE', `${crds}/things.${group}`).then(() => undefined));
  let round = 0;
  const synced = () => releases.requestSyncAndWait(`sync-${round++}`).then(applied);
  await expect.poll(synced).toEqual({ served: 'true', state: 'true 1' });
  expect(await storedOutputs()).toHaveLength(1);
  expect(readyMessage(await releases.sync('again', 'stored'))).toMatch(
    `has gained ${group}/v1 since the chart was rendered`,
  );
});

test('A chart that asks without end is rejected', LONG_ONLY, async () => {
  await create(configMap('a: "{{ len (lookup "v1" "ConfigMap" "a" (randAlpha 20 | lower)) }}"'));
  expect(readyMessage(await releases.ready('RenderFailed'))).toContain(
    'it still calls lookup after 100 answers',
  );
});
