import { expect, test } from 'vitest';
import { built, builtByKustomize, configMap, type Texts } from './support.ts';
import '../../../support/renderPrograms.ts';

const plugin = (kind: string, rest: string) =>
  `apiVersion: builtin\nkind: ${kind}\nmetadata: {name: it}\n${rest}\n`;
const PATCH = plugin('PatchTransformer', 'path: ../shared/patch.yaml');
const JSON_PATCH = plugin(
  'PatchJson6902Transformer',
  'target: {version: v1, kind: ConfigMap, name: web}\npath: ./../shared/ops.json',
);

const sourceWith = (lists: object, more: Texts = {}): Texts => ({
  'app/kustomization.yaml': { resources: ['web.yaml'], ...lists },
  'app/web.yaml': configMap('web', { color: 'red' }),
  'app/own.yaml': configMap('web', { own: 'yes' }),
  'shared/patch.yaml': configMap('web', { color: 'blue' }),
  'shared/ops.json': [{ op: 'add', path: '/data/size', value: 'large' }],
  'shared/app.env': 'A=1\n',
  'shared/replace.yaml':
    'source: {kind: ConfigMap}\ntargets: [{select: {kind: ConfigMap}, fieldPaths: [data.color]}]\n',
  ...more,
});

const PLUGINS = [
  ['a patch', 'transformers', PATCH],
  ['a JSON patch', 'transformers', JSON_PATCH],
  ['two plugins', 'transformers', `---\n${PATCH}---\n${JSON_PATCH}---\n# the end\n`],
  [
    'patches inside and outside',
    'transformers',
    plugin('PatchStrategicMergeTransformer', 'paths: [own.yaml, ../shared/patch.yaml]'),
  ],
  [
    'replacements',
    'transformers',
    plugin('ReplacementTransformer', 'replacements: [{path: ../shared/replace.yaml}]'),
  ],
  [
    'a ConfigMap',
    'generators',
    plugin('ConfigMapGenerator', 'files: [../shared/app.env, other=../shared/app.env]\nliterals: [up=../x]'),
  ],
  ['a Secret', 'generators', plugin('SecretGenerator', 'envs: [../shared/app.env]')],
];

test.each(PLUGINS)('Files in ../ are read as kustomize reads them: %s', async (_, list, text) => {
  for (const entry of ['plugin.yaml', '../shared/deep/plugin.yaml', text]) {
    const texts = sourceWith(
      { [list]: [entry] },
      { 'app/plugin.yaml': text, 'shared/deep/plugin.yaml': text },
    );
    expect(await built(texts, { path: 'app' })).toBe(await builtByKustomize(texts, 'app'));
  }
});

test.each([
  ['../../etc/hostname', 'but outside of it'],
  ['../shared/none.yaml', 'is not in the source'],
])('A plugin cannot read %s', async (path, why) => {
  const texts = sourceWith({ generators: [plugin('ConfigMapGenerator', `files: [${path}]`)] });
  await expect(built(texts, { path: 'app' })).rejects.toThrow(why);
});

test('The error of a generator does not quote its literals', async () => {
  const text = plugin('SecretGenerator', 'envs: [../shared/app.env]\nliterals: [A=hunter22]');
  const texts = sourceWith({ generators: ['plugin.yaml'] }, { 'app/plugin.yaml': text });
  await expect(built(texts, { path: 'app' })).rejects.toThrow(/^(?!.*hunter22).*kustomize failed/s);
  const unnamed = { ...texts, 'app/plugin.yaml': text.replace('{name: it}', '{}') };
  await expect(built(unnamed, { path: 'app' })).rejects.toThrow(/^(?!.*hunter22).*kustomize failed/s);
});
