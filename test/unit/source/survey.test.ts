import { expect, test } from 'vitest';
import type { Reads } from '../../../source/survey/reads.ts';
import { survey } from '../../../source/survey/survey.ts';
import { tarGzOf } from '../../support/archive.ts';

const FILES: Record<string, string> = {
  'README.md': 'text',
  'plain/a.yaml': 'a: 1',
  'plain/notes.txt': 'text',
  'app/base/kustomization.yaml':
    'resources: [a.yaml]\nconfigMapGenerator: [{name: a, files: [key=../../shared.txt]}]',
  'app/base/a.yaml': 'a: 1',
  'app/base/unused.yaml': 'a: 1',
  'app/prod/kustomization.yaml': 'resources: [../base/]',
  'app/staging/kustomization.yaml': 'resources: [../base]',
  'shared.txt': 'text',
  'chart/Chart.yaml': 'name: a\ndependencies: [{name: lib, version: 1.0.0, repository: "file://../lib"}]',
  'chart/values.yaml': 'a: 1',
  'chart/values-prod.yaml': 'a: 1',
  'chart/values-staging.yaml': 'a: 1',
  'chart/templates/a.yaml': 'a: 1',
  'lib/Chart.yaml': 'name: lib',
  '.hidden/a.yaml': '[{size: 1}, {size: 2}]',
};

const sourceOf = (files: Record<string, string>) => ({
  files: Object.entries(files).map(([path, content]) => ({ path, content })),
  archives: [],
});

/** The files whose change gives another digest. */
async function readBy(reads: Reads, files = FILES): Promise<string[]> {
  const digestOf = async (all: Record<string, string>) =>
    (await survey(sourceOf(all), { reads: [reads] })).join();
  const before = await digestOf(files);
  const changed = await Promise.all(
    Object.entries(files).map(async ([path, text]) =>
      (await digestOf({ ...files, [path]: `${text}\n# more` })) === before ? [] : [path],
    ),
  );
  return changed.flat().sort();
}

const at = (path: string, ...values: string[]): Reads => ({
  content: { path, type: 'auto' },
  valuesFiles: values.map((one) => ({ path: one })),
});

test('A digest covers the files that a Release reads, and no others', async () => {
  expect(await readBy(at('plain'))).toEqual(['plain/a.yaml']);
  expect(await readBy(at('app/prod'))).toEqual([
    'app/base/a.yaml',
    'app/base/kustomization.yaml',
    'app/prod/kustomization.yaml',
    'shared.txt',
  ]);
  expect(await readBy(at('chart', 'chart/values-prod.yaml'))).toEqual([
    'chart/Chart.yaml',
    'chart/templates/a.yaml',
    'chart/values-prod.yaml',
    'chart/values.yaml',
    'lib/Chart.yaml',
  ]);
  expect(await readBy({ valuesFiles: [{ path: 'plain/*.yaml', glob: true }] })).toContain('plain/a.yaml');
});

test('A chart that uses .Files may read any of its files', async () => {
  const files = { ...FILES, 'chart/templates/a.yaml': '{{ .Files.Get "x" }}' };
  expect(await readBy(at('chart'), files)).toContain('chart/values-staging.yaml');
});

const ALONE = { 'chart/Chart.yaml': 'name: a' };
test.each([
  ['a local library', { 'lib/templates/_a.tpl': '{{ .Files.Get "x" }}' }, true],
  ['a value', { ...ALONE, 'chart/values.yaml': 'a: "{{ .Files.Get `x` }}"' }, true],
  ['a value of the Release', { ...ALONE, 'chart/templates/a.yaml': '{{ tpl .Values.a . }}' }, true],
  ['a packed library', { ...ALONE, 'chart/charts/lib.tgz': '' }, true],
  [
    'a library of a repository',
    {
      'chart/Chart.yaml':
        'name: a\ndependencies: [{name: lib, version: 1.0.0, repository: "https://a.example"}]',
    },
    true,
  ],
  ['nothing', ALONE, false],
])('A YAML file of a chart that %s may read', async (_, more, counts) => {
  const read = await readBy(at('chart'), { ...FILES, ...more, 'chart/config/app.yaml': 'a: 1' });
  expect(read.includes('chart/config/app.yaml')).toBe(counts);
});

test.each(['resources: [', 'generators: [a.yaml]', 'resources: ["${env}.yaml"]'])(
  'With the kustomization %j, it is not known what is read',
  async (text) => {
    expect(await survey(sourceOf({ 'a/kustomization.yaml': text }), { reads: [at('a')] })).toEqual(['']);
  },
);

test('The type is chosen by the content of the folder', async () => {
  const types = await Promise.all(
    ['chart', 'app/prod', 'plain', 'app', '.'].map((type) => survey(sourceOf(FILES), { type })),
  );
  expect(types).toEqual(['helm', 'kustomize', 'yaml', 'yaml', 'yaml']);
});

test('Folders and files are elements', async () => {
  const { elements: folders } = await survey(sourceOf(FILES), {
    folders: { include: ['app/*', '*'], exclude: ['app/base', 'l*'] },
  });
  expect(folders.map(({ path }) => path)).toEqual(['app', 'app/prod', 'app/staging', 'chart', 'plain']);
  expect((await survey(sourceOf(FILES), { files: { include: ['.hidden/*'] } })).elements).toEqual(
    [1, 2].map((size) => ({
      path: '.hidden/a.yaml',
      name: 'a.yaml',
      segments: ['.hidden', 'a.yaml'],
      data: { size },
    })),
  );
  await expect(survey(sourceOf(FILES), { files: { include: ['README.md'] } })).rejects.toThrow(
    'README.md is neither a map',
  );
});

test('Each document of a file gives elements', async () => {
  const files = sourceOf({
    'a.yaml': 'size: 1\n---\n[{size: 2}, {size: 3}]\n---\n',
    'b.yaml': '# nothing\n',
  });
  const { elements } = await survey(files, { files: { include: ['*.yaml'] } });
  expect(elements.map(({ data }) => data)).toEqual([{ size: 1 }, { size: 2 }, { size: 3 }, {}]);
});

test.each([
  [['apps/*', 'vendor/*'], [], 'vendor: a generator cannot read it'],
  [['apps/*', 'vendor/**/prod'], [], 'vendor: a generator cannot read it'],
  [['*'], [], 'vendor: a generator cannot read it'],
  [['apps/*', 'vendor/*'], ['vendor/*'], 'apps/a; all is read'],
  [['apps/*', 'vendor/*'], ['vendor'], 'apps/a; all is read'],
  [['apps/*', 'a*/*/prod'], [], 'apps/a; all is read'],
  [['*/a'], [], 'apps/a; vendor'],
  [['**/a'], [], 'apps/a; vendor'],
  [['**/a'], ['vendor/**'], 'apps/a; all is read'],
])('The folders %j without %j, beside the submodule vendor: %s', async (include, exclude, expected) => {
  const content = tarGzOf([{ path: 'apps/a/a.yaml', content: 'a: 1' }]);
  const submodules = [{ path: 'vendor', url: 'https://git.example/a.git', commit: 'a'.repeat(40) }];
  const source = { files: [], archives: [{ folder: '', label: 'the repository', content, submodules }] };
  const found = await survey(source, { folders: { include, exclude } }).then(
    ({ elements, unread }) => `${elements.map(({ path }) => path).join()}; ${unread?.[0] ?? 'all is read'}`,
    String,
  );
  expect(found).toContain(expected);
});

test.each<[string, Reads['content'], Record<string, string>, string]>([
  [
    'a chart one folder down',
    { path: 'a', type: 'helm' },
    { 'a/b/Chart.yaml': 'name: a' },
    'a/b/templates/a.yaml',
  ],
  ['the only chart of a repository', { type: 'auto' }, { 'b/Chart.yaml': 'name: a' }, 'b/values.yaml'],
  [
    'values that an override file names',
    { path: 'a', type: 'helm', overrideFiles: ['.o.yaml'] },
    { 'a/Chart.yaml': 'name: a', 'a/.o.yaml': 'helm: {valueFiles: [../env/prod.yaml]}' },
    'env/prod.yaml',
  ],
  [
    'a component that an override file names',
    { path: 'a', type: 'kustomize', overrideFiles: ['.o.yaml'] },
    { 'a/kustomization.yaml': 'resources: []', 'a/.o.yaml': 'kustomize: {components: [../tls]}' },
    'tls/kustomization.yaml',
  ],
])('A digest covers %s', async (_, content = {}, files, path) => {
  expect(await readBy({ content, valuesFiles: [] }, { ...files, [path]: 'resources: []' })).toContain(path);
});

test('Braces in the patterns of a generator give choices', async () => {
  const folders = { include: ['{app/*,plain}'], exclude: ['app/{base,staging}'] };
  const { elements } = await survey(sourceOf(FILES), { folders });
  expect(elements.map(({ path }) => path)).toEqual(['app/prod', 'plain']);
});

test.each([
  ['a built-in plugin', 'apiVersion: builtin\nkind: PatchTransformer\npath: patch.yaml', true],
  ['any other plugin', 'apiVersion: example.com/v1\nkind: Own', false],
  ['the generator for charts', 'apiVersion: builtin\nkind: HelmChartInflationGenerator', false],
])('Whether the files that %s reads are known', async (_, plugin, isKnown) => {
  const files = {
    'README.md': 'text',
    'app/kustomization.yaml': 'transformers: [plugin.yaml]',
    'app/plugin.yaml': plugin,
    'app/patch.yaml': 'a: 1',
  };
  const read = ['app/kustomization.yaml', 'app/patch.yaml', 'app/plugin.yaml'];
  // Without a digest, the commit counts.
  expect(await readBy(at('app'), files)).toEqual(isKnown ? read : []);
});
