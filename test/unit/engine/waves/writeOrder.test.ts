import { expect, test } from 'vitest';
import { API_VERSION } from '../../../../api/group.ts';
import { inWriteOrder } from '../../../../engine/waves/writeOrder.ts';

const after = (...names: string[]) => ({ syncPolicy: { dependsOn: names.map((name) => ({ name })) } });
const inWave = (wave: unknown) => ({ syncPolicy: { waveStrategy: { wave } } });

function stepsOf(specs: Record<string, unknown>, apiVersion: string = API_VERSION) {
  const steps = inWriteOrder(Object.keys(specs), (key) => {
    const [name = '', namespace = 'shop'] = key.split('@');
    return { apiVersion, kind: 'Release', metadata: { name, namespace }, spec: specs[key] };
  });
  return steps.map((step) => step.join(' '));
}

test.each<[string, Record<string, unknown>, string[]]>([
  ['independent ones', { a: {}, b: after('absent') }, ['a b']],
  ['a chain', { app: after('db', 'dns'), db: after('dns'), dns: {}, other: {} }, ['dns other', 'db', 'app']],
  [
    'cluster waves',
    { late: inWave(5), app: after('db'), db: {}, early: inWave(-1) },
    ['early', 'db', 'app', 'late'],
  ],
  ['waves of two clusters', { a: { ...inWave(1), clusterRef: { name: 'edge' } }, b: {} }, ['a b']],
  ['an equal name in another namespace', { app: after('db'), 'db@data': {} }, ['app db@data']],
  [
    'a dependency in a high wave of another namespace',
    {
      late: inWave(1),
      app: { syncPolicy: { dependsOn: [{ namespace: 'data', name: 'db' }] } },
      'db@data': inWave(9),
    },
    ['db@data', 'app', 'late'],
  ],
  ['a cycle', { late: inWave(1), a: after('b'), b: after('a') }, ['a b', 'late']],
  [
    'invalid ones',
    { a: undefined, b: inWave('x'), c: { syncPolicy: { dependsOn: [null, 'a'] } } },
    ['a b c'],
  ],
])('Releases are written after those that they wait for: %s', (_, specs, steps) => {
  expect(stepsOf(specs)).toEqual(steps);
});

test('A kind of the same name in another group is not ordered', () => {
  expect(stepsOf({ app: after('db'), db: {} }, 'helm.example/v1')).toEqual(['app db']);
});

test('No Release of a very long chain is left out', () => {
  const names = Array.from({ length: 300 }, (_, index) => String(index));
  const chain = Object.fromEntries(names.map((name, index) => [name, after(String(index - 1))]));
  expect(stepsOf(chain).join(' ')).toBe(names.join(' '));
});
