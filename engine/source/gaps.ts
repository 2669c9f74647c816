import { posix } from 'node:path';
import { problem } from '../objects/errors.ts';
import { SourceError } from './fetched.ts';
import type { SourceFile, Submodule } from './files.ts';
import { addressesOf } from './remoteBase.ts';

/** A path of a source whose content is not there. It never counts as empty: a render that reads it fails. */
export interface Gap {
  path: string;
  /** Whether it may stand for a folder with any files. */
  mayBeFolder: boolean;
  isSubmodule?: true;
  error: () => Error;
}

/** Names that are not given to folders. */
const OF_FILE =
  /\.(?:md|txt|rst|adoc|html|pdf|png|jpe?g|gif|svg|sh|py|go|tf|toml|lock|env|ya?ml|json)$|^(?:LICENSE|README|Makefile|Dockerfile|CODEOWNERS|\.\w+ignore)$/i;

export function mayBeFolder(link: string): boolean {
  return !OF_FILE.test(posix.basename(link));
}

export function brokenLink(path: string, target: string): Gap {
  const what = `it is a link to ${JSON.stringify(target.slice(0, 200))}, which is not in the source`;
  return {
    path,
    mayBeFolder: mayBeFolder(path),
    error: () => problem(path, what, 'correct the link, or remove it'),
  };
}

/** A submodule of a repository that Convoy has fetched. */
export function unfetchedSubmodule({ path, url, failure }: Submodule): Gap {
  const error = (): Error => {
    if (failure !== undefined) return new SourceError(`submodule ${path}: ${failure}`, { retryable: true });
    const [address] = url === undefined ? [] : addressesOf({ kind: 'git', url });
    const fetch =
      address === undefined || address.protocol === 'http:'
        ? 'give it an https or ssh URL without a password in .gitmodules'
        : `add {url: ${JSON.stringify(address.href)}} to spec.content.remotes`;
    return problem(path, 'it is a Git submodule, which is not fetched', `${fetch}, ${OR_LEAVE_OUT}`);
  };
  return { path, mayBeFolder: true, isSubmodule: true, error };
}

/** A submodule in an archive or a checkout that others have made. */
export function emptySubmodule(path: string): Gap {
  const remedy = `run \`git submodule update --init --recursive\` in the checkout that the files come from, ${OR_LEAVE_OUT}`;
  return {
    path,
    mayBeFolder: true,
    isSubmodule: true,
    error: () => problem(path, 'it is an empty Git submodule', remedy),
  };
}

const OR_LEAVE_OUT = 'or, if it is not needed, leave out FOLDER/* with spec.content.exclude or .helmignore';

/** The paths in the text of a `.gitmodules`. */
export function submodulePathsIn(text: string): string[] {
  return Array.from(text.matchAll(/^[ \t]*path[ \t]*=(.*)$/gm), ([, path = '']) =>
    path.trim().replace(/^"(.*)"$/, '$1'),
  );
}

const POINTER =
  /^version https:\/\/(?:git-lfs|hawser)\.github\.com\/spec\/v1\r?\n(?:ext-.*\r?\n)*oid sha256:/;
const MAX_POINTER = 1024;

/** Whether a file only names its content, which is in Git LFS. */
export function isPointer({ content }: SourceFile): boolean {
  return content.length < MAX_POINTER && POINTER.test(Buffer.from(content).toString());
}

/** @throws RenderError */
export function refusePointers(files: readonly SourceFile[]): void {
  const pointer = files.find(isPointer);
  if (pointer === undefined) return;
  throw problem(
    pointer.path,
    'it is a pointer to a file in Git LFS, which Convoy does not fetch',
    'commit the file itself: `git lfs untrack PATTERN`, then `git add --renormalize .`',
  );
}
