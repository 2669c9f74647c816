import { expect, test } from 'vitest';
import type { ReleaseSet } from '../../../../api/set.ts';
import { celOf, fromGoTemplate } from '../../../../engine/import/sets/goTemplate.ts';
import { expand } from '../../../../engine/sets/expand.ts';

const translated = (action: string) => fromGoTemplate(action, (path) => ({ cel: `app.${path.join('.')}` }));

function valueOf(action: string, name = 'shop-web-12'): unknown {
  const variables = { value: `<< ${celOf(translated(action) ?? { cel: 'untranslated' })} >>` };
  const template = { metadata: { name: 'a' }, spec: { source: { inline: 'a' }, content: { variables } } };
  const spec = { generators: [{ as: 'app', list: [{ name, number: 7 }] }], template };
  const steps = expand({ metadata: { name: 'a', namespace: 'a' }, spec } as unknown as ReleaseSet);
  let step = steps.next([]);
  while (step.done !== true) step = steps.next([]);
  return step.value[0]?.release.spec.content?.variables?.['value'];
}

test.each([
  ['.name | trunc 5 | trimSuffix "-"', 'shop'],
  ['trunc -2 .name', '12'],
  ['trunc 63 .name', 'shop-web-12'],
  ['printf "%s-%03d%%" .name .number', 'shop-web-12-007%'],
  ['.name | printf "%.4s|%-3v|%q" .name .number', 'shop|7  |"shop-web-12"'],
  ['regexReplaceAll "^(\\\\w+)-(?P<part>\\\\w+).*" .name "${part}.$1"', 'web.shop'],
  ['regexReplaceAll `(\\d+)` .name "$1x|$$|${9}"', 'shop-web-|$|'],
  ['regexReplaceAll "[a-z]*" .name "."', '.-.-.1.2.'],
])('%s gives %s, as in Go', (action, expected) => {
  expect(valueOf(action)).toBe(expected);
});

test.each(['printf "%x" .name', 'printf "%s%s" .name', 'printf .name'])('%s is not translated', (action) => {
  expect(translated(action)).toBeUndefined();
});

test('An expression that would backtrack ends, and one that searches again and again is stopped', () => {
  expect(valueOf('regexReplaceAll "^(a+)+$" .name ""', `${'a'.repeat(200)}!`)).toHaveLength(201);
  expect(() => valueOf('regexReplaceAll "a*b|a" .name ""', 'a'.repeat(30_000))).toThrow(/steps|cost/);
});
