import { expect, test } from 'vitest';
import type { Release } from '../../../../api/release.ts';
import { overlapFor, overlapOf } from '../../../../engine/prune/overlap.ts';
import { mayMake } from '../../../../engine/prune/passwords.ts';
import { wantedObjectsOf } from '../../../../engine/prune/wantedObjects.ts';
import { pruneWarnings } from '../../../../engine/status/warnings.ts';

const [EARLIER, REMOVAL] = ['2026-01-01T00:00:00Z', '2026-01-02T00:00:00Z'];
const objectOf = (apiVersion: string, kind: string, name: string, rest = {}) => ({
  ...{ apiVersion, kind, metadata: { name, namespace: 'apps', uid: name }, spec: {} },
  ...rest,
});
const releaseOf = (name: string, status = {}) =>
  objectOf('core.convoy.kumodo.io/v1alpha1', 'Release', name, { status }) as Release;
const mounting = (apiVersion: string, kind: string, name = 'next') =>
  objectOf(apiVersion, kind, name, {
    spec: { template: { spec: { volumes: [{ persistentVolumeClaim: { claimName: 'data' } }] } } },
  });
const DATABASE = mounting('apps/v1', 'Deployment');
const SERVICE = objectOf('v1', 'Service', 'db', { spec: { ports: [{ nodePort: 30_080 }] } });

const old = releaseOf('old');
const parent = releaseOf('all', { lastAttempted: { revision: 'removing' } });
const removed = {
  release: old,
  grace: { remover: parent, top: old, since: REMOVAL },
  manifests: [mounting('apps/v1', 'Deployment', 'db'), SERVICE],
};
const refused = (port: number) => ({
  at: REMOVAL,
  failure: { message: `${port}: provided port is already allocated` },
});

test.each([
  [
    'begins to mount the claim',
    { lastAttempted: { at: REMOVAL } },
    [DATABASE],
    'has begun to mount PersistentVolumeClaim data',
  ],
  [
    'was faster with the same commit',
    { lastAttempted: { at: EARLIER }, lastSuccessful: { revision: 'removing' } },
    [DATABASE],
    'has begun',
  ],
  [
    'has always shared it',
    { lastAttempted: { at: EARLIER }, lastSuccessful: { revision: 'first' } },
    [DATABASE],
    undefined,
  ],
  [
    'takes the workload over',
    { lastAttempted: { at: REMOVAL } },
    [mounting('apps/v1', 'Deployment', 'db')],
    undefined,
  ],
  ['backs it up', { lastAttempted: { at: REMOVAL } }, [mounting('batch/v1', 'Job')], undefined],
  ['needs the port', { lastAttempted: refused(30_080) }, [], 'needs 30080, which Service db in apps has'],
  ['needs another port', { lastAttempted: refused(30_081) }, [], undefined],
])('A Release that %s', (_, status, objects, text) => {
  const overlap = overlapOf(removed, releaseOf('new', status), wantedObjectsOf({ renderRef: '', objects }));
  expect(overlap?.message).toEqual(
    text && expect.stringMatching(`${text}.*release prune all release/old -n apps$`),
  );
});

test('A Release of another namespace learns no name', () => {
  const overlap = { removed: 'old', other: 'new', message: 'the removed Release old' };
  expect(
    overlapFor({ ...old, metadata: { name: 'new', namespace: 'other' } }, old, overlap).message,
  ).not.toContain('old');
});

test.each([
  ['its name', objectOf('example.com/v1', 'Sealed', 'login'), true],
  ['that target', objectOf('example.com/v1', 'External', 'a', { spec: { target: { name: 'login' } } }), true],
  ['another name', objectOf('example.com/v1', 'Sealed', 'a'), false],
  ['its name, but a kind of Kubernetes', objectOf('v1', 'Service', 'login'), false],
])('Whether a resource with %s may make a Secret', (_, manifest, expected) => {
  expect(mayMake(manifest, { group: '', kind: 'Secret', namespace: 'apps', name: 'login' })).toBe(expected);
});

test.each([
  ['Secret login in apps', 'secret/login'],
  ['example.com/Sealed login in apps', 'sealed.example.com/login'],
])('The warning about %s names it for the command', (object, word) => {
  const objects = [{ object, for: 'Workload', why: '', successor: 'example.com/External login in apps' }];
  const [warning] = pruneWarnings(releaseOf('app', { unpruned: { count: 1, objects } }));
  expect(warning?.message).toContain(`kubectl convoy release prune app ${word} -n apps`);
});
