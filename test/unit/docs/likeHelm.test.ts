import { readFile } from 'node:fs/promises';
import { expect, test } from 'vitest';
import { DIFFERENCES } from '../../helm/differences.ts';

test('The manual lists the differences from Helm that the comparison allows', async () => {
  const page = await readFile(new URL('../../../docs/guides/from-helm.md', import.meta.url), 'utf8');
  const [, table = ''] = /\| when \| Helm \| Convoy \|\n\|---\|---\|---\|\n((?:\|.*\n)+)/.exec(page) ?? [];
  expect(table.trim().split('\n')).toEqual(DIFFERENCES.map(({ row }) => `| ${row.join(' | ')} |`));
});
