import { posix } from 'node:path';
import { brokenLink, type Gap, mayBeFolder } from '../../engine/source/gaps.ts';
import { pathsBelow, withFoldersAbove } from '../../engine/source/paths.ts';

/** The entries of all archives of a source, by their paths. */
export interface Entries {
  files: ReadonlySet<string>;
  /** Those that have an entry of their own. */
  folders: ReadonlySet<string>;
  /** With their targets as they are written. */
  links: ReadonlyMap<string, string>;
  gaps: ReadonlyMap<string, Gap>;
}

/** What the links add to a source. */
export interface Linked {
  /** Where each file is stored. */
  files: Map<string, string>;
  gaps: Gap[];
  /** The links to the root. They add no files, since each would repeat the whole source. */
  roots: Set<string>;
  /** A path without links; the same one if it leads nowhere. */
  realPath: (path: string) => string;
}

/** As on Linux. */
export const MAX_HOPS = 40;

/**
 * Follows the links as a file system would.
 * @param spend is called for each entry that is added, and throws if there are too many
 */
export function followLinks(entries: Entries, spend: () => void): Linked {
  const linked: Linked = { files: new Map(), gaps: [], roots: new Set(), realPath: (path) => path };
  const { files, links, gaps } = entries;
  if (links.size === 0) return linked;
  const sorted = [...files, ...links.keys(), ...gaps.keys()].sort();
  const folders = new Set(entries.folders);
  for (const path of sorted) for (const above of withFoldersAbove(path).slice(1)) folders.add(above);
  /** @param open the folders that are being copied; a link back into one of them adds nothing new */
  const add = (path: string, entry: string, open: readonly string[]): void => {
    spend();
    const real = resolved(entry, { ...entries, folders });
    const gap = gaps.get(real ?? '');
    if (real === undefined) linked.gaps.push(brokenLink(path, links.get(entry) ?? ''));
    else if (gap !== undefined)
      linked.gaps.push({
        ...gap,
        path,
        mayBeFolder: gap.mayBeFolder && (!links.has(entry) || mayBeFolder(path)),
      });
    else if (files.has(real)) linked.files.set(path, real);
    else if (real === '') linked.roots.add(path);
    else if (!open.includes(real))
      for (const rest of pathsBelow(sorted, real)) add(path + rest, real + rest, [...open, real]);
  };
  for (const path of links.keys()) add(path, path, []);
  return { ...linked, realPath: (path) => posix.normalize(resolved(path, { ...entries, folders }) ?? path) };
}

/** The file, folder or gap that a path leads to; the root is empty. Undefined if there is none. */
function resolved(path: string, { files, folders, links, gaps }: Entries): string | undefined {
  const done: string[] = [];
  const left = path.split('/');
  for (let hops = 0, part = left.shift(); part !== undefined; part = left.shift()) {
    if (part === '' || part === '.') continue;
    if (part === '..') {
      if (done.pop() === undefined) return undefined;
      continue;
    }
    const here = [...done, part].join('/');
    const target = links.get(here);
    if (gaps.has(here)) return here;
    if (target !== undefined && ++hops <= MAX_HOPS) left.unshift(...target.split('/'));
    else if (folders.has(here) || (files.has(here) && left.length === 0)) done.push(part);
    else return undefined;
  }
  return done.join('/');
}
