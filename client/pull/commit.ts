import { brokenLink, type Gap } from '../../engine/source/gaps.ts';
import { SourceError } from '../../engine/source/fetched.ts';
import { followLinks } from '../../source/read/links.ts';
import { type SourceTree, treeWith } from '../../source/read/tree.ts';
import type { Git } from '../base/git.ts';

const [LINK, SUBMODULE] = ['120000', '160000'];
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
  const written = links.map(({ path }, index) => [path, String(targets[index])] as const);
  const gaps = [
    ...written.flatMap(([path, target]) => (target.startsWith('/') ? brokenLink(path, target) : [])),
    ...entries.filter(({ mode }) => mode === SUBMODULE).map(submodule),
  ];
  let room = MAX_FILES - files.size;
  const linked = followLinks(
    {
      files: new Set(files.keys()),
      folders: new Set(),
      links: new Map(written.filter(([, target]) => !target.startsWith('/'))),
      gaps: new Map(gaps.map((gap) => [gap.path, gap])),
    },
    () => {
      if (--room < 0) throw new SourceError(`with its links, the commit has more than ${MAX_FILES} files`);
    },
  );
  for (const [path, real] of linked.files) files.set(path, files.get(real) as Entry);
  const tree = treeWith(files, { ...linked, gaps: [...gaps, ...linked.gaps] }, async (paths) => {
    const found = paths.filter((path) => files.has(path));
    const contents = await contentsOf(found.flatMap((path) => files.get(path) ?? []));
    return found.map((path, index) => ({ path, content: contents[index] ?? '' }));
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

function submodule(entry: Entry): Gap {
  return { path: entry.path, mayBeFolder: true, error: () => new SubmoduleError(entry) };
}
