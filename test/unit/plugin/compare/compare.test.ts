import { describe, expect, test } from 'vitest';
import type { KubeObject } from '../../../../api/object.ts';
import { fieldChanges } from '../../../../client/compare/compare.ts';
import { comparable, cutTo } from '../../../../engine/drift/comparable.ts';
import { unifiedDiff } from '../../../../client/lines/diffLines.ts';

test('comparable removes the status and metadata of the API server', () => {
  const object: KubeObject = {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: {
      ...{
        name: 'a',
        namespace: 'shop',
        uid: 'u',
        resourceVersion: '7',
        generation: 2,
        creationTimestamp: 'then',
      },
      annotations: { 'kubectl.kubernetes.io/last-applied-configuration': '{}' },
      managedFields: [{ manager: 'convoy' }],
    },
    data: {},
    status: { phase: 'x' },
  };
  expect(comparable(object)).toEqual({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'a', namespace: 'shop' },
    data: {},
  });
});

test.each([
  [{ a: 1 }, { a: 2, b: 3 }, { a: 2 }],
  [{ a: { b: 1 } }, { a: { b: 1, c: 2 } }, { a: { b: 1 } }],
  [{ l: [{ a: 1 }] }, { l: [{ a: 2, b: 3 }, { a: 4 }] }, { l: [{ a: 2 }, { a: 4 }] }],
  [{ a: 1 }, {}, {}],
])('for the desired object %j, cutTo reduces the live object %j to %j', (wanted, live, cut) => {
  expect(cutTo(wanted, live)).toEqual(cut);
});

describe('fieldChanges', () => {
  test.each([
    ['no change', { a: [1, { b: null }] }, { a: [1, { b: null }] }, []],
    ['a changed field', { a: { b: 1 } }, { a: { b: 2 } }, [{ path: '/a/b', before: 1, after: 2 }]],
    [
      'an added and a removed field',
      { a: 1 },
      { b: 1 },
      [
        { path: '/a', before: 1 },
        { path: '/b', after: 1 },
      ],
    ],
    ['a removed list item', { a: [1, 2] }, { a: [1] }, [{ path: '/a/1', before: 2 }]],
    ['a field name with slashes', { 'a/b~': 1 }, { 'a/b~': 2 }, [{ path: '/a~1b~0', before: 1, after: 2 }]],
    ['a whole new object', undefined, { a: 1 }, [{ path: '', after: { a: 1 } }]],
  ])('reports %s', (_, before, after, changes) => {
    expect(fieldChanges(before, after)).toEqual(changes);
  });
});

describe('a unified diff', () => {
  const text = (before: unknown, after: unknown): string[] =>
    unifiedDiff({ before, after }).map(({ sign, text: line }) => (sign === '@' ? line : sign + line));

  test('sorts fields and compares multi-line text line by line', () => {
    expect(text({ b: 'one\ntwo\n', a: 1 }, { a: 1, b: 'one\nthree\n' })).toEqual([
      '@@ -1,4 +1,4 @@',
      ' a: 1',
      ' b: |',
      '   one',
      '-  two',
      '+  three',
    ]);
  });

  test.each([
    ['is empty if both objects are equal', { a: 1 }, { a: 1 }, []],
    ['shows a new object', undefined, { a: 1 }, ['@@ -0,0 +1,1 @@', '+a: 1']],
    ['shows a change of the type of a value', { a: 1 }, { a: '1' }, ['@@ -1,1 +1,1 @@', '-a: 1', '+a: "1"']],
  ])('%s', (_, before, after, lines) => {
    expect(text(before, after)).toEqual(lines);
  });

  test('is fast for two large texts that have nothing in common', () => {
    const lines = (mark: string): string =>
      Array.from({ length: 20_000 }, (_, index) => `${mark}${index}\n`).join('');
    expect(unifiedDiff({ before: { a: lines('x') }, after: { a: lines('y') } })).toHaveLength(40_002);
  });
});
