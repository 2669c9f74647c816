import { expect, test } from 'vitest';
import { chartHookOf } from '../../../../engine/hooks/chartHook.ts';
import type { HelmAction } from '../../../../engine/objects/kubeObject.ts';
import { objectsOfPlan, planOf } from '../../../../engine/plan/plan.ts';
import { splitByTemplate } from '../../../../engine/chart/chart.ts';
import { builtInScope } from '../../../../engine/objects/builtIn.ts';
import { renderTexts } from '../../../../engine/render/render.ts';
import { CHART, hookObject } from '../../../sources/chart.ts';

const PLAIN = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n';

function planned(documents: string[], helmAction: HelmAction = { revision: 1, hooks: 'Install' }) {
  const texts = splitByTemplate([PLAIN, ...documents].join('---\n')).map((text) => ({ ...text, helmAction }));
  const plan = planOf(renderTexts(texts, { targetNamespace: 'apps', scopeOf: builtInScope }).objects);
  const hooks = plan.hooks.map(({ phase, object }) => `${phase} ${object.kind} ${object.metadata.name}`);
  return { plan, hooks };
}

test.each([
  [{ revision: 1, hooks: 'Install' }, ['postSync', 'preDelete']],
  [{ revision: 2, hooks: 'Upgrade' }, ['preSync', 'preDelete']],
  [{ revision: 2, hooks: 'None' }, ['preDelete']],
  [{ revision: 1 }, ['preSync']],
  [{ revision: 1, deleteHooks: true }, ['preSync', 'preDelete']],
] as const)('At %o, a hook runs in %s', (helmAction, phases) => {
  const { hooks } = planned(
    [hookObject('Job', 'a', 'pre-upgrade, post-install,pre-delete,test')],
    helmAction,
  );
  expect(hooks).toEqual(phases.map((phase) => `${phase} Job a`));
});

test('Hooks run by weight, name and kind, and may have the names of other objects', () => {
  const { hooks } = planned([
    hookObject('Job', 'a', 'pre-install'),
    hookObject('Secret', 'b', 'pre-install'),
    hookObject('Secret', 'a', 'pre-install'),
    hookObject('ConfigMap', 'a', 'pre-install', 'helm.sh/hook-weight: "10"'),
    hookObject('Job', 'z', 'pre-install', 'helm.sh/hook-weight: "-1"'),
    hookObject('Job', 'z', 'post-install'),
  ]);
  expect(hooks.filter((hook) => hook.startsWith('preSync')).map((hook) => hook.slice(8))).toEqual([
    'Job z',
    'Secret a',
    'Job a',
    'Secret b',
    'ConfigMap a',
  ]);
});

test('All documents in crds/ are kept, and those of a folder with that name among the templates are not', () => {
  const crd = (name: string) => (CHART['shop/crds/crd.yaml'] ?? '').replace('orders.', `${name}.`);
  const { plan } = planned([
    `# Source: shop/charts/db/crds/a.yaml\n${crd('a')}`,
    crd('b'),
    `# Source: shop/templates/crds/c.yaml\n${crd('c')}`,
  ]);
  const kept = objectsOfPlan(plan).filter(({ object }) => object.metadata.annotations !== undefined);
  expect(kept.map(({ key }) => key.name)).toEqual(['a.shop.example', 'b.shop.example']);
});

test('A CRD that is in crds/ and among the templates is applied once, and kept', () => {
  const crd = CHART['shop/crds/crd.yaml'] ?? '';
  const { plan } = planned([`# Source: shop/crds/a.yaml\n${crd}`, `# Source: shop/templates/a.yaml\n${crd}`]);
  expect(objectsOfPlan(plan).filter(({ object }) => object.metadata.annotations !== undefined)).toHaveLength(
    1,
  );
});

test.each([
  ['ConfigMap', '', true, []],
  ['ConfigMap', 'helm.sh/hook-delete-policy: hook-failed', false, ['Failed']],
  ['Job', 'helm.sh/hook-delete-policy: "hook-succeeded, hook-failed"', true, ['Succeeded', 'Failed']],
  ['PersistentVolumeClaim', '', false, []],
  ['Secret', 'helm.sh/resource-policy: keep, helm.sh/hook-delete-policy: hook-succeeded', false, []],
])(
  'Whether a hook %s with "%s" is replaced is %s, and it is deleted if %s',
  (kind, annotations, isReplaced, deleteIf) => {
    const made = planned([hookObject(kind, 'b', 'pre-install', annotations)]).plan.hooks;
    expect(made.map(({ object }) => chartHookOf(object, { isShared: false }))).toMatchObject([
      { isReplaced, deleteIf },
    ]);
  },
);

test('Rollback hooks and capitals count from format 4 on, so that earlier renders stay the same', () => {
  const documents = [hookObject('Job', 'a', 'pre-rollback'), hookObject('Job', 'b', 'Pre-Install')];
  expect(planned(documents).hooks).toEqual([]);
  expect(planned(documents, { revision: 1, hooks: 'Install', format: 4 }).hooks).toEqual([
    'preRollback Job a',
    'preSync Job b',
  ]);
});

test('The items of a List that is a hook are hooks', () => {
  const list = `${hookObject('List', 'a', 'pre-delete')}items: [{apiVersion: v1, kind: Secret, metadata: {name: b}}]\n`;
  expect(planned([list], { revision: 1, hooks: 'Install', format: 4 }).hooks).toEqual(['preDelete Secret b']);
});
