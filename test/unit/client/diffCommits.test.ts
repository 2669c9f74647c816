import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { API_VERSION } from '../../../api/group.ts';
import { diffCommits } from '../../../client/pull/diffCommits.ts';
import { markdownOf } from '../../../plugin/pull/markdown.ts';
import { blocksOf, summaryOf } from '../../../plugin/pull/page.ts';
import { GitServer } from '../../sources/gitServer.ts';
import { Repository } from '../../sources/repository.ts';
import { testAuthority } from '../../sources/standIn.ts';
import { configMapYaml } from '../../support/releases.ts';
import '../../support/renderPrograms.ts';

const git = { url: 'https://git.example/Team/shop', branch: 'main' };
const convoy = (kind: string, name: string, spec: object) =>
  JSON.stringify({ apiVersion: API_VERSION, kind, metadata: { name }, spec });
const release = (name: string, content: object = {}, source: object = git) =>
  convoy('Release', name, { source: { git: source }, content: { path: name, ...content } });
const web = (image: string, label = 'web') =>
  JSON.stringify({
    ...{ apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: label === 'web' ? 'web' : 'other' } },
    spec: {
      selector: { matchLabels: { app: label } },
      template: { spec: { containers: [{ name: 'a', image }] } },
    },
  });

type Files = Record<string, string>;
type Step = (repository: Repository) => Promise<unknown>;

async function pull(before: Files, after: Files, between?: Step, prepare?: Step) {
  const repository = await Repository.create('--initial-branch=main');
  await repository.git('remote', 'add', 'origin', 'git@git.example:team/shop.git');
  await prepare?.(repository);
  await repository.commit(before);
  await repository.git('tag', 'v1');
  await repository.git('switch', '--quiet', '--create', 'topic');
  await between?.(repository);
  await repository.commit(after);
  await writeFile(join(repository.folder, 'untracked.yaml'), release('untracked'));
  const report = await diffCommits({
    ...{
      folder: repository.folder,
      env: process.env,
      base: 'main',
      url: undefined,
      namespace: 'apps',
      given: [],
    },
    clustersIn: () => Promise.reject(new Error('no cluster is needed')),
    onProgress: () => undefined,
  });
  expect(await repository.git('status', '--short')).toBe('?? untracked.yaml');
  const changes = report.changes.map(
    ({ effect, object, releases }) => `${effect} ${object}: ${releases.join()}`,
  );
  return {
    ...report,
    changes,
    text: markdownOf(summaryOf(report), blocksOf(report)),
    json: JSON.stringify(report),
  };
}

test('Only Releases that read a changed file are rendered, and the most drastic changes come first', async () => {
  const { changes, counts } = await pull(
    {
      ...{
        'a.yaml': release('a'),
        'b.yaml': release('b'),
        'pinned.yaml': release('pinned', { path: 'a' }, { url: git.url, tag: 'v1' }),
      },
      'elsewhere.yaml': release('elsewhere', { path: 'a' }, { ...git, branch: 'stable' }),
      ...{ 'a/web.json': web('web:1'), 'a/other.json': web('x', 'one'), 'a/old.yaml': configMapYaml('old') },
      'b/b.yaml': configMapYaml('b'),
    },
    { 'a/web.json': web('web:2'), 'a/other.json': web('x', 'two'), 'a/old.yaml': configMapYaml('new') },
  );
  expect(counts).toEqual({ releases: 4, rendered: 1 });
  expect(changes).toEqual([
    'delete ConfigMap old in apps: apps/a',
    'recreate apps/Deployment other in apps: apps/a',
    'restart apps/Deployment web in apps: apps/a',
    'create ConfigMap new in apps: apps/a',
  ]);
});

test('Later commits of the base are no difference, a moved tag is, and links are followed', async () => {
  const { changes } = await pull(
    {
      'a.yaml': release('a', {}, { url: git.url, tag: 'v1' }),
      'a/a.yaml': configMapYaml('a'),
      'b.yaml': release('b'),
      'b/b.yaml': configMapYaml('b'),
    },
    { 'a.yaml': release('a', {}, { url: git.url, tag: 'v2' }) },
    async (repository) => {
      await repository.git('switch', '--quiet', 'main');
      await repository.commit({
        'b/b.yaml': configMapYaml('b', { key: 'of others' }),
        'shared/c.yaml': configMapYaml('c'),
      });
      await repository.link('a/shared', '../shared');
      await repository.git('tag', 'v2');
      await repository.git('switch', '--quiet', 'topic');
    },
  );
  expect(changes).toEqual(['create ConfigMap c in apps: apps/a']);
});

test.each(['HEAD', 'refs/heads/main', 'heads/main'])(
  'The branch %s is the one of the base',
  async (branch) => {
    const { changes } = await pull(
      { 'a.yaml': release('a', {}, { ...git, branch }), 'a/web.json': web('web:1') },
      { 'a/web.json': web('web:2') },
    );
    expect(changes).toEqual(['restart apps/Deployment web in apps: apps/a']);
  },
);

test('A tag can stand for a branch', async () => {
  const { changes } = await pull(
    { 'a.yaml': release('a', {}, { ...git, branch: 'v1' }), 'a/web.json': web('web:1') },
    { 'a.yaml': release('a', {}, { ...git, branch: 'refs/tags/v2' }) },
    async (repository) => {
      await repository.commit({ 'a/web.json': web('web:2') });
      await repository.git('tag', 'v2');
    },
  );
  expect(changes).toEqual(['restart apps/Deployment web in apps: apps/a']);
});

const parent = (content: object) =>
  convoy('Release', 'all', {
    source: { git },
    content: { path: 'all', ...content },
    syncPolicy: { prune: { orphaned: true } },
  });

test.for<[string, Files, Files, boolean]>([
  [
    'is no longer listed',
    { 'all.yaml': parent({ type: 'kustomize' }), 'all/kustomization.yaml': 'resources: [a.yaml, b.yaml]' },
    { 'all/kustomization.yaml': 'resources: [b.yaml]' },
    true,
  ],
  ['has a broken parent', { 'all.yaml': parent({}) }, { 'all.yaml': parent({ typo: 1 }) }, false],
  ['is excluded', { 'all.yaml': parent({}) }, { 'all.yaml': parent({ exclude: ['a.yaml'] }) }, true],
  [
    'is applied as it is from now on',
    { 'all.yaml': parent({ variables: { a: 'b' } }) },
    { 'all.yaml': parent({}) },
    false,
  ],
])(
  'A Release whose file stays, but %s, loses its objects if the parent deletes it',
  async ([, before, after, isDeleted]) => {
    const files = {
      'all/a.yaml': release('a'),
      'all/b.yaml': configMapYaml('b'),
      'a/a.yaml': configMapYaml('a'),
    };
    const { changes } = await pull({ ...files, ...before }, after);
    expect(changes.includes('delete ConfigMap a in apps: apps/a')).toBe(isDeleted);
  },
);

test('A changed patch of a Release that nothing renders is named', async () => {
  const patch = (path: string) => ({ 'prod/a.yaml': convoy('Release', 'a', { content: { path } }) });
  const { doubts } = await pull(
    {
      'a.yaml': release('a'),
      'a/a.yaml': configMapYaml('a'),
      'prod/kustomization.yaml': 'patches: [{path: a.yaml}]',
      ...patch('one'),
    },
    patch('two'),
  );
  expect(doubts.map(({ where }) => where)).toEqual(['prod/a.yaml']);
});

const set = (name = '<< app.name >>-<< cluster.name >>', more: object = { prune: { orphaned: true } }) =>
  convoy('ReleaseSet', 'addons', {
    generators: [
      { as: 'cluster', clusters: {} },
      { as: 'app', folders: { source: { git }, include: ['apps/*'] } },
    ],
    template: {
      metadata: { name, labels: { 'convoy.kumodo.io/account': '<< cluster.name >>' } },
      spec: {
        source: { git },
        targetNamespace: '<< cluster.name >>',
        content: { path: '<< app.path >>', type: 'auto' },
      },
    },
    fleet: { ownAccounts: ['staging'], waves: [{}] },
    ...more,
  });
const OF_SET = {
  'set.json': set(),
  ...Object.fromEntries(['staging', 'eu', 'us'].map((name) => [`${name}.json`, convoy('Cluster', name, {})])),
  ...{ 'apps/web/web.json': web('web:1'), 'apps/web/kustomization.yaml': 'resources: [web.json]' },
  'apps/old/a.yaml': configMapYaml('a'),
};

test('A set shows equal differences once, with its waves', async () => {
  const { changes, waves, text } = await pull(OF_SET, { 'apps/web/web.json': web('web:2') }, (repository) =>
    rm(join(repository.folder, 'apps/old'), { recursive: true }),
  );
  expect(changes).toEqual([
    'delete ConfigMap a in eu, staging, us: apps/old-eu,apps/old-staging,apps/old-us',
    'restart apps/Deployment web in eu, staging, us: apps/web-eu,apps/web-staging,apps/web-us',
  ]);
  expect(waves.map(({ releases }) => releases)).toEqual([
    ['apps/web-staging'],
    ['apps/web-eu', 'apps/web-us'],
  ]);
  expect(text).toContain('in 3 Releases');
});

test('A set or a file that the commit breaks is an error, and deletes nothing', async () => {
  const { changes, problems, releases } = await pull(
    { ...OF_SET, 'a.yaml': release('a'), 'a/a.yaml': configMapYaml('a') },
    { 'set.json': set('<< app.missing >>'), 'a/a.yaml': 'a: [' },
  );
  expect(changes).toEqual([]);
  expect(problems).toMatchObject([
    { where: 'apps/addons', error: expect.stringContaining('app.missing') as string },
  ]);
  expect(releases).toMatchObject([
    { release: 'apps/a', error: expect.stringContaining('a/a.yaml') as string },
  ]);
});

test('Random values are no difference, and what only the cluster knows is named', async () => {
  const chart = {
    'a.yaml': release('a', { type: 'helm', helm: { valuesFrom: [{ kind: 'Secret', name: 'own' }] } }),
    'a/Chart.yaml': 'apiVersion: v2\nname: a\nversion: 1.0.0',
    'a/values.yaml': 'level: info',
    'a/templates/all.yaml': [
      configMapYaml('random', {
        id: '{{ randAlphaNum 20 }}',
        found: '{{ lookup `v1` `Secret` `a` `b` | len }}',
      }),
      configMapYaml('level', { level: '{{ .Values.level }}' }),
    ].join('\n---\n'),
  };
  const { changes, text } = await pull(chart, { 'a/values.yaml': 'level: debug' });
  expect(changes).toEqual(['change ConfigMap level in apps: apps/a']);
  expect(text).toMatch(/calls lookup[^]*valuesFrom is in the cluster/);
});

test.for(['secret.json', 'secret.yaml'])(
  'Values of Secrets are hidden, and %s of SOPS needs no key',
  async (name) => {
    const sealed = await readFile(join(import.meta.dirname, '../../fixtures/sops', name), 'utf8');
    const secret = (value: string) =>
      JSON.stringify({
        apiVersion: 'v1',
        kind: 'Secret',
        metadata: { name: 'plain' },
        stringData: { a: value },
      });
    const decryption = { sops: { secretRef: { name: 'age' } } };
    const { changes, text, json } = await pull(
      { 'a.yaml': release('a', { decryption }), [`a/${name}`]: sealed, 'a/plain.json': secret('hunter2') },
      { [`a/${name}`]: sealed.replace(/data:(\w)/, 'data:x$1'), 'a/plain.json': secret('hunter3') },
    );
    expect(changes).toHaveLength(2);
    expect(text + json).not.toMatch(/hunter|ENC\[/);
  },
);

test('Text of manifests stays in its code block, and a long comment says what was cut', async () => {
  const hostile = '```\n@everyone [a](b)\n````\n';
  const many = Array.from({ length: 40 }, (_, index) =>
    configMapYaml(`c${index}`, { a: hostile, b: 'line\n'.repeat(500) }),
  );
  const { text } = await pull(
    { 'a.yaml': release('a'), 'a/a.yaml': configMapYaml('a') },
    { 'a/b.yaml': many.join('\n---\n') },
  );
  expect(text.length).toBeLessThan(60_000);
  const outside = text.replaceAll(/^(`{3,})\w+\n[^]*?\n\1$/gm, '');
  expect(outside).not.toMatch(/@everyone|line/);
  expect(text).toContain('@everyone');
  expect(outside).toMatch(/Cut:\*\* \d+ parts of "Created"/);
});

test('A transformer in a file of its own counts as read, and a folder that stays broken is reported if it changes', async () => {
  const prefix = (text: string) =>
    `{apiVersion: builtin, kind: PrefixSuffixTransformer, metadata: {name: a}, prefix: ${text}, fieldSpecs: [{path: metadata/name}]}`;
  const broken = (name: string) => ({
    [`${name}.yaml`]: release(name, { type: 'kustomize' }),
    [`${name}/kustomization.yaml`]: 'a: [',
  });
  const { changes, releases } = await pull(
    {
      ...{
        'a.yaml': release('a', { type: 'kustomize' }),
        'a/a.yaml': configMapYaml('a'),
        ...broken('b'),
        ...broken('c'),
      },
      ...{
        'a/kustomization.yaml': '{resources: [a.yaml], transformers: [prefix.yaml]}',
        'a/prefix.yaml': prefix('x'),
      },
    },
    { 'a/prefix.yaml': prefix('z'), 'b/b.yaml': configMapYaml('b') },
  );
  expect(changes).toEqual(['delete ConfigMap xa in apps: apps/a', 'create ConfigMap za in apps: apps/a']);
  expect(releases.filter(({ error }) => error !== undefined).map((one) => one.release)).toEqual(['apps/b']);
});

const OVERLAYS = {
  'prod.yaml': release('prod', { type: 'kustomize' }),
  'prod/kustomization.yaml': JSON.stringify({
    resources: ['../base'],
    patches: [{ patch: convoy('Release', 'web', { content: { path: 'web/prod' } }) }],
  }),
  'base/kustomization.yaml': 'resources: [web.yaml]',
  'base/web.yaml': release('web', { path: 'web/unused' }),
  'all.yaml': release('all', { type: 'helm' }),
  'all/Chart.yaml': 'apiVersion: v2\nname: all\nversion: 1.0.0',
  'all/values.yaml': 'path: db/one',
  'all/templates/db.yaml': release('db', { path: '{{ .Values.path }}' }),
  ...{ 'web/prod/web.json': web('web:1'), 'web/unused/a.yaml': configMapYaml('a') },
  ...{ 'db/one/a.yaml': configMapYaml('one'), 'db/two/a.yaml': configMapYaml('two') },
};

test('Releases that an overlay or a chart makes are rendered as it makes them', async () => {
  const { changes, counts } = await pull(OVERLAYS, {
    ...{ 'web/prod/web.json': web('web:2'), 'web/unused/a.yaml': configMapYaml('b') },
    'all/values.yaml': 'path: db/two',
  });
  expect(counts).toEqual({ releases: 4, rendered: 3 });
  expect(changes).toEqual([
    'delete ConfigMap one in apps: apps/db',
    'restart apps/Deployment web in apps: apps/web',
    'change core.convoy.kumodo.io/Release db in apps: apps/all',
    'create ConfigMap two in apps: apps/db',
  ]);
});

test('A parent that the commit breaks deletes none of its Releases, and one that makes itself is there once', async () => {
  const { changes, releases } = await pull(
    {
      ...OVERLAYS,
      'root/kustomization.yaml': 'resources: [root.yaml]',
      'root/root.yaml': release('root', { type: 'kustomize' }),
    },
    {
      'all/values.yaml': 'path: [',
      'root/kustomization.yaml': '{resources: [root.yaml], labels: [{pairs: {a: b}}]}',
    },
  );
  expect(changes).toEqual(['change core.convoy.kumodo.io/Release root in apps: apps/root']);
  expect(releases.map(({ release: name, error }) => [name, error !== undefined])).toEqual([
    ['apps/all', true],
    ['apps/root', false],
  ]);
});

test('A submodule that moves shows its objects, or the remote that has to be permitted', async () => {
  const vendor = await Repository.create();
  const first = await vendor.commit({
    'web.json': web('web:1'),
    'kustomization.yaml': 'resources: [web.json]',
  });
  const second = await vendor.commit({ 'web.json': web('web:2') });
  const ca = await testAuthority();
  const server = await GitServer.start(vendor.root, { ca });
  await writeFile(join(vendor.root, 'ca.pem'), ca.pem);
  vi.stubEnv('GIT_SSL_CAINFO', join(vendor.root, 'ca.pem'));
  onTestFinished(() => void vi.unstubAllEnvs());
  const pointTo = async (repository: Repository, commit: string) => {
    await mkdir(join(repository.folder, 'vendor'), { recursive: true });
    await repository.git('update-index', '--add', '--cacheinfo', `160000,${commit},vendor`);
    await repository.commit({});
  };
  const { changes, releases } = await pull(
    {
      // Editors on Windows write a byte order mark.
      '.gitmodules': `\ufeff[submodule "v"]\npath = vendor\nurl = ${server.url}/shop.git/.git\n`,
      'a.yaml': release('a', { type: 'kustomize', remotes: [{ url: `${server.url}/` }] }),
      'b.yaml': release('b', { type: 'kustomize', path: 'a' }),
      'a/kustomization.yaml': 'resources: [../vendor]',
    },
    {},
    async (repository) => {
      await pointTo(repository, first);
      await repository.git('branch', '--force', 'main');
      await pointTo(repository, second);
    },
  );
  expect(changes).toEqual(['restart apps/Deployment web in apps: apps/a']);
  expect(releases[1]?.error).toContain('to spec.content.remotes');
});

const chartWith = (template: string, content: object = {}) => ({
  'a.yaml': release('a', { type: 'helm', ...content }),
  'a/Chart.yaml': 'apiVersion: v2\nname: a\nversion: 1.0.0',
  'a/values.yaml': 'v: first-value',
  'a/templates/fixed.yaml': configMapYaml('fixed'),
  'a/templates/all.yaml': template,
});
const NEXT = { 'a/values.yaml': 'v: second-value' };
const VALUE = configMapYaml('b', { v: '{{ .Values.v }}' });
const job = (metadata: string) =>
  `{apiVersion: batch/v1, kind: Job, metadata: {${metadata} }, spec: {template: {spec: {containers: [{name: a, image: "{{ .Values.v }}"}]}}}}`;

test.for([
  ['only in an upgrade', `{{ if .Release.IsUpgrade }}\n${VALUE}\n{{ end }}`, 'ConfigMap b'],
  ['that refuses an upgrade', `{{ if .Release.IsUpgrade }}{{ fail "no" }}{{ end }}\n${VALUE}`, 'ConfigMap b'],
  ['in a hook', job('name: b, annotations: {helm.sh/hook: pre-upgrade}'), 'batch/Job b'],
  ['with a random name', job('name: "b-{{ randAlpha 12 | lower }}"'), 'batch/Job b-(random)'],
  ['beside a random word', configMapYaml('b', { v: '{{ .Values.v }}-{{ randAlpha 12 }}' }), 'ConfigMap b'],
] as const)('A change of a chart %s is shown', async ([, template, object]) => {
  expect((await pull(chartWith(template), NEXT)).changes).toEqual([`change ${object} in apps: apps/a`]);
});

const PLAIN = { 'a.yaml': release('a'), 'a/a.yaml': configMapYaml('a') };
const CHANGED = { 'a/a.yaml': configMapYaml('a', { v: '2' }) };

test.for([
  [
    chartWith(`{{ if .Values.on }}\n${VALUE}\n{{ end }}`, {
      helm: { valuesFrom: [{ kind: 'Secret', name: 'a' }] },
    }),
    NEXT,
    'valuesFrom',
  ],
  [
    chartWith(`{{ if .Capabilities.APIVersions.Has "a.example/v1" }}\n${VALUE}\n{{ end }}`),
    NEXT,
    'has a.example/v1',
  ],
  [
    chartWith(configMapYaml('b', { v: '{{ cat .Values.v (randAlpha 12) | sha256sum }}' })),
    NEXT,
    'differ with each render',
  ],
  [{ ...PLAIN, 'a.yaml': `${release('a')}\n: [` }, CHANGED, 'the base has the same fault'],
  [{ ...PLAIN, 'a.yaml': release('a').replace('"Release"', '"RELEASE"') }, CHANGED, 'kind: must be one of'],
  [{ ...PLAIN, 'a.yaml': release('a', {}, { ...git, branch: 'stable' }) }, CHANGED, 'none follows main'],
] as const)('Where a change cannot be seen, the summary says so (%#)', async ([before, after, why]) => {
  const { text } = await pull(before, after);
  expect(text).toContain('but not everything could be compared');
  expect(text).toContain(why);
});

test('Without such a doubt, a chart that renders the same is no change', async () => {
  expect((await pull(chartWith(''), NEXT)).text).toMatch(
    /^### Convoy\n\nNo change in 1 Release from \w+ to \w+\.\n$/,
  );
});

test.for([
  [release('a').replace('"source"', '"sorce"'), 'did you mean source'],
  [release('a', { helm: { valuesFiles: ['prod.yaml'] } }), 'valuesFiles[0]'],
  [release('a', { path: 2024 }), 'spec.content.path'],
  [release('a', {}, { branch: 'main' }), 'spec.source.git.url'],
  [`${release('a')}\n: [`, 'a.yaml'],
  [release('a').replace('"source"', '"clusterRef":{"name":"b"},"source"'), 'clusterRef cannot be changed'],
] as const)(
  'A Release that the commit makes invalid is an error, and deletes nothing (%#)',
  async ([broken, why]) => {
    const { changes, text } = await pull(PLAIN, { 'a.yaml': broken });
    expect(changes).toEqual([]);
    expect(text.split('#### Cannot be rendered')[1]).toContain(why);
  },
);

test('A patch of a kustomization is no Release, and one in UTF-16 is', async () => {
  const { changes, text } = await pull(
    {
      'a/a.yaml': configMapYaml('a'),
      'prod/kustomization.yaml': 'patches: [{path: patches/b.yaml}]',
      'prod/patches/b.yaml': convoy('Release', 'b', { suspend: true }),
    },
    CHANGED,
    undefined,
    ({ folder }) => writeFile(join(folder, 'a.yaml'), `\ufeff${release('a')}`, 'utf16le'),
  );
  expect(changes).toEqual(['change ConfigMap a in apps: apps/a']);
  expect(text).not.toContain('Notes');
});

test('Variables of the cluster get a stand-in', async () => {
  const { text } = await pull(
    { ...PLAIN, 'a.yaml': release('a', { variablesFrom: [{ kind: 'ConfigMap', name: 'a' }] }) },
    { 'a/a.yaml': configMapYaml('a', { v: '${THE_STAGE}' }) },
  );
  expect(text).toMatch(/variablesFrom is in the cluster[^]*v: unknown-the-stage/);
});

test.for([
  ['${STAGE^^}', 'UNKNOWN-STAGE'],
  ['${STAGE:0:7}', 'unknown'],
  ['${STAGE/stage/zone}', 'unknown-zone'],
  ['a${#STAGE}', 'a13'],
  ['${STAGE:=test}', 'test'],
  ['${STAGE:-${ZONE,,}}', 'unknown-zone'],
] as const)('Without a cluster, %s is %s', async ([v, value]) => {
  const { text } = await pull(
    { ...PLAIN, 'a.yaml': release('a', { variablesFrom: [{ kind: 'ConfigMap', name: 'a' }] }) },
    { 'a/a.yaml': configMapYaml('a', { v }) },
  );
  expect(text).toContain(`v: ${value}\n`);
});

test('Labels of a Release and settings of a set are changes', async () => {
  const { releases, others } = await pull(
    { ...OF_SET, ...PLAIN },
    { 'set.json': set(undefined, {}), 'a.yaml': release('a').replace('"name"', '"labels":{"a":"b"},"name"') },
  );
  expect(releases).toMatchObject([{ release: 'apps/a', settings: ['/metadata/labels/a'] }]);
  expect(others).toMatchObject([{ object: 'ReleaseSet apps/addons', action: 'changed' }]);
});

test.for([
  [OF_SET, 'set.json', 'deleting a set leaves'],
  [{ ...OF_SET, 'set.json': set(undefined, {}) }, 'us.json', 'without prune.orphaned in its set'],
  [
    {
      ...OF_SET,
      'set.json': OF_SET['set.json'].replace(
        '"template":{"metadata":{',
        '$&"annotations":{"convoy.kumodo.io/prune":"disabled"},',
      ),
    },
    'us.json',
    'with prune: disabled',
  ],
  [
    {
      ...PLAIN,
      'a.yaml': release('a').replace('"source"', '"syncPolicy":{"deletionPolicy":"Orphan"},"source"'),
    },
    'a.yaml',
    'Orphan',
  ],
  [
    { ...PLAIN, 'a/b.yaml': configMapYaml('b, annotations: {convoy.kumodo.io/prune: disabled}') },
    'a/b.yaml',
    'is removed, and stays',
  ],
] as const)('What stays on the cluster is not called deleted (%#)', async ([before, path, why]) => {
  const { changes, text } = await pull(before, {}, ({ folder }) => rm(join(folder, path)));
  expect(changes).toEqual([]);
  expect(text).toContain(why);
});

test('The value of a Secret is hidden in its annotations, in other objects, in its parent, and in errors', async () => {
  const child = (v: string) => release('a', { type: 'helm', helm: { values: { v } } });
  const secret =
    '{apiVersion: v1, kind: Secret, metadata: {name: s, annotations: {copy: "is {{ .Values.v }}"}}, stringData: {v: "{{ .Values.v }}"}}';
  const generator = (literals: string) =>
    `secretGenerator: [{name: s, literals: [v=hunter2-kept${literals}]}]`;
  const { changes, releases, text, json } = await pull(
    {
      ...chartWith(`${secret}\n---\n${configMapYaml('url', { v: 'db://me:{{ .Values.v }}@db' })}`),
      ...{ 'a.yaml': release('root'), 'root/a.yaml': child('hunter2-old') },
      ...{ 'k.yaml': release('k', { type: 'kustomize' }), 'k/kustomization.yaml': generator('') },
    },
    { 'root/a.yaml': child('hunter2-new'), 'k/kustomization.yaml': generator(', wrong') },
  );
  expect(changes).toHaveLength(3);
  expect(releases.find((one) => one.release === 'apps/k')?.error).toContain('KEY=VALUE');
  expect(text + json).not.toContain('hunter2');
});

const cipher = (data: string, type: string) => `ENC[AES256_GCM,data:${data},iv:a,tag:b,type:${type}]`;
const sealedWith = (fields: string) => `${fields}\nsops:\n  version: 3.9.0\n`;
const SOPS = { decryption: { sops: { secretRef: { name: 'age' } } } };

test.each([
  ['bool', '{"type": "boolean"}', undefined],
  ['int', '{"type": "integer"}', undefined],
  ['str', '{"enum": ["small"]}', true],
])(
  'An encrypted %s that changes is a change, and its stand-in fails nothing',
  async (type, schema, isUnknown) => {
    const { releases } = await pull(
      {
        'a.yaml': release('a', {
          type: 'helm',
          helm: { valuesFiles: [{ path: 'a/secrets.yaml' }] },
          ...SOPS,
        }),
        'a/Chart.yaml': 'apiVersion: v2\nname: a\nversion: 1.0.0\n',
        'a/values.schema.json': `{"properties": {"db": ${schema}}}`,
        'a/templates/a.yaml': configMapYaml('a'),
        'a/secrets.yaml': sealedWith(`db: ${cipher('one', type)}`),
      },
      { 'a/secrets.yaml': sealedWith(`db: ${cipher('two', type)}`) },
    );
    expect(releases.map((one) => [one.encrypted, one.isUnknown, one.error])).toEqual([
      [['a/secrets.yaml: db'], isUnknown, undefined],
    ]);
  },
);

test.each([
  [SOPS, undefined],
  [{}, expect.stringContaining('encrypted with SOPS')],
])('With %j, an object that is encrypted whole has the error of a sync', async (content, error) => {
  const whole = sealedWith(
    ['apiVersion', 'kind', 'metadata:\n  name'].map((key) => `${key}: ${cipher('a', 'str')}`).join('\n'),
  );
  const { releases } = await pull(
    { 'a.yaml': release('a', content), 'a/a.yaml': configMapYaml('a') },
    { 'a/secret.yaml': whole },
  );
  expect(releases.map((one) => [one.encrypted, one.error])).toEqual([[['a/secret.yaml: added'], error]]);
});

test('A short password of a new Release is hidden in a URL too', async () => {
  const secret = '{apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {a: hunter}}';
  const files = {
    'a.yaml': release('a'),
    'a/db.yaml': secret,
    'a/a.yaml': configMapYaml('a', { url: 'db://me:hunter@db' }),
  };
  const { changes, json } = await pull({ 'README.md': '' }, files);
  expect(changes).toHaveLength(2);
  expect(json).not.toContain('hunter');
});
