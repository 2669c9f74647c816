import { describe, expect, test } from 'vitest';
import { RENDER_LIMITS } from '../../../../engine/objects/limits.ts';
import { parseYaml } from '../../../../engine/yaml/yaml.ts';
import { messageOf } from './support.ts';

const json = (text: string) => parseYaml(text, 'f.yaml').map(({ value }) => JSON.stringify(value));
const errorOf = (text: string) => messageOf(() => parseYaml(text, 'f.yaml'));

describe('Parsing a YAML file', () => {
  test('returns each document with its line number', () => {
    const text = '# head\na: 1\n---\n\n# note\nb: 2\n--- # third\nc: {d: 3}\n';
    expect(parseYaml(text, 'f')).toEqual([
      { value: { a: 1 }, line: 2 },
      { value: { b: 2 }, line: 6 },
      { value: { c: { d: 3 } }, line: 8 },
    ]);
  });

  test.each(['', '\n', '---\n---\n', '# only a comment', 'null\n', '---\n# a\n---\n~'])(
    'returns nothing for %j',
    (text) => {
      expect(json(text)).toEqual([]);
    },
  );

  test('ignores a byte order mark and Windows line endings', () => {
    expect(json('\ufeffa: |\r\n  x\r\n  y\r\n---\r\nb: 1\r\n')).toEqual(['{"a":"x\\ny\\n"}', '{"b":1}']);
  });

  test('preserves trailing line breaks before a separator', () => {
    expect(json('a: |+\n  x\n\n---\na: |+\n  x\n\n')).toEqual(['{"a":"x\\n\\n"}', '{"a":"x\\n\\n"}']);
  });

  test('fails if text follows a separator', () => {
    expect(errorOf('a: 1\n--- b: 2\n')).toBe(
      'f.yaml:2: "b: 2" follows --- on the same line: start the document on the next line',
    );
  });

  test('accepts a sequence of JSON values', () => {
    expect(parseYaml('{"a": 1}\n{"a": 2}', 'f')).toEqual([
      { value: { a: 1 }, line: 1 },
      { value: { a: 2 }, line: 2 },
    ]);
  });

  test('reports the errors of all documents', () => {
    expect(errorOf('a: 1\na: 2\n---\nok: 1\n---\nb: .nan\n').split('\n')).toHaveLength(2);
  });
});

const VALUES: readonly (readonly [what: string, yaml: string, json: string])[] = [
  ['a literal block keeps its line breaks', 'a: |\n  x\n   y\n\n  z\n', '{"a":"x\\n y\\n\\nz\\n"}'],
  ['the strip indicator removes the last line break', 'a: |-\n  x\n\n', '{"a":"x"}'],
  ['the keep indicator preserves all trailing line breaks', 'a: |+\n  x\n\n', '{"a":"x\\n\\n"}'],
  ['a folded block', 'a: >-\n  x\n  y\n\n  z\n', '{"a":"x y\\nz"}'],
  ['a block with an indentation indicator', 'a: |1\n   x\n', '{"a":"  x\\n"}'],
  ['tabs in a block are preserved', 'a: |\n  all:\n  \tmake\n', '{"a":"all:\\n\\tmake\\n"}'],
  [
    'a plain scalar can span several lines',
    'a: one\n  two\n\n  three\nb: 1\n',
    '{"a":"one two\\nthree","b":1}',
  ],
  ['a comment can follow a scalar', 'a: b # c\nd: "e" # f\n', '{"a":"b","d":"e"}'],
  ['a hash without a space does not start a comment', 'a: b#c\n', '{"a":"b#c"}'],
  ['a colon without a space does not end a key', 'a: b:c\n', '{"a":"b:c"}'],
  ['quoted numbers are strings', `a: "1"\nb: '0x1'\n`, '{"a":"1","b":"0x1"}'],
  ['doubled single quotes', `a: 'it''s'\n`, `{"a":"it's"}`],
  ['escapes', String.raw`a: "\t\u00e9\x41\e"`, '{"a":"\\té\\u001b"}'.replace('\\té', '\\téA')],
  ['a list at the indentation of its key', 'a:\n- b\n- c: d\n  e: f\n', '{"a":["b",{"c":"d","e":"f"}]}'],
  ['nested lists', 'a:\n- - b\n  - c\n- - d\n', '{"a":[["b","c"],["d"]]}'],
  ['flow collections', 'a: [b, "c", {d: 1}]\ne: {}\nf: []\n', '{"a":["b","c",{"d":1}],"e":{},"f":[]}'],
  ['a key without a value', 'a:\nb: 1\n', '{"a":null,"b":1}'],
  ['quoted keys', `"a b": 1\n'c': 2\n"yes": 3\n`, '{"a b":1,"c":2,"yes":3}'],
  ['an alias is a copy', 'a: &x {b: 1}\nc: *x\n', '{"a":{"b":1},"c":{"b":1}}'],
  ['merge keys', 'a: &x {b: 1, c: 2}\nd:\n  <<: *x\n  c: 3\n', '{"a":{"b":1,"c":2},"d":{"b":1,"c":3}}'],
  [
    'a merge of several maps',
    'a: &x {b: 1}\nc: &y {b: 2}\nd:\n  <<: [*x, *y]\n',
    '{"a":{"b":1},"c":{"b":2},"d":{"b":1}}',
  ],
  [
    'supported tags',
    'a: !!str 1\nb: !!int "2"\nc: !!float 3\nd: !!bool "yes"\n',
    '{"a":"1","b":2,"c":3,"d":true}',
  ],
  ['a flow map that is not valid JSON', '{a: b, c: [d]}', '{"a":"b","c":["d"]}'],
  [
    'numbers in JSON are exact',
    '{"a": 9007199254740993, "b": 0.10000000000000000001}',
    '{"a":9007199254740993,"b":0.10000000000000000001}',
  ],
];

test.each(VALUES)('YAML is parsed correctly: %s', (_, yaml, expected) => {
  expect(json(yaml)).toEqual([expected]);
});

test('Values that aliases refer to are copied, so that they can be modified independently', () => {
  const [document] = parseYaml('a: &x {b: 1}\nc: *x\n', 'f');
  const value = document?.value as Record<'a' | 'c', object>;
  expect(value.a).not.toBe(value.c);
});

const REFUSED: readonly (readonly [what: string, yaml: string, message: RegExp])[] = [
  [
    'a duplicate key',
    'a:\n  b: 1\n  c: 2\n  b: 3\n',
    /^f\.yaml:4: the key "b" is used twice in one map: remove/,
  ],
  ['a duplicate key in JSON', '{"a": {"b": 1,\n "b": 2}}', /^f\.yaml:2: the key "b" is used twice/],
  ['a duplicate key in a flow map', 'a: {b: 1, b: 2}', /^f\.yaml:1: the key "b" is used twice/],
  ['a boolean as a key', 'on: push\n', /^f\.yaml:1: the key on is a boolean, not a string/],
  ['null as a key', '~: x\n', /^f\.yaml:1: the key ~ is null, not a string/],
  ['a map as a key', '? {a: 1}\n: b\n', /^f\.yaml:1: a key is not a string/],
  [
    'a key that would change the prototype of an object',
    '__proto__: {}\n',
    /^f\.yaml:1: the key __proto__ is not allowed/,
  ],
  [
    'a key that would change the prototype of an object in JSON',
    '{"__proto__": 1}',
    /^f\.yaml:1: the key __proto__ is not allowed/,
  ],
  ['a tab as indentation', 'a:\n\tb: 1\n', /^f\.yaml:2: .*tab.*: indent with spaces$/i],
  ['a NUL byte', 'a: 1\nb: "\0"\n', /^f\.yaml:2: a NUL byte is not allowed/],
  ['a control character', 'a: "\u0007"\n', /^f\.yaml:1: the control character U\+0007/],
  ['an unclosed quote', 'a: "b\nc: d\n', /^f\.yaml:\d+: Missing closing/],
  ['a wrongly indented line', 'a:\n    b: 1\n  c: 2\n', /^f\.yaml:3: .*align it/],
  [
    'a duplicate key after lines in quotes',
    'a: "b\\\n\n\nc"\nd: 1\nd: 2\n',
    /^f\.yaml:6: the key "d" is used twice/,
  ],
  ['an unclosed bracket', 'a: [b\nc: d\ne: f\n', /^f\.yaml:1: .*close the quote, \{ or \[/],
  ['text after quotes', 'a: "b"c\nd: e\n', /^f\.yaml:1: Unexpected scalar at node end/],
  ['an unclosed brace', '{"a": 1', /^f\.yaml:\d+: .*write valid YAML/],
  ['infinity', 'a: 1\nb: .inf\n', /^f\.yaml:2: JSON does not support the value \.inf/],
  ['a tag without a value', 'a: !vault\n', /^f\.yaml:1: this tag has no value/],
  ['a binary value that is not base64', 'a: !!binary aGk\n', /^f\.yaml:1: this value is not valid base64/],
  ['a value that does not match its tag', 'a: !!int x\n', /^f\.yaml:1: this value is not a valid int/],
  ['an alias without an anchor', 'a: *x\n', /^f\.yaml:1: this alias refers to an anchor that is not defined/],
  ['an anchor that refers to itself', 'a: &x\n  b: *x\n', /^f\.yaml:2: the anchor &x contains itself/],
  ['a merge of a value that is not a map', 'a: &x 1\nb:\n  <<: *x\n', /^f\.yaml:3: << can only merge maps/],
];

test.each(REFUSED)('Parsing YAML fails with the line number for %s', (_, yaml, message) => {
  expect(errorOf(yaml)).toMatch(message);
});

test.each([
  '*hunter2',
  '!hunter2',
  '|hunter2',
  '>hunter2',
  '!!int hunter2',
  '"\\qhunter2"',
  '@hunter2',
  '{hunter2: [}',
])('The error for %s does not quote the value, which may be a password', (text) => {
  expect(errorOf(`password: ${text}\n`)).not.toContain('hunter2');
});

describe('Parsing malicious YAML stops early', () => {
  const levels = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h', 'i'];
  const bomb = levels
    .map(
      (name, i) =>
        `${name}: &${name} [${Array(10)
          .fill(i === 0 ? 'x' : `*${levels[i - 1] ?? ''}`)
          .join(', ')}]`,
    )
    .join('\n');

  test('if nested aliases grow exponentially', () => {
    expect(errorOf(bomb)).toMatch(/^f\.yaml:\d+: aliases expand this document too much/);
  });

  test('if aliases repeat a long text', () => {
    const text = `a: &a "${'x'.repeat(100_000)}"\nb: [${Array(100).fill('*a').join(',')}]\n`;
    expect(errorOf(text)).toMatch(/^f\.yaml:2: aliases expand this document too much/);
  });

  test.each([
    ['flow lists', 'a: ' + '['.repeat(50_000)],
    ['JSON maps', '{"a":'.repeat(50_000)],
    ['block lists', '- '.repeat(50_000)],
    ['block maps', Array.from({ length: 300 }, (_, depth) => `${' '.repeat(depth)}a:`).join('\n')],
    [
      'lists on separate lines',
      Array.from({ length: 300 }, (_, depth) => `${' '.repeat(depth)}-`).join('\n'),
    ],
  ])('if %s are nested too deeply', (_, text) => {
    expect(errorOf(text)).toMatch(/nested deeper than 200 levels: reduce the nesting$/);
  });

  test('if the file is too large', () => {
    const limits = { ...RENDER_LIMITS, text: 10 };
    expect(messageOf(() => parseYaml('a: 12345678', 'f', limits))).toMatch(/^f: the file has 11 characters/);
  });

  test('if a document is too large', () => {
    const limits = { ...RENDER_LIMITS, document: 10 };
    expect(messageOf(() => parseYaml('a: {b: 12345}', 'f', limits))).toMatch(
      /^f:1: a document has 14 characters: split it/,
    );
  });
});
