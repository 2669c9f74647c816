import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { built, builtByKustomize } from './support.ts';
import '../../../support/renderPrograms.ts';

const objectWith = (value: string) =>
  `apiVersion: a.example/v1\nkind: A\nmetadata:\n  name: a\nspec:\n  ${value}\n`;

test.each([
  ['limit: 25%', 'limit: 0'],
  ['port: http # by name', 'port: 8080'],
  ['rolling: {limit: 25%, surge: 10%}', 'rolling: {limit: 0}'],
  ['tls: auto', 'tls: false'],
  ['value: "info"', 'value: 2'],
  ['env: {a: {value: info}, b: {value: "info"}}', 'env: {b: {value: 2}}'],
  ['limit: 1', 'limit: 50%'],
  ['value: info', 'value: "2"'],
  ['both: [{a: true}, {a: "true"}, {b: null}, {b: "null"}]', 'other: 1'],
  [`texts: [{a: b}, '{"a":"b"}']`, 'other: 1'],
])('A post-renderer makes of %j with the patch %j what kustomize makes', async (before, after) => {
  const patches = [{ patch: objectWith(after) }];
  const files = {
    'Chart.yaml': { apiVersion: 'v2', name: 'a', version: '1.0.0' },
    'templates/a.yaml': objectWith(before),
  };
  const [made = ''] = (await built(files, { type: 'helm', helm: { postRenderers: [{ patches }] } })).split(
    '---',
  );
  const kustomization = { resources: ['templates/a.yaml'], patches };
  expect(parse(made)).toEqual(
    parse(await builtByKustomize({ ...files, 'kustomization.yaml': kustomization }, '.')),
  );
});
