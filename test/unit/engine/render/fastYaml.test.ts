import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { RENDER_LIMITS } from '../../../../engine/objects/limits.ts';
import { parseFastYaml } from '../../../../engine/yaml/fastYaml.ts';
import { parseLibraryYaml } from '../../../../engine/yaml/libraryYaml.ts';

const ORDINARY = [
  '# Source: a.yaml\na: 1\nb:\n  - x\n  - k: 0644\n    z: [yes, "q", {k: v}]\nc:\nd: 12345678901234567890\n',
  'a: |\n  one\n\n   two\nb: >-\n  x\n  y\n\n  z\nc: p\n  q # r\n',
  'a:\n- "x\n  y\\n"\n- \'p\n\n  q\'\n- - 1\n  - 2\n- |+\n  t\n\n"b": {}\n',
  '{a: [b,\n  c], "d": e}\n',
];

test.each(ORDINARY)('It reads %j like the other parser', (text) => {
  expect(parseFastYaml(text, RENDER_LIMITS)).toEqual(parseLibraryYaml(text));
});

test.each([
  ['an alias', 'a: &x 1\nb: *x\n'],
  ['a tag', 'a: !!str 1\n'],
  ['a merge', '<<: {a: 1}\n'],
  ['a repeated key', 'a: 1\na: 2\n'],
  ['a key that is no string', 'on: 1\n'],
  ['the key of the prototype', '__proto__: {a: 1}\n'],
  ['a number that JSON lacks', 'a: .inf\n'],
  ['a second document', 'a: 1\n...\nb: 2\n'],
  ['a key after a closing quote', 'a:\n- "x" b: 1\n'],
  ['an item after a closing bracket', 'a:\n- [x] - |\n  y\n'],
  ['a colon that Kubernetes counts as text', 'a: [b:]\n'],
  ['a colon before a bracket', '{a :[b]}\n'],
  ['text with a stated indentation', 'a: |2\n   \n'],
  ['deep nesting', `a: ${'['.repeat(RENDER_LIMITS.depth)}${']'.repeat(RENDER_LIMITS.depth)}\n`],
  ['nesting without an end', `a: ${'['.repeat(100_000)}\n`],
  ['a document that is too large', `a: ${'x'.repeat(RENDER_LIMITS.document)}\n`],
])('It leaves %s to the other parser', (_, text) => {
  expect(parseFastYaml(text, RENDER_LIMITS)).toBeUndefined();
});

const PIECES = [
  ...'a b: 1 no ~ - : ? , [ ] { } " \' "x" # | |- |+ > >- |2 \\ \\n \\x41 \\ud83d & * ! % << ... é'.split(
    ' ',
  ),
  ...['', ' ', '- ', ': ', ' #', '\t', '\u00a0', '\n', '\n ', '\n  ', '\n    ', '\n- ', '\n\n'],
];

test('Whatever it reads of edited documents, the other parser reads in the same way', async () => {
  const edit = fc.tuple(fc.nat({ max: 9_999 }), fc.nat({ max: 2 }), fc.constantFrom(...PIECES));
  let read = 0;
  await fc.assert(
    fc.property(fc.constantFrom(...ORDINARY), fc.array(edit, { maxLength: 3 }), (ordinary, edits) => {
      let text = ordinary;
      for (const [place, removed, piece] of edits) {
        const at = place % text.length;
        text = `${text.slice(0, at)}${piece}${text.slice(at + removed, -1)}\n`;
      }
      const fast = parseFastYaml(text, RENDER_LIMITS);
      if (fast === undefined) return;
      read++;
      expect(fast).toEqual(parseLibraryYaml(text));
    }),
    { numRuns: 5_000, seed: 1 },
  );
  expect(read).toBeGreaterThan(1_000);
});
