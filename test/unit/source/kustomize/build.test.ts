import { expect, test } from 'vitest';
import type { Content } from '../../../../api/release.ts';
import { runPipeline } from '../../../../client/render/pipeline.ts';
import { type ArchiveEntry, tarOf } from '../../../support/archive.ts';
import { built, builtByKustomize, configMap, filesFrom, namesIn, type Texts } from './support.ts';
import '../../../support/renderPrograms.ts';

const component = (fields: object): object => ({
  ...{ apiVersion: 'kustomize.config.k8s.io/v1alpha1', kind: 'Component' },
  ...fields,
});

const FILES = {
  'app/kustomization.yaml': { resources: ['web.yaml'], components: ['../tls'] },
  'app/web.yaml': configMap('web'),
  'tls/kustomization.yaml': component({ patches: [{ path: '../patches/tls.yaml' }] }),
  'patches/tls.yaml': configMap('web', { tls: 'on' }),
  'cache/kustomization.yaml': component({ resources: ['cache.yaml'] }),
  'cache/cache.yaml': configMap('cache'),
};

test('The components and settings of a Release are added to those of its kustomization', async () => {
  const kustomize = { components: ['../cache'], namePrefix: 'live-' };
  const edited = { resources: ['web.yaml'], components: ['../tls', '../cache'], namePrefix: 'live-' };
  const manifests = await built(FILES, { path: 'app', kustomize });
  expect(manifests).toBe(await builtByKustomize({ ...FILES, 'app/kustomization.yaml': edited }, 'app'));
  expect(namesIn(manifests)).toEqual(['live-cache', 'live-web']);
});

test('Settings replace fields with old names, and the last of two equal keys counts', async () => {
  const files = {
    'pod.yaml':
      '{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: a, image: a}, {name: b, image: b}]}}',
    'kustomization.yaml':
      'resources: []\nresources: [pod.yaml]\nnameprefix: old-\nimageTags: [{name: a, newTag: old}, {name: b, newTag: old}]',
  };
  const images = [{ name: 'a', newTag: 'new' }];
  const edited = {
    resources: ['pod.yaml'],
    namePrefix: 'new-',
    images: [...images, { name: 'b', newTag: 'old' }],
  };
  expect(await built(files, { kustomize: { namePrefix: 'new-', images } })).toBe(
    await builtByKustomize({ ...files, 'kustomization.yaml': edited }, '.'),
  );
});

test('For Argo CD, a component that the kustomization has is not added again', async () => {
  const files = { ...FILES, 'app/kustomization.yaml': { components: ['../cache'] } };
  const content: Content = {
    path: 'app',
    compatibility: ['ArgoCD'],
    kustomize: { components: ['../cache'] },
  };
  expect(namesIn(await built(files, content))).toEqual(['cache']);
});

test('An error does not quote a line of an env file', async () => {
  const files = [
    { path: 'kustomization.yaml', content: 'secretGenerator: [{name: a, envs: [a.env]}]' },
    { path: 'a.env', content: Buffer.from('PASSWORD=h\u00e4nter2', 'latin1') },
  ];
  await expect(built({}, {}, { files })).rejects.toThrow(/\[a.env\]: a line is not valid UTF-8: correct/);
});

test.each<[Texts, Content, string]>([
  [
    {},
    { kustomize: { components: ['../../cache'] } },
    '"../../cache" is not in the source, but outside of it',
  ],
  [{}, { path: '../app' }, 'spec.content.path: "../app" is not in the source, but outside of it'],
  [{}, { path: 'missing' }, 'missing: the folder has no kustomization.yaml'],
  [{ 'tls/kustomization.yaml': { resources: ['../app'] } }, {}, 'it refers to itself: app → tls → app'],
  [{ 'app/kustomization.yaml': { helmCharts: [{ name: 'a' }] } }, {}, 'the source has no chart in charts/a'],
])('The files %j with the content %j are refused', async (files, content, message) => {
  await expect(built({ ...FILES, ...files }, { path: 'app', ...content })).rejects.toThrow(message);
});

const NAMELESS = 'kind: Secret\nstringData: {a: "`: canary"}\n';

test.each([
  { patches: [{ patch: NAMELESS }] },
  { patches: [{ path: 'patch.yaml' }] },
  { patchesStrategicMerge: [NAMELESS] },
  { patchesStrategicMerge: ['patch.yaml'] },
  { patches: [{ patch: '- {op: add, path: /data/a, value: canary}' }] },
  { patches: [{ patch: '- {op: add, path: /data/a, value: canary}', path: 'patch.yaml' }] },
  { patches: [{ patch: '- {op: put, path: /data/a, value: canary}', target: { name: 'a' } }] },
  { patchesJson6902: [{ patch: '- {op: add, path: /data/a, value: canary}', target: {} }] },
  { patches: [{ patch: NAMELESS, options: { allowNameChange: true } }] },
  { patchesStrategicMerge: ['a.yaml', NAMELESS] },
  { resources: ['patch.yaml'] },
])('The error for %j does not quote the patch', async (fields) => {
  const files = {
    'a.yaml': configMap('a'),
    'patch.yaml': NAMELESS,
    'kustomization.yaml': { resources: ['a.yaml'], ...fields },
  };
  const said = await built(files, {}).catch(String);
  expect(said).toContain('kustomize failed');
  expect(said).not.toContain('canary');
});

const PLAIN = {
  'live/a.yaml': configMap('a'),
  'live/more/b.yml': configMap('b'),
  'live/more/b.test.yaml': configMap('test'),
  'live/readme.md': 'text',
  'other/c.yaml': configMap('c'),
};

test('A folder without a kustomization is not told to correct it', async () => {
  const files = { ...PLAIN, 'live/more/values.yaml': 'replicas: 1' };
  await expect(built(files, { path: 'live' })).rejects.toThrow('leave it out with spec.content.exclude');
});

test('Below a plain folder, a folder with a kustomization is built, and other files are read', async () => {
  const files = {
    ...PLAIN,
    'live/.github/check.yaml': 'on: push',
    'live/shop/kustomization.yaml': { resources: ['inner'], namePrefix: 'shop-' },
    'live/shop/unused.yaml': configMap('unused'),
    'live/shop/inner/kustomization.yaml': { resources: ['web.yaml'] },
    'live/shop/inner/web.yaml': configMap('web'),
  };
  expect(namesIn(await built(files, { path: 'live', exclude: ['*.test.yaml'] }))).toEqual([
    'a',
    'b',
    'shop-web',
  ]);
});

test.each<[Content, string[]]>([
  [{}, ['a', 'test', 'b']],
  [{ include: ['more/*'] }, ['test', 'b']],
  [{ exclude: ['*.test.yaml', 'a.yaml'] }, ['b']],
  [{ include: ['*.yaml'], exclude: ['more/*'] }, ['a']],
])('In a plain folder, %j selects %j', async (content, names) => {
  expect(namesIn(await built(PLAIN, { type: 'yaml', path: 'live', ...content }))).toEqual(names);
});

test.each(['yaml', 'kustomize'] as const)(
  'A selection without files is an error with the type %s',
  async (type) => {
    await expect(built(PLAIN, { type, path: 'live', include: ['none'] })).rejects.toThrow(
      'include or exclude',
    );
  },
);

test.each<[string, () => ArchiveEntry, string]>([
  ['exceeds the limits', () => ({ path: 'bad/a.yaml', content: ' '.repeat(65 << 20) }), 'more than 64 MiB'],
  [
    'leads out of it',
    () => ({ path: 'bad/a.yaml', type: 'SymbolicLink', linkpath: '../../a.yaml' }),
    'leads out of the archive',
  ],
])(
  'A file of a repository that %s only counts if it is read',
  { timeout: 30_000 },
  async (_, entry, message) => {
    const content = tarOf([entry(), ...filesFrom({ ...FILES, ...PLAIN })]);
    const build = (settings: Content) =>
      built({}, settings, { archives: [{ folder: '', label: 'all', content }] });
    expect(await build({ path: 'app' })).toContain('tls: "on"');
    expect(namesIn(await build({ type: 'yaml', path: 'other' }))).toEqual(['c']);
    await expect(build({ type: 'yaml', path: 'bad' })).rejects.toThrow(message);
  },
);

test.each([
  ['Always', undefined, 'size: small'],
  ['WithVariables', new Map(), 'size: ${size:=small}'],
  ['WithVariables', new Map([['size', 'large']]), 'size: large'],
] as const)(
  'content.substitute: %s counts in a kustomization, with %o',
  async (substitute, variables, line) => {
    const files = {
      'kustomization.yaml': { resources: ['a.yaml'] },
      'a.yaml': configMap('a', { size: '${size:=small}' }),
    };
    expect(await built(files, { substitute }, { variables })).toContain(line);
  },
);

test.each(['secretGenerator', 'configMapGenerator'])(
  'The error of a %s is the same each time',
  async (field) => {
    const files = { 'kustomization.yaml': { [field]: [{ name: 'a', behavior: 'merge' }] } };
    await expect(built(files, {})).rejects.toThrow(/merging from generator: id .* does not exist/);
  },
);

test('A very long error keeps its start', async () => {
  const secretGenerator = [{ name: 'a', literals: ['x'.repeat(20_000)] }];
  await expect(built({ 'kustomization.yaml': { secretGenerator } }, {})).rejects.toThrow(
    /a literal is not KEY=VALUE[^x]*$/,
  );
});

test('A patch gets a warning if its target matches no object at the time of the patch', async () => {
  const patch = '- {op: add, path: /data/a, value: b}';
  const patches = [{ name: 'w.b' }, { name: 'live-web' }, { kind: 'Secret' }].map((target) => ({
    target,
    patch,
  }));
  const content: Content = { type: 'kustomize', path: 'app', kustomize: { patches, namePrefix: 'live-' } };
  const input = { files: filesFrom(FILES), variables: undefined };
  const { texts } = await runPipeline(
    { metadata: { name: 'shop' }, spec: { source: {}, content } },
    input,
    {},
  );
  expect(texts[0]?.warnings).toEqual(
    [1, 2].map((index) => expect.stringContaining(`patches[${index}] matches no`) as string),
  );
});

test('An error leaves out what is deprecated', async () => {
  const files = {
    'a.yaml': configMap('a'),
    'kustomization.yaml': { commonLabels: { a: 'b' }, resources: ['a.yaml', 'a.yaml'] },
  };
  await expect(built(files, {})).rejects.toThrow('kustomize failed: accumulating');
});
