import { expect, test } from 'vitest';
import { expand } from '../../../../engine/sets/expand.ts';
import { COSTLY, TOO_LARGE } from '../../../support/largeSets.ts';

test.each(Object.entries(TOO_LARGE))('A set with %s is refused', (_, setOf) => {
  expect(() => expand(setOf()).toArray()).toThrow(/more than \d+ MiB: split the set/);
});

test('A set with too much work for each element is refused', () => {
  expect(() => expand(COSTLY['yaml() in where']?.() as never).toArray()).toThrow(
    'million steps: split the set',
  );
});
