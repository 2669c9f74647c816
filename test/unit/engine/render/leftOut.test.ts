import { expect, test } from 'vitest';
import { MAX_LEFT_OUT } from '../../../../api/limits.ts';
import { leftOutOf, leftOutWarnings } from '../../../../engine/render/leftOut.ts';

const release = (name: string, tag = 'v1') => ({
  ...{ apiVersion: 'helm.toolkit.fluxcd.io/v2', kind: 'HelmRelease', metadata: { name, namespace: 'shop' } },
  spec: { values: { tag } },
});
const many = Array.from({ length: MAX_LEFT_OUT + 5 }, (_, index) => release(`a${index}`));

test.each([
  ['a first render', undefined, [release('a')], []],
  ['the same objects', [release('a'), release('b')], [release('b'), release('a')], []],
  [
    'a changed one',
    [release('a'), release('b')],
    [release('a'), release('b', 'v2')],
    ['changes HelmRelease b in shop'],
  ],
  ['a new one', [], [release('a')], ['changes HelmRelease a in shop']],
  ['a removed one', [release('a')], [], ['removes HelmRelease a in shop']],
  [
    'one beyond the limit',
    [...many, release('z')],
    [...many, release('z', 'v2')],
    ['changes further objects'],
  ],
])('The warnings for %s', (_, before, after, said) => {
  expect(Object.keys(leftOutOf(after)).length).toBeLessThanOrEqual(MAX_LEFT_OUT);
  const warnings = leftOutWarnings(before && leftOutOf(before), leftOutOf(after), 'main@sha1:abc');
  expect(warnings.map((text) => text.split(', which')[0])).toEqual(
    said.map((text) => `revision main@sha1:abc ${text}`),
  );
});
