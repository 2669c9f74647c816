import { posix } from 'node:path';

/** The way from one path of a source to another. `posix.relative` alone asks for the working directory, which may have been deleted. */
export function relativePath(from: string, to: string): string {
  return posix.relative(`/${from}`, `/${to}`);
}

/** Whether a normalized path leaves the folder that it starts in. A name such as `..data` does not. */
export function leadsUp(path: string): boolean {
  return path === '..' || path.startsWith('../');
}

/** The rest of each path in a folder, with a leading slash. @param sorted all paths */
export function pathsBelow(sorted: readonly string[], folder: string): string[] {
  const prefix = `${folder}/`;
  let [start, end] = [0, sorted.length];
  while (start < end) {
    const middle = (start + end) >> 1;
    if ((sorted[middle] ?? '') < prefix) start = middle + 1;
    else end = middle;
  }
  const found: string[] = [];
  for (let at = start; sorted[at]?.startsWith(prefix) === true; at++)
    found.push((sorted[at] ?? '').slice(folder.length));
  return found;
}

/** A path and the folders above it, without the root: `a/b`, `a`. */
export function withFoldersAbove(path: string): string[] {
  const parts = path.split('/');
  return parts.map((_, index) => parts.slice(0, parts.length - index).join('/'));
}
