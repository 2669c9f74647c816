import { expect, test } from 'vitest';
import { PRUNE } from '../../../../api/annotations.ts';
import { runPipeline } from '../../../../client/render/pipeline.ts';
import { builtInScope } from '../../../../engine/objects/builtIn.ts';
import { renderTexts } from '../../../../engine/render/render.ts';
import type { TextFile } from '../../../../engine/source/files.ts';
import { configMap, filesFrom, type Texts } from '../kustomize/support.ts';
import '../../../support/renderPrograms.ts';

const chart = (name: string) => ({ apiVersion: 'v2', name, version: '1.0.0' });
const crd = (name: string) =>
  `apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata: {name: ${name}}\nspec: {group: x.example}\n`;

async function output(texts: Texts) {
  const files = filesFrom({ 'Chart.yaml': chart('shop'), 'templates/map.yaml': configMap('map'), ...texts });
  const spec = { source: {}, content: { type: 'helm' as const } };
  return (await runPipeline({ metadata: { name: 'shop' }, spec }, { files, variables: undefined }, {})).texts;
}

function protectedIn(texts: readonly TextFile[]) {
  const { objects } = renderTexts(texts, { targetNamespace: 'apps', scopeOf: builtInScope });
  return objects.flatMap(({ metadata }) =>
    metadata.annotations?.[PRUNE] === 'disabled' ? metadata.name : [],
  );
}

const copied = (from: string) => `${crd('a')}---\n# Source: ${from}\n${crd('b')}`;

test.each<[string, Texts]>([
  ['the output of another chart', { 'crds/all.yaml': copied('other/templates/crds.yaml') }],
  ['the name of a real template', { 'crds/all.yaml': copied('shop/templates/map.yaml') }],
  ['an address', { 'crds/all.yaml': `---\n# Source: https://x.example/a\n${crd('a')}---\n${crd('b')}` }],
  ['a comment at the end', { 'crds/all.yaml': `${crd('a')}---\n${crd('b')}# Source: upstream` }],
  ['line ends of Windows', { 'crds/all.yaml': copied('other').replaceAll('\n', '\r\n') }],
  ['a space in their name', { 'crds/a copy.yaml': crd('a'), 'crds/b.yaml': crd('b') }],
  [
    'a space in the name of the next template',
    { 'crds/all.yaml': `${crd('a')}---\n${crd('b')}`, 'templates/a b.yaml': configMap('first') },
  ],
  ['a subchart', { 'charts/db/Chart.yaml': chart('db'), 'charts/db/crds/all.yaml': copied('other') }],
  [
    'a copy among the templates',
    { 'crds/all.yaml': copied('shop/templates/b.yaml'), 'templates/b.yaml': crd('b') },
  ],
])('Exactly the objects of crds/ are protected from deletion, with %s', async (_, texts) => {
  expect(protectedIn(await output(texts))).toEqual(['a', 'b']);
});

test('What was rendered in an earlier format keeps its objects, so that an upgrade runs no hook', async () => {
  const texts = await output({ 'crds/all.yaml': copied('other/templates/crds.yaml') });
  expect(
    protectedIn(texts.map((text) => ({ ...text, helmAction: { revision: 1, hooks: 'Install' } }))),
  ).toEqual(['a']);
});
