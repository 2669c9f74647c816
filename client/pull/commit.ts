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

export interface Entry {
  path: string;
  mode: string;
  /** Of its content, or the commit of a submodule. */
  blob: string;
  /** The repository that has the content. */
  git: Git;
}

/** The files of a commit. Their content is read when it is needed. */
export interface Commit {
  id: string;
  git: Git;
  entries: readonly Entry[];
  tree: SourceTree;
  /** Whether it has this file; unlike the tree, it does not mind a broken link. */
  has: (path: string) => boolean;
}

/** A tree throws it if a submodule is read. */
export class SubmoduleError extends SourceError {
  readonly entry: Entry;

  constructor(entry: Entry) {
    super(`${entry.path} is a Git submodule, which is not fetched`);
    this.entry = entry;
  }
}

export async function commitOf(git: Git, id: string): Promise<Commit> {
  const entries = (await git.run(['ls-tree', '-r', '-z', '--full-tree', id]))
    .split('\0')
    .slice(0, -1)
    .map((line) => {
      const [mode = '', , blob = ''] = line.slice(0, line.indexOf('\t')).split(' ');
      return { mode, blob, git, path: line.slice(line.indexOf('\t') + 1) };
    });
  return { id, git, entries, ...(await filesOf(entries)) };
}

export async function filesOf(entries: readonly Entry[]): Promise<Pick<Commit, 'tree' | 'has'>> {
  const files = new Map(
    entries.flatMap((entry) =>
      entry.mode === LINK || entry.mode === SUBMODULE ? [] : [[entry.path, entry]],
    ),
  );
  const links = entries.filter(({ mode }) => mode === LINK);
  const first = entries.filter(({ path }) => NAMES_OTHERS.test(path));
  const targets = await contentsOf([...links, ...first]);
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
  const folders = new Set(['.']);
  for (const path of sorted)
    for (
      let end = path.lastIndexOf('/');
      end > 0 && !folders.has(path.slice(0, end));
      end = path.lastIndexOf('/', end - 1)
    )
      folders.add(path.slice(0, end));
  const below = (paths: string[], folder: string): string[] =>
    folder === '.' ? paths : pathsBelow(paths, folder).map((rest) => folder + rest);
  const tree = new SourceTree({
    kindOf: (path) => (files.has(path) ? 'file' : folders.has(path) ? 'folder' : undefined),
    gapAt: (path) =>
      gaps.size === 0 ? undefined : withFoldersAbove(path).flatMap((one) => gaps.get(one) ?? [])[0],
    list: (folder) => ({
      files: below(sorted, folder),
      gaps: below(gapPaths, folder).flatMap((path) => gaps.get(path) ?? []),
    }),
    load: async (paths) => {
      const found = paths.filter((path) => files.has(path));
      const contents = await contentsOf(found.flatMap((path) => files.get(path) ?? []));
      return found.map((path, index) => ({ path, content: contents[index] ?? '' }));
    },
  });
  return { tree, has: (path) => files.has(path) };
}

async function contentsOf(entries: readonly Entry[]): Promise<Buffer[]> {
  const read = new Map(
    await Promise.all(
      Array.from(
        Map.groupBy(entries, ({ git }) => git),
        async ([git, own]) => [git, await git.blobs(own.map(({ blob }) => blob))] as const,
      ),
    ),
  );
  return entries.flatMap(({ git }) => read.get(git)?.shift() ?? []);
}

/** Adds what links lead to under their own paths. @returns those that lead nowhere */
function follow(files: Map<string, Entry>, links: readonly { path: string; target: string }[]): Gap[] {
  const working = new Set<string>();
  for (let depth = 0, before = -1; depth < MAX_DEPTH && links.length > 0 && before < files.size; depth += 1) {
    before = files.size;
    const sorted = [...files.keys()].sort();
    for (const { path, target } of links) {
      const real = posix.join(posix.dirname(path), target).replace(/\/$/, '');
      if (target.startsWith('/') || real === '.' || path.startsWith(`${real}/`)) continue;
      for (const rest of files.has(real) ? [''] : pathsBelow(sorted, real)) {
        const entry = files.get(real + rest);
        if (entry !== undefined) files.set(path + rest, entry);
        working.add(path);
      }
      if (files.size > MAX_FILES)
        throw new SourceError(`with its links, the commit has more than ${MAX_FILES} files`);
    }
  }
  return links.filter(({ path }) => !working.has(path)).map(({ path, target }) => brokenLink(path, target));
}

function submodule(entry: Entry): Gap {
  return { path: entry.path, mayBeFolder: true, error: () => new SubmoduleError(entry) };
}
