import { readFile } from 'node:fs/promises';
import { parse } from 'yaml';
import type { Release, ReleaseSpec } from '../../api/release.ts';

/** The first example of a page, which is a complete Release. */
export async function exampleIn(page: string): Promise<ReleaseSpec> {
  const text = await readFile(new URL(`../../docs/reference/${page}.md`, import.meta.url), 'utf8');
  const [, example = ''] = /```yaml\n([^]*?)```/.exec(text) ?? [];
  return (parse(example) as Release).spec;
}
