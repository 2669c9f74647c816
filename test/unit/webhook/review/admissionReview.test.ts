import { describe, expect, it } from 'vitest';
import { MalformedReview, readReview } from '../../../../webhook/review/admissionReview.ts';
import { reviewOf, requestOf } from '../support.ts';

it('readReview parses the request of an API server', () => {
  expect(readReview(reviewOf(requestOf({ options: { fieldManager: 'kubectl' } })))).toEqual({
    uid: 'u-1',
    kind: { group: '', version: 'v1', kind: 'ConfigMap' },
    namespace: 'apps',
    name: 'web',
    operation: 'CREATE',
    user: 'alice',
    identity: { groups: ['dev'] },
    object: { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'web' } },
    oldObject: undefined,
    fieldManager: 'kubectl',
    isDryRun: false,
  });
});

it('readReview treats null as absent, and accepts an object with generateName', () => {
  const metadata = { generateName: 'web-', annotations: null, labels: null };
  const object = { apiVersion: 'v1', kind: 'ConfigMap', metadata };
  const { object: read, name } = readReview(
    reviewOf(requestOf({ object, oldObject: null, name: undefined })),
  );
  expect(read?.metadata).toEqual({ name: '', generateName: 'web-' });
  expect(name).toBe('');
});

describe('readReview rejects', () => {
  const object = (metadata: unknown) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata });

  it.each([
    ['nothing', undefined, 'the body is not an object'],
    ['a list', [], 'the body is not an object'],
    ['another kind', { apiVersion: 'v1', kind: 'Pod' }, 'not an AdmissionReview of admission.k8s.io/v1'],
    [
      'another version',
      { ...reviewOf({}), apiVersion: 'admission.k8s.io/v1beta1' },
      'not an AdmissionReview',
    ],
    ['a missing request', { ...reviewOf({}), request: undefined }, 'request is not an object'],
    ['a missing uid', reviewOf(requestOf({ uid: undefined })), 'request.uid is empty'],
    [
      'an unknown operation',
      reviewOf(requestOf({ operation: 'LOOK' })),
      'request.operation is not one of CREATE',
    ],
    ['a missing user', reviewOf(requestOf({ userInfo: undefined })), 'request.userInfo is not an object'],
    [
      'a user name that is not a string',
      reviewOf(requestOf({ userInfo: { username: 1 } })),
      'username is not a string',
    ],
    ['an object that is a string', reviewOf(requestOf({ object: 'x' })), 'request.object is not an object'],
    [
      'an object without metadata',
      reviewOf(requestOf({ object: object(undefined) })),
      'metadata is not an object',
    ],
    [
      'labels that are a list',
      reviewOf(requestOf({ object: object({ labels: [1] }) })),
      'labels is not an object',
    ],
    [
      'annotations that are numbers',
      reviewOf(requestOf({ object: object({ annotations: { a: 1 } }) })),
      'annotations has a value that is not a string',
    ],
    [
      'an old object that is a list',
      reviewOf(requestOf({ oldObject: [] })),
      'request.oldObject is not an object',
    ],
  ])('%s', (_, body, message) => {
    expect(() => readReview(body)).toThrow(MalformedReview);
    expect(() => readReview(body)).toThrow(message);
  });
});
