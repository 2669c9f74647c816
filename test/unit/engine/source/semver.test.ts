import { expect, test } from 'vitest';
import { newest } from '../../../../engine/source/semver.ts';

test.each([
  ['^1.0', '1.0.0 1.1.0_build.7 2.0.0', '1.1.0_build.7'],
  ['*', 'v1.2.9 v1.3 latest 20260101', 'v1.3'],
  ['>=1.0.0', '1.0.0 1.1.0-rc.1', '1.0.0'],
  ['>=1.0.0-0', '1.0.0 1.1.0-rc.1', '1.1.0-rc.1'],
  ['>=1.0-0, <2', '1.0.0 1.1.0-rc.1 2.0.0', '1.1.0-rc.1'],
  ['1.x, != 1.3.0', '1.2.0 1.3.0', '1.2.0'],
  ['=> 1.0 !=1.3', '1.2.0 1.3.4', '1.2.0'],
  ['1.0 - 1.2', '1.2.9 1.3.0 1.2.10-rc.1', '1.2.9'],
  ['~1.2 || >=3.0.0-0', '1.2.5 1.2.6-rc.1 2.0.0', '1.2.5'],
  ['^2', '1.0.0', undefined],
])('In the range %s, the newest of %s is %s', (range, tags, expected) => {
  expect(newest(range, tags.split(' '))).toBe(expected);
});

test.each(['one', '!=one', '>=1 || two'])('%s is no range', (range) => {
  expect(() => newest(range, [])).toThrow('is not a range of versions');
});
