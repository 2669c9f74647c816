import { expect, test } from 'vitest';
import { droppedKeys, parkedPlaceOf } from '../../../../engine/chart/parked.ts';

const secretOf = (keys: string[], managers: Record<string, string[]> = {}) => ({
  apiVersion: 'v1',
  kind: 'Secret',
  metadata: {
    name: 'db',
    managedFields: Object.entries(managers).map(([manager, own]) => ({
      manager,
      fieldsV1: { 'f:data': Object.fromEntries(own.map((key) => [`f:${key}`, {}])) },
    })),
  },
  data: Object.fromEntries(keys.map((key) => [key, 'YQ=='])),
});

test.each<
  [string, boolean, { manager: string; generated?: string[]; steady?: string[]; isChange?: boolean }]
>([
  ['is generated', true, { manager: 'convoy', generated: ['db/key'], steady: ['*'] }],
  ['has an unknown origin, as a file with a random part has', true, { manager: 'convoy' }],
  ['is generated and was rotated', true, { manager: 'kubectl-patch', generated: ['db/key'] }],
  ['came from the values', false, { manager: 'convoy', steady: ['db/key'] }],
  ['is of a Secret from the values', false, { manager: 'convoy', steady: ['db'] }],
  ['was added by the application', false, { manager: 'shop' }],
  [
    'was left by format 8, at a restart',
    false,
    { manager: 'convoy-kept', generated: ['db/key'], isChange: false },
  ],
])('Whether a dropped key that %s is parked: %s', (_, isParked, given) => {
  const { manager, generated = [], steady = [], isChange = true } = given;
  const live = secretOf(['user', 'key'], { [manager]: ['user', 'key'] });
  const keys = droppedKeys({ live, wanted: secretOf(['user']) }, { generated, steady }, { isChange });
  expect(keys).toEqual(isParked ? ['key'] : []);
});

test('The parked Secret of the longest name has a valid name', () => {
  const { name } = parkedPlaceOf({ name: `${'a'.repeat(238)}-${'b'.repeat(14)}` });
  expect(name).toMatch(/^a{238}\.convoy-parked$/);
});
