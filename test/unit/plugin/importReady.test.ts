import { expect, test } from 'vitest';
import type { ReleaseSet } from '../../../api/set.ts';
import { CHART, flux, hr, imported, ks, map } from './importedCheckout.ts';

const repoURL = 'https://git.example/team/repo';
const ORIGIN = { '.git/config': `[remote "origin"]\nurl = ${repoURL}`, '.git/HEAD': 'ref: refs/heads/main' };
const specOf = (...sources: object[]) => ({
  project: 'default',
  destination: { name: 'in-cluster', namespace: 'apps' },
  syncPolicy: { automated: { selfHeal: true } },
  sources: sources.map((source) => ({ repoURL, ...source })),
});
const argo = (kind: string, name: string, fields: object, wave?: number) => {
  const annotations = wave === undefined ? {} : { 'argocd.argoproj.io/sync-wave': String(wave) };
  const metadata = { name, namespace: 'argocd', annotations };
  return `---\n${JSON.stringify({ apiVersion: 'argoproj.io/v1alpha1', kind, metadata, ...fields })}\n`;
};
const app = (name: string, source: object = {}, wave?: number) =>
  argo('Application', name, { spec: specOf({ path: name, ...source }) }, wave);
const setOf = (generator: object, ...sources: object[]) =>
  argo('ApplicationSet', 'all', {
    spec: {
      generators: [generator],
      template: { metadata: { name: '{{path.basename}}' }, spec: specOf(...sources) },
    },
  });
const [READY, EDIT, UNCHECKED] = [
  '1 ready, 0 to edit;',
  '0 ready, 1 to edit;',
  '0 ready, 0 to edit, 1 not checked;',
];
const chartWith = (template: string) => ({
  'apps/web/Chart.yaml': CHART['chart/Chart.yaml'],
  'apps/web/templates/a.yaml': template,
});
const PLUGIN = argo('ConfigManagementPlugin', 'cue', { spec: { discover: { fileName: './*.cue' } } });

const CONTENTS: [what: string, files: Record<string, string>, result: string, says: string][] = [
  ['plain files', { 'apps/web/a.yaml': map('a') }, READY, ''],
  ['an empty overlay', { 'apps/web/kustomization.yaml': 'resources: []' }, READY, 'applies nothing'],
  ['a chart that fails', chartWith('{{ required "set a" .Values.a }}'), EDIT, 'set a'],
  [
    'a chart that needs its cluster',
    chartWith('{{ (lookup "v1" "Secret" "a" "b").data.c }}'),
    UNCHECKED,
    'without the cluster',
  ],
  ['a placeholder', { 'apps/web/a.yaml': map('a', 'b: "<path:kv/db#password>"') }, EDIT, 'placeholder'],
  [
    'files for a plugin',
    { 'apps/web/a.yaml': map('a'), 'apps/web/a.cue': '', 'cluster/cue.yaml': PLUGIN },
    EDIT,
    'plugin cue',
  ],
  [
    'a remote base',
    { 'apps/web/kustomization.yaml': 'resources: ["https://git.example/a/b.git//c"]' },
    UNCHECKED,
    'url: https://git.example/a/b',
  ],
  [
    'a remote chart',
    { 'apps/web/kustomization.yaml': 'helmCharts: [{name: a, repo: "https://charts.example/b"}]' },
    UNCHECKED,
    'url: https://charts.example/b',
  ],
];

test.each(CONTENTS)('Applications and sets get the same result for %s', async (_, files, result, says) => {
  const set = setOf({ git: { repoURL, directories: [{ path: 'apps/*' }] } }, { path: '{{path}}' });
  for (const [kind, text] of Object.entries({ Release: app('web', { path: 'apps/web' }), ReleaseSet: set })) {
    const { summary, stdout } = await imported({ ...ORIGIN, ...files, 'cluster/a.yaml': text });
    expect(summary, stdout).toContain(`1 ${kind}: ${result}`);
    expect(stdout).toContain(says);
  }
});

test.each([
  ['another repository', app('web', { repoURL: `${repoURL}2`, path: 'other' }), UNCHECKED, 'type: auto'],
  ['another revision', app('web', { targetRevision: 'v1.0.0' }), UNCHECKED, 'not at v1.0.0'],
  ['a missing folder', app('gone'), EDIT, 'no folder gone'],
  ['ssh without a key', app('web', { repoURL: 'git@git.example:team/repo.git' }), EDIT, 'needs a key'],
  [
    'a discovered plugin',
    argo('Application', 'web', { spec: specOf({ path: 'web' }), status: { sourceTypes: ['Plugin'] } }),
    '1 not imported',
    'discovered',
  ],
])('An Application with %s is not ready', async (_, text, result, says) => {
  const { summary, stdout } = await imported({ ...ORIGIN, 'web/a.yaml': map('a'), 'cluster/a.yaml': text });
  expect(summary).toContain(result);
  expect(stdout).toContain(says);
});

function argoLogin(type: string, stringData: object) {
  const metadata = { name: 'git', namespace: 'argocd', labels: { 'argocd.argoproj.io/secret-type': type } };
  return JSON.stringify({ apiVersion: 'v1', kind: 'Secret', metadata, stringData });
}

test.each([
  ['repository', 'git@git.example:team/repo.git'],
  ['repo-creds', 'git@git.example:te'],
])('A step copies the key of the %s %s, and the output does not have it', async (type, url) => {
  const { releases, stdout } = await imported({
    'cluster/a.yaml': app('web', { repoURL: 'git@git.example:team/repo.git' }),
    'cluster/secret.yaml': argoLogin(type, { url, sshPrivateKey: 'the-key' }),
  });
  expect(releases.get('web')?.spec.source.git?.secretRef).toEqual({ name: 'git-login' });
  expect(stdout).toContain('| kubectl -n apps create secret generic git-login');
  expect(stdout).not.toContain('the-key');
});

test('The login for a prefix becomes a shared login, for the namespaces that use it', async () => {
  const to = (namespace: string, name: string, repoURL: string) =>
    app(name, { repoURL }).replaceAll('apps', namespace);
  const { releases, stdout } = await imported({
    'cluster/a.yaml':
      to('shop', 'web', 'git@git.example:team/repo.git') +
      to('mail', 'smtp', 'ssh://git@git.example/team/mail.git') +
      to('docs', 'wiki', 'https://git.example/public/wiki.git'),
    'cluster/secret.yaml': argoLogin('repo-creds', { url: 'git@git.example:team', sshPrivateKey: 'the-key' }),
  });
  expect(releases.get('web')?.spec.source.git?.secretRef).toBeUndefined();
  expect(stdout.match(/ create secret generic \S+/g)).toEqual([' create secret generic git-login']);
  expect(stdout).toMatch(
    /"url": "git@git.example:team".* " mail shop".*-n convoy-system patch secret git-login/,
  );
  expect(stdout).not.toContain('the-key');
});

test('The children of a chart are imported, in the order of their waves', async () => {
  const { summary, awaitedBy } = await imported({
    'cluster/root.yaml': app('root'),
    'root/Chart.yaml': CHART['chart/Chart.yaml'],
    'root/templates/all.yaml': app('root') + app('crds', {}, -2) + app('infra', {}, -1) + app('shop'),
    'infra/all.yaml': app('dns') + app('ingress', {}, 1),
    ...Object.fromEntries(['crds', 'shop', 'dns', 'ingress'].map((name) => [`${name}/a.yaml`, map(name)])),
  });
  expect(summary).toBe('6 Releases: 6 ready, 0 to edit; 0 not imported');
  expect(['root', 'crds', 'dns', 'ingress', 'shop'].map(awaitedBy)).toEqual([
    undefined,
    undefined,
    ['crds'],
    ['dns', 'crds'],
    ['infra', 'dns', 'ingress'],
  ]);
});

test('The HelmReleases that a chart makes are imported', async () => {
  const { summary, valuesOf } = await imported({
    ...CHART,
    'cluster/a.yaml': hr('all', 'values: {a: given}').replace('chart: chart', 'chart: all'),
    'all/Chart.yaml': CHART['chart/Chart.yaml'],
    'all/templates/a.yaml': hr('web', 'values: {a: "{{ .Values.a }}"}'),
  });
  expect(summary).toContain('2 ready');
  expect(await valuesOf('web')).toEqual({ a: 'given', b: 'default' });
});

test.each([
  ['other', { path: 'chart' }, '2 ready, 0 to edit; 0 not'],
  ['web', { path: 'chart' }, '1 ready, 1 to edit; 0 not'],
  ['other', { path: 'chart', plugin: { name: 'cue' } }, '0 ready, 1 to edit; 1 not'],
])('Each source becomes a Release: the ConfigMap %s beside %j', async (name, second, result) => {
  const { summary, releases } = await imported({
    ...CHART,
    'plain/a.yaml': map(name),
    'cluster/a.yaml': argo('Application', 'shop', { spec: specOf({ path: 'plain' }, second) }),
  });
  expect(summary).toContain(result);
  expect(releases.get('shop-source2')?.spec.content?.helm?.releaseName).toBe(
    'plugin' in second ? undefined : 'shop',
  );
});

test.each(['prod.yaml', 'prod*.yaml'])('An empty placeholder before %s stands for the root', async (file) => {
  const { summary, objects, stdout } = await imported({
    ...ORIGIN,
    ...chartWith(map('a', 'size: {{ required "no size" .Values.size }}')),
    'prod.yaml': 'size: large',
    'plain/a.yaml': map('b'),
    'sites/one/site.yaml': 'base: ""',
    'cluster/a.yaml': setOf(
      { git: { repoURL, files: [{ path: 'sites/one/site.yaml' }] } },
      { path: 'plain', ref: 'values' },
      { path: 'apps/web', helm: { valueFiles: [`$values/{{base}}/${file}`] } },
    ),
  });
  expect(summary, stdout).toContain('2 ReleaseSets: 2 ready');
  expect((objects as ReleaseSet[]).map(({ metadata }) => metadata.name)).toEqual(['all', 'all-source2']);
});

test('What a build writes into a HelmRelease gets a stable name, or a comment', async () => {
  const { releases, stdout, stderr, valuesOf } = await imported({
    ...CHART,
    'cluster/a.yaml':
      ks('apps', 'postBuild: {substituteFrom: [{kind: ConfigMap, name: settings}]}') +
      map('settings', 'TAG: v1-2456789bcd'),
    'apps/web.yaml': hr('web', 'values: {a: env, b: "${TAG}"}'),
    'apps/names.yaml':
      'nameReference: [{kind: ConfigMap, fieldSpecs: [{kind: HelmRelease, path: spec/values/a}]}]',
    'apps/kustomization.yaml':
      '{namespace: flux-system, resources: [web.yaml], configurations: [names.yaml], configMapGenerator: [{name: env, literals: [A=b]}]}',
  });
  expect(await valuesOf('web')).toEqual({ a: 'env', b: 'v1-2456789bcd' });
  expect(releases.get('apps')?.spec.content?.stableNames).toEqual(['env']);
  expect(stderr).toContain('no longer reaches it: TAG');
  expect(stdout).toContain('it applies env without the hash');
});

test('A path counts from the top of the checkout, although a deeper folder has it too', async () => {
  const { summary, releases } = await imported({
    ...ORIGIN,
    'cluster/source.yaml': flux(
      'source',
      'GitRepository',
      'flux-system',
      `url: "${repoURL}", ref: {branch: team}`,
    ),
    'cluster/a.yaml': ks('apps'),
    'cluster/apps/a.yaml': map('a'),
  });
  expect([...releases.keys()]).toEqual(['apps']);
  expect(summary).toContain(UNCHECKED);
});

test('A file that SOPS has encrypted for a KMS needs no edit', async () => {
  const sealed = 'ENC[AES256_GCM,data:YQ==,iv:YQ==,tag:YQ==,type:str]';
  const { summary, stderr } = await imported({
    'cluster/a.yaml': ks('apps', 'decryption: {provider: sops, secretRef: {name: azure}}'),
    'apps/a.yaml': `apiVersion: v1\nkind: Secret\nmetadata: {name: a}\nstringData:\n  a: ${sealed}\nsops:\n  azure_kv: [{name: key}]\n  mac: ${sealed}\n  version: 3.9.0\n`,
  });
  expect(summary, stderr).toContain('0 to edit');
});
