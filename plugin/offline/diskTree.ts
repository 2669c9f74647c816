import { existsSync, readdirSync, readFileSync, readlinkSync, realpathSync, statSync } from 'node:fs';
import { dirname, join, posix, relative, resolve } from 'node:path';
import { brokenLink, emptySubmodule, type Gap, submodulePathsIn } from '../../engine/source/gaps.ts';
import { withFoldersAbove } from '../../engine/source/paths.ts';
import { SourceTree, type Storage } from '../../source/read/tree.ts';
import { ReadLimits } from './readFiles.ts';
import { unlessFileError } from '../../runtime/files/errors.ts';

/** The files below a folder of this machine, as a source. @param skipped names of folders that are not listed */
export function diskTree(root: string, skipped: readonly string[] = ['.git']): SourceTree {
  const kinds = new Map<string, ReturnType<typeof kindAt>>();
  const kindOf: Storage['kindOf'] = (path) => kinds.getOrInsertComputed(path, () => kindAt(join(root, path)));
  const gaps = new Map<string, Gap | undefined>();
  const gapOf = (path: string, kind: ReturnType<typeof kindOf>): Gap | undefined => {
    if (kind === 'folder') return isEmptySubmodule(resolve(root, path)) ? emptySubmodule(path) : undefined;
    const target = kind === undefined ? unlessFileError(() => readlinkSync(join(root, path))) : undefined;
    return target === undefined ? undefined : brokenLink(path, target);
  };
  /** @param open the real paths of the folders above, which a link may lead back to */
  const walk = (folder: string, open: readonly string[]): (string | Gap)[] => {
    const real = realpathSync.native(join(root, folder));
    if (open.includes(real)) return [];
    return readdirSync(real).flatMap((name) => {
      const path = posix.join(folder, name);
      const kind = skipped.includes(name) ? 'skipped' : kindOf(path);
      if (kind === 'skipped') return [];
      return kind === 'file' ? path : (gapOf(path, kind) ?? (kind ? walk(path, [...open, real]) : []));
    });
  };
  return new SourceTree({
    kindOf,
    realPath: (path) =>
      unlessFileError(() =>
        posix.normalize(relative(realpathSync.native(root), realpathSync.native(join(root, path)))),
      ) ?? path,
    gapAt: (path) =>
      kindOf(path) === 'file'
        ? undefined
        : withFoldersAbove(path).flatMap(
            (one) => gaps.getOrInsertComputed(one, () => gapOf(one, kindOf(one))) ?? [],
          )[0],
    list: (folder) => {
      const found = kindOf(folder) === 'folder' ? walk(folder, []) : [];
      return {
        files: found.filter((one) => typeof one === 'string').sort(),
        gaps: found.filter((one) => typeof one !== 'string'),
      };
    },
    load: (paths) => {
      const files = [];
      const limits = new ReadLimits();
      for (const path of paths.filter((one) => kindOf(one) === 'file')) {
        limits.spend(statSync(join(root, path)).size, path);
        files.push({ path, content: readFileSync(join(root, path)) });
      }
      return Promise.resolve(files);
    },
  });
}

/** Whether a path of this machine is, or leads to, a file or a folder. */
export function isA(kind: 'file' | 'folder', path: string): boolean {
  return kindAt(path) === kind;
}

function kindAt(path: string): 'file' | 'folder' | undefined {
  const found = unlessFileError(() => statSync(path, { throwIfNoEntry: false }));
  return found?.isDirectory() === true ? 'folder' : found?.isFile() === true ? 'file' : undefined;
}

function isEmptySubmodule(folder: string): boolean {
  if (unlessFileError(() => readdirSync(folder))?.length !== 0) return false;
  const real = realpathSync(folder);
  for (let above = dirname(real); ; above = dirname(above)) {
    const file = join(above, '.gitmodules');
    if (existsSync(file)) return submodulePathsIn(readFileSync(file, 'utf8')).includes(relative(above, real));
    if (above === dirname(above)) return false;
  }
}
