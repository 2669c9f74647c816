import { expect, test } from 'vitest';
import { LiveObjects } from '../../../../apply/live/liveObjects.ts';
import { ApiError } from '../../../../kube/transport/errors.ts';

const entry = { group: 'example.com', kind: 'Boat', namespace: 'apps', name: 'titanic', uid: 'ours' };
const forbidden = Object.assign(Object.create(ApiError.prototype) as ApiError, { status: 403 });

function find(namespaced: boolean, get: () => Promise<object>, getNamespace = get) {
  const discovery = { resourceFor: () => Promise.resolve({ namespaced }) };
  const objects = new LiveObjects(
    { discovery, client: { get }, watcher: { get: getNamespace } } as never,
    new AbortController().signal,
  );
  return objects.find(entry as never);
}

test.each([
  ['has its UID', () => Promise.resolve({ metadata: { uid: 'ours' } }), true],
  ['has another UID', () => Promise.resolve({ metadata: { uid: 'theirs' } }), false],
  ['may not be read', () => Promise.reject(forbidden), false],
])('If its type has become cluster-scoped, only the UID finds an object: it %s', async (_, get, isFound) => {
  expect((await find(false, get)) !== undefined).toBe(isFound);
});

test('An object that may not be read is otherwise never taken for absent', async () => {
  await expect(find(true, () => Promise.reject(forbidden))).rejects.toBe(forbidden);
});

test('It is absent only if its Namespace is known to be gone', async () => {
  const denied = () => Promise.reject(forbidden);
  const gone = Object.assign(Object.create(ApiError.prototype) as ApiError, {
    status: 404,
    reason: 'NotFound',
    serverMessage: 'namespaces "apps" not found',
  });
  await expect(find(true, denied, () => Promise.resolve({}))).rejects.toBe(forbidden);
  expect(await find(true, denied, () => Promise.reject(gone))).toBeUndefined();
});
