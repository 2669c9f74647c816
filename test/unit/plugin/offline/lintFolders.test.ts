import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { Readable } from 'node:stream';
import { beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { stringify } from 'yaml';
import { API_VERSION } from '../../../../api/group.ts';
import { lintNamed } from '../../../../plugin/offline/lint.ts';
import { ensurePrograms } from '../../../../tools/programs/go.ts';
import { CHART } from '../../../sources/chart.ts';
import { AGE_KEY, encrypted } from '../../../sources/sops.ts';
import { testFolder } from '../../../sources/standIn.ts';
import { tarGzOf } from '../../../support/archive.ts';
import { configMapYaml } from '../../../support/releases.ts';

beforeAll(async () => {
  const programs = await ensurePrograms('render', (line) => console.log(line));
  process.env['PATH'] = `${programs}:${process.env['PATH'] ?? ''}`;
});

type Files = Readonly<Record<string, string | Buffer>>;

/** @returns the number of objects, then the findings */
async function lint(files: Files, ...names: string[]): Promise<(number | string)[]> {
  const folder = await testFolder();
  for (const [path, content] of Object.entries(files)) {
    await mkdir(dirname(join(folder, path)), { recursive: true });
    await writeFile(join(folder, path), content);
  }
  const paths = names.map((name) => join(folder, name));
  const { objects, findings } = await lintNamed(paths, Readable.from([]), 'shop');
  const lines = findings.map(({ severity, where, message }) => `${severity}: ${where}: ${message}`);
  return [objects, ...lines.map((line) => line.replaceAll(`${folder}/`, ''))];
}

const like = (pattern: RegExp): unknown => expect.stringMatching(pattern);
const LOOKUP = like(/^warning: shop.*: the chart calls lookup/);

function release(name: string, content: object, more: object = {}): string {
  const spec = { source: { git: { url: 'https://git.example/shop', branch: 'main' } }, content, ...more };
  return stringify({ apiVersion: API_VERSION, kind: 'Release', metadata: { name }, spec });
}

const WEB = {
  'charts/web/Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0\n',
  'charts/web/templates/a.yaml': `apiVersion: v1
kind: ConfigMap
metadata:
  name: a
  annotations:
    convoy.kumodo.io/sync-wave: {{ required "set wave" .Values.wave | quote }}
`,
};
const web = (name: string, helm: object, more?: object) =>
  release(name, { type: 'helm', path: 'charts/web', helm }, more);

const OVERLAY = {
  'base/kustomization.yaml': 'resources: [a.yaml]\n',
  'base/a.yaml': configMapYaml('a'),
  'prod/kustomization.yaml':
    'resources: [../base]\npatches: [{path: ../wave.yaml, target: {kind: ConfigMap}}]\n',
  'wave.yaml': '- {op: add, path: /metadata/annotations, value: {convoy.kumodo.io/sync-wave: first}}\n',
};

test.each(['shop', 'shop-1.2.3.tgz'])('lint checks the objects that the chart %s renders', async (name) => {
  const archive = tarGzOf(Object.entries(CHART).map(([path, content]) => ({ path, content })));
  expect(await lint({ ...CHART, 'shop-1.2.3.tgz': archive }, name)).toEqual([6, LOOKUP]);
});

test.each(['charts/web', '.'])('lint renders a chart with its Release, given the folder %s', async (name) => {
  const files = {
    ...WEB,
    'release.yaml': web('prod', { valuesFiles: [{ path: 'prod.yaml' }] }),
    'prod.yaml': 'wave: first\n',
  };
  expect(await lint(files, 'release.yaml', name)).toEqual([
    2,
    like(/^warning: charts\/web for Release prod: web\/templates\/a\.yaml: .*sync-wave/),
  ]);
});

test('lint renders a chart in a subfolder for each Release that names it, and reads no values as manifests', async () => {
  const files = {
    ...WEB,
    'releases/prod.yaml': web('prod', { valuesFiles: [{ path: 'prod.yaml' }] }),
    'releases/test.yaml': web('test', {}),
    'prod.yaml': 'wave: 1\n',
  };
  expect(await lint(files, '.')).toEqual([
    3,
    like(/^error: charts\/web for Release test: .*web\/templates\/a\.yaml:6.*set wave/),
  ]);
});

test('lint only warns of a chart that fails without the values in the cluster', async () => {
  const files = { ...WEB, 'release.yaml': web('prod', { valuesFrom: [{ kind: 'Secret', name: 'web' }] }) };
  expect(await lint(files, '.')).toEqual([1, like(/^warning: .*cannot be checked offline.*set wave/)]);
});

test('lint reports an invalid Release, and does not render its chart without its values', async () => {
  const files = { ...WEB, 'release.yaml': web('prod', { values: { wave: 1 } }, { suspent: true }) };
  expect(await lint(files, 'release.yaml', 'charts/web')).toEqual([1, like(/^error: release.*suspent/)]);
});

test.each(['prod', '.'])('lint checks a kustomization once, with its patches, given %s', async (name) => {
  expect(await lint(OVERLAY, name)).toEqual([1, like(/^warning: prod: .*sync-wave/)]);
});

test('lint continues after a folder that cannot be rendered', async () => {
  const files = { ...CHART, 'bad/kustomization.yaml': 'resources: [gone.yaml]\n', 'a.yaml': 'a: [' };
  expect(await lint(files, 'bad', 'shop', 'a.yaml')).toEqual([
    6,
    like(/^error: a\.yaml/),
    like(/^error: bad: .*gone\.yaml/),
    LOOKUP,
  ]);
});

test('lint does not render library charts and components alone', async () => {
  const files = {
    'common/Chart.yaml': 'apiVersion: v2\nname: common\nversion: 1.0.0\ntype: library\n',
    'part/kustomization.yaml': 'apiVersion: kustomize.config.k8s.io/v1alpha1\nkind: Component\n',
    'a.yaml': configMapYaml('a'),
  };
  expect(await lint(files, '.')).toEqual([1]);
});

test.each([
  ['a plain folder', {}],
  ['a kustomization', { 'all/kustomization.yaml': 'resources: [a.yaml, b.yaml]\n' }],
  ['a kustomization that lists only one', { 'all/kustomization.yaml': 'resources: [a.yaml]\n' }],
])('lint checks each Release in %s', async (_, more) => {
  const files = {
    'all/a.yaml': release('a', { type: 'kustomize' }),
    'all/b.yaml': release('b', { type: 'helm' }, { suspent: true }),
  };
  expect(await lint({ ...files, ...more }, 'all')).toEqual([2, like(/^error: all.*suspent/)]);
});

test('lint reads only the files that a plain Release selects', async () => {
  const mutations = [
    { type: 'syncWave', target: { name: 'a' }, waveStrategy: { wave: 1, strategy: 'waitForApplied' } },
  ];
  const files = {
    'release.yaml': release('a', { path: 'deploy', exclude: ['notes.yaml'] }, { mutations }),
    'deploy/a.yaml': configMapYaml('a'),
    'deploy/notes.yaml': 'a: b\n',
    'compose.yaml': 'services: {}\n',
  };
  expect(await lint(files, 'release.yaml', '.')).toEqual([2]);
});

test('lint names a program that is missing', async () => {
  vi.stubEnv('PATH', '');
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(await lint({ ...CHART, ...OVERLAY }, 'shop', 'prod')).toEqual([
    0,
    like(/^error: shop: .*helm is not on the PATH: install it/),
    like(/^error: prod: .*kustomize is not on the PATH: install it/),
  ]);
});

test('lint names an archive that is damaged or does not exist', async () => {
  expect(await lint({ 'shop.tgz': 'text' }, 'shop.tgz')).toEqual([0, like(/^error: .*not a readable tar/)]);
  await expect(lint({}, 'shop.tgz')).rejects.toThrow(/^cannot read .*shop\.tgz/);
});

test.each([
  ['hides decrypted values', AGE_KEY, [1, like(/^warning: app: (?!.*correct-horse).*sync-wave/)]],
  ['only warns without the key', '', [0, like(/^warning: app: it cannot be checked offline.*SOPS/)]],
])('lint of an encrypted kustomization %s', async (_, key, expected) => {
  vi.stubEnv('SOPS_AGE_KEY', key);
  onTestFinished(() => void vi.unstubAllEnvs());
  const metadata = { name: 'a', annotations: { 'convoy.kumodo.io/sync-wave': 'correct-horse' } };
  const files = {
    'app/kustomization.yaml': 'resources: [a.json]\n',
    'app/a.json': await encrypted({ apiVersion: 'v1', kind: 'ConfigMap', metadata }, 'annotations'),
  };
  expect(await lint(files, 'app')).toEqual(expected);
});

test('A hook for the uninstall among plain files is an error, unless their Release follows it', async () => {
  const hook =
    '{apiVersion: v1, kind: ServiceAccount, metadata: {name: a, annotations: {helm.sh/hook: pre-delete}}}';
  const files = {
    'app/a.yaml': hook,
    'release.yaml': release('shop', { path: 'app', compatibility: ['ArgoCD'] }),
  };
  expect(await lint(files, 'app')).toEqual([1, like(/^error: app.a.yaml.* is a hook for pre-delete/)]);
  expect(await lint(files, '.')).toEqual([2]);
});
