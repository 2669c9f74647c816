import { createHash, type Hash } from 'node:crypto';
import { createReadStream, createWriteStream } from 'node:fs';
import { readdir, rename, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { Transform } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { createGzip } from 'node:zlib';
import { create } from 'tar';

/** A file of an image, by its content. */
export interface Blob {
  digest: string;
  size: number;
}

/** A layer of an image. */
export interface Layer extends Blob {
  /** Digest of the layer before it is compressed. */
  diffId: string;
}

/** All files have the same time, so that the same files always become the same layer. */
const TIME = new Date(0);
/** Best for node's own binary: higher levels take twice as long and save 1 %. */
const GZIP_LEVEL = 6;

/** Writes a folder as a layer. @param blobs folder for the result, which is named after its digest */
export async function writeLayer(folder: string, blobs: string, level: number = GZIP_LEVEL): Promise<Layer> {
  const files = await filesIn(folder);
  const archive = `${folder}.tar`;
  await create({ file: archive, cwd: folder, portable: true, mtime: TIME, noDirRecurse: true }, files);
  const plain = createHash('sha256');
  const packed = createHash('sha256');
  const target = `${archive}.gz`;
  await pipeline(
    createReadStream(archive),
    through(plain),
    createGzip({ level }),
    through(packed),
    createWriteStream(target),
  );
  const digest = packed.digest('hex');
  const { size } = await stat(target);
  await rename(target, join(blobs, digest));
  return { digest, size, diffId: plain.digest('hex') };
}

/** All paths in a folder, in order. Unlike a recursive `readdir`, it does not follow links to folders. */
async function filesIn(folder: string, within = ''): Promise<string[]> {
  const entries = await readdir(join(folder, within), { withFileTypes: true });
  const paths = entries.map(async (entry) => {
    const path = join(within, entry.name);
    return entry.isDirectory() ? [path, ...(await filesIn(folder, path))] : [path];
  });
  return (await Promise.all(paths)).flat().toSorted();
}

function through(hash: Hash): Transform {
  return new Transform({
    transform(chunk: Buffer, _encoding, done) {
      hash.update(chunk);
      done(null, chunk);
    },
  });
}
