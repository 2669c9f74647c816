import { readdirSync, statSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join, posix } from 'node:path';
import type { SourceTree } from '../../source/read/tree.ts';

/** The files below a folder of this machine, as a source. */
export function diskTree(root: string): SourceTree {
  const kindOf: SourceTree['kindOf'] = (path) => {
    try {
      const found = statSync(join(root, path));
      return found.isDirectory() ? 'folder' : found.isFile() ? 'file' : undefined;
    } catch (error) {
      // A reference can be any text, such as a URL that is too long for a path.
      if ((error as NodeJS.ErrnoException).code === undefined) throw error;
      return undefined;
    }
  };
  const below = (folder: string): string[] =>
    readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
      const path = posix.join(folder, entry.name);
      if (entry.isDirectory()) return entry.name === '.git' ? [] : below(path);
      return kindOf(path) === 'file' ? [path] : [];
    });
  return {
    kindOf,
    below: (folder) => (kindOf(folder) === 'folder' ? below(folder).sort() : []),
    read: async (paths) => {
      const files = [];
      for (const path of paths)
        if (kindOf(path) === 'file') files.push({ path, content: await readFile(join(root, path)) });
      return files;
    },
  };
}
