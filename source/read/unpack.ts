import { createReadStream } from 'node:fs';
import { open, readFile } from 'node:fs/promises';
import { sourceRoom, type SourceRoom, unpack } from './archive.ts';
import { SourceError } from '../../engine/source/fetched.ts';
import { safePath, type SourceArchive, type SourceFile } from '../../engine/source/files.ts';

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
  for (const archive of archives) all.push(...(await filesIn(archive, room)));
  return all;
}

async function filesIn(archive: SourceArchive, room: SourceRoom): Promise<SourceFile[]> {
  const { folder, label, content, name } = archive;
  if (name !== undefined && !(await isGzip(content))) {
    if (safePath(name) !== name)
      throw new SourceError(`${label}: "${name}" is outside of the source: use a path relative to its root`);
    const path = /\.(ya?ml|json)$/.test(name) ? name : `${name}.yaml`;
    const whole = typeof content === 'string' ? await readFile(content) : content;
    return [{ path: folder + path, content: whole }];
  }
  return await unpack(archive, typeof content === 'string' ? createReadStream(content) : [content], room);
}

const GZIP = Buffer.from([0x1f, 0x8b]);

async function isGzip(content: Uint8Array | string): Promise<boolean> {
  if (typeof content !== 'string') return GZIP.equals(content.subarray(0, 2));
  const file = await open(content);
  try {
    return GZIP.equals((await file.read(Buffer.alloc(2), 0, 2)).buffer);
  } finally {
    await file.close();
  }
}
