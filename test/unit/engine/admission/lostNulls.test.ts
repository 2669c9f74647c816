import { expect, test } from 'vitest';
import { droppedNulls, emptiedMaps, nullWarnings } from '../../../../engine/admission/lostNulls.ts';
import { LAST_APPLIED } from '../../../../engine/drift/takeOver.ts';

const release = (spec: object, metadata = {}, kind = 'Release') => ({
  ...{ apiVersion: 'core.convoy.kumodo.io/v1alpha1', kind },
  ...{ metadata: { name: 'shop', ...metadata }, spec },
});
const withValues = (values: unknown) => ({ content: { helm: { values } } });
const fieldsOf = (value: unknown): object =>
  Object.fromEntries(Object.entries(value ?? {}).map(([name, part]) => [`f:${name}`, fieldsOf(part)]));
const written = (operation: string, spec: object, kind?: string) =>
  release(spec, { managedFields: [{ operation, fieldsV1: fieldsOf({ spec }) }] }, kind);

test.each([
  [withValues({ a: 1 }), withValues(null), 'Apply', ['/spec/content/helm/values']],
  [{ healthAssessment: { a: 1 } }, { healthAssessment: null }, 'Apply', ['/spec/healthAssessment']],
  [{ pin: { history: 1 } }, {}, 'Apply', []],
  [{ template: { spec: { pin: { a: 1 } } } }, { template: { spec: { pin: null } } }, 'Update', []],
  [{}, { healthAssessment: null }, 'Apply', []],
  [withValues({ a: { b: 1 } }), withValues({ a: null }), 'Apply', []],
])('From %j to %j by an %s, the emptied maps are %j', (before, after, operation, expected) => {
  expect(emptiedMaps(written(operation, after), release(before))).toEqual(expected);
});

test('A null that a client-side apply has dropped from the values is restored, at each apply', () => {
  const annotations = {
    [LAST_APPLIED]: JSON.stringify({
      spec: { pin: null, ...withValues({ kept: null, limits: { 'a/b': null } }) },
    }),
  };
  const applied = release(withValues({ kept: null, limits: {} }), { annotations });
  const restored = ['/spec/content/helm/values/limits/a~1b'];
  expect(droppedNulls(applied, release({}))).toEqual(restored);
  expect(droppedNulls(applied, applied, 'kubectl-client-side-apply')).toEqual(restored);
  expect(droppedNulls(applied, applied, 'kubectl-edit')).toEqual([]);
});

test('A null that server-side apply may have made of {} is named, also in a set', () => {
  const [before = {}, after = {}] = [{ b: 1 }, null].map((a) => ({ template: { spec: withValues({ a }) } }));
  expect(nullWarnings(written('Apply', after, 'ReleaseSet'), release(before))).toEqual([
    expect.stringContaining("spec.template.spec.content.helm.values: a=null removes the chart's default"),
  ]);
});
