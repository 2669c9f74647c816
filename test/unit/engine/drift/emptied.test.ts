import { expect, test } from 'vitest';
import { FIELD_MANAGER } from '../../../../api/group.ts';
import { likeApply } from '../../../../engine/drift/emptied.ts';

test('A patch in place of an apply leaves the status of a child Release to its owner', () => {
  const own = { manager: FIELD_MANAGER, operation: 'Apply', fieldsV1: { 'f:spec': { 'f:a': {} } } };
  const ofStatus = { ...own, subresource: 'status', fieldsV1: { 'f:status': { 'f:hooks': {} } } };
  const manifest = { apiVersion: 'v1', kind: 'Release', metadata: { name: 'child' }, spec: {} };
  const merged = { ...manifest, metadata: { name: 'child', managedFields: [own, ofStatus] } };
  expect(likeApply(merged, manifest).owners).toEqual([ofStatus]);
});
