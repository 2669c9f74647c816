import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runPipeline } from '../../../../client/render/pipeline.ts';
import { FileServer } from '../../../sources/fileServer.ts';
import { testFolder } from '../../../sources/standIn.ts';
import { tarGzOf } from '../../../support/archive.ts';
import { configMap, filesFrom, type Texts } from '../kustomize/support.ts';
import '../../../support/renderPrograms.ts';

const CHART = {
  'Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0\n',
  'values.yaml': 'color: red\n',
  'templates/map.yaml': configMap('web'),
};
const BLUE = { properties: { color: { const: 'blue' } } };

/** @returns the notes, or the error */
async function outcomeOf(texts: Texts, more: { path: string; content: Buffer }[] = []): Promise<string> {
  const release = { metadata: { name: 'web' }, spec: { source: {}, content: { type: 'helm' as const } } };
  const files = [...filesFrom({ ...CHART, ...texts }), ...more];
  return await runPipeline(release, { files, variables: undefined }, {}).then(
    ({ notes }) => notes.join(),
    String,
  );
}

test.each<[string, Texts]>([
  ['an escape', { 'values.schema.json': `{"description": "a \\u003e b", ${JSON.stringify(BLUE).slice(1)}` }],
  ['a pointer', { 'values.schema.json': { $ref: '#/$defs/a', $defs: { a: BLUE } } }],
  [
    'an example with a reference',
    { 'values.schema.json': { ...BLUE, examples: [{ $ref: 'https://example.com/a' }] } },
  ],
  [
    'a part with an id',
    {
      'values.schema.json': {
        $ref: 'https://example.com/a',
        $defs: { 'a/b': { $id: 'https://example.com/a', ...BLUE } },
      },
    },
  ],
  [
    'other files of the chart',
    {
      'values.schema.json': {
        $schema: 'http://json-schema.org/draft-07/schema#',
        $id: 'https://example.com/web',
        $ref: 'schemas/a.json',
      },
      'schemas/a.json': { properties: { default: {} }, allOf: [{ $ref: 'b.json#/definitions/default' }] },
      'schemas/b.json': { definitions: { default: { $ref: '#/definitions/blue' }, blue: BLUE } },
    },
  ],
  [
    'a subchart whose schema is not checked',
    {
      'values.schema.json': BLUE,
      'charts/db/Chart.yaml': 'apiVersion: v2\nname: db\nversion: 1.0.0\n',
      'charts/db/values.schema.json': { $ref: 'https://example.com/a.json' },
    },
  ],
])('The values are checked against a schema with %s', async (_, files) => {
  expect(await outcomeOf(files)).toContain("value must be 'blue'");
  expect(await outcomeOf({ ...files, 'values.yaml': 'color: blue\n' })).not.toContain('helm failed');
});

test.each<[string, (target: string) => string | object]>([
  ['$ref', ($ref) => ({ $ref })],
  ['$dynamicRef', ($dynamicRef) => ({ $dynamicRef })],
  [
    '$recursiveRef',
    ($recursiveRef) => ({ $schema: 'https://json-schema.org/draft/2019-09/schema', $recursiveRef }),
  ],
  ['$schema', ($schema) => ({ $schema })],
  ['an escaped keyword', (target) => `\uFEFF{"\\u0024ref": "#", "\\u0024ref": "${target}"}`],
  [
    'a reference that is relative to $id',
    (target) => ({ $id: target.replace('marker', 'own'), $ref: 'marker.json' }),
  ],
  ['a reference in data', ($ref) => ({ $ref: '#/$defs/a/const', $defs: { a: { const: { $ref } } } })],
])('A file or server that a schema names with %s is not read, and that is reported', async (_, schemaFor) => {
  const marker = JSON.stringify({ properties: { color: { const: 'outside' } } });
  const file = join(await testFolder(), 'marker.json');
  await writeFile(file, marker);
  const server = await FileServer.start();
  server.files.set('/marker.json', marker);
  const reported =
    /^(?:charts\/db\/)?values.schema.json: the values are not checked against this schema: it refers to/;
  expect(await outcomeOf({ 'values.schema.json': schemaFor(`file://${file}`) })).toMatch(reported);
  const subchart = filesFrom({
    'db/Chart.yaml': 'apiVersion: v2\nname: db\nversion: 1.0.0\n',
    'db/values.schema.json': schemaFor(`${server.url}/marker.json`),
  });
  expect(await outcomeOf({}, [{ path: 'charts/db.tgz', content: tarGzOf(subchart) }])).toMatch(reported);
  expect(server.answered).toEqual([]);
});

test('A schema with a part of another draft is reported, and not refused', async () => {
  const old = { $schema: 'http://json-schema.org/draft-07/schema#', items: [{}] };
  expect(await outcomeOf({ 'values.schema.json': { $ref: 'old.json' }, 'old.json': old })).toMatch(
    /^values.schema.json: .* not checked/,
  );
});

test('A values file that helm cannot read is named by its path in the source', async () => {
  const valuesFiles = [{ path: 'common.yaml' }, { path: 'production.yaml' }];
  const release = {
    metadata: { name: 'web' },
    spec: { source: {}, content: { type: 'helm' as const, helm: { valuesFiles } } },
  };
  const files = filesFrom({ ...CHART, 'common.yaml': 'a: b\n', 'production.yaml': 'image:\n\ttag: "2"\n' });
  await expect(runPipeline(release, { files, variables: undefined }, {})).rejects.toThrow(
    'failed to parse production.yaml:',
  );
});
