import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { moduleFolder } from '../../controlplane/binaries.ts';

/** kwok needs a later version of this one than Kubernetes has. */
const EXCEPTIONS = ['github.com/go-errors/errors'];

async function versionsOf(module: 'kubernetes' | 'kwok'): Promise<Map<string, string>> {
  const text = await readFile(join(moduleFolder(module), 'go.mod'), 'utf8');
  // Replacements come last, and so take the place of what is required.
  const lines = text.matchAll(/^\t(\S+) (?:=> \S+ )?(v\S+)/gm);
  return new Map(lines.map(([, name = '', version = '']) => [name, version]));
}

test('kwok is built with the module versions of Kubernetes, so that they share compiled packages', async () => {
  const [kubernetes, kwok] = await Promise.all([versionsOf('kubernetes'), versionsOf('kwok')]);
  const different = [...kwok].filter(([name, version]) => (kubernetes.get(name) ?? version) !== version);
  expect(different.map(([name]) => name)).toEqual(EXCEPTIONS);
});
