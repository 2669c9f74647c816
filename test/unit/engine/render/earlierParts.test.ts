import { hash } from 'node:crypto';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { partsIn } from '../../../../engine/chart/earlierParts.ts';
import { joined, randomParts } from '../../../../engine/chart/randomText.ts';
import { repeats } from '../../../support/size.ts';

const bytes = (seed: string) => hash('sha512', seed, 'buffer');

/** What the functions of helm make, by the placeholder that stands for each in a template. */
const RANDOM: Record<string, (seed: string) => string> = {
  '<word>': (seed) => bytes(seed).toString('base64').replaceAll(/\W/g, '').slice(0, 20),
  '<digits>': (seed) => bytes(seed).join('').slice(0, 12),
  '<uuid>': (seed) =>
    bytes(seed)
      .toString('hex', 0, 16)
      .replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-'),
  '<base64>': (seed) => bytes(seed).toString('base64', 0, 32),
  '<key>': (seed) => `-----BEGIN EC KEY-----\n${bytes(seed).toString('base64')}\n-----END EC KEY-----`,
};

function render(template: string, seed: string) {
  return template.replaceAll(/<\w+>/g, (kind, at: number) => RANDOM[kind]?.(`${seed} ${at}`) ?? kind);
}

/** @returns the text after an upgrade; undefined if the upgrade stops */
function upgrade(live: string, template: string, seed = '') {
  const text = randomParts(render(template, `own ${seed}`), render(template, `twin ${seed}`));
  const parts = text && partsIn(live, text);
  return text === undefined || parts?.includes(undefined) ? undefined : joined(text, parts);
}

/** Files whose lines have fixed text and random parts in any order, also at the very beginning and the very end. */
function files(...kinds: string[]) {
  const name = fc.constantFrom('PASSWORD', 'password', 'key', 'db.token', 'a', 'alice', 'host', '1');
  const value = fc.oneof(fc.constantFrom(...kinds), fc.constantFrom('db', '5432', 'true'));
  const field = fc.oneof(
    value,
    fc.tuple(name, fc.constantFrom('=', ': ', ' = ', ':', ' '), value).map((parts) => parts.join('')),
    fc.tuple(name, value).map(([key, one]) => `"${key}":"${one}"`),
    fc.tuple(name, value).map(([user, one]) => `pg://${user}:${one}@db/shop`),
  );
  const fields = fc.tuple(fc.array(field, { maxLength: 3 }), fc.constantFrom(', ', ',', ';', ' '));
  const line = fc
    .tuple(fc.constantFrom('', '', '  ', '- ', '# '), fields)
    .map(([start, [all, gap]]) => start + all.join(gap));
  return fc
    .tuple(fc.array(line, { minLength: 1, maxLength: 6 }), fc.constantFrom('\n', '\r\n'), fc.boolean())
    .map(([lines, end, isEnded]) => lines.join(end) + (isEnded ? end : ''));
}

const numRuns = repeats({ short: 1_000, long: 50_000 });

test('An unchanged upgrade keeps each random part of a file, wherever it is', async () => {
  await fc.assert(
    fc.property(files('<word>', '<digits>', '<uuid>', '<key>'), fc.uuid(), (template, seed) => {
      const live = render(template, seed);
      expect(upgrade(live, template, seed)).toBe(live);
    }),
    { numRuns },
  );
});

// Two renders may have the same sign in the same place by chance, which then looks like fixed text.
test('An unchanged upgrade keeps values that have signs of their own. It rarely stops, and never replaces one', async () => {
  let stops = 0;
  await fc.assert(
    fc.property(files('<base64>', '<word>'), fc.uuid(), (template, seed) => {
      const live = render(template, seed);
      const after = upgrade(live, template, seed);
      if (after === undefined) stops++;
      expect(after ?? live).toBe(live);
    }),
    { numRuns },
  );
  expect(stops).toBeLessThan(numRuns / 25);
});

test('If both renders of a value begin with the same sign by chance, the upgrade stops', () => {
  const login = (password: string) => `# login\npg://shop:${password}@db\n`;
  const text = { fixed: ['# login\npg://shop:/', '@db\n'], random: ['CZIU6+JAJ26zIUbtQtu'] };
  expect(partsIn(login('rrl05hasi+d0rLVGa/pp'), text)).toEqual([undefined]);
});

/** Each capital letter in angle brackets stands for one random value. */
const valued = (text: string) => text.replaceAll(/<([A-Z])>/g, (_, name: string) => render('<word>', name));
const templateOf = (text: string) => text.replaceAll(/<(?:[A-Z]|new)>/g, '<word>');

describe('In an upgrade that changes a text', () => {
  test.each([
    ['the line after the first one changes', 'PASSWORD=<A>\nHOST=a\n', 'PASSWORD=<A>\nHOST=b\n'],
    ['the first line moves down', 'PASSWORD=<A>\nHOST=a\n', 'HOST=a\nPASSWORD=<A>\n'],
    ['a line becomes the first one', 'HOST=a\nPASSWORD=<A>\n', 'PASSWORD=<A>\n'],
    ['the value has a line of its own', 'host: a\nkey:\n  <A>\n', 'host: b\nkey:\n  <A>\n'],
    [
      'the line begins with another host',
      'a: 1\ndsn: host=a password=<A>\n',
      'a: 1\ndsn: host=b password=<A>\n',
    ],
    ['a URL gets another user', 'pg://a:<A>@db:5432/shop', 'pg://b:<A>@db:5432/shop'],
    ['a user is added', 'alice:<A>\nbob:<B>\n', 'alice:<A>\ncarol:<new>\nbob:<B>\n'],
    ['a user is removed', 'alice:<A>\nbob:<B>\n', 'bob:<B>\n'],
    [
      'users change places',
      '- name: a\n  key: <A>\n- name: b\n  key: <B>\n',
      '- name: b\n  key: <B>\n- name: a\n  key: <A>\n',
    ],
    [
      'a user is put in front, in JSON',
      '[{"name":"a","key":"<A>"}]',
      '[{"name":"b","key":"<new>"},{"name":"a","key":"<A>"}]',
    ],
    [
      'a section with two keys is added',
      '[a]\nid=<A>\nkey=<B>\n',
      '[b]\nid=<new>\nkey=<new>\n[a]\nid=<A>\nkey=<B>\n',
    ],
    ['a user is removed whose name follows the token', '<A>,alice\n<B>,bob\n', '<B>,bob\n'],
    ['a user is added whose name follows the token', '<A>,alice\n', '<new>,bob\n<A>,alice\n'],
    [
      'a user is removed from sorted YAML',
      '- key: <A>\n  user: a\n- key: <B>\n  user: b\n',
      '- key: <B>\n  user: b\n',
    ],
    [
      'a user is removed from sorted JSON',
      '[{"key":"<A>","user":"a"},{"key":"<B>","user":"b"}]',
      '[{"key":"<B>","user":"b"}]',
    ],
    ['a list of keys grows', 'keys:\n- <A>\n- <B>\n', 'keys:\n- <A>\n- <B>\n- <new>\n'],
    ['a file gains its first random value', 'host = db\nport = 1\n', 'host = db\nsalt = <new>\n'],
    [
      'another setting loses a value of the same length',
      'KEY=<A>\nMODE=<B>\n',
      'KEY=<A>\nMODE=cluster\nSALT=<new>\n',
    ],
    ['a URL gains a login', 'https://db/shop', 'https://app:<new>@db/shop'],
  ])('each value stays with its purpose if %s', (_, before, after) => {
    const template = templateOf(after);
    const made = render(template, 'own ');
    const fresh = randomParts(made, render(template, 'twin '))?.random ?? [];
    let index = -1;
    const wanted = after.replaceAll(
      /<\w+>/g,
      (name) => (index++, name === '<new>' ? (fresh[index] ?? '') : name),
    );
    expect(upgrade(valued(before), template)).toBe(valued(wanted));
  });

  test.each([
    ['a user replaces another one', 'alice:<A>\nbob:<B>\n', 'alice:<A>\ndave:<new>\n'],
    [
      'the same happens in YAML',
      '- name: a\n  key: <A>\n- name: b\n  key: <B>\n',
      '- name: a\n  key: <A>\n- name: c\n  key: <new>\n',
    ],
    ['the same happens behind a token', '<A>,alice\n<B>,bob\n', '<A>,alice\n<new>,dave\n'],
    ['a setting is renamed', 'HOST=a\nPASS=<A>\n', 'HOST=a\nPASSWORD=<new>\n'],
    ['a URL with a rotated password gets another user', 'pg://a:rotated@db/shop', 'pg://b:<new>@db/shop'],
  ])('the upgrade stops if %s, since the old value may still be needed', (_, before, after) => {
    expect(upgrade(valued(before), templateOf(after))).toBeUndefined();
  });
});
