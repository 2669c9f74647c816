import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { Readable } from 'node:stream';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { planInput } from '../../../../plugin/offline/input.ts';
import { readManifests } from '../../../../plugin/offline/manifests.ts';
import { planOffline, type PlanReport } from '../../../../plugin/offline/plan.ts';
import { ensurePrograms } from '../../../../tools/programs/go.ts';
import { CHART } from '../../../sources/chart.ts';
import { tarGzOf } from '../../../support/archive.ts';
import { configMapYaml } from '../../../support/releases.ts';
import { LONG_ONLY } from '../../../support/size.ts';
import { API_VERSION } from '../../../../api/group.ts';
import { explain } from '../../../../client/base/explain.ts';

beforeAll(async () => {
  const programs = await ensurePrograms('render', (line) => console.log(line));
  process.env['PATH'] = `${programs}:${process.env['PATH'] ?? ''}`;
});

async function folderWith(files: Readonly<Record<string, string | Buffer>>): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'convoy-plan-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  for (const [path, content] of Object.entries(files)) {
    await mkdir(dirname(join(folder, path)), { recursive: true });
    await writeFile(join(folder, path), content);
  }
  return folder;
}

/** Like `waves plan -f`. */
async function plan(...names: string[]): Promise<PlanReport> {
  const { texts } = await readManifests(names, Readable.from([]), 'shop');
  return planOffline(await planInput(texts), 'shop');
}

const namesIn = ({ waves }: PlanReport): string[] =>
  waves.flatMap(({ stages }) => stages.flatMap(({ objects }) => objects.map(({ name }) => name)));

test('The folder of a chart, and its archive, are planned as a sync would apply them', async () => {
  const files = Object.entries(CHART).map(([path, content]) => ({ path, content }));
  const folder = await folderWith({ ...CHART, 'shop-1.2.3.tgz': tarGzOf(files) });
  const found = await plan(join(folder, 'shop'));
  expect(namesIn(found)).toEqual(['orders.shop.example', 'cache', 'shop-config', 'first']);
  expect(found.hooks.map(({ phase, name }) => `${phase} ${name}`)).toEqual([
    'preSync migrate',
    'postSync confirm',
  ]);
  expect(await plan(join(folder, 'shop-1.2.3.tgz'))).toEqual(found);
});

test('A chart is planned with the values of the Release beside it', async () => {
  const release = `apiVersion: core.convoy.kumodo.io/v1alpha1
kind: Release
metadata: {name: store, namespace: shop}
spec:
  source: {git: {url: "https://git.example/shop", branch: main}}
  content: {type: helm, helm: {values: {confirm: false}}}
`;
  const folder = await folderWith({ ...CHART, 'release.yaml': release });
  const found = await plan(join(folder, 'release.yaml'), join(folder, 'shop'));
  expect(namesIn(found)).toContain('store-config');
  expect(found.hooks.map(({ name }) => name)).toEqual(['migrate']);
});

const GIT = { git: { url: 'https://git.example/shop', branch: 'main' } };

test.each([
  [
    'spec.content.helm.valuesFiles[0]',
    { source: GIT, content: { type: 'helm', helm: { valuesFiles: ['v.yaml'] } } },
  ],
  [
    'spec.content.helm.valuesFiles',
    { source: GIT, content: { type: 'helm', helm: { valuesFiles: 'v.yaml' } } },
  ],
  ['spec.content.path', { source: GIT, content: { path: 1 } }],
  ['spec.source', {}],
  ['spec', undefined],
])('A Release with an invalid %s is reported before its folder is read', async (field, spec) => {
  const release = { apiVersion: API_VERSION, kind: 'Release', metadata: { name: 'store' }, spec };
  const folder = await folderWith({ ...CHART, 'release.yaml': stringify(release) });
  await expect(plan(join(folder, 'release.yaml'), join(folder, 'shop'))).rejects.toMatchObject({
    why: [expect.stringContaining(`${field}: must be`)],
  });
});

const SEALED = 'ENC[AES256_GCM,data:YQ==,iv:YQ==,tag:YQ==,type:str]';

test.each([
  [{ path: 5 }, /content\.path: must be/],
  [{ decryption: { secretRef: { name: 'key' } } }, /content\.decryption\.sops: must be set/],
  [{ exclude: SEALED }, /content\.exclude: must be/],
  [{ type: SEALED, variablesFrom: [{ kind: SEALED, name: SEALED }] }, /encrypted with SOPS/],
])('An encrypted Release with %j is checked as far as it can be read', async (content, why) => {
  const release = {
    ...(JSON.parse(releaseWith({ ...content, variables: { A: SEALED } })) as object),
    sops: { mac: SEALED },
  };
  const folder = await folderWith({ 'app/a.yaml': configMapYaml('web'), 'release.yaml': stringify(release) });
  const problem = await plan(join(folder, 'release.yaml'), join(folder, 'app')).then(
    () => undefined,
    explain,
  );
  expect(problem?.why.join()).toMatch(why);
});

test('The folder of a kustomization is built with the bases beside it', async () => {
  const folder = await folderWith({
    'prod/kustomization.yaml': 'resources: [../base/]\nnamePrefix: prod-\n',
    'base/kustomization.yaml': 'resources: [a.yaml]\n',
    'base/a.yaml': configMapYaml('web'),
  });
  expect(namesIn(await plan(join(folder, 'prod')))).toEqual(['prod-web']);
});

const releaseWith = (content: object): string =>
  JSON.stringify({
    ...{ apiVersion: 'core.convoy.kumodo.io/v1alpha1', kind: 'Release', metadata: { name: 'store' } },
    spec: { source: { git: { url: 'https://git.example/shop', branch: 'main' } }, content },
  });

test.each([
  [{ path: 'plain' }, ['plain']],
  [{ type: 'kustomize', path: 'live' }, ['live-web']],
  [{ type: 'helm', path: 'chart', helm: { valuesFiles: [{ path: 'values/live.yaml' }] } }, ['from-file']],
])('A folder beside a Release with the content %j is the root of its source', async (content, names) => {
  const folder = await folderWith({
    'release.yaml': releaseWith(content),
    'repo/plain/a.yaml': configMapYaml('plain'),
    'repo/base/kustomization.yaml': 'resources: [a.yaml]\n',
    'repo/base/a.yaml': configMapYaml('web'),
    'repo/live/kustomization.yaml': 'resources: [../base]\nnamePrefix: live-\n',
    'repo/chart/Chart.yaml': 'apiVersion: v2\nname: a\nversion: 1.0.0\n',
    'repo/chart/templates/a.yaml':
      'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: "{{ .Values.name }}"}\n',
    'repo/values/live.yaml': 'name: from-file\n',
  });
  expect(namesIn(await plan(join(folder, 'release.yaml'), join(folder, 'repo')))).toEqual(names);
});

test('A chart may do what Helm accepts: look up, choose at random, repeat a key, and use a number as a key', async () => {
  const folder = await folderWith({
    'Chart.yaml': 'apiVersion: v2\nname: a\nversion: 1.0.0\n',
    'templates/a.yaml': `apiVersion: v1
kind: ConfigMap
metadata: {name: first, name: "last-{{ .Release.Namespace }}-{{ len (lookup "v1" "Secret" "a" "b") }}"}
data: {8080: "{{ randAlpha 5 }}"}
`,
  });
  expect(namesIn(await plan(folder))).toEqual(['last-shop-0']);
});

test('A kustomization with a CRD of 22,500 fields is built', LONG_ONLY, async () => {
  const fields = (count: number, schema: object) => ({
    type: 'object',
    properties: Object.fromEntries(Array.from({ length: count }, (_, index) => [`field${index}`, schema])),
  });
  const crd = parse(CHART['shop/crds/crd.yaml'] ?? '') as { spec: { versions: object[] } };
  const schema = { openAPIV3Schema: fields(1_500, fields(15, { type: 'string' })) };
  crd.spec.versions = [{ ...crd.spec.versions[0], schema }];
  const folder = await folderWith({
    'kustomization.yaml': 'resources: [type.yaml]\n',
    'type.yaml': stringify(crd, { aliasDuplicateObjects: false }),
  });
  expect(namesIn(await plan(folder))).toEqual(['orders.shop.example']);
});

test.each([
  ['https://charts.example', /only a cluster fetches it.*helm dependency build/s],
  ['https://other.example', /add \{url: "https:\/\/charts.example\/"\} to spec.content.remotes/],
])('A missing dependency gets advice that helps if the remote is %s', async (url, advice) => {
  const dependencies = [{ name: 'cache', version: '1.0.0', repository: 'https://charts.example' }];
  const folder = await folderWith({
    'shop/Chart.yaml': stringify({ apiVersion: 'v2', name: 'shop', version: '1.0.0', dependencies }),
    'release.yaml': stringify({
      apiVersion: API_VERSION,
      kind: 'Release',
      metadata: { name: 'shop' },
      spec: { source: { configMap: { name: 'shop' } }, content: { type: 'helm', remotes: [{ url }] } },
    }),
  });
  await expect(plan(join(folder, 'release.yaml'), join(folder, 'shop'))).rejects.toThrow(advice);
});
