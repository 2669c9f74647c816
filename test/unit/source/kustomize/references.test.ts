import { writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { testFolder } from '../../../sources/standIn.ts';
import { listening } from '../../../support/loginProxy.ts';
import { built, builtByKustomize, configMap, type Texts } from './support.ts';
import '../../../support/renderPrograms.ts';

const TARGET = { version: 'v1', kind: 'ConfigMap', name: 'web' };
const plugin = (kind: string, fields: object): string =>
  JSON.stringify({ apiVersion: 'builtin', kind, metadata: { name: 'plugin' }, ...fields });
const setting = (key: string): string => JSON.stringify([{ op: 'add', path: `/data/${key}`, value: 'set' }]);
const labelling = (key: string): string =>
  plugin('LabelTransformer', {
    labels: { [key]: 'set' },
    fieldSpecs: [{ path: 'metadata/labels', create: true }],
  });
const reading = (path: string): string => plugin('ConfigMapGenerator', { files: [path] });
const generating = (name: string, field: string) => (path: string) => [
  { name, [field]: field === 'env' ? path : [path] },
];

/** Each field that names a file: its value for a path, and a content for the file. */
const FIELDS: [field: string, valueWith: (path: string) => unknown, content: string][] = [
  ['resources', (path) => [path], configMap('resource')],
  ['bases', (path) => [path], configMap('base')],
  ['crds', (path) => [path], '{}'],
  ['configurations', (path) => [path], 'namePrefix: [{path: data/a, kind: ConfigMap}]'],
  ['openapi', (path) => ({ path }), '{"definitions": {}}'],
  ['generators', (path) => [path], plugin('ConfigMapGenerator', { literals: ['a=b'] })],
  ['transformers', (path) => [path], labelling('transformed')],
  ['validators', (path) => [path], plugin('LabelTransformer', {})],
  ['patches', (path) => [{ path, target: TARGET }], setting('patch')],
  ['patchesJson6902', (path) => [{ path, target: TARGET }], setting('json')],
  ['patchesStrategicMerge', (path) => [path], configMap('web', { merged: 'set' })],
  [
    'replacements',
    (path) => [{ path }],
    JSON.stringify({ source: TARGET, targets: [{ select: TARGET, fieldPaths: ['data.a'] }] }),
  ],
  ...['configMapGenerator', 'secretGenerator'].flatMap((field): typeof FIELDS => [
    [field, generating('file', 'files'), 'text'],
    [field, (path) => generating('keyed', 'files')(`key=${path}`), 'text'],
    [field, generating('envs', 'envs'), 'A=b'],
    [field, generating('env', 'env'), 'C=d'],
  ]),
];

test('Files outside of the folder are read in every field, as by kustomize without its restriction', async () => {
  const kustomization: Record<string, unknown> = { namePrefix: 'live-', resources: ['web.yaml'] };
  const files: Record<string, string | object> = { 'app/web.yaml': configMap('web', { a: 'b' }) };
  for (const [index, [field, valueWith, content]] of FIELDS.entries()) {
    const value = valueWith(`../shared/${index}/file.yaml`);
    kustomization[field] = Array.isArray(value) ? [kustomization[field] ?? [], value].flat() : value;
    files[`shared/${index}/file.yaml`] = content;
  }
  files['app/kustomization.yaml'] = kustomization;
  expect(await built(files, { path: 'app' })).toBe(await builtByKustomize(files, 'app'));
});

test('Plugins are configured in a text or by a folder, and read files in the folder that names them', async () => {
  const files = {
    'app/kustomization.yaml': { generators: [reading('a.txt')], transformers: ['../plugins'] },
    'app/a.txt': 'text',
    'plugins/kustomization.yaml': { resources: ['a.yaml'] },
    'plugins/a.yaml': labelling('transformed'),
  };
  expect(await built(files, { path: 'app' })).toBe(await builtByKustomize(files, 'app'));
});

async function marker(content: string): Promise<string> {
  const path = join(await testFolder(), 'marker.yaml');
  await writeFile(path, content);
  return path;
}

describe.each<(typeof FIELDS)[number]>([
  ...FIELDS,
  ['components', (path) => [path], ''],
  ['RESOURCES', (path) => [path], configMap('marker')],
  ['reſources', (path) => [path], configMap('marker')],
])('In %s (%#)', (field, valueWith, content) => {
  test('a path that leaves the source is refused, and a URL that is not permitted', async () => {
    const path = await marker(content);
    const build = (text: string) =>
      built({ 'app/kustomization.yaml': { [field]: valueWith(text) } }, { path: 'app' });
    for (const text of [path, `${'../'.repeat(12)}${path.slice(1)}`, 'a/../../../marker.yaml'])
      await expect(build(text)).rejects.toThrow(`"${text}" is not in the source, but outside of it`);
    await expect(build((await served()).url)).rejects.toThrow('to spec.content.remotes');
  });
});

test('The configuration of a plugin cannot read a file outside of the source', async () => {
  const generators = [plugin('ConfigMapGenerator', { files: [await marker('text')] })];
  await expect(built({ 'kustomization.yaml': { generators } }, {})).rejects.toThrow('is not in or below');
});

async function served(): Promise<{ url: string; requests: string[] }> {
  const requests: string[] = [];
  const server = createServer(({ url = '' }, response) => {
    requests.push(url);
    response.end(configMap('fetched'));
  });
  return { url: `http://127.0.0.1:${await listening(server)}/a.yaml`, requests };
}

// Go uses no proxy for this machine, so nothing else keeps kustomize from such a server.
test.each<[string, (url: string) => Texts]>([
  [
    'the file of a plugin',
    (url) => ({ 'kustomization.yaml': { generators: ['a.yaml'] }, 'a.yaml': reading(url) }),
  ],
  ['the text of a plugin', (url) => ({ 'kustomization.yaml': { generators: [reading(url)] } })],
  [
    'a patch in a folder of plugins',
    (url) => ({
      'kustomization.yaml': { generators: ['plugins'] },
      'plugins/kustomization.yaml': {
        resources: ['a.yaml'],
        commonAnnotations: { 'config.kubernetes.io/local-config': 'true' },
        patches: [{ patch: reading(url) }],
      },
      'plugins/a.yaml': reading('a.txt'),
    }),
  ],
  [
    'a variable in the file of a plugin',
    () => ({ 'kustomization.yaml': { generators: ['a.yaml'] }, 'a.yaml': reading('${URL}') }),
  ],
  [
    'a file with an unusual key',
    (url) => ({ 'kustomization.yaml': { configMapGenerator: [{ name: 'a', files: [`{=${url}`] }] } }),
  ],
])('A URL in %s is refused without a request', async (_, filesWith) => {
  const { url, requests } = await served();
  const building = built(filesWith(url), {}, { variables: new Map([['URL', url]]) });
  await expect(building).rejects.toThrow('is not in the source');
  expect(requests).toEqual([]);
});

test('A file of the source whose path reads like a URL is not fetched', async () => {
  const { url, requests } = await served();
  const files = { 'kustomization.yaml': { resources: [url] }, [url.replace('//', '/')]: configMap('own') };
  expect(await built(files, {})).toContain('name: own');
  expect(requests).toEqual([]);
});
