import { createReadStream } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { constants, gunzipSync } from 'node:zlib';
import {
  emptyListing,
  limitProblem,
  type Listing,
  MAX_BYTES,
  type SourceBudget,
  sourceBudget,
  TOO_LARGE,
  unpack,
  type UnpackOptions,
} from './archive.ts';
import { HEAD, headOf } from '../../runtime/files/head.ts';
import { SourceError } from '../../engine/source/fetched.ts';
import {
  asManifest,
  safePath,
  type SourceArchive,
  type SourceFile,
  YAML_FILE,
} from '../../engine/source/files.ts';
import { posix } from 'node:path';
import { followLinks, type Linked } from './links.ts';
import { emptySubmodule, type Gap, submodulePathsIn, unfetchedSubmodule } from '../../engine/source/gaps.ts';
import { pathsBelow } from '../../engine/source/paths.ts';
import { textOf } from '../../engine/chart/chart.ts';
import { manifestText } from '../../engine/source/encoding.ts';

/**
 * The files of a source, with those in its archives. A link is replaced with the file or folder that it leads to.
 * @param budget limits for the archives
 * @throws SourceError if an archive is rejected
 */
export async function unpacked(
  { files, archives }: { files: readonly SourceFile[]; archives: readonly SourceArchive[] },
  budget = sourceBudget(),
): Promise<Omit<Linked, 'files'> & { files: SourceFile[] }> {
  const listings: Listing[] = [];
  for (const archive of archives) listings.push(await listingOf(archive, undefined, budget));
  const stored = listings.flatMap((listing) => listing.files);
  const contents = new Map(stored.map(({ path, content }) => [path, content]));
  const { files: linked, ...layout } = layoutOf(listings, budget);
  const copies = Array.from(linked, ([path, at]) => ({ path, content: contents.get(at) ?? '' }));
  return { files: [...files, ...stored, ...copies], ...layout };
}

/** Like `unpacked`, for a source that is used as a whole. @throws SourceError, RenderError */
export async function filesOf(
  source: Parameters<typeof unpacked>[0],
  budget = sourceBudget(),
): Promise<SourceFile[]> {
  const { files, gaps } = await unpacked(source, budget);
  if (gaps[0] !== undefined) throw gaps[0].error();
  return files;
}

/** Where the files behind links are stored, and what the archives lack. A link may lead into a submodule. @throws SourceError */
export function layoutOf(listings: readonly Listing[], budget: SourceBudget): Linked {
  const gaps = listings.flatMap((listing) => [...listing.refused, ...submodulesOf(listing)]);
  const entries = {
    files: new Set(listings.flatMap(({ paths }) => [...paths])),
    folders: new Set(listings.flatMap(({ folders }) => [...folders])),
    links: new Map(listings.flatMap(({ links }) => [...links])),
    gaps: new Map(gaps.map((gap) => [gap.path, gap])),
  };
  const linked = followLinks(entries, () => {
    if (--budget.files < 0)
      throw new SourceError(`${listings[0]?.archive.label ?? ''}: ${limitProblem(budget) ?? ''}`);
  });
  return { ...linked, gaps: [...gaps, ...linked.gaps] };
}

/** In an archive that others have made of a repository, a submodule is an empty folder that `.gitmodules` names. */
function submodulesOf({ archive, files, paths, folders, links }: Listing): Gap[] {
  if (archive.submodules !== undefined)
    return archive.submodules.map((one) => unfetchedSubmodule({ ...one, path: archive.folder + one.path }));
  const named = files
    .filter(({ path }) => posix.basename(path) === '.gitmodules')
    .flatMap((file) => submodulePathsIn(textOf(file)).map((path) => posix.join(file.path, '..', path)))
    .filter((path) => folders.has(path));
  const sorted = named.length === 0 ? [] : [...paths, ...links.keys()].sort();
  return [...new Set(named)].filter((path) => pathsBelow(sorted, path).length === 0).map(emptySubmodule);
}

/** @param isWanted see UnpackOptions; undefined for all files @throws SourceError */
export async function listingOf(
  archive: SourceArchive,
  isWanted: UnpackOptions['isWanted'],
  budget: SourceBudget,
): Promise<Listing> {
  const { folder, label, content, name } = archive;
  const format = await formatOf(content);
  if (name !== undefined && (format === undefined || (format === 'gzipped text' && YAML_FILE.test(name)))) {
    if (safePath(name) !== name)
      throw new SourceError(`${label}: "${name}" is outside of the source: use a path relative to its root`);
    const stored = typeof content === 'string' ? await readFile(content) : content;
    const whole = format === undefined ? stored : decompressed(stored, label);
    // Other files keep their names, by which a kustomization refers to them.
    const isManifest =
      /^\s*"?apiVersion"?:/m.test(manifestText(whole.subarray(0, 64 * 1024))) && !/\.md$/i.test(name);
    const path = folder + (isManifest ? asManifest(name) : name);
    return { ...emptyListing(archive), files: [{ path, content: whole }], paths: new Set([path]) };
  }
  return await unpack(archive, chunksOf(content), budget, {
    isPlain: format === 'tar',
    ...(isWanted && { isWanted }),
  });
}

/** Opens a file only when its first chunk is wanted, so that its errors have a reader. */
async function* chunksOf(content: Uint8Array | string): AsyncGenerator<Uint8Array> {
  yield* typeof content === 'string' ? createReadStream(content) : [content];
}

/** A tar file has its mark within so many bytes. */
const MARK_END = 262;

async function formatOf(content: Uint8Array | string): Promise<'gzip' | 'gzipped text' | 'tar' | undefined> {
  const head = typeof content === 'string' ? await headOf(content) : Buffer.from(content.subarray(0, HEAD));
  if (head[0] === 0x1f && head[1] === 0x8b) return startsWithText(head) ? 'gzipped text' : 'gzip';
  // A text file has no zero bytes.
  return head.toString('latin1', MARK_END - 5, MARK_END) === 'ustar' && head.includes(0) ? 'tar' : undefined;
}

function startsWithText(head: Buffer): boolean {
  try {
    const start = gunzipSync(head, { finishFlush: constants.Z_SYNC_FLUSH });
    return start.length > 0 && !start.includes(0);
  } catch {
    // Unpacking it says what is wrong.
    return false;
  }
}

/** Storage services send a file that was uploaded with `Content-Encoding: gzip` as it is. @throws SourceError */
function decompressed(content: Uint8Array, label: string): Buffer {
  try {
    return gunzipSync(content, { maxOutputLength: MAX_BYTES });
  } catch (cause) {
    const what = cause instanceof RangeError ? TOO_LARGE : 'it is not a readable gzip file: upload it again';
    throw new SourceError(`${label}: ${what}`, { cause });
  }
}
