import { globSync } from 'node:fs';
import { basename } from 'node:path';
import { expect, test } from 'vitest';
import { blocksIn, PAGES, readPage, ROOT } from '../../support/pages.ts';

const RECORDED = globSync('docs/output/**/*.txt', { cwd: ROOT }).map(readPage);
/** Commands and their flags, and the picture of the folders. */
const NO_OUTPUT =
  /^(?:(?:kubectl|make|helm|flux|argocd|kapp|ssh|node|npm|tar|curl|kind|docker|cosign|gpg) |--|api, runtime ←)/;

test('The output for a reason names this reason', () => {
  const paths = globSync('docs/output/**/[A-Z]*.txt', { cwd: ROOT });
  const isNamed = (path: string): boolean => new RegExp(basename(path, '.txt'), 'i').test(readPage(path));
  expect(paths.length).toBeGreaterThan(30);
  expect(paths.filter((path) => !isNamed(path))).toEqual([]);
});

test.each(PAGES)('All output that %s shows was recorded by a test', (path) => {
  const output = blocksIn(readPage(path)).filter(
    ({ lang = '', text }) => lang === 'text' || (lang === '' && !NO_OUTPUT.test(text)),
  );
  const invented = output.filter(({ text }) => !RECORDED.some((recorded) => recorded.includes(text)));
  expect(invented.map(({ text }) => text)).toEqual([]);
});
