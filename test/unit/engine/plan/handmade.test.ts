import { expect, test } from 'vitest';
import type { KubeObject } from '../../../../api/object.ts';
import { ownerLabels } from '../../../../api/ownership.ts';
import { unmanagedKeys, isMadeSince } from '../../../../engine/plan/lostKeys.ts';
import { objectsOfPlan, planOf } from '../../../../engine/plan/plan.ts';

const secret = (password: string, metadata: object = {}): KubeObject => ({
  ...{ apiVersion: 'v1', kind: 'Secret', data: { password: btoa(password) } },
  metadata: { name: 'db', namespace: 'apps', uid: '1', ...metadata },
});
const by = (manager: string) => ({
  managedFields: [
    { manager, operation: 'Update', apiVersion: 'v1', fieldsV1: { 'f:data': { 'f:password': {} } } },
  ],
});
const annotated = (name: string, value: string) => ({ annotations: { [`convoy.kumodo.io/${name}`]: value } });
const BY_HAND = secret('only copy', by('kubectl-create'));

test.each<[string, KubeObject, KubeObject, string[]]>([
  ['made by hand', secret('new'), BY_HAND, ['password']],
  ['made by hand with the same value', secret('only copy'), BY_HAND, []],
  ['of helm', secret('new'), secret('old', by('helm')), []],
  ['of an operator', secret('new'), secret('old', { ownerReferences: [{ uid: '2' }] }), []],
  [
    'of a Release',
    secret('new'),
    secret('old', { labels: ownerLabels({ metadata: { name: 'a', namespace: 'apps' } }) }),
    [],
  ],
  ['allowed by the manifest', secret('new', annotated('adoption-policy', 'Always')), BY_HAND, []],
  ['allowed on the cluster', secret('new'), secret('old', annotated('adoption-policy', 'Always')), []],
  ['that is never updated', secret('new', annotated('update-policy', 'Once')), BY_HAND, []],
])('The adoption of a Secret %s', (_, wanted, live, lost) => {
  expect(objectsOfPlan(planOf([wanted])).flatMap((planned) => unmanagedKeys(planned, live))).toEqual(lost);
});

test('Going back leaves a Secret alone that was made since, but not one that was only replaced', () => {
  expect([undefined, { uid: '0' }, { uid: '1' }].map((entry) => isMadeSince(BY_HAND, entry))).toEqual([
    true,
    true,
    false,
  ]);
});
