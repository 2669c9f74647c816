import { describe, expect, test } from 'vitest';
import { type Taint, taintOf } from '../../../../client/compare/mask.ts';

/** Converts a taint to plain JSON. */
function plain(taint: Taint | undefined): unknown {
  if (taint === undefined || taint === 'all') return taint;
  return Object.fromEntries([...taint].map(([part, below]) => [part, plain(below)]));
}

describe('taintOf', () => {
  test.each([
    ['nothing if both renders are equal', { a: 1, b: ['x'] }, { a: 1, b: ['x'] }, undefined],
    ['a field with another value', { a: 1, b: 'pw' }, { a: 1, b: 'xx' }, { b: 'all' }],
    ['a number that is replaced by text', { port: 8080 }, { port: 'xxxx' }, { port: 'all' }],
    ['a whole map if a field name differs', { m: { pw: 1, b: 2 } }, { m: { xx: 1, b: 2 } }, { m: 'all' }],
    ['a whole list if its length differs', { l: ['a', 'b'] }, { l: ['xxx'] }, { l: 'all' }],
    [
      'a list item by its name',
      {
        env: [
          { name: 'A', value: 'pw' },
          { name: 'B', value: 'b' },
        ],
      },
      {
        env: [
          { name: 'A', value: 'xx' },
          { name: 'B', value: 'b' },
        ],
      },
      { env: { '=A': { value: 'all' } } },
    ],
    [
      'all list items if they have no names',
      { l: [{ v: 'pw' }, { v: 'b' }] },
      { l: [{ v: 'xx' }, { v: 'b' }] },
      { l: { '*': { v: 'all' } } },
    ],
    [
      'the name of a list item',
      { l: [{ name: 'pw', v: 1 }] },
      { l: [{ name: 'xx', v: 1 }] },
      { l: { '*': { name: 'all' } } },
    ],
    ['a map that is replaced by text', { m: { a: 1 } }, { m: 'xxxx' }, { m: 'all' }],
  ])('marks %s', (_, value, blind, taint) => {
    expect(plain(taintOf(value, blind))).toEqual(taint);
  });
});
