import { type Files, SourceError } from '../../engine/source/fetched.ts';
import { isKustomizationFile } from '../../engine/render/kustomization.ts';
import type { SourceFile } from '../../engine/source/files.ts';
import { type Listing, pathsBelow, sourceRoom } from './archive.ts';
import { filesOf, listingOf } from './unpack.ts';

/** The files of a source. Only those that are read count toward its limits, so that a source can be a large repository. */
export interface SourceTree {
  /** @param path relative to the root, which is `.` */
  kindOf(path: string): 'file' | 'folder' | undefined;
  /** The paths of all files below a folder, sorted. */
  below(folder: string): string[];
  /** In the order of the paths; those that do not exist are left out. @throws SourceError */
  read(paths: readonly string[]): Promise<SourceFile[]>;
}

/** @throws SourceError if an archive is rejected */
export async function treeOf(source: Files): Promise<SourceTree> {
  try {
    return treeOfFiles(await filesOf(source));
  } catch (error) {
    if (!(error instanceof SourceError) || source.archives.length === 0) throw error;
    // What is wrong with a listing is wrong with the whole archive, whose error is the more precise one.
    return await largeTree(source).catch((again: unknown) => {
      throw again instanceof SourceError ? error : again;
    });
  }
}

function treeOfFiles(files: readonly SourceFile[]): SourceTree {
  const byPath = Map.groupBy(files, ({ path }) => path);
  return treeWith(byPath, (paths) => Promise.resolve(paths.flatMap((path) => byPath.get(path) ?? [])));
}

function treeWith(all: ReadonlyMap<string, unknown>, read: SourceTree['read']): SourceTree {
  const sorted = [...all.keys()].sort();
  const below = (folder: string): string[] =>
    folder === '.' ? sorted : pathsBelow(sorted, folder).map((rest) => folder + rest);
  return {
    below,
    read,
    kindOf: (path) => (all.has(path) ? 'file' : below(path).length > 0 ? 'folder' : undefined),
  };
}

/** Reads the archives again for each call. Kustomizations, which name the other files, come with the first pass. */
async function largeTree({ files, archives }: Files): Promise<SourceTree> {
  const room = sourceRoom();
  const listings: Listing[] = [];
  for (const archive of archives) listings.push(await listingOf(archive, isKustomizationFile, sourceRoom()));
  const known = new Map(
    [...files, ...listings.flatMap((one) => one.files)].map((file) => [file.path, file.content]),
  );
  const stored = new Map([
    ...files.map(({ path }) => [path, path] as const),
    ...listings.flatMap(({ paths }) => [...paths]),
  ]);
  const refused = new Map(listings.flatMap((one) => [...one.refused]));
  return treeWith(new Map([...stored, ...refused]), async (paths) => {
    const [problem] = paths.flatMap((path) => refused.get(path) ?? []);
    if (problem !== undefined) throw new SourceError(problem);
    const lacking = new Set(
      paths.flatMap((path) => stored.get(path) ?? []).filter((path) => !known.has(path)),
    );
    for (const archive of lacking.size === 0 ? [] : archives)
      for (const { path, content } of (await listingOf(archive, (one) => lacking.has(one), room)).files)
        known.set(path, content);
    return paths.flatMap((path) => {
      const content = known.get(stored.get(path) ?? '');
      return content === undefined ? [] : [{ path, content }];
    });
  });
}
