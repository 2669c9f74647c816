import { expect, it } from 'vitest';
import type { Mutation } from '../../../../api/release.ts';
import { mutate } from '../../../../webhook/mutate/mutate.ts';
import { readReview } from '../../../../webhook/review/admissionReview.ts';
import { requestOf, reviewOf } from '../support.ts';

const CONTROLLER = 'the-controller';
const LABEL = 'convoy.kumodo.io/release';
const MUTATIONS: Mutation[] = [{ type: 'syncWave', waveStrategy: { wave: 2, strategy: 'waitForApplied' } }];
const WAVE = { 'convoy.kumodo.io/sync-wave': '2', 'convoy.kumodo.io/sync-strategy': 'waitForApplied' };

const IDENTITY = { userInfo: { username: 'system:serviceaccount:apps:deployer' } };

/** There is one Release: shop in apps. */
const releases = {
  byLabels: (namespace: string, name: string) =>
    `${namespace}/${name}` === 'apps/shop'
      ? {
          metadata: { name: 'shop', namespace: 'apps' },
          mutations: MUTATIONS,
          user: IDENTITY.userInfo.username,
        }
      : undefined,
};

const ELSEWHERE = { [LABEL]: 'shop', 'convoy.kumodo.io/release-namespace': 'apps' };

async function patchOf(
  metadata: object,
  request: object = {},
  kind = { group: '', version: 'v1', kind: 'ConfigMap' },
) {
  const apiVersion = kind.group === '' ? kind.version : `${kind.group}/${kind.version}`;
  const object = { apiVersion, kind: kind.kind, metadata: { name: 'web', namespace: 'apps', ...metadata } };
  const verdict = await mutate(readReview(reviewOf(requestOf({ kind, object, ...request }))), {
    releases,
    fleets: { owningFleetOf: () => undefined, versionOf: () => undefined, named: () => undefined },
    access: { mayRead: () => Promise.resolve(true), mayWrite: () => Promise.resolve(true) },
    controllerUsers: ['another-controller', CONTROLLER],
  });
  return verdict.allowed ? (verdict.patch ?? []) : undefined;
}

it('the webhook adds the wave annotations of the Release that the labels refer to', async () => {
  const patch = [{ op: 'add', path: '/metadata/annotations', value: WAVE }];
  expect(await patchOf({ labels: { [LABEL]: 'shop' } })).toEqual(patch);
  expect(await patchOf({ labels: { [LABEL]: 'shop' }, annotations: WAVE })).toEqual([]);
  expect(await patchOf({ namespace: 'other', labels: ELSEWHERE }, IDENTITY)).toEqual(patch);
  expect(await patchOf({ namespace: undefined, labels: ELSEWHERE }, IDENTITY)).toEqual(patch);
});

it.each([
  ['an object without the label', {}, {}],
  ['the label of an unknown Release', { labels: { [LABEL]: 'nobody' } }, {}],
  ['a Release of another namespace', { namespace: 'other', labels: { [LABEL]: 'shop' } }, {}],
  [
    'a cluster-scoped object without the namespace label',
    { namespace: undefined, labels: { [LABEL]: 'shop' } },
    {},
  ],
  ['an object of another user in another namespace', { namespace: 'other', labels: ELSEWHERE }, {}],
  ['a cluster-scoped object of another user', { namespace: undefined, labels: ELSEWHERE }, {}],
  ['an object that Convoy applies', { labels: { [LABEL]: 'shop' } }, { options: { fieldManager: 'convoy' } }],
  ['a request of the controller', { labels: { [LABEL]: 'shop' } }, { userInfo: { username: CONTROLLER } }],
  [
    'an object that is being deleted',
    { labels: { [LABEL]: 'shop' }, deletionTimestamp: '2026-01-01T00:00:00Z' },
    {},
  ],
  [
    'an object with a controller as owner',
    { labels: { [LABEL]: 'shop' }, ownerReferences: [{ kind: 'Service', name: 'web', controller: true }] },
    {},
  ],
  ['a deletion', { labels: { [LABEL]: 'shop' } }, { operation: 'DELETE', object: null }],
])('the webhook changes nothing for %s', async (_, metadata, request) => {
  expect(await patchOf(metadata, request)).toEqual([]);
});

it('the webhook adds the requester and the waves of a Release in a single patch', async () => {
  const kind = { group: 'core.convoy.kumodo.io', version: 'v1alpha1', kind: 'Release' };
  const annotations = { 'convoy.kumodo.io/sync': '{"id": "1"}' };
  expect(await patchOf({ labels: { [LABEL]: 'shop' }, annotations }, {}, kind)).toEqual([
    { op: 'add', path: '/metadata/annotations/convoy.kumodo.io~1sync-wave', value: '2' },
    { op: 'add', path: '/metadata/annotations/convoy.kumodo.io~1sync-strategy', value: 'waitForApplied' },
    { op: 'add', path: '/metadata/annotations/convoy.kumodo.io~1sync-requested-by', value: 'alice' },
  ]);
});
