import { expect, test } from 'vitest';
import { copiesValues, makes } from '../../../../engine/prune/secretMakers.ts';
import { sketch } from '../plan/support.ts';

const LOGIN = { group: '', kind: 'Secret', namespace: 'apps', name: 'login' };
const resource = (kind: string, name: string, spec: object = {}) =>
  sketch({ group: 'example.com', kind, namespace: 'apps', name, spec });

test.each<[string, string, object, string | undefined]>([
  ['SealedSecret', 'login', {}, 'Yes'],
  ['ExternalSecret', 'other', { target: { name: 'login' } }, 'Yes'],
  ['ExternalSecret', 'login', { target: { name: 'other' } }, undefined],
  ['ExternalSecret', 'login', { target: { creationPolicy: 'Merge' } }, 'Maybe'],
  ['Certificate', 'web', { secretName: 'login' }, undefined],
  ['PushSecret', 'login', {}, undefined],
  ['ServiceMonitor', 'login', {}, undefined],
  ['KafkaUser', 'login', {}, 'Maybe'],
  ['Database', 'db', { secretName: 'login' }, 'Maybe'],
])('Whether the %s %s with %j makes the Secret login is %s', (kind, name, spec, expected) => {
  expect(makes(resource(kind, name, spec), LOGIN)).toBe(expected);
});

test.each<[string, object, boolean]>([
  ['SealedSecret', {}, true],
  ['ExternalSecret', { data: [{ remoteRef: { key: 'db' } }] }, true],
  ['ExternalSecret', { dataFrom: [{ sourceRef: { generatorRef: { kind: 'Password' } } }] }, false],
  ['StringSecret', {}, false],
])('Whether a source has the values of a %s with %j is %s', (kind, spec, expected) => {
  expect(copiesValues(resource(kind, 'login', spec))).toBe(expected);
});
