import { mkdir, readFile, rmdir, symlink, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { Readable } from 'node:stream';
import { describe, expect, onTestFinished, test } from 'vitest';
import { API_VERSION } from '../../../../api/group.ts';
import type { Content } from '../../../../api/release.ts';
import { renderTexts } from '../../../../engine/render/render.ts';
import type { TextFile } from '../../../../engine/source/files.ts';
import { readManifests } from '../../../../plugin/offline/manifests.ts';
import { runPipeline } from '../../../../client/render/pipeline.ts';
import { AGE_KEY, encrypted } from '../../../sources/sops.ts';
import { testFolder } from '../../../sources/standIn.ts';
import { type ArchiveEntry, tarGzOf } from '../../../support/archive.ts';
import { configMap } from '../kustomize/support.ts';
import { LONG_ONLY } from '../../../support/size.ts';
import '../../../support/renderPrograms.ts';

const file = (path: string, content: string): ArchiveEntry => ({ path, content });
const link = (path: string, linkpath: string): ArchiveEntry => ({ path, type: 'SymbolicLink', linkpath });
const submodule = (path: string): ArchiveEntry[] => [
  file('.gitmodules', `[submodule "a"]\n\tpath = ${path}\n\turl = ../a.git\n`),
  { path: `${path}/`, type: 'Directory' },
];
const POINTER = `version https://git-lfs.github.com/spec/v1\noid sha256:${'a'.repeat(64)}\nsize 13\n`;
const PLAIN = [file('app/a.yaml', configMap('a'))];
const CHART = [
  file('app/Chart.yaml', 'apiVersion: v2\nname: a\nversion: 1.0.0\n'),
  file('app/templates/a.yaml', configMap('a')),
];
const SUBCHART = [
  file('lib/Chart.yaml', 'apiVersion: v2\nname: lib\nversion: 2.0.0\n'),
  file('lib/templates/a.yaml', configMap('lib')),
];
const dependingOn = (range: string, folder = '../lib'): ArchiveEntry[] => [
  file(
    'app/Chart.yaml',
    `{apiVersion: v2, name: a, version: 1.0.0, dependencies: [{name: lib, version: ${range}, repository: "file://${folder}", condition: hasLib}]}`,
  ),
  file('app/values.yaml', 'hasLib: false'),
  file('app/templates/a.yaml', configMap('a')),
];

function namesIn(texts: readonly TextFile[], type?: Content['type']): string {
  const { objects } = renderTexts(texts, { type, targetNamespace: 'shop', scopeOf: () => 'Namespaced' });
  return objects.map(({ metadata }) => metadata.name).join();
}

async function fromArchive(
  entries: readonly ArchiveEntry[],
  content: Content,
  ignoresMac = false,
): Promise<string> {
  const archives = [{ folder: '', label: 'the archive', content: tarGzOf(entries) }];
  const parts = content.decryption && {
    keys: { identities: [AGE_KEY], from: 'age', whyNone: '', ignoresMac },
  };
  const release = { metadata: { name: 'shop' }, spec: { source: {}, content: { path: 'app', ...content } } };
  return await runPipeline(release, { files: [], archives, parts, variables: undefined }, {})
    .then(({ texts }) => namesIn(texts))
    .catch(String);
}

async function offline(entries: readonly ArchiveEntry[], content: Content, named = '.') {
  const root = await testFolder();
  for (const { path, content: text = '', type, linkpath } of entries) {
    await mkdir(type === 'Directory' ? join(root, path) : dirname(join(root, path)), { recursive: true });
    if (linkpath !== undefined) await symlink(linkpath, join(root, path));
    else if (type === undefined) await writeFile(join(root, path), text);
  }
  const spec = { source: { configMap: { name: 'a' } }, content: { path: 'app', ...content } };
  const release = JSON.stringify({
    apiVersion: API_VERSION,
    kind: 'Release',
    metadata: { name: 'shop' },
    spec,
  });
  const { texts, notes } = await readManifests(
    ['-', join(root, named)],
    Readable.from([Buffer.from(release)]),
    'shop',
  );
  return { names: namesIn(texts.slice(1), content.type), notes };
}

test.each<[string, ArchiveEntry[], Content, RegExp]>([
  ['an empty submodule', [...PLAIN, ...submodule('app/db')], {}, /app\/db: it is an empty Git submodule/],
  ['a submodule at the path', submodule('app'), {}, /app: it is an empty Git submodule/],
  [
    'a submodule in a folder that is built',
    [...PLAIN, ...submodule('app/db')],
    { type: 'kustomize' },
    /app\/db: /,
  ],
  ['an excluded submodule', [...PLAIN, ...submodule('app/db')], { exclude: ['db/*'] }, /^a$/],
  [
    'a submodule that is not included',
    [...PLAIN, ...submodule('app/db')],
    { include: ['a.yaml', 'x/*'] },
    /^a$/,
  ],
  [
    'a submodule that may be included',
    [...PLAIN, ...submodule('app/db')],
    { include: ['*.yaml'] },
    /app\/db: /,
  ],
  ['an entry of .gitmodules that is left over', [...PLAIN, ...submodule('app/db').slice(0, 1)], {}, /^a$/],
  ['a link that leads out of the source', [...PLAIN, link('app/db', '/no/such/folder')], {}, /app\/db/],
  [
    'links that lead to each other',
    [...PLAIN, link('app/b', 'c'), link('app/c', 'b')],
    {},
    /app\/b: it is a link/,
  ],
  ['a broken link to a text', [...PLAIN, link('app/README.md', '../gone.md')], {}, /^a$/],
  [
    'a link in a linked folder',
    [
      link('app/x', '../base'),
      file('base/a.yaml', configMap('a')),
      link('base/b.yaml', '../b'),
      file('b', configMap('b')),
    ],
    {},
    /^a,b$/,
  ],
  [
    'a link that goes up from a linked folder',
    [
      link('app/a.yaml', '../x/../a'),
      link('x', 'deep/er'),
      file('deep/er/y', ''),
      file('deep/a', configMap('a')),
    ],
    {},
    /^a$/,
  ],
  [
    'a linked kustomization whose base is beside its target',
    [
      link('app', 'shared/prod'),
      file('shared/prod/kustomization.yaml', 'resources: [../base, ../../c.yaml, b.yaml]'),
      file('shared/prod/b.yaml', configMap('b')),
      file('shared/base/kustomization.yaml', 'resources: [a.yaml]'),
      file('shared/base/a.yaml', configMap('a')),
      file('c.yaml', configMap('c')),
      file('base/kustomization.yaml', 'configMapGenerator: [{name: wrong}]'),
    ],
    { type: 'kustomize' },
    /^a,b,c$/,
  ],
  [
    'an archive in charts/ that helm skips',
    [...CHART, file('app/charts/_old.tgz', 'damaged')],
    { type: 'helm' },
    /^a$/,
  ],
  ...['2024.01.05', '1.0', '1'].map((version): [string, ArchiveEntry[], Content, RegExp] => [
    `a local chart of version ${version}`,
    [...dependingOn(version), file('lib/Chart.yaml', `{apiVersion: v2, name: lib, version: ${version}}`)],
    { type: 'helm' },
    /^a$/,
  ]),
  ['a local chart that is switched off', [...dependingOn('2.x'), ...SUBCHART], { type: 'helm' }, /^a$/],
  [
    'a local chart outside of its range',
    [...dependingOn('1.x'), ...SUBCHART],
    { type: 'helm' },
    /has version 2.0.0, but the chart asks for 1.x/,
  ],
  [
    'the files of other tools',
    [...PLAIN, file('app/.sops.yaml', 'creation_rules: []'), file('app/.github/ci.yml', 'on: push')],
    {},
    /^a$/,
  ],
  ['a manifest in a hidden folder', [...PLAIN, file('app/.more/b.yaml', configMap('b'))], {}, /^a,b$/],
  [
    'a file that is no manifest',
    [...PLAIN, file('app/ci.yml', 'name: ci')],
    {},
    /ci.yml:1: .*spec.content.exclude/,
  ],
  [
    'an included link into a submodule',
    [...PLAIN, ...submodule('vendor'), link('app/b.yaml', '../vendor/b.yaml')],
    { include: ['a.yaml', 'b.yaml'] },
    /submodule|app\/b.yaml: it is a link/,
  ],
  [
    'a link to a Makefile in a submodule',
    [...PLAIN, ...submodule('vendor'), link('app/Makefile', '../vendor/Makefile')],
    {},
    /^a$/,
  ],
  ['an excluded broken link', [...PLAIN, link('app/local', '../gone')], { exclude: ['local'] }, /^a$/],
  [
    'a file in LFS that a library reads',
    [
      ...CHART,
      file('app/geo.txt', POINTER),
      file('app/charts/lib/Chart.yaml', 'apiVersion: v2\nname: lib\nversion: 1.0.0\n'),
      file('app/charts/lib/templates/_a.tpl', '{{ define "geo" }}{{ .Files.Get "geo.txt" }}{{ end }}'),
    ],
    { type: 'helm' },
    /geo.txt: it is a pointer/,
  ],
  ['a picture of a chart in LFS', [...CHART, file('app/icon.png', POINTER)], { type: 'helm' }, /^a$/],
  [
    'a subchart in LFS',
    [...CHART, file('app/charts/db.tgz', POINTER)],
    { type: 'helm' },
    /db.tgz: it is a pointer/,
  ],
  ...(['yaml', 'kustomize', 'helm'] as const).flatMap((type): [string, ArchiveEntry[], Content, RegExp][] => {
    const entries = [...(type === 'helm' ? CHART : PLAIN), ...submodule('app/db')];
    const ignoring = (...patterns: string[]): Content => ({ type, sourceIgnore: { patterns } });
    return [
      [`an ignored submodule (${type})`, entries, ignoring('db/', '!/app/other'), /^a$/],
      [`an ignored link (${type})`, [...entries, link('app/x/y', '/no')], ignoring('db', '/app/x'), /^a$/],
      [`a folder brought back in a submodule (${type})`, entries, ignoring('db/', '!/app/d*/x'), /db: it/],
      [`files brought back in a submodule (${type})`, entries, ignoring('db/', '!*.yaml'), /db: it/],
    ];
  }),
  [
    'links out of the source, with the names of settings, that nothing reads',
    [...PLAIN, link('other/kustomization.yaml', '/no/such'), link('other/.sourceignore', '../../gone')],
    {},
    /^a$/,
  ],
  [
    'a submodule that a chart ignores',
    [...CHART, ...submodule('app/docs'), file('app/.helmignore', 'docs/*\n')],
    { type: 'helm' },
    /^a$/,
  ],

  ['a path through a link to the root', [...PLAIN, link('all', '.')], { path: 'all/app' }, /^a$/],
  ['a path that is a link to the root', [file('a.yaml', configMap('a')), link('app', '.')], {}, /^a$/],
  ['a link to the root that nothing names', [...PLAIN, link('app/root', '..')], {}, /^a$/],
  [
    'a submodule behind a link to the root',
    [...PLAIN, ...submodule('app/db'), link('all', '.')],
    { path: 'all/app' },
    /empty Git submodule/,
  ],
  [
    'bases behind links to the root',
    [
      file('app/kustomization.yaml', 'resources: [root/base]'),
      file('base/kustomization.yaml', 'resources: [root/a.yaml, ../b.yaml]'),
      ...['a', 'b'].map((name) => file(`${name}.yaml`, configMap(name))),
      ...['app/root', 'base/root'].map((path) => link(path, '..')),
    ],
    { type: 'kustomize' },
    /^a,b$/,
  ],
])('An archive and a folder on disk agree about %s', async (_, entries, content, outcome) => {
  expect(await fromArchive(entries, content)).toMatch(outcome);
  expect(await offline(entries, content).then(({ names }) => names, String)).toMatch(outcome);
});

test.each([
  [1, /is not in the source/],
  [12, /too many files are read through links/],
])('A kustomization that names itself through %i links to the root fails', LONG_ONLY, async (length, why) => {
  const names = Array.from({ length }, (_, index) => `root${index}`);
  const own = file(
    'app/kustomization.yaml',
    JSON.stringify({ resources: names.map((name) => `${name}/app`) }),
  );
  const links = names.map((name) => link(`app/${name}`, '..'));
  expect(await fromArchive([own, ...links], { type: 'kustomize' })).toMatch(why);
});

test.each(['app/./b.yaml', 'app//b.yaml', './/app/b.yaml'])('%s in an archive is in app', async (path) => {
  const entries = [...PLAIN, { path: 'app/./', type: 'Directory' as const }, file(path, configMap('b'))];
  expect(await fromArchive(entries, {})).toBe('a,b');
});

test('The kustomizations of others do not count toward the limits', { timeout: 30_000 }, async () => {
  const others = Array.from({ length: 10_001 }, (_, index) => file(`${index}/kustomization.yaml`, ''));
  const own = file('app/kustomization.yaml', '{resources: [a.yaml], namePrefix: p-}');
  expect(await fromArchive([...others, ...PLAIN, own], { type: 'kustomize' })).toBe('p-a');
});

test('Offline, a Release without a type builds a kustomization, as the controller does', async () => {
  const entries = [...PLAIN, file('app/kustomization.yaml', 'resources: [a.yaml]\nnamePrefix: built-\n')];
  expect(await offline(entries, {})).toEqual({ names: 'built-a', notes: [] });
  expect(await offline(entries, { type: 'yaml' })).toEqual({ names: 'a', notes: [] });
});

test('Each kind of content is rendered after the working directory was deleted', async () => {
  const [before, folder] = [process.cwd(), await testFolder()];
  onTestFinished(() => process.chdir(before));
  process.chdir(folder);
  await rmdir(folder);
  expect(await fromArchive(PLAIN, { exclude: ['b.yaml'] })).toBe('a');
  expect(await fromArchive(PLAIN, { type: 'kustomize' })).toBe('a');
  expect(await fromArchive(CHART, { type: 'helm' })).toBe('a');
});

describe('Ciphertext of SOPS', async () => {
  const secret = await readFile(join(import.meta.dirname, '../../../fixtures/sops/secret.yaml'), 'utf8');
  const [head = ''] = secret.split(/^sops:/m);
  const value = /ENC\[.*\]/.exec(secret)?.[0] ?? '';
  const decryption = { sops: { secretRef: { name: 'age' } } };
  const generator = (kind: string, field: string) =>
    file('app/kustomization.yaml', `${kind}Generator: [{name: a, ${field}: [in]}]`);

  test.each<[string, ArchiveEntry[], Content]>([
    ['a file that ends before `sops`', [file('app/s.yaml', head)], { decryption }],
    ['a file that ends within a value', [file('app/s.yaml', head.slice(0, head.indexOf('ENC[') + 24))], {}],
    ['a file that ends after `sops:`', [file('app/s.yaml', `${head}sops:\n`)], { decryption }],
    ['a file whose `sops` is a text', [file('app/s.yaml', `${head}sops: hello\n`)], { decryption }],
    ['the data of a Secret', [file('app/s.yaml', head.replace('stringData', 'data'))], {}],
    ['the defaults of a chart', [...CHART, file('app/values.yaml', secret)], { type: 'helm', decryption }],
    ['a template', [...CHART, file('app/templates/s.yaml', secret)], { type: 'helm', decryption }],
    [
      'values that a chart encodes',
      [...CHART, file('v.yaml', `password: ${value}\n`)],
      { type: 'helm', helm: { valuesFiles: [{ path: 'v.yaml' }] }, decryption },
    ],
    [
      'a generated Secret',
      [generator('secret', 'envs'), file('app/in', `A=${value}\n`)],
      { type: 'kustomize', decryption },
    ],
    [
      'the variables of a ConfigMap',
      [generator('configMap', 'envs'), file('app/in', `A=${value}\nsops_mac=${value}\n`)],
      { type: 'kustomize' },
    ],
  ])('is refused in %s', async (_, entries, content) => {
    expect(await fromArchive(entries, content)).toMatch(/^RenderError: .* encrypted with SOPS/);
  });

  test.each<[string, ArchiveEntry[], Content]>([
    [
      'a whole file in a ConfigMap',
      [generator('configMap', 'files'), file('app/in', secret)],
      { type: 'kustomize' },
    ],
    [
      'a text that only mentions it',
      [
        file(
          'app/a.yaml',
          configMap('a', { help: 'like ENC[AES256_GCM,data:…]', pattern: 'ENC[AES256_GCM,*' }),
        ),
      ],
      {},
    ],
  ])('stays in %s', async (_, entries, content) => {
    expect(await fromArchive(entries, content)).toMatch(/^a(?:-\w+)?$/);
  });

  test('of a file whose name was edited is used with ignoreMAC, which the message names; a moved value never is', async () => {
    const text = await encrypted(
      { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'old' }, stringData: { key: 'x' } },
      'stringData',
    );
    const edited = [file('app/s.json', text.replace('"old"', '"new"'))];
    expect(await fromArchive(edited, { decryption })).toMatch(/--ignore-mac.*ignoreMAC: true/);
    expect(await fromArchive(edited, { decryption }, true)).toBe('new');
    expect(
      await fromArchive([file('app/s.json', text.replace('"key"', '"other"'))], { decryption }, true),
    ).toContain('changed or moved');
  });
});

test.each(['_common', '.helm', '.'])('A local chart can be in the folder %s', async (folder) => {
  const entries = [
    ...dependingOn('2.x', join('..', folder)).filter(({ path }) => path !== 'app/values.yaml'),
    ...SUBCHART.map((entry) => ({ ...entry, path: join(entry.path.replace('lib', folder)) })),
  ];
  expect(await fromArchive(entries, { type: 'helm' })).toBe('a,lib');
  expect((await offline(entries, { type: 'helm' })).names).toBe('a,lib');
  expect((await offline(entries, { type: 'helm', path: '.' }, 'app')).names).toBe('a,lib');
});
