import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { Problems, RenderError } from '../../../../engine/objects/errors.ts';
import { substitute } from '../../../../engine/render/variables.ts';
import { render } from './renderFiles.ts';

const VALUES = new Map([
  ['name', 'web'],
  ['empty', ''],
  ['money', '$5 ${name} $$ $&'],
  ['_n0', '3'],
  ['file', 'a/b/c.tar.gz'],
  ['loud', 'WEB'],
]);

function replaced(text: string, isFlux = false): string {
  const problems = new Problems();
  const substitution = { variables: VALUES, room: { characters: 100 }, isFlux };
  const { text: result } = substitute({ path: 'a.yaml', text }, substitution, problems);
  problems.throwIfAny();
  return result;
}

function problemsOf(text: string): string[] {
  try {
    replaced(text);
    return [];
  } catch (error) {
    if (!(error instanceof RenderError)) throw error;
    return error.problems.map(({ where, what }) => `${where}: ${what}`);
  }
}

test.each([
  ['a ${name} b', 'a web b'],
  ['${name}${_n0}', 'web3'],
  ['${empty}', ''],
  ['${empty:=x}', ''],
  ['${other:=x}', 'x'],
  ['${other:=}', ''],
  ['${other:=a:=b $c}', 'a:=b $c'],
  ['${name:=x}', 'web'],
  ['$${name}', '${name}'],
  ['$$${name}', '$web'],
  ['$$$$', '$$'],
  ['$name $1 $', '$name $1 $'],
  ['${money}', '$5 ${name} $$ $&'],
])('The text %j is replaced by %j', (text, expected) => {
  expect(replaced(text)).toBe(expected);
});

test.each([
  ['${other:-x} ${empty:-x} ${name:-x} ${other=x} ${other:-${name}}', 'x x web x web'],
  ['${#name} ${name^} ${name^^} ${loud,} ${loud,,}', '3 Web WEB wEB web'],
  ['${file:2} ${file:2:3} ${file: -2}', 'b/c.tar.gz b/c gz'],
  ['${file#*/} ${file##*/} ${file#a/} ${file#x}', 'b/c.tar.gz c.tar.gz b/c.tar.gz a/b/c.tar.gz'],
  ['${file#[a-c]/} ${file%.[!x]z} ${name#[0-9]}', 'b/c.tar.gz a/b/c.tar web'],
  ['${file%.*} ${file%%.*} ${file%.gz} ${name%longer}', 'a/b/c.tar a/b/c a/b/c.tar web'],
  ['${file/./-} ${file//./-} ${file//\\//-}', 'a/b/c-tar.gz a/b/c-tar-gz a-b-c.tar.gz'],
  ['${name/#w/W} ${name/%b/B} ${name/#b/B} ${name/e/}', 'Web weB web wb'],
])('The operators in %j give what a shell gives', (text, expected) => {
  expect(replaced(text)).toBe(expected);
  expect(replaced(text, true)).toBe(expected);
});

test('With the rules of Flux, a name without a value is empty, and an empty value gets the default', () => {
  expect(replaced('<${other}> <${other^^}> <${empty:=x}>', true)).toBe('<> <> <x>');
});

test.each([
  ['# ${other}\na: ${name} # ${other} $$\n', '# ${other}\na: web # ${other} $$\n'],
  ['a: "x # ${name}"\nb: x#${name}\n', 'a: "x # web"\nb: x#web\n'],
  ['a: |\n  # ${name}\n  x\n# ${other}\nb: ${name}\n', 'a: |\n  # web\n  x\n# ${other}\nb: web\n'],
  ['a: [${name}, ${#name}] # ${other}\n', 'a: [web, 3] # ${other}\n'],
  ['a: {b: ${file#*/}, c: ${name}}\n', 'a: {b: b/c.tar.gz, c: web}\n'],
])('Only comments keep their references in %j', (text, expected) => {
  expect(replaced(text)).toBe(expected);
});

test.each(['annotations', 'labels'])('An object can turn variables off in its %s', (field) => {
  const marked = (value: string): string =>
    `metadata:\n  ${field}: {kustomize.toolkit.fluxcd.io/substitute: ${value}}\n`;
  const off = `${marked('disabled')}a: \${other} $$\n---\n`;
  expect(replaced(`${off}${marked('enabled')}a: \${name}`)).toBe(`${off}${marked('enabled')}a: web`);
});

describe('Replacing variables fails with the line number', () => {
  test.each([
    ['if a variable has no value', 'a\n${other}', ['a.yaml:2: the variable other has no value']],
    [
      'for each of several variables without a value',
      '${a}\n${b}',
      ['a.yaml:1: the variable a has no value', 'a.yaml:2: the variable b has no value'],
    ],
    ['if an argument is not valid', '${name:?b}', ['a.yaml:1: "${name:?b}" is not a valid variable']],
    ['if a default has no value', '${a:-${b}}', ['a.yaml:1: the variable b has no value']],
    ['in a later document', 'a: 1\n---\nb: ${b^^}', ['a.yaml:3: the variable b has no value']],
    ['if a name is invalid', '${1}', ['a.yaml:1: "${1}" is not a valid variable']],
    ['if a brace is not closed', 'x\n${name\n}', ['a.yaml:2: "${name" is not a valid variable']],
    ['if a name is empty', '${}', ['a.yaml:1: "${}" is not a valid variable']],
  ])('%s', (_, text, expected) => {
    expect(problemsOf(text)).toEqual(expected);
  });
});

test('Any text is unchanged after replacement if its dollar signs are doubled', async () => {
  await fc.assert(
    fc.property(fc.string({ unit: fc.constantFrom('$', '{', '}', 'a', ':', '=', '\n') }), (text) => {
      expect(replaced(text.replaceAll('$', '$$$$'))).toBe(text);
    }),
  );
});

test('References are only replaced if the Release defines variables', () => {
  const content = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: web}\ndata: {text: "${name} $$"}\n';
  const options = { targetNamespace: 'shop', scopeOf: () => 'Namespaced' as const };
  const textOf = (variables?: Map<string, string>): unknown =>
    render([{ path: 'a.yaml', content }], {}, { ...options, variables }).objects[0]?.['data'];
  expect(textOf()).toEqual({ text: '${name} $$' });
  expect(textOf(VALUES)).toEqual({ text: 'web $' });
});

// The results are those of fluxcd/pkg/envsubst 1.10.0.
test.each([
  ['${name:?need}', 'web'],
  ['${name:+x}', 'web'],
  ['${other:?need}', 'need'],
  ['${other:+x}', 'x'],
  ['${1}', ''],
  ['${1:-x}', 'x'],
])('Only for Flux, %s is valid, and gives %j', (text, result) => {
  expect(replaced(text, true)).toBe(result);
  expect(problemsOf(text)).toHaveLength(1);
});

describe('A value with a sign of YAML', () => {
  function inserted(text: string, value: string) {
    const warnings: string[] = [];
    const substitution = { variables: new Map([['v', value]]), room: { characters: 100 }, warnings };
    return { ...substitute({ path: 'a.yaml', text }, substitution, new Problems()), warnings };
  }

  test.each(['!Bang55', '&Word', '#ff0000', '#a "b"'])('%s does not vanish', (value) => {
    const { text } = inserted('a: ${v} # note\nb:\n- ${v}\nc: "${v:0:2}"', value);
    expect(parse(text)).toEqual({ a: value, b: [value], c: value.slice(0, 2) });
  });

  test.each([
    ['a: |\n  b: ${v}\n', '!Bang55'],
    ['a: ${v}', '!!null'],
    ['a: "${v}"', 'x #y'],
  ])('in %j, %s is inserted as it is', (text, value) => {
    expect(inserted(text, value)).toMatchObject({ text: text.replace('${v}', value), warnings: [] });
  });

  test('does not vanish with the line break of echo', () => {
    expect(inserted('a: ${v}', '!Bang\n').text).toBe('a: "!Bang"');
  });

  test.each([
    ['a: ${v}', 'hunter #2'],
    ['a: ${v}', '!hunter two'],
    ['a:\n  ${v}', '!hunter'],
    ['a: ${v}x', '#hunter'],
    ['a: !!str ${v}', '#hunter'],
  ])('in %j, %s causes a warning that does not show it', (text, value) => {
    expect(inserted(text, value)).toMatchObject({
      text: text.replace('${v}', value),
      warnings: [expect.stringMatching(/^(?!.*hunter).*put quotes around/)],
    });
  });
});
