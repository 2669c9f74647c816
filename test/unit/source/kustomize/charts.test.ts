import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import type { Source } from '../../../../api/release.ts';
import { missingBases } from '../../../../source/kustomize/build.ts';
import { fetchBases } from '../../../../source/pipeline/bases.ts';
import { built, builtByKustomize, configMap, filesFrom, namesIn, type Texts } from './support.ts';
import '../../../support/renderPrograms.ts';

const hook = (name: string, phase: string) =>
  `apiVersion: v1\nkind: Pod\nmetadata:\n  name: ${name}\n  annotations: {helm.sh/hook: ${phase}}\n`;

function chartAt(folder: string, more: Texts = {}): Texts {
  const files = {
    'Chart.yaml': { apiVersion: 'v2', name: 'web', version: '1.0.0' },
    'values.yaml': { a: 'default', b: { c: 'default', d: 'default' }, list: [{ name: 'default' }] },
    'crds/crd.yaml': configMap('from-crds'),
    'templates/hook.yaml': hook('migrate', 'pre-install'),
    'templates/test.yaml': hook('test-{{ randNumeric 9 }}', 'test'),
    'templates/web.yaml': `apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}
data:
  namespace: {{ .Release.Namespace }}
  values: {{ toJson .Values | quote }}
  cluster: {{ .Capabilities.KubeVersion }} {{ .Capabilities.APIVersions.Has "example.com/v1" }}
`,
    ...more,
  };
  return Object.fromEntries(Object.entries(files).map(([path, text]) => [`${folder}/${path}`, text]));
}

const INLINE = { valuesInline: { a: 'inline', b: { c: 'inline' }, e: 1, list: [{ name: 'inline' }] } };

test.each<[entry: object, base?: object, overlay?: object]>([
  [{}],
  [{ releaseName: 'shop', namespace: 'own', includeCRDs: true, skipHooks: true }, { namespace: 'base' }],
  [{ valuesFile: '../file.yaml', ...INLINE }, {}, { namespace: 'overlay', namePrefix: 'live-' }],
  [
    { valuesFile: '../file.yaml', ...INLINE, valuesMerge: 'merge' },
    { namespace: 'base' },
    { namespace: 'overlay' },
  ],
  [{ ...INLINE, valuesMerge: 'merge' }],
  [{ valuesFile: '../file.yaml', ...INLINE, valuesMerge: 'replace' }],
  [{ valuesFile: '../file.yaml', valuesInline: { a: null, b: { c: null } } }],
  [
    {
      additionalValuesFiles: ['../file.yaml'],
      ...INLINE,
      kubeVersion: '1.31.0',
      apiVersions: ['example.com/v1'],
    },
  ],
  [{ repo: 'https://charts.example', version: '1.0.0' }, { helmGlobals: { chartHome: '../vendor' } }],
])('helmCharts gives what kustomize gives: %j', async (entry, base = {}, overlay = {}) => {
  const files = {
    ...chartAt('base/charts/web'),
    ...chartAt('vendor/web-1.0.0/web'),
    'file.yaml': { a: 'file', b: { d: 'file' } },
    'base/own.yaml': configMap('own'),
    'base/kustomization.yaml': {
      resources: ['own.yaml'],
      helmCharts: [{ name: 'web', skipTests: true, ...entry }],
      ...base,
    },
    'app/kustomization.yaml': { resources: ['../base'], ...overlay },
  };
  expect(await built(files, { path: 'app' })).toBe(await builtByKustomize(files, 'app'));
});

test.each<Record<string, unknown> & { chartHome?: string }>([
  {},
  { namespace: 'own', chartHome: 'vendor', valuesFile: 'file.yaml', ...INLINE },
])('A chart among the generators gives what kustomize gives: %j', async (fields) => {
  const plugin = (kind: string, more: object) =>
    `---\n${stringify({ apiVersion: 'builtin', kind, metadata: { name: 'a' }, ...more })}`;
  const files = {
    ...chartAt(`app/${fields.chartHome ?? 'charts'}/web`),
    'app/file.yaml': { a: 'file', b: { d: 'file' } },
    'app/plugins.yaml':
      plugin('HelmChartInflationGenerator', { name: 'web', skipTests: true, ...fields }) +
      plugin('ConfigMapGenerator', { literals: ['a=b'] }),
    'app/kustomization.yaml': { namespace: 'shop', generators: ['plugins.yaml'] },
  };
  expect(await built(files, { path: 'app' })).toBe(await builtByKustomize(files, 'app'));
});

test.each(['randAlphaNum 20', 'now | htmlDate'])(
  'A chart with %s is refused until a patch sets the value',
  async (call) => {
    const chart = chartAt('charts/web', {
      'templates/db.yaml': configMap('db', { password: `{{ ${call} }}` }),
    });
    const using = (patches: object[]) =>
      built({ ...chart, 'kustomization.yaml': { helmCharts: [{ name: 'web' }], patches } }, {});
    await expect(using([])).rejects.toThrow(/chart web: it writes random values.*ConfigMap db/);
    expect(namesIn(await using([{ patch: configMap('db', { password: 'set' }) }]))).toEqual([
      'db',
      'release-name',
      'migrate',
    ]);
  },
);

test.each([
  ['https://charts.example/team/', 'https://charts.example/team', 'https://charts.example/team/web'],
  ['oci://registry.example/team', 'oci://registry.example/team/web', 'oci://registry.example/other'],
])('A chart of %s is fetched only from below content.remotes', async (repo, permitted, other) => {
  const texts = { 'kustomization.yaml': { helmCharts: [{ name: 'web', repo, version: '1.0.0' }] } };
  const asked: Source[] = [];
  const secretRef = { name: 'login' };
  const using = async (url: string) => {
    const content = { remotes: [{ url, secretRef }] };
    const bases = await fetchBases(content, {
      missingWith: (known) =>
        missingBases({ source: { files: filesFrom(texts), archives: [] }, content, bases: known }),
      fetch: (source) => {
        asked.push(source);
        return Promise.resolve({ revision: '1.0.0', files: filesFrom(chartAt('web')), archives: [] });
      },
    });
    return await built(texts, content, { parts: { bases } });
  };
  await expect(using(other)).rejects.toThrow(`add {url: "${permitted}"} to spec.content.remotes`);
  expect(namesIn(await using(permitted))).toContain('release-name');
  expect(asked).toEqual([
    { chart: { url: repo.replace(/\/$/, ''), name: 'web', version: '1.0.0', secretRef } },
  ]);
});

test.each([
  [{ helmCharts: [{ name: 'web', releaseName: '--post-renderer=sh' }] }, 'set releaseName'],
  [{ helmCharts: [{ name: 'web', valueFile: 'a.yaml' }] }, '"valueFile" is no field'],
  [
    { helmCharts: [{ name: 'web', valuesFile: '/values.yaml' }], helmGlobals: { chartHome: 'base/charts' } },
    'outside of it',
  ],
  [{ helmCharts: [{ name: 'web' }], helmGlobals: { chartHome: '../..' } }, 'the source has no chart'],
  [{ resources: ['a', 'b'] }, 'the namespaces a and b'],
])('%j is refused', async (kustomization, reason) => {
  const files = {
    ...chartAt('base/charts/web'),
    'base/kustomization.yaml': { helmCharts: [{ name: 'web' }] },
    'a/kustomization.yaml': { namespace: 'a', resources: ['../base'] },
    'b/kustomization.yaml': { namespace: 'b', resources: ['../base'] },
    'kustomization.yaml': kustomization,
  };
  await expect(built(files, {})).rejects.toThrow(reason);
});
