import { existsSync } from 'node:fs';
import { join, posix } from 'node:path';
import { describe, expect, it } from 'vitest';
import { anchorsIn, linksIn, PAGES, readPage, ROOT } from '../../support/pages.ts';

/** Pages that compare Convoy with other tools, and the sources of the health rules. */
const WITH_EXTERNAL_LINKS = /^docs\/(?:comparison|guides\/from-[\w-]+|reference\/health-rules)\.md$/;
const EXTERNAL = /^[a-z]+:/;

/** What is wrong with the links of a page. */
function problemsIn(page: string, text: string): string[] {
  return linksIn(text).flatMap((link) => {
    if (EXTERNAL.test(link)) return WITH_EXTERNAL_LINKS.test(page) ? [] : [`${link}: is external`];
    const [path = '', anchor] = link.split('#');
    const target = path === '' ? page : posix.join(posix.dirname(page), path);
    if (!existsSync(join(ROOT, target))) return [`${link}: there is no such file`];
    const anchors =
      target === page ? anchorsIn(text) : anchorsIn(target.endsWith('.md') ? readPage(target) : '');
    return anchor === undefined || anchors.has(anchor) ? [] : [`${link}: there is no such heading`];
  });
}

describe('Every link leads to a file and a heading that exist, and only comparisons link to other sites', () => {
  it.for(PAGES)('in %s', (page) => {
    expect(problemsIn(page, readPage(page))).toEqual([]);
  });

  it('finds a file and a heading that do not exist, and a link to another site', () => {
    const text =
      '# Waves and `gates`\n[a](#waves-and-gates) [b](#doors) [c](waves.md#gates) [d](waves.md#doors)\n\n| [e](nowhere.md) |\n|---|\n| https://example.com |\n\n`[f](code.md)`\n\n<img src="no.png">\n';
    expect(problemsIn('docs/reference/rollout.md', text)).toEqual([
      '#doors: there is no such heading',
      'waves.md#doors: there is no such heading',
      'nowhere.md: there is no such file',
      'https://example.com: is external',
      'no.png: there is no such file',
    ]);
    expect(problemsIn('docs/comparison.md', '[a](https://example.com)')).toEqual([]);
  });
});
