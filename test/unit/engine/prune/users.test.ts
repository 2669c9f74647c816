import { expect, test } from 'vitest';
import { keyString, type KubeObject } from '../../../../api/object.ts';
import { needsMark } from '../../../../engine/prune/unmanaged.ts';
import { asUser, isOver } from '../../../../engine/prune/users.ts';

const objectOf = (type: string, more: object = {}, metadata: object = {}): KubeObject => {
  const [apiVersion = '', kind = ''] = type.split(' ');
  return { apiVersion, kind, metadata: { name: 'db', namespace: 'apps', uid: kind, ...metadata }, ...more };
};
const OWNED = { ownerReferences: [{ kind: 'Deployment', uid: 'Deployment' }] };
const DELETED = { deletionTimestamp: '2027-01-01T00:00:00Z' };
const conditions = (type: string, status: string) => ({ status: { conditions: [{ type, status }] } });

test.each([
  ['v1 Pod', { status: { phase: 'Pending' } }, {}, false],
  ['v1 Pod', { status: { phase: 'Succeeded' } }, {}, true],
  ['v1 Pod', { status: { phase: 'Failed' } }, {}, true],
  ['batch/v1 Job', conditions('Suspended', 'True'), {}, false],
  ['batch/v1 Job', conditions('Complete', 'False'), {}, false],
  ['batch/v1 Job', conditions('Complete', 'True'), {}, true],
  ['batch/v1 Job', conditions('Failed', 'True'), {}, true],
  ['apps/v1 ReplicaSet', { spec: { replicas: 0 } }, OWNED, true],
  ['apps/v1 ReplicaSet', { spec: { replicas: 1 } }, OWNED, false],
  ['apps/v1 ReplicaSet', { spec: { replicas: 0 } }, {}, false],
  ['apps/v1 Deployment', { spec: { replicas: 0 } }, {}, false],
])('A %s with %j and %j is over: %s', (type, more, metadata, expected) => {
  expect(isOver(objectOf(type, more, metadata))).toBe(expected);
});

test.each([
  ['runs', {}, { live: [objectOf('apps/v1 Deployment')] }, 'stays'],
  ['is being replaced', DELETED, { live: [objectOf('apps/v1 Deployment')] }, undefined],
  ['has an owner that is being deleted', {}, { live: [objectOf('apps/v1 Deployment', {}, DELETED)] }, 'ends'],
  ['has lost its owner', DELETED, { isOrphaned: true }, 'ends'],
  ['is being deleted, and never had an owner', DELETED, { uids: [] }, 'ends'],
])('A pod that %s', (_, metadata, owners, expected) => {
  const all = { live: [], uids: ['Deployment'], isOrphaned: false, ...owners };
  const user = asUser(objectOf('v1 Pod', {}, metadata), all, []);
  expect(user && (user.isEnding ? 'ends' : 'stays')).toBe(expected);
});

const NO_OWNERS = { live: [], uids: [], isOrphaned: false };

test('An Ingress names its certificates', () => {
  const ingress = objectOf('networking.k8s.io/v1 Ingress', { spec: { tls: [{ secretName: 'tls' }, {}] } });
  expect(asUser(ingress, NO_OWNERS, [])?.names).toEqual(
    new Set([keyString({ group: '', kind: 'Secret', namespace: 'apps', name: 'tls' })]),
  );
});

test('A StatefulSet uses the claims of its replicas, and has data on all that it has made', () => {
  const spec = { replicas: 1, volumeClaimTemplates: [{ metadata: { name: 'data' } }] };
  const claims = ['data-db-0', 'data-db-1', 'data-db-backup'].map((name) => ({
    ...{ group: '', kind: 'PersistentVolumeClaim', namespace: 'apps', name },
  }));
  const user = asUser(objectOf('apps/v1 StatefulSet', { spec }), NO_OWNERS, claims);
  expect([user?.names.size, user?.claims]).toEqual([1, ['data-db-0', 'data-db-1']]);
});

test.each([
  [{}, true],
  [{ labels: { 'app.kubernetes.io/instance': 'db', 'app.kubernetes.io/managed-by': 'Helm' } }, true],
  [{ managedFields: [{ manager: 'kubectl-client-side-apply' }] }, true],
  [{ annotations: { 'convoy.kumodo.io/existed-before': 'true' } }, false],
  [{ labels: { 'convoy.kumodo.io/release': 'db' } }, false],
  [{ annotations: { 'meta.helm.sh/release-name': 'db' } }, false],
  [{ labels: { 'kustomize.toolkit.fluxcd.io/name': 'db' } }, false],
  [{ annotations: { 'argocd.argoproj.io/tracking-id': 'db:/PersistentVolumeClaim:apps/db' } }, false],
  [{ managedFields: [{ manager: 'argocd-controller' }] }, false],
])('A claim with %j gets the mark of one that was made by hand: %s', (metadata, expected) => {
  expect(needsMark(objectOf('v1 PersistentVolumeClaim', {}, metadata))).toBe(expected);
});
