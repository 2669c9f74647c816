import { MAX_BASES } from '../../api/limits.ts';
import type { Content } from '../../api/release.ts';
import { SourceError } from '../../engine/source/fetched.ts';
import { unfetchedSubmodule } from '../../engine/source/gaps.ts';
import { entryFor } from '../../source/kustomize/unfetched.ts';
import type { SourceTree } from '../../source/read/tree.ts';
import { LIST_MODULES, withUrls } from '../../source/remote/gitModules.ts';
import type { Checkout } from './checkout.ts';
import { type Commit, filesOf, SubmoduleError } from './commit.ts';

/** A repository or one of its submodules. */
interface Part {
  commit: Commit;
  url: string;
  /** Empty, or with a slash at its end. */
  folder: string;
}

/**
 * Reads a commit, and fetches the submodules that it meets, if `content.remotes` permits them.
 * @throws SourceError, and what `read` throws
 */
export async function readWithSubmodules<T>(
  root: Omit<Part, 'folder'>,
  { checkout, remotes = [] }: Pick<Content, 'remotes'> & { checkout: Checkout },
  read: (tree: SourceTree) => Promise<T>,
): Promise<T> {
  const parts: Part[] = [{ ...root, folder: '' }];
  let { entries, tree } = root.commit;
  for (;;) {
    try {
      return await read(tree);
    } catch (error) {
      if (!(error instanceof SubmoduleError) || parts.length > MAX_BASES) throw error;
      const { path, blob: commit } = error.entry;
      const url = await urlOf(path, parts);
      const isPermitted = url !== undefined && entryFor({ kind: 'git', url }, remotes) !== undefined;
      const found = isPermitted ? await checkout.commitFor({ git: { url, commit } }, 'head') : undefined;
      if (url === undefined || found === undefined) {
        const { message } = unfetchedSubmodule({ path, commit, ...(url && { url }) }).error();
        // With the commit, a submodule that has moved differs even if it cannot be read.
        throw new SourceError(`${message} (it is at ${commit.slice(0, 7)})`, { cause: error });
      }
      parts.push({ commit: found, url, folder: `${path}/` });
      entries = [
        ...entries.filter((entry) => entry !== error.entry),
        ...found.entries.map((entry) => ({ ...entry, path: `${path}/${entry.path}` })),
      ];
      ({ tree } = await filesOf(entries));
    }
  }
}

async function urlOf(path: string, parts: readonly Part[]): Promise<string | undefined> {
  const part = parts.findLast(({ folder }) => path.startsWith(folder));
  if (part?.commit.has('.gitmodules') !== true) return undefined;
  const { git, id } = part.commit;
  const config = await git.run(
    [...LIST_MODULES, '-'],
    await git.run(['cat-file', 'blob', `${id}:.gitmodules`]),
  );
  return withUrls([{ path: path.slice(part.folder.length), commit: '' }], config, part.url)[0]?.url;
}
