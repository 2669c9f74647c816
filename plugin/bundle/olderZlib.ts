import zlib from 'node:zlib';

// Polyfills for Node 20. They are a part of their own, because loading zlib takes some milliseconds.

type Done = (error: Error | null, bytes?: Uint8Array) => void;

interface LaterZlib {
  zstdCompressSync?: (content: string | Uint8Array) => Uint8Array;
  createZstdDecompress?: (options?: never) => unknown;
  zstdDecompress?: (packed: Uint8Array, options: { maxOutputLength: number }, done: Done) => void;
}

(zlib as LaterZlib).zstdDecompress ??= (packed, { maxOutputLength }, done) => {
  unpacked(packed, maxOutputLength).then((bytes) => done(null, bytes), done);
};

(zlib as LaterZlib).zstdCompressSync ??= (content) => uncompressedFrame(Buffer.from(content));

// undici binds it when it is loaded, and only uses it for answers that are compressed with zstd, which it does not ask for.
(zlib as LaterZlib).createZstdDecompress ??= () => {
  throw new Error('answers that are compressed with zstd require Node 22 or later');
};

async function unpacked(packed: Uint8Array, limit: number): Promise<Uint8Array> {
  const { Decompress } = await import('fzstd');
  const parts: Uint8Array[] = [];
  let length = 0;
  const stream = new Decompress((part) => {
    length += part.length;
    if (length > limit) throw new RangeError(`it is larger than ${limit} bytes`);
    parts.push(part);
  });
  stream.push(packed, true);
  return Buffer.concat(parts);
}

/** The magic number, no flags, and a window of 128 KiB (RFC 8878). */
const FRAME = Buffer.from('28b52ffd0038', 'hex');
const BLOCK = 128 * 1024;

/** Raw blocks, which each version of Node reads. */
function uncompressedFrame(content: Buffer): Buffer {
  const parts: Buffer[] = [FRAME];
  for (let from = 0; from === 0 || from < content.length; from += BLOCK) {
    const [header, block] = [Buffer.alloc(3), content.subarray(from, from + BLOCK)];
    header.writeUIntLE((block.length << 3) | Number(from + BLOCK >= content.length), 0, 3);
    parts.push(header, block);
  }
  return Buffer.concat(parts);
}
