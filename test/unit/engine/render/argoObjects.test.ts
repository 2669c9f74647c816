import { expect, test } from 'vitest';
import {
  CHART_HOOK,
  DELETE_ORDER,
  HOOK,
  PRUNE,
  SYNC_STRATEGY,
  SYNC_WAVE,
  UPDATE_POLICY,
} from '../../../../api/annotations.ts';
import { type RenderedObjects, renderTexts } from '../../../../engine/render/render.ts';
import { orderProblems } from '../../../../engine/plan/order.ts';
import { render } from './renderFiles.ts';
import { file, OPTIONS } from './support.ts';

const ARGO = 'argocd.argoproj.io/';
type Annotations = Record<string, string>;

/** Renders a Job beside a ConfigMap. @param given names without a slash are those of Argo CD */
function rendered(
  given: Annotations,
  { isArgo = true, named = { name: 'job' } }: { isArgo?: boolean; named?: object } = {},
): RenderedObjects {
  const annotations = Object.fromEntries(
    Object.entries(given).map(([name, value]) => [name.includes('/') ? name : ARGO + name, value]),
  );
  const text = [
    { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'web' } },
    { apiVersion: 'batch/v1', kind: 'Job', metadata: { ...named, annotations } },
  ].map((object) => JSON.stringify(object));
  return render(file(text.join('\n---\n')), {}, { ...OPTIONS, compatibility: isArgo ? ['ArgoCD'] : [] });
}

function annotationsOf({ objects }: RenderedObjects, kind = 'Job'): Annotations | undefined {
  const found = objects.find((object) => object.kind === kind);
  const all = Object.entries(found?.metadata.annotations ?? {});
  return found && Object.fromEntries(all.filter(([name]) => !name.startsWith(ARGO)));
}

test.each<[Annotations, Annotations | undefined]>([
  [{ 'sync-wave': '5' }, { [SYNC_WAVE]: '5', [DELETE_ORDER]: '-5', [SYNC_STRATEGY]: 'waitForHealthy' }],
  [{ 'sync-wave': '-1' }, { [SYNC_WAVE]: '-1', [DELETE_ORDER]: '1' }],
  [
    { 'sync-wave': '-1', [SYNC_WAVE]: '-2' },
    { [SYNC_WAVE]: '-2', [DELETE_ORDER]: '1' },
  ],
  [
    { hook: 'PreSync', 'sync-wave': '2' },
    { [CHART_HOOK]: 'preSync', 'helm.sh/hook-weight': '2' },
  ],
  [{ hook: 'PostSync, PreSync' }, { [CHART_HOOK]: 'preSync,postSync' }],
  [
    { hook: 'PostSync', 'hook-delete-policy': 'HookSucceeded' },
    { [CHART_HOOK]: 'postSync', 'helm.sh/hook-delete-policy': 'hook-succeeded' },
  ],
  [{ hook: 'PreDelete' }, { [CHART_HOOK]: 'preDelete' }],
  [{ hook: 'PostDelete' }, { [CHART_HOOK]: 'postDelete' }],
  [{ hook: 'SyncFail' }, { [HOOK]: 'syncFailed', [SYNC_WAVE]: '0' }],
  [{ hook: 'PreSync', [HOOK]: 'postSync' }, { [HOOK]: 'postSync' }],
  [{ hook: 'Sync' }, { [UPDATE_POLICY]: 'Recreate' }],
  [{ hook: 'Skip' }, undefined],
  [{ 'sync-options': 'Prune=false' }, { [PRUNE]: 'disabled' }],
  [{ 'sync-options': 'Delete=false' }, { [PRUNE]: 'disabled' }],
  [{ 'sync-options': 'Prune=confirm' }, { [PRUNE]: 'disabled' }],
  [{ 'sync-options': 'Force=true,Replace=true' }, { [UPDATE_POLICY]: 'Recreate' }],
])('The annotations %j of Argo CD become %j', (given, expected) => {
  const result = rendered(given);
  expect(annotationsOf(result)).toEqual(expected);
  expect(result.warnings).toEqual([]);
});

test('An object without a wave waits for those before it', () => {
  expect(annotationsOf(rendered({ 'sync-wave': '-1' }), 'ConfigMap')).toEqual({
    [SYNC_STRATEGY]: 'waitForHealthy',
  });
});

test('A hook with generateName gets a name', () => {
  const { objects } = rendered({ hook: 'PreSync' }, { named: { generateName: 'migrate-' } });
  expect(objects.map(({ metadata }) => metadata.name)).toEqual(['web', 'migrate']);
});

test.each<[string, string, string[]]>([
  ['argocd.argoproj.io/hook', 'PreSync', ['migrate', 'migrate-2']],
  ['convoy.kumodo.io/hook', 'preSync', ['migrate', 'migrate-2']],
  ['helm.sh/hook', 'pre-install', ['migrate', 'migrate-2']],
  ['helm.sh/hook', 'test', []],
])('Two hooks with %s: %s and one generateName are %j', (name, phase, names) => {
  const metadata = { generateName: 'migrate-', annotations: { [name]: phase } };
  const job = JSON.stringify({ apiVersion: 'batch/v1', kind: 'Job', metadata });
  const texts = ['{apiVersion: v1, kind: ConfigMap, metadata: {name: web}}', job, job].map((text, index) => ({
    ...{ path: `${index}.yaml`, text },
    ...(name === 'helm.sh/hook' && {
      madeBy: 'helm' as const,
      helmAction: { hooks: 'Install' as const, revision: 1 },
    }),
  }));
  const compatibility = name.startsWith('argo') ? ['ArgoCD' as const] : [];
  const { objects } = renderTexts(texts, {
    targetNamespace: 'shop',
    scopeOf: () => 'Namespaced',
    compatibility,
  });
  expect(objects.map((one) => one.metadata.name)).toEqual(['web', ...names]);
});

test.each<[Annotations, string]>([
  [{ 'sync-options': 'Replace=true,Prune=false' }, 'have no effect: Replace=true'],
  [{ 'compare-options': 'IgnoreExtraneous' }, 'have no effect: IgnoreExtraneous'],
  [{ 'sync-wave': 'first' }, 'sync-wave is not a number'],
  [{ hook: 'Later' }, 'hook: Later is not known'],
  [{ hook: 'PreSync,SyncFail' }, 'it does not run at SyncFail'],
  [{ hook: 'PreSync,Sync' }, 'it is applied once'],
])('The annotations %j of Argo CD cause a warning', (given, warning) => {
  expect(rendered(given).warnings).toEqual([expect.stringContaining(warning)]);
});

test.each([{ hook: 'Skip' }, { 'sync-wave': '5' }, { 'sync-options': 'Prune=false' }] as Annotations[])(
  'Without compatibility, %j is ignored, and a warning names the field',
  (given) => {
    const result = rendered(given, { isArgo: false });
    expect(annotationsOf(result)).toEqual({});
    expect(result.warnings).toEqual([expect.stringMatching(/Job job.*compatibility: \[ArgoCD\]/)]);
  },
);

const beside = (text: string): RenderedObjects =>
  render(
    [...file('{apiVersion: v1, kind: ConfigMap, metadata: {name: web}}'), ...file(text, 'other.yaml')],
    {},
    { ...OPTIONS, compatibility: ['ArgoCD'] },
  );

test.each([
  'replicas: 1',
  'controller: {kind: DaemonSet}\npod:\n  metadata: {}',
  '---\n- a\n- b',
  'apiVersion: 1\ndatasources: []',
  'kind: pipeline\nsteps: []',
  '{"name": "dashboard"}',
])('A file with %j is skipped', (text) => {
  expect(beside(text).warnings).toEqual([expect.stringContaining('other.yaml: skipped')]);
});

test.each([
  'apiVersion: v1\nmetadata: {name: a}',
  'kind: Secret\nmetadata: {name: a}',
  'apiVersion: v1\nkind: Secret',
  '{"apiVersion": "v1", "kind": "Secret", "metadata": {',
])('A damaged manifest with %j is not skipped, since a prune would follow', (text) => {
  expect(() => beside(text)).toThrow('other.yaml');
});

test.each(['pre-delete', 'post-rollback'])(
  'Outside a chart, helm.sh/hook: %s needs the compatibility',
  (hook) => {
    expect(() => rendered({ 'helm.sh/hook': hook }, { isArgo: false })).toThrow('compatibility: [ArgoCD]');
    expect(rendered({ 'helm.sh/hook': hook }).warnings).toEqual([]);
  },
);

test.each(['db', undefined])('A Namespace moves ahead to the first wave that needs it: %s', (namespace) => {
  const text = [
    { apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace ?? OPTIONS.targetNamespace } },
    {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'a', namespace, annotations: { [`${ARGO}sync-wave`]: '-2' } },
    },
  ].map((object) => JSON.stringify(object));
  const { objects } = render(file(text.join('\n---\n')), {}, { ...OPTIONS, compatibility: ['ArgoCD'] });
  expect(objects.map(({ metadata }) => metadata.annotations?.[SYNC_WAVE])).toEqual(['-2', '-2']);
  expect(orderProblems(objects)).toEqual([]);
});

test('Empty annotations are no mark of another tool', () => {
  const text = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a, annotations: null, labels: null}';
  expect(render(file(text), {}, OPTIONS).warnings).toEqual([]);
});
