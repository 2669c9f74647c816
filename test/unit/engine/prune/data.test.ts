import { expect, test } from 'vitest';
import type { InventoryEntry, Leaving } from '../../../../api/inventory.ts';
import type { KubeObject } from '../../../../api/object.ts';
import type { ChartRender } from '../../../../api/release.ts';
import { steadySecretsAmong } from '../../../../engine/chart/steadySecrets.ts';
import { isKept } from '../../../../engine/objects/otherAnnotations.ts';
import { dataBehind, isGenerated, otherWritersOf } from '../../../../engine/prune/data.ts';
import { NEVER } from '../../../../api/limits.ts';
import { migratedEntries } from '../../../../engine/migrate/migrate.ts';

const objectOf = (apiVersion: string, kind: string, metadata: object = {}, more: object = {}) =>
  ({ apiVersion, kind, metadata: { name: 'x', ...metadata }, ...more }) as KubeObject;
const HELD = { finalizers: ['example.com/operator'] };

test.each([
  ['acid.zalan.do/v1', 'postgresql', {}, 'Resource'],
  ['kafka.strimzi.io/v1', 'Kafka', {}, 'Resource'],
  ['minio.min.io/v2', 'Tenant', HELD, 'Resource'],
  ['capsule.clastix.io/v1', 'Tenant', {}, undefined],
  ['kafka.strimzi.io/v1', 'KafkaUser', HELD, undefined],
  ['atlas.mongodb.com/v1', 'AtlasDatabaseUser', HELD, undefined],
  ['rds.aws.upbound.io/v1', 'Instance', HELD, 'Resource'],
  ['policy.linkerd.io/v1', 'Server', {}, undefined],
  ['example.com/v1', 'Widget', HELD, 'Unknown'],
  ['constructor/v1', 'Widget', {}, undefined],
  ['core.convoy.kumodo.io/v1alpha1', 'Cluster', HELD, undefined],
  ['v1', 'Service', HELD, undefined],
])('Behind %s %s with %j is the data %s', (apiVersion, kind, metadata, data) => {
  expect(dataBehind(objectOf(apiVersion, kind, metadata))).toBe(data);
});

test.each([
  ['convoy', { 'f:data': { 'f:password': {} } }, {}, []],
  ['kubectl-edit', { 'f:data': { 'f:password': {} } }, {}, ['kubectl-edit']],
  ['kubectl', { 'f:stringData': { 'f:password': {} } }, {}, ['kubectl']],
  ['reflector', { 'f:metadata': {}, 'f:data': { '.': {} } }, {}, []],
  [
    'kube-controller-manager',
    { 'f:data': { 'f:token': {} } },
    { 'kubernetes.io/service-account.name': 'ci' },
    [],
  ],
])(
  'If %s has written %j of a Secret with %j, its other writers are %j',
  (manager, fieldsV1, annotations, writers) => {
    const secret = objectOf('v1', 'Secret', { annotations, managedFields: [{ manager, fieldsV1 }] });
    expect(otherWritersOf(secret)).toEqual(writers);
  },
);

test.each([
  [{ 'convoy.kumodo.io/prune': 'false' }, true],
  [{ 'argocd.argoproj.io/sync-options': 'Validate=false,Prune=false' }, true],
  [{ 'argocd.argoproj.io/sync-options': 'Prune=false', 'convoy.kumodo.io/prune': 'enabled' }, false],
  [{ 'kustomize.toolkit.fluxcd.io/prune': 'disabled' }, true],
  [{ 'kapp.k14s.io/delete-strategy': 'orphan' }, true],
  [{ 'helm.sh/resource-policy': 'keep', 'convoy.kumodo.io/prune': 'enabled' }, true],
  [{}, false],
])('With %j, an object is kept: %s', (annotations, expected) => {
  expect(isKept(objectOf('v1', 'ConfigMap', { annotations }))).toBe(expected);
});

const entryOf = (kind: string, leaving?: Partial<Leaving>) =>
  ({ group: '', kind, namespace: 'apps', name: 'x', renderRef: 'a', leaving }) as InventoryEntry;

test.each<[Partial<ChartRender>[] | undefined, boolean]>([
  [undefined, false],
  [[{ renderRef: 'a', steadySecrets: ['*'] }], false],
  [[{ renderRef: 'a', steadySecrets: ['x'] }], false],
  [[{ renderRef: 'a', steadySecrets: ['other'] }], true],
  [[{ renderRef: 'a' }], true],
  [[{ renderRef: 'later', steadySecrets: ['*'] }], true],
])('With the renders %j, a Secret counts as generated: %s', (renders, expected) => {
  const status = renders === undefined ? {} : { chart: { revision: 1, renders: renders as ChartRender[] } };
  expect(isGenerated(entryOf('Secret'), { status })).toBe(expected);
  expect(isGenerated(entryOf('ConfigMap'), { status })).toBe(false);
});

test('A Secret is steady if a fresh install gives it the same values, whatever the salt of a hash is', () => {
  const secret = (name: string, value: string) =>
    objectOf('v1', 'Secret', { name }, { stringData: { value } });
  const hash = (letter: string) => `admin:$2a$10$${letter.repeat(53)}`;
  const both = [secret('plain', 'a'), secret('twice', 'a')];
  const own = [
    ...both,
    secret('twice', 'a'),
    secret('url', 'db://a'),
    secret('hash', hash('a')),
    secret('copy', 'a'),
  ];
  const fresh = [...both, secret('twice', 'b'), secret('url', 'db://b'), secret('hash', hash('b'))];
  expect(steadySecretsAmong(own, fresh)).toEqual(['plain', 'hash']);
});

const END = '2027-01-06T00:00:00Z';

test.each<[Leaving['wait'], string | undefined]>([
  [{ for: 'Grace', why: '', until: END }, END],
  [{ for: 'Grace', why: '' }, NEVER],
  [{ for: 'Claim', why: '' }, NEVER],
  [{ for: 'Answer', why: '' }, NEVER],
  [{ for: 'Object', why: '' }, END],
  [{ for: 'Workload', why: '' }, undefined],
])('The wait %j of an earlier format lasts at least until %s, and is read once', (wait, notBefore) => {
  const child = entryOf('Release', { at: END, wait: { for: 'Grace', why: '', until: END } });
  const read = migratedEntries([entryOf('Secret', { at: END, ...(wait && { wait }) }), child], [{}]);
  expect(read[0]?.leaving).toEqual({ at: END, wait, generated: true, notBefore });
  expect(migratedEntries(read, [{}])).toEqual(read);
});
