import { posix } from 'node:path';
import { brokenLink, type Gap } from '../../engine/source/gaps.ts';
import { SourceError } from '../../engine/source/fetched.ts';
import { pathsBelow, withFoldersAbove } from '../../engine/source/paths.ts';
import { SourceTree } from '../../source/read/tree.ts';
import type { Git } from './git.ts';

const [LINK, SUBMODULE] = ['120000', '160000'];
/** Links that lead to links. */
const MAX_DEPTH = 8;
const MAX_FILES = 1_000_000;
/** Reading these in one step is faster than asking git for each. */
const NAMES_OTHERS = /(?:^|\/)(?:kustomization\.ya?ml|Kustomization)$/;

/** The files of a commit. Their content is read when it is needed. */
export interface Commit {
  id: string;
  tree: SourceTree;
  /** Whether it has this file; unlike the tree, it does not mind a broken link. */
  has: (path: string) => boolean;
}

export async function commitOf(git: Git, id: string): Promise<Commit> {
  const entries = (await git.run(['ls-tree', '-r', '-z', '--full-tree', id]))
    .split('\0')
    .slice(0, -1)
    .map((line) => {
      const [mode = '', , blob = ''] = line.slice(0, line.indexOf('\t')).split(' ');
      return { mode, blob, path: line.slice(line.indexOf('\t') + 1) };
    });
  const files = new Map(
    entries.flatMap(({ mode, blob, path }) => (mode === LINK || mode === SUBMODULE ? [] : [[path, blob]])),
  );
  const links = entries.filter(({ mode }) => mode === LINK);
  const first = entries.filter(({ path }) => NAMES_OTHERS.test(path));
  const targets = await git.blobs([...links, ...first].map(({ blob }) => blob));
  const broken = follow(
    files,
    links.map(({ path }, index) => ({ path, target: String(targets[index]) })),
  );
  const gaps = new Map(
    [...broken, ...entries.filter(({ mode }) => mode === SUBMODULE).map(submodule)].map((gap) => [
      gap.path,
      gap,
    ]),
  );
  const [sorted, gapPaths] = [[...files.keys()].sort(), [...gaps.keys()].sort()];
  const below = (paths: string[], folder: string): string[] =>
    folder === '.' ? paths : pathsBelow(paths, folder).map((rest) => folder + rest);
  const tree = new SourceTree({
    kindOf: (path) => (files.has(path) ? 'file' : below(sorted, path).length > 0 ? 'folder' : undefined),
    gapAt: (path) =>
      gaps.size === 0 ? undefined : withFoldersAbove(path).flatMap((one) => gaps.get(one) ?? [])[0],
    list: (folder) => ({
      files: below(sorted, folder),
      gaps: below(gapPaths, folder).flatMap((path) => gaps.get(path) ?? []),
    }),
    load: async (paths) => {
      const found = paths.filter((path) => files.has(path));
      const contents = await git.blobs(found.map((path) => files.get(path) ?? ''));
      return found.map((path, index) => ({ path, content: contents[index] ?? '' }));
    },
  });
  return { id, tree, has: (path) => files.has(path) };
}

/** Adds what links lead to under their own paths. @returns those that lead nowhere */
function follow(files: Map<string, string>, links: readonly { path: string; target: string }[]): Gap[] {
  const working = new Set<string>();
  for (let depth = 0, before = -1; depth < MAX_DEPTH && links.length > 0 && before < files.size; depth += 1) {
    before = files.size;
    const sorted = [...files.keys()].sort();
    for (const { path, target } of links) {
      const real = posix.join(posix.dirname(path), target).replace(/\/$/, '');
      if (target.startsWith('/') || real === '.' || path.startsWith(`${real}/`)) continue;
      for (const rest of files.has(real) ? [''] : pathsBelow(sorted, real)) {
        files.set(path + rest, files.get(real + rest) ?? '');
        working.add(path);
      }
      if (files.size > MAX_FILES)
        throw new SourceError(`with its links, the commit has more than ${MAX_FILES} files`);
    }
  }
  return links.filter(({ path }) => !working.has(path)).map(({ path, target }) => brokenLink(path, target));
}

function submodule({ path }: { path: string }): Gap {
  return {
    ...brokenLink(path, ''),
    error: () => new SourceError(`${path} is a submodule, which a diff of commits does not read`),
  };
}
