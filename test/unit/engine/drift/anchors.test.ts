import { expect, test } from 'vitest';
import { anchored } from '../../../../engine/drift/anchors.ts';

const manifest = (names: string) => ({ env: names.split(' ').map((name) => ({ name })), args: ['x'] });

test.each([
  ['/env/0/value', 'a b', 'c a b', ['/env/1/value']],
  ['/env/1', 'a b', 'b', ['/env/0']],
  ['/env/0/value', 'a b', 'b', []],
  ['/env/1/value', 'a a', 'a a', ['/env/1/value']],
  ['/env/*/value', 'a', 'b', ['/env/*/value']],
  ['/args/0', 'a', 'b', ['/args/0']],
  ['', 'a', 'b', ['']],
])('The path "%s" from "%s" to "%s" is %j', (path, before, after, paths) => {
  const { anchors } = anchored(manifest(before), [path]);
  expect(anchored(manifest(after), [path], anchors)).toEqual({ paths, anchors });
});
