import { readFile } from 'node:fs/promises';
import { parse } from 'yaml';
import type { Release, ReleaseSpec } from '../../api/release.ts';

/** The first example below a heading of a page. It is a complete Release. */
export async function exampleIn(page: string, heading: string): Promise<ReleaseSpec> {
  const text = await readFile(new URL(`../../docs/reference/${page}.md`, import.meta.url), 'utf8');
  const start = [...text.matchAll(/^#+ (.+)$/gm)].find(([, title]) => title === heading)?.index;
  if (start === undefined) throw new Error(`${page}.md has no heading "${heading}"`);
  const [, example = ''] = /```yaml\n([^]*?)```/.exec(text.slice(start)) ?? [];
  return (parse(example) as Release).spec;
}
