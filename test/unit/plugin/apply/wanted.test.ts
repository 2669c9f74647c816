import { describe, expect, test } from 'vitest';
import type { Release, ReleaseSpec } from '../../../../api/release.ts';
import { readNamed } from '../../../../plugin/apply/files.ts';
import { refuseManaged } from '../../../../plugin/apply/manager.ts';
import { wantedOf } from '../../../../plugin/apply/wanted.ts';
import type { Invocation } from '../../../../plugin/cli/command.ts';
import { readFlags } from '../../../../plugin/cli/flags.ts';
import { commandLine, type ParsedCommand } from '../../../../plugin/commandLine.ts';
import type { KubeClient } from '../../../../kube/client.ts';
import { fetchSecrets } from '../../../../source/read/secrets.ts';
import { filesOf } from '../../../../source/read/unpack.ts';
import { chartWith, folderWith } from '../../../integration/apply/fixture.ts';
import { bytes } from '../cli/io.ts';
import { release } from '../release.ts';

async function wanted(args: readonly string[], spec?: ReleaseSpec, type: 'kustomize' | 'yaml' = 'kustomize') {
  const flags = readFlags((commandLine(['apply', 'podinfo', ...args]) as ParsedCommand).parsed);
  const named = await readNamed({ flags, name: 'podinfo', io: {} } as Invocation);
  const live = spec && release(undefined, { spec });
  const metadata = { name: 'podinfo', namespace: 'apps' };
  return await wantedOf({
    metadata,
    written: named.releases[0],
    live,
    named,
    flags,
    typeOf: () => Promise.resolve(type),
  });
}

test.for<[string[], string]>([
  [[], '10s'],
  [['--deadline', '1m'], '10s'],
  [['--deadline', '9s'], '4s'],
  [['--stable-for', '0s'], '0s'],
])('With %j, objects must stay healthy for %s', async ([args, stableFor]) => {
  const spec = { source: { inline: '' }, healthAssessment: { deadline: '5m', stableFor: '10s' } };
  expect((await wanted(args, spec)).release.spec.healthAssessment?.stableFor).toBe(stableFor);
});

/** What the controller reads from the Secrets. */
async function uploaded(args: readonly string[]): Promise<string[]> {
  const { release, uploads } = await wanted(args);
  const client = {
    get: (_: unknown, { name }: { name: string }) => uploads.find((one) => one.metadata.name === name),
  };
  const fetched = await fetchSecrets(release.spec.source.secret?.names ?? [], {
    client: client as unknown as KubeClient,
    namespace: 'apps',
  });
  return (await filesOf(fetched)).map(({ path }) => path).sort();
}

const OBJECT = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n';
const STRAYS = { '.env': 'A=1', '.git/config': 'x', '.git/hooks.yaml': OBJECT };
const LONG = `${'ü'.repeat(90)}/${'x'.repeat(200)}.yaml`;

test('A kustomization among plain files is not applied raw', async () => {
  const folder = await folderWith({ 'web/a.yaml': OBJECT, 'web/kustomization.yaml': 'resources: [a.yaml]' });
  await expect(wanted(['-f', folder])).rejects.toThrow('without their kustomization');
  const { release: ofGit } = await wanted(['--git', 'https://git.example/shop'], undefined, 'yaml');
  expect(ofGit.spec.content?.type).toBeUndefined();
});

describe('Only what the render reads is uploaded', () => {
  test('of a folder', async () => {
    const folder = await folderWith({ ...STRAYS, 'a.yaml': OBJECT, [LONG]: OBJECT, 'notes.txt': '' });
    expect(await uploaded(['-f', folder])).toEqual(['a.yaml', LONG]);
  });

  test('of a kustomization', async () => {
    const files = {
      'base/kustomization.yaml': 'resources: [a.yaml]',
      'base/a.yaml': OBJECT,
      'prod/kustomization.yaml': 'resources: [../base]',
    };
    const folder = await folderWith({ ...files, 'prod/.env': 'A=1', 'base/unused.yaml': OBJECT });
    expect(await uploaded(['-f', `${folder}/prod`])).toEqual(Object.keys(files).sort());
  });

  test('of a chart', async () => {
    const chart = await chartWith('{{ .Files.Get ".htaccess" }}', {
      ...STRAYS,
      '.htaccess': '',
      '.helmignore': '*.key\n.env',
      'tls.key': '',
      'files/.keep': '',
    });
    expect(await uploaded(['-f', chart])).toEqual([
      '.helmignore',
      '.htaccess',
      'Chart.yaml',
      'files/.keep',
      'templates/all.yaml',
    ]);
  });
});

test.each(['.Files.Glob ".env.*"', '.Files.Get (printf ".env.%s" .Values.env)'])(
  'A hidden file for %s is uploaded',
  async (call) => {
    const chart = await chartWith(`{{ ${call} }}`, { '.env.prod': '', '.envrc': '', '.secret': '' });
    expect(await uploaded(['-f', chart])).toEqual(['.env.prod', 'Chart.yaml', 'templates/all.yaml']);
  },
);

test('A values file in another encoding is refused, as by helm', async () => {
  const folder = await folderWith({ 'a.yaml': Buffer.from('password: grün', 'latin1') });
  await expect(wanted(['-f', await chartWith(''), '--values', `${folder}/a.yaml`])).rejects.toThrow('UTF-8');
});

test('The same files in another folder give the same Secret', async () => {
  const dataIn = async () =>
    (await wanted(['-f', await folderWith({ 'a.yaml': OBJECT })])).uploads.map(({ data }) => data);
  expect(await dataIn()).toEqual(await dataIn());
});

const CAREFUL = {
  healthAssessment: { deadline: '5m0s' },
  failurePolicy: { rollback: 'OnWaveFailure' },
  syncPolicy: { prune: { after: 'Healthy' } },
};
const GIT = { url: 'https://git.example/shop.git' };
const CHART = { url: 'oci://registry.example/charts', name: 'shop' };

test.for<[string, ReleaseSpec | undefined, object]>([
  [
    `--git ${GIT.url} --path deploy --deadline 5m`,
    undefined,
    { source: { git: GIT }, content: { path: 'deploy', type: 'kustomize' }, ...CAREFUL },
  ],
  [
    '--chart oci://registry.example/charts/shop --version 6.x --health=false --prune=false',
    undefined,
    {
      source: { chart: { ...CHART, semver: '6.x' } },
      healthAssessment: { wait: false },
      syncPolicy: { prune: { orphaned: false } },
    },
  ],
  [
    '--version 1.2.3',
    { source: { chart: { ...CHART, semver: '1.x' } }, interval: '1h' },
    { source: { chart: { ...CHART, version: '1.2.3' } }, interval: '1h' },
  ],
  [
    `--git ${GIT.url} --version v2`,
    { source: { git: { ...GIT, branch: 'main', secretRef: { name: 's' } } }, content: { path: 'a' } },
    { source: { git: { ...GIT, tag: 'v2', secretRef: { name: 's' } } }, content: { path: 'a' } },
  ],
  [
    '--chart oci://registry.example/charts/shop:1.2.3_4',
    { source: { chart: { ...CHART, semver: '1.x' } } },
    { source: { chart: { ...CHART, version: '1.2.3+4' } } },
  ],
  [
    '--chart oci://registry.example:5000/shop:1.2.3@sha256:1',
    { source: { inline: '' } },
    {
      source: { oci: { url: 'oci://registry.example:5000/shop', digest: 'sha256:1' } },
      content: { type: 'helm' },
    },
  ],
  [
    '--chart https://a.example/shop-2.tgz',
    { source: { http: { url: 'https://a.example/shop-1.tgz', secretRef: { name: 's' } } } },
    {
      source: { http: { url: 'https://a.example/shop-2.tgz', secretRef: { name: 's' } } },
      content: { type: 'helm' },
    },
  ],
  [
    '--chart https://b.example/shop-2.tgz',
    { source: { http: { url: 'https://a.example/shop-1.tgz', secretRef: { name: 's' } } } },
    { source: { http: { url: 'https://b.example/shop-2.tgz' } }, content: { type: 'helm' } },
  ],
  [
    '--set a=1',
    {
      source: { chart: { ...CHART, semver: '*' } },
      content: { helm: { values: { b: 2 }, setString: ['c=3'], releaseName: 'r' } },
    },
    { source: { chart: { ...CHART, semver: '*' } }, content: { helm: { set: ['a=1'], releaseName: 'r' } } },
  ],
  [
    '--deadline 15m --delete-hooks --compatibility ArgoCD --set=',
    { source: { chart: { ...CHART, semver: '*' } } },
    {
      source: { chart: { ...CHART, semver: '*' } },
      content: { compatibility: ['ArgoCD'], deleteHooks: true, helm: { hookTimeout: '15m0s' } },
      healthAssessment: { deadline: '15m0s' },
      failurePolicy: { rollback: 'Never' },
    },
  ],
  [
    '--rollback',
    {
      source: { git: GIT },
      healthAssessment: { deadline: '1h' },
      failurePolicy: { rollback: 'OnReleaseFailure' },
    },
    {
      source: { git: GIT },
      healthAssessment: { deadline: '1h' },
      failurePolicy: { rollback: 'OnReleaseFailure' },
    },
  ],
])('apply %s', async ([line, before, after]) => {
  expect((await wanted(line.split(' '), before)).release.spec).toEqual(after);
});

test.for<[Partial<Release['metadata']>, string]>([
  [
    { labels: { 'convoy.kumodo.io/release': 'root', 'convoy.kumodo.io/release-namespace': 'ops' } },
    'the Release ops/root',
  ],
  [
    {
      ownerReferences: [{ apiVersion: 'x/v1', kind: 'ReleaseSet', name: 'all', uid: 'u', controller: true }],
    },
    'the ReleaseSet all',
  ],
  [{ annotations: { 'argocd.argoproj.io/tracking-id': 'shop:a/b:c/d' } }, 'the Argo CD application shop'],
])('The manager of a Release is named: %j', ([marks, manager]) => {
  const managed = release(undefined, { metadata: { name: 'podinfo', ...marks } });
  expect(() => refuseManaged(managed)).toThrow(`is managed by ${manager}`);
});

const secretRef = { name: 's' };

test.for<[string, ReleaseSpec['source'], object]>([
  [
    '--chart oci://mirror.example/shop',
    { chart: { ...CHART, version: '1.0.0', secretRef } },
    { chart: { url: 'oci://mirror.example', name: 'shop', version: '1.0.0' } },
  ],
  [
    '--chart oci://mirror.example/blog',
    { chart: { ...CHART, version: '1.0.0' } },
    { chart: { url: 'oci://mirror.example', name: 'blog', semver: '*' } },
  ],
  [
    '--version 2.0.0',
    { chart: { ...CHART, version: '1.0.0', digest: 'sha256:1' } },
    { chart: { ...CHART, version: '2.0.0' } },
  ],
  [
    `--chart ${CHART.url}/shop@sha256:1`,
    { chart: { ...CHART, version: '1.0.0', secretRef } },
    { oci: { url: `${CHART.url}/shop`, digest: 'sha256:1', secretRef } },
  ],
  [
    `--chart ${CHART.url}/shop:2.0.0`,
    { oci: { url: `${CHART.url}/shop`, digest: 'sha256:1', secretRef } },
    { chart: { ...CHART, version: '2.0.0', secretRef } },
  ],
  [
    '--git git@mirror.example:shop',
    { git: { ...GIT, tag: 'v1', secretRef } },
    { git: { url: 'git@mirror.example:shop', tag: 'v1' } },
  ],
])('%s keeps only what still holds of the source', async ([line, source, after]) => {
  expect((await wanted(line.split(' '), { source })).release.spec.source).toEqual(after);
});

test.for(['filename', 'values'])('An empty pipe for --%s is refused, and a comment is not', async (flag) => {
  const read = (text: string) =>
    readNamed({
      flags: readFlags({ [flag]: '-' }),
      name: 'shop',
      io: { stdin: bytes(text) },
    } as unknown as Invocation);
  await expect(read('\n')).rejects.toThrow('stdin is empty');
  await expect(read('#\n')).resolves.toHaveProperty('releases', []);
});

test('With files, --secret-ref is the login for the remotes', async () => {
  const remote = ['--remote', 'https://charts.example', '--secret-ref', 'login'];
  const { spec } = (
    await wanted(['-f', await folderWith({ 'kustomization.yaml': 'resources: []' }), ...remote])
  ).release;
  expect(spec.content?.remotes).toEqual([{ url: 'https://charts.example', secretRef: { name: 'login' } }]);
});

test('The login of a source goes to no remote, also if a file defines the Release', async () => {
  const spec = { source: { git: { url: 'https://git.example/shop.git' } } };
  const folder = await folderWith({ 'a.yaml': JSON.stringify(release(undefined, { spec })) });
  const flags = ['--remote', 'https://charts.example', '--secret-ref', 'login'];
  expect((await wanted(['-f', `${folder}/a.yaml`, ...flags])).release.spec).toEqual({
    source: { git: { ...spec.source.git, secretRef: { name: 'login' } } },
    content: expect.objectContaining({ remotes: [{ url: 'https://charts.example' }] }) as unknown,
  });
});

test('With --reuse-values, a map of --set-json leaves the other fields of an earlier one', async () => {
  const folder = await chartWith('');
  const first = await wanted(['-f', folder, '--set', 'db.password=hunter2,db.pool=1,db.host=a']);
  const second = await wanted(
    ['-f', folder, '--reuse-values', '--set-json', 'db={"pool":2}'],
    first.release.spec,
  );
  expect(second.release.spec.content?.helm).toMatchObject({
    valuesFrom: [{ targetPath: 'db.password' }],
    set: ['db.host=a'],
    setJson: ['db.pool=2'],
  });
});

test('A note names the version that an earlier command has chosen', async () => {
  const spec = { source: { chart: { url: 'https://charts.example', name: 'shop', version: '1.0.0' } } };
  const notesOf = async (...args: string[]) =>
    (await wanted(['--chart', 'https://charts.example/shop', ...args], spec)).notes;
  expect(await notesOf()).toEqual([expect.stringContaining('--version 1.0.0')]);
  expect(await notesOf('--version', '2.0.0')).toEqual([]);
});
