import { expect, test } from 'vitest';
import { API_VERSION } from '../../../../api/group.ts';
import { keyOf, type KubeObject } from '../../../../api/object.ts';
import type { Release } from '../../../../api/release.ts';
import type { ReleaseSet } from '../../../../api/set.ts';
import { unguardedStorage, unguardedStorageText } from '../../../../engine/admission/unguardedStorage.ts';

type Policy = NonNullable<Release['spec']['syncPolicy']>;

const release = (syncPolicy: Policy, spec: Partial<Release['spec']> = {}): Release => ({
  apiVersion: API_VERSION,
  kind: 'Release',
  metadata: { name: 'shop', namespace: 'apps' },
  spec: { source: {}, syncPolicy, ...spec },
});
const claim = (namespace = 'db', annotations = {}): KubeObject => ({
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  metadata: { name: 'data', namespace, annotations },
});
const namespace = (name: string): KubeObject => ({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } });
const statefulSet = (volumeClaimTemplates: object[], whenDeleted?: string): KubeObject => ({
  apiVersion: 'apps/v1',
  kind: 'StatefulSet',
  metadata: { name: 'db', namespace: 'db' },
  spec: { volumeClaimTemplates, persistentVolumeClaimRetentionPolicy: { whenDeleted } },
});
const VOLUME: KubeObject = { apiVersion: 'v1', kind: 'PersistentVolume', metadata: { name: 'disk' } };
const CLAIM = 'PersistentVolumeClaim';
const PRUNES = { prune: { orphaned: true } };
const kinds = (...given: Parameters<typeof unguardedStorage>) =>
  unguardedStorage(...given).map(({ kind }) => kind);

test.each<[string, KubeObject[], string[]]>([
  ['a claim and a volume', [claim(), VOLUME], [CLAIM, 'PersistentVolume']],
  ['a Namespace with a claim', [namespace('db'), claim()], ['Namespace', CLAIM]],
  ['not a Namespace without a claim', [namespace('web'), claim()], [CLAIM]],
  ['not the Namespace of the Release', [namespace('apps'), claim('apps')], [CLAIM]],
  ['a Namespace with a StatefulSet that makes claims', [namespace('db'), statefulSet([{}])], ['Namespace']],
  ['a StatefulSet that deletes its claims', [statefulSet([{}], 'Delete')], ['StatefulSet']],
  ['not a StatefulSet that retains its claims', [statefulSet([{}], 'Retain')], []],
  ['not a StatefulSet without claims', [namespace('db'), statefulSet([], 'Delete')], []],
  ['not a kind of another group', [{ ...claim(), apiVersion: 'example.com/v1' }], []],
  [
    'not a claim that is never deleted, nor its Namespace',
    [namespace('db'), claim('db', { 'convoy.kumodo.io/prune': 'disabled' })],
    [],
  ],
  ['not a claim that Helm keeps', [claim('db', { 'helm.sh/resource-policy': 'keep' })], []],
])('Storage that a prune deletes: %s', (_, render, expected) => {
  expect(kinds(release(PRUNES), render)).toEqual(expected);
});

test.each<[NonNullable<Policy['prune']>, string[]]>([
  [{}, []],
  [{ orphaned: false }, []],
  [{ orphaned: true }, ['Namespace', CLAIM, 'StatefulSet']],
  [{ orphaned: true, grace: '24h' }, []],
  [{ orphaned: true, grace: '0s' }, []],
  [{ orphaned: true, confirm: ['Secret'] }, ['Namespace', CLAIM, 'StatefulSet']],
  [{ orphaned: true, confirm: ['Namespace'] }, [CLAIM, 'StatefulSet']],
  [{ orphaned: true, confirm: [CLAIM] }, ['Namespace', 'StatefulSet']],
  [{ orphaned: true, confirm: ['persistentvolumeclaim', 'StatefulSet.apps'] }, []],
])('With prune %j, this storage is unguarded: %j', (prune, expected) => {
  expect(kinds(release({ prune }), [namespace('db'), claim(), statefulSet([{}], 'Delete')])).toEqual(
    expected,
  );
});

test.each<[boolean, Policy, string[]]>([
  [true, {}, [CLAIM]],
  [true, { prune: { grace: '24h' } }, []],
  [true, { deletionPolicy: 'Orphan' }, []],
  [false, {}, []],
])(
  'If a set has prune.orphaned: %j and its template %j, this storage is unguarded: %j',
  (orphaned, policy, expected) => {
    expect(kinds(release(policy), [claim()], { spec: { prune: { orphaned } } } as ReleaseSet)).toEqual(
      expected,
    );
  },
);

test('On another cluster, a Namespace with the name of that of the Release counts', () => {
  const remote = release(PRUNES, { clusterRef: { name: 'prod' } });
  expect(kinds(remote, [namespace('apps'), claim('apps')])).toEqual(['Namespace', CLAIM]);
});

test('The mark of another tool counts only with its compatibility', () => {
  const render = [claim('db', { 'argocd.argoproj.io/sync-options': 'Prune=false' })];
  expect(kinds(release(PRUNES), render)).toEqual([CLAIM]);
  expect(kinds(release(PRUNES, { content: { compatibility: ['ArgoCD'] } }), render)).toEqual([]);
});

test('The warning names five objects, the reason, and what to do', () => {
  const storage = ['a', 'a', 'b', 'c', 'd', 'e', 'f'].map((name) => keyOf(namespace(name)));
  expect(unguardedStorageText(storage, 'spec')).toBe(
    'a mistake in the source can delete Namespace a, Namespace b, Namespace c, Namespace d, Namespace e and 1 more with the data, ' +
      'because the prune waits for neither a grace nor a confirmation: ' +
      'set spec.syncPolicy.prune.grace: 24h, or add Namespace to prune.confirm. To accept this, set grace: 0s',
  );
});
