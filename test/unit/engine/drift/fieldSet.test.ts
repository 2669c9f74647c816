import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type FieldSet, minus, union, within, without } from '../../../../engine/drift/fieldSet.ts';

/** Returns the members of a set as paths. */
function members(set: FieldSet, path = ''): string[] {
  const below = Object.entries(set);
  if (below.length === 0) return [path];
  return below
    .flatMap(([element, part]) => (element === '.' ? [path] : members(part, `${path}/${element}`)))
    .sort();
}

const { set: SETS } = fc.letrec<{ set: FieldSet; below: FieldSet }>((tie) => ({
  below: fc.oneof({ maxDepth: 4 }, fc.constant({}), tie('set')),
  set: fc.dictionary(fc.constantFrom('f:a', 'f:b', 'k:{"name":"c"}', 'v:"d"'), tie('below'), { minKeys: 1 }),
}));

test('A union contains exactly the members of both sets', async () => {
  await fc.assert(
    fc.property(SETS, SETS, (a, b) => {
      const all = new Set([...members(a), ...members(b)]);
      expect(members(union(a, b))).toEqual([...all].sort());
    }),
  );
});

test.each<[string, FieldSet, FieldSet, FieldSet | undefined]>([
  ['the same field', { 'f:a': {}, 'f:b': {} }, { 'f:a': {} }, { 'f:b': {} }],
  [
    'an empty map, but no key in it',
    { 'f:a': { '.': {}, 'f:b': {} } },
    { 'f:a': {} },
    { 'f:a': { 'f:b': {} } },
  ],
  [
    'a field that the other set lists with its children',
    { 'f:a': {} },
    { 'f:a': { '.': {}, 'f:b': {} } },
    undefined,
  ],
  [
    'no field of which the other set has only children',
    { 'f:a': {} },
    { 'f:a': { 'f:b': {} } },
    { 'f:a': {} },
  ],
])('A difference removes %s', (_, set, other, rest) => {
  expect(minus(set, other)).toEqual(rest);
});

test('A difference contains exactly the members that the other set lacks', async () => {
  await fc.assert(
    fc.property(SETS, SETS, SETS, (a, b, other) => {
      const set = union(a, b);
      const rest = minus(set, other);
      expect(rest === undefined ? [] : members(rest)).toEqual(
        members(set).filter((member) => !members(other).includes(member)),
      );
    }),
  );
});

test('The union of a set with itself is the same set', async () => {
  await fc.assert(
    fc.property(SETS, (set) => {
      expect(union(set, set)).toEqual(set);
    }),
  );
});

test.each<[string, FieldSet, unknown, FieldSet | undefined]>([
  ['an existing field', { 'f:a': {}, 'f:b': {} }, { a: 1 }, { 'f:a': {} }],
  ['a field that is null', { 'f:a': {} }, { a: null }, { 'f:a': {} }],
  ['no field that every JavaScript object inherits', { 'f:toString': {} }, {}, undefined],
  [
    'a list item by its value',
    { 'f:a': { 'v:"x"': {}, 'v:"y"': {} } },
    { a: ['x'] },
    { 'f:a': { 'v:"x"': {} } },
  ],
  [
    'a list item by its keys, even if a default is omitted',
    { 'k:{"port":80,"protocol":"TCP"}': { '.': {}, 'f:port': {}, 'f:protocol': {} } },
    [{ port: 80 }],
    { 'k:{"port":80,"protocol":"TCP"}': { '.': {}, 'f:port': {} } },
  ],
  ['no field of a string', { 'f:a': { 'f:b': {} } }, { a: 'text' }, undefined],
])('within() returns %s', (_, set, value, expected) => {
  expect(within(set, value)).toEqual(expected);
});

test.each<[string, unknown, FieldSet, FieldSet, unknown]>([
  ['a field', { a: 1, b: 2 }, { 'f:b': {} }, {}, { a: 1 }],
  ['no field that is kept', { a: 1, b: 2 }, { 'f:b': {} }, { 'f:b': {} }, { a: 1, b: 2 }],
  [
    'a nested field',
    { m: { a: 1, b: 2 } },
    { 'f:m': { '.': {}, 'f:b': {} } },
    { 'f:m': { 'f:a': {} } },
    { m: { a: 1 } },
  ],
  ['a whole map', { m: { a: 1 }, b: 2 }, { 'f:m': { 'f:a': {} } }, {}, { b: 2 }],
  [
    'a list item by its keys',
    { l: [{ name: 'a' }, { name: 'b' }] },
    { 'f:l': { 'k:{"name":"b"}': {} } },
    { 'f:l': { 'k:{"name":"a"}': {} } },
    { l: [{ name: 'a' }] },
  ],
  [
    'a field of a list item',
    { l: [{ name: 'a', v: 1 }] },
    { 'f:l': { 'k:{"name":"a"}': { 'f:v': {} } } },
    { 'f:l': { 'k:{"name":"a"}': { 'f:name': {} } } },
    { l: [{ name: 'a' }] },
  ],
  [
    'a list item by its value',
    { l: ['a', 'b'] },
    { 'f:l': { 'v:"b"': {} } },
    { 'f:l': { 'v:"a"': {} } },
    { l: ['a'] },
  ],
  ['nothing if the field does not exist', { a: 1 }, { 'f:x': { 'f:y': {} } }, {}, { a: 1 }],
])('without() removes %s', (_, value, set, kept, left) => {
  expect(without(value, set, kept)).toEqual(left);
});
