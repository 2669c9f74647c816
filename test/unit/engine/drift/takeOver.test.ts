import { expect, test } from 'vitest';
import type { KubeObject } from '../../../../api/object.ts';
import type { ManagedFields } from '../../../../engine/drift/mark.ts';
import { afterTakeOver, LAST_APPLIED, takenOver } from '../../../../engine/drift/takeOver.ts';

const OWN = {
  manager: 'convoy',
  operation: 'Apply',
  apiVersion: 'v1',
  fieldsV1: { 'f:data': { 'f:a': {} } },
} satisfies ManagedFields;
const by = (manager: string, more: ManagedFields = {}): ManagedFields => ({
  manager,
  operation: 'Update',
  apiVersion: 'v1',
  fieldsV1: { 'f:data': { 'f:b': {}, 'f:c': {} } },
  ...more,
});

function object(managedFields: ManagedFields[], annotations: Record<string, string> = {}): KubeObject {
  return { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'web', annotations, managedFields } };
}

const ALL = { ...OWN, fieldsV1: { 'f:data': { 'f:a': {}, 'f:b': {}, 'f:c': {} } } };

test.each(['kubectl-client-side-apply', 'kubectl-create', 'kubectl-replace', 'kubectl-edit'])(
  'Fields of %s are taken over, and its entry is removed',
  (manager) => {
    expect(takenOver(object([by(manager), OWN, by('other')]), 'convoy')).toEqual([ALL, by('other')]);
  },
);

test.each<[string, ManagedFields[]]>([
  ['no such manager exists', [OWN, by('kube-controller-manager')]],
  ['the manager only owns a subresource', [OWN, by('kubectl-edit', { subresource: 'status' })]],
  ['the manager uses server-side apply', [OWN, by('kubectl', { operation: 'Apply' })]],
  ['the object has not been applied yet', [by('kubectl-edit')]],
  ['the earlier managers are unknown', [OWN, by('before-first-apply')]],
])('Nothing is taken over if %s', (_, managedFields) => {
  expect(takenOver(object(managedFields), 'convoy')).toBeUndefined();
});

test('Of the fields of unknown earlier managers, only those in the last applied manifest are taken over', () => {
  const annotations = { [LAST_APPLIED]: JSON.stringify({ data: { b: 'x' } }) };
  expect(takenOver(object([OWN, by('before-first-apply')], annotations), 'convoy')).toEqual([
    { ...OWN, fieldsV1: { 'f:data': { 'f:a': {}, 'f:b': {} } } },
  ]);
});

test('An annotation with invalid JSON is ignored', () => {
  const annotations = { [LAST_APPLIED]: '{' };
  expect(takenOver(object([OWN, by('before-first-apply')], annotations), 'convoy')).toBeUndefined();
});

test('Fields of a different API version are taken over, too', () => {
  expect(takenOver(object([OWN, by('kubectl-edit', { apiVersion: 'v1beta1' })]), 'convoy')).toEqual([ALL]);
});

test('The prediction removes fields that only kubectl applied, but keeps defaults and fields of other managers', () => {
  const data = { a: '1', b: '2', c: '3', byDefault: '4' };
  const annotations = { [LAST_APPLIED]: JSON.stringify({ data: { a: '1', b: '2', c: '3' } }) };
  const kubectl = by('kubectl-client-side-apply', {
    fieldsV1: { 'f:data': { 'f:a': {}, 'f:b': {}, 'f:c': {}, 'f:byDefault': {} } },
  });
  const theirs = by('other', { fieldsV1: { 'f:data': { 'f:c': {} } } });
  const live = { ...object([kubectl, OWN, theirs], annotations), kind: 'Widget', data };
  expect(afterTakeOver(live)).toEqual({ ...live, data: { a: '1', c: '3', byDefault: '4' } });
  expect(afterTakeOver({ ...live, ...object([kubectl, OWN, theirs]), kind: 'Widget' })['data']).toEqual(data);
  // The keys of a ConfigMap have no defaults.
  expect(afterTakeOver({ ...live, kind: 'ConfigMap' })['data']).toEqual({ a: '1', c: '3' });
});
