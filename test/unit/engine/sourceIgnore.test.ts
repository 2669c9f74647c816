import { expect, test } from 'vitest';
import { ignoredBySource } from '../../../engine/source/sourceIgnore.ts';

test.for([
  ['drafts/', 'a/drafts/b.yaml', true],
  ['drafts/', 'a/drafts', false],
  ['/drafts', 'a/drafts/b.yaml', false],
  ['*.dev.yaml\r', 'a/b.dev.yaml', true],
  ['a/**/old', 'a/old/b.yaml', true],
  ['a/**/old', 'a/b/c/old/b.yaml', true],
  ['/*\n!/apps', 'apps/a.yaml', false],
  ['/*\n!/apps', 'docs/a.yaml', true],
  ['secrets/\n!secrets/one.yaml', 'secrets/one.yaml', false],
  ['# a.yaml', 'a.yaml', false],
  ['', 'a/cloudbuild.yaml', true],
  ['other', 'a/cloudbuild.yaml', false],
] as const)('With the rules %j, %s is ignored: %s', ([text, path, isIgnored]) => {
  expect(ignoredBySource([{ path: '.sourceignore', text }], [])(path)).toBe(isIgnored);
});

test('A file counts for its own folder, and the patterns of the Release come last', () => {
  const isIgnored = ignoredBySource([{ path: 'a/.sourceignore', text: '/b*' }], ['!b2']);
  expect(['a/b1', 'a/b2', 'b1', 'c/a/b1'].filter((path) => isIgnored(path))).toEqual(['a/b1']);
});
