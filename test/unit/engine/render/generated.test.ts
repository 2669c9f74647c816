import { expect, test } from 'vitest';
import type { KubeObject } from '../../../../api/object.ts';
import {
  generatedKeysIn,
  keptKeysOf,
  marked,
  valuesOf,
  withLiveValues,
} from '../../../../engine/chart/generated.ts';
import { mayBeSecretIn } from '../../../../engine/chart/secretAssignments.ts';

const secret = (stringData: object, namespace = 'apps'): KubeObject => ({
  ...{ apiVersion: 'v1', kind: 'Secret' },
  ...{ metadata: { name: 'db', namespace }, stringData },
});
const STORED = secret({ password: 'first-password', url: 'pg://app:first-password@old', user: 'app' });
const ROTATED = secret({ password: 'rotated-password', url: 'edited', user: 'edited' });
const KEYS = { secret: STORED, keys: ['password'] };

test('Going back takes only the generated keys from the live Secret, also where the Secret repeats them', () => {
  expect(valuesOf(withLiveValues(STORED, KEYS, ROTATED))).toEqual({
    ...{ password: 'rotated-password', url: 'pg://app:rotated-password@old', user: 'app' },
  });
});

test('Another object follows only if it repeats the value', () => {
  const settings = {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'a' },
    data: { a: btoa('first-password') },
  };
  expect(withLiveValues(settings, KEYS, ROTATED)['data']).toEqual({ a: btoa('rotated-password') });
  const namesake = secret({ password: 'of-its-own' }, 'other');
  expect(valuesOf(withLiveValues(namesake, KEYS, ROTATED))).toEqual({ password: 'of-its-own' });
});

test('A header in base64 follows a rotated password', () => {
  const header = (password: string) => `Basic ${btoa(`app:${password}`)}`;
  const client = { ...secret({ header: header('first-password') }), metadata: { name: 'client' } };
  expect(valuesOf(withLiveValues(client, KEYS, ROTATED))).toEqual({ header: header('rotated-password') });
});

test('A key that is missing or empty on the cluster gets its stored value', () => {
  for (const live of [secret({}), secret({ password: '' })])
    expect(withLiveValues(STORED, KEYS, live)).toBe(STORED);
});

test('A render that has found marked values shows which keys are looked up, and which are random', () => {
  const own = secret({ kept: 'aaaaaaaa', token: 'Qx7mPz2k', user: 'app', url: 'pg://app:Qx7mPz2k@db' });
  const upgraded = secret({
    kept: valuesOf(marked(own))['kept'],
    token: 'b4Lw9rTe',
    user: 'app',
    url: 'pg://app:b4Lw9rTe@db',
  });
  expect(generatedKeysIn([own], [upgraded], { namespace: 'apps', isCertificate: () => false })).toEqual({
    lookedUp: ['db/kept'],
    random: ['db/token'],
  });
});

test.each([
  [{ generated: ['db/password', 'other/user'] }, ['password']],
  [{ generated: ['db/password'], renewed: ['db/password'] }, []],
  [{ generated: ['*'], renewed: ['db/url'] }, ['password', 'user']],
])('With the record %j, the live values of %j stay', (record, keys) => {
  expect(keptKeysOf(record, STORED)).toEqual(keys);
});

test('A value of --set may stay in the Release only if an object that is no Secret shows it', () => {
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'a' }, spec: { image: 'shop:1.4.2' } };
  const mayBeSecret = mayBeSecretIn([pod, secret({ hash: '$2a$10$abc' })]);
  expect(['1.4.2', 'a login that is hashed'].map(mayBeSecret)).toEqual([false, true]);
});
