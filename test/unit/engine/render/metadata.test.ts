import { expect, test } from 'vitest';
import { type RenderOptions, renderTexts } from '../../../../engine/render/render.ts';

const object = (metadata: string, kind = 'ConfigMap') =>
  `---\napiVersion: ${kind === 'Job' ? 'batch/v1' : 'v1'}\nkind: ${kind}\nmetadata: {name: a, ${metadata}}\n`;

function render(text: string, options: Partial<RenderOptions> = {}) {
  const helmAction = { revision: 1, hooks: 'Install', format: 5 } as const;
  return renderTexts([{ path: 'shop/templates/a.yaml', text, madeBy: 'helm', helmAction }], {
    ...{ targetNamespace: 'apps', scopeOf: () => 'Namespaced', ...options },
  });
}

const SETTINGS: Partial<RenderOptions>[] = [
  {},
  { compatibility: ['ArgoCD'] },
  { compatibility: ['Flux'] },
  {
    compatibility: ['ArgoCD'],
    mutations: [
      {
        type: 'jsonPatch',
        target: {},
        jsonPatch: [{ op: 'replace', path: '/metadata/annotations', value: null }],
      },
    ],
  },
];

test.each(SETTINGS)('With %j, empty metadata is not set, and only the written form has it', (options) => {
  const empty = 'annotations: null, labels: {a: null}, namespace: null, finalizers: null';
  const { objects, written } = render(object(empty) + object(empty, 'Job'), options);
  for (const { metadata } of objects)
    expect(metadata).toEqual({ name: 'a', namespace: 'apps', labels: { a: '' } });
  expect(written[0]?.metadata).toEqual({
    name: 'a',
    namespace: 'apps',
    annotations: null,
    labels: { a: null },
    finalizers: null,
  });
});

const HOOK = 'annotations: {helm.sh/hook: pre-install}';

test.each([
  ['equal copies', object('') + object('namespace: apps'), 1, 0],
  ['different definitions', object('labels: {a: first}') + object(''), 1, 1],
  ['equal hooks', object(HOOK, 'Job').repeat(2), 1, 0],
  ['a hook and an object', object(HOOK) + object(''), 2, 0],
  ['two namespaces', object('namespace: other') + object(''), 2, 0],
])('A chart may have one name for %s', (_, text, count, warned) => {
  const { objects, warnings } = render(text);
  expect([objects.length, warnings.length, objects[0]?.metadata.labels]).toEqual([count, warned, undefined]);
});

test('Of two different Jobs of one phase, neither is dropped silently', () => {
  expect(() => render(object(HOOK, 'Job') + object(`${HOOK}, labels: {a: b}`, 'Job'))).toThrow(
    'already defined',
  );
});
