import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { labelValue } from '../../../api/ownership.ts';

it.each([
  ['shop', 'shop'],
  ['a'.repeat(63), 'a'.repeat(63)],
  // printf 'a%.0s' $(seq 64) | sha256sum
  ['a'.repeat(64), `${'a'.repeat(54)}-ffe054fe`],
])('The label value of %s is %s', (name, value) => {
  expect(labelValue(name)).toBe(value);
});

it('A label value always has a valid length and is unique for each name', async () => {
  const name = fc.stringMatching(/^[a-z0-9]{1,253}$/);
  await fc.assert(
    fc.property(name, name, (one, other) => {
      expect(labelValue(one).length).toBeLessThanOrEqual(63);
      expect(labelValue(one) === labelValue(other)).toBe(one === other);
    }),
  );
});
