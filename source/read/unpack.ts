import { createReadStream } from 'node:fs';
import { open, readFile } from 'node:fs/promises';
import { type Listing, sourceRoom, type SourceRoom, unpack, type UnpackOptions } from './archive.ts';
import { SourceError } from '../../engine/source/fetched.ts';
import { asManifest, safePath, type SourceArchive, type SourceFile } from '../../engine/source/files.ts';

/**
 * The files of a source, with those in its archives.
 * @param room limits for the archives
 * @throws SourceError if an archive is rejected
 */
export async function filesOf(
  { files, archives }: { files: readonly SourceFile[]; archives: readonly SourceArchive[] },
  room = sourceRoom(),
): Promise<SourceFile[]> {
  const all = [...files];
  for (const archive of archives)
    for (const file of (await listingOf(archive, undefined, room)).files) all.push(file);
  return all;
}

/** @param isWanted see UnpackOptions; undefined for all files @throws SourceError */
export async function listingOf(
  archive: SourceArchive,
  isWanted: UnpackOptions['isWanted'],
  room: SourceRoom,
): Promise<Listing> {
  const { folder, label, content, name } = archive;
  const format = await formatOf(content);
  if (name !== undefined && format === undefined) {
    if (safePath(name) !== name)
      throw new SourceError(`${label}: "${name}" is outside of the source: use a path relative to its root`);
    const whole = typeof content === 'string' ? await readFile(content) : content;
    // Other files keep their names, by which a kustomization refers to them.
    const isManifest =
      /^\s*"?apiVersion"?:/m.test(Buffer.from(whole.subarray(0, 64 * 1024)).toString()) &&
      !/\.md$/i.test(name);
    const path = folder + (isManifest ? asManifest(name) : name);
    return { files: [{ path, content: whole }], paths: new Map([[path, path]]), refused: new Map() };
  }
  return await unpack(archive, chunksOf(content), room, {
    isPlain: format === 'tar',
    ...(isWanted && { isWanted }),
  });
}

/** Opens a file only when its first chunk is wanted, so that its errors have a reader. */
async function* chunksOf(content: Uint8Array | string): AsyncGenerator<Uint8Array> {
  yield* typeof content === 'string' ? createReadStream(content) : [content];
}

/** A tar file has its mark within so many bytes. */
const HEAD = 262;

async function formatOf(content: Uint8Array | string): Promise<'gzip' | 'tar' | undefined> {
  const head = typeof content === 'string' ? await headOf(content) : Buffer.from(content.subarray(0, HEAD));
  if (head[0] === 0x1f && head[1] === 0x8b) return 'gzip';
  // A text file has no zero bytes.
  return head.toString('latin1', HEAD - 5) === 'ustar' && head.includes(0) ? 'tar' : undefined;
}

async function headOf(path: string): Promise<Buffer> {
  const file = await open(path);
  try {
    return (await file.read(Buffer.alloc(HEAD), 0, HEAD)).buffer;
  } finally {
    await file.close();
  }
}
