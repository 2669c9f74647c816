import { posix } from 'node:path';
import type { Content } from '../../api/release.ts';
import { problem } from '../../engine/objects/errors.ts';
import { safePath, type SourceFile } from '../../engine/source/files.ts';
import { prefixesMatching } from '../../engine/objects/patterns.ts';
import { NONE_IS_READ, type SourceTree } from '../read/tree.ts';

export type ValuesFiles = NonNullable<NonNullable<Content['helm']>['valuesFiles']>;

/**
 * Reads `helm.valuesFiles`. A file that has an entry of its own is read there, and not where a pattern matches it.
 * @param packaged the folder of a packaged chart, in which a required file is also looked for. Finding an optional one there would change a released render
 * @throws RenderError, SourceError
 */
export async function valuesFilesIn(
  tree: SourceTree,
  entries: ValuesFiles,
  packaged = '',
): Promise<SourceFile[]> {
  const named = new Set(
    entries.flatMap(({ path }) => [safePath(path), safePath(posix.join(packaged, path))]),
  );
  const paths = entries.flatMap(({ path, optional = false, glob = false }) => {
    const where = `spec.content.helm.valuesFiles ${JSON.stringify(path)}`;
    const wanted = safePath(path);
    if (wanted === undefined)
      throw problem(where, 'it is outside of the source', 'use a path relative to its root, without ".."');
    const find = (one: string): string[] =>
      glob ? matching(tree, one) : tree.kindOf(one) === 'file' ? [one] : [];
    const atRoot = find(wanted);
    const found =
      atRoot.length > 0 || optional || packaged === '' ? atRoot : find(posix.join(packaged, wanted));
    if (found.length > 0 || optional) return found.filter((one) => !glob || !named.has(one));
    throw problem(
      where,
      'it is not in the source',
      'use a path relative to its root, or mark the entry as optional',
    );
  });
  return await tree.read(paths);
}

/** In alphabetical order, with the files of a folder before those of its subfolders. */
function matching(tree: SourceTree, pattern: string): string[] {
  const prefixesOf = prefixesMatching(pattern);
  const inOrder = (path: string): string =>
    `${posix.dirname(path).replaceAll('/', '\u0001')}\0${posix.basename(path)}`;
  return tree
    .below(posix.dirname(pattern.replace(/[*?[].*/s, 'x')), NONE_IS_READ)
    .filter((path) => prefixesOf(path.split('/')).includes(path.split('/').length))
    .sort((a, b) => (inOrder(a) < inOrder(b) ? -1 : 1));
}
