import { describe, expect, test } from 'vitest';
import type { KubeObject } from '../../../../api/object.ts';
import { appliedMark } from '../../../../engine/drift/mark.ts';

const OWN = {
  manager: 'convoy',
  operation: 'Apply',
  time: '2026-05-01T10:00:00Z',
  fieldsV1: { 'f:data': { 'f:a': {}, 'f:b': {} } },
};

function object(...managedFields: object[]): KubeObject {
  return { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a', managedFields } };
}

const mark = (...entries: object[]): string => appliedMark(object(...entries), 'convoy');

describe('The hash of the applied fields', () => {
  test('does not depend on the fields of other managers', () => {
    const other = { manager: 'kubectl-edit', operation: 'Update', fieldsV1: { 'f:data': { 'f:c': {} } } };
    expect(mark(other, OWN)).toBe(mark(OWN));
    expect(mark(OWN)).not.toBe('');
  });

  test.each([
    ['is removed', { ...OWN, fieldsV1: { 'f:data': { 'f:a': {} } } }],
    ['is changed by the same manager', { ...OWN, time: '2026-05-01T10:00:07Z' }],
  ])('changes if a field %s', (_, entry) => {
    expect(mark(entry)).not.toBe(mark(OWN));
  });

  test.each([
    ['no manager', []],
    ['another manager', [{ ...OWN, manager: 'helm' }]],
    ['the same manager through an update', [{ ...OWN, operation: 'Update' }]],
    ['the same manager through the status', [{ ...OWN, subresource: 'status' }]],
  ])('is empty if the fields are owned by %s', (_, entries) => {
    expect(mark(...entries)).toBe('');
  });

  test('is empty without managedFields', () => {
    expect(appliedMark({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' } }, 'convoy')).toBe('');
  });
});

test.each([
  ['v1', 'PersistentVolumeClaim', ['metadata', 'annotations'], true],
  ['v1', 'Secret', ['data'], true],
  ['apps/v1', 'Deployment', ['spec', 'template', 'metadata', 'annotations'], true],
  ['v1', 'Service', ['spec', 'selector'], false],
  ['v1', 'Secret', ['data', 'password'], false],
  ['example.com/v1', 'Secret', ['data'], false],
])('If others take from %s %s the field %j, that is no drift: %s', (apiVersion, kind, path, isSame) => {
  const markOf = (fields: object) => {
    const fieldsV1 = { 'f:type': {}, ...fields };
    return appliedMark({ ...object({ ...OWN, fieldsV1 }), apiVersion, kind }, 'convoy');
  };
  const owned = path.reduceRight((below, field) => ({ [`f:${field}`]: below }), {});
  expect(markOf(owned) === markOf({})).toBe(isSame);
});
