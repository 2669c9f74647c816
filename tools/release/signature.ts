import { createHash } from 'node:crypto';

/** Load commands of Mach-O files. */
const SEGMENT = 0x19;
const CODE_SIGNATURE = 0x1d;
const MACH_O_64 = 0xfeedfacf;
const HEADER_SIZE = 32;

/** Parts of a signature. */
const SIGNATURE = 0xfade0cc0;
const CODE_DIRECTORY = 0xfade0c02;
const SHA256 = 2;

interface Range {
  start: number;
  end: number;
}

/**
 * Checks the signature of a program for macOS as the kernel does when it loads the program: each page must have its hash.
 * An ad hoc signature contains only these hashes, and says nothing about who has signed.
 * @throws Error that says what is wrong
 */
export function verifySignature(program: Buffer): void {
  const signature = locate(program);
  const directory = codeDirectory(program.subarray(signature.start, signature.end));
  const limit = directory.readUInt32BE(32);
  if (limit !== signature.start) throw new Error('the signature does not cover the whole program');
  if (directory.readUInt8(37) !== SHA256) throw new Error('the signature does not use SHA-256');
  const pageSize = 2 ** directory.readUInt8(39);
  const pages = Math.ceil(limit / pageSize);
  if (directory.readUInt32BE(28) !== pages) throw new Error('the signature has the wrong number of pages');
  const hashes = directory.readUInt32BE(16);
  for (let page = 0; page < pages; page++) {
    const start = page * pageSize;
    const content = program.subarray(start, Math.min(start + pageSize, limit));
    const expected = directory.subarray(hashes + page * 32, hashes + page * 32 + 32);
    if (!createHash('sha256').update(content).digest().equals(expected))
      throw new Error(`the signature does not match the program at byte ${start}`);
  }
}

/** Finds the signature, which must be the end of the last segment and of the file. */
function locate(program: Buffer): Range {
  if (program.readUInt32LE(0) !== MACH_O_64) throw new Error('this is not a program for macOS');
  let signature: Range | undefined;
  let lastSegment = 0;
  let at = HEADER_SIZE;
  for (let left = program.readUInt32LE(16); left > 0; left--) {
    const command = program.readUInt32LE(at);
    if (command === CODE_SIGNATURE) {
      const start = program.readUInt32LE(at + 8);
      signature = { start, end: start + program.readUInt32LE(at + 12) };
    }
    if (command === SEGMENT) lastSegment = Math.max(lastSegment, segmentEnd(program, at));
    at += program.readUInt32LE(at + 4);
  }
  if (signature === undefined) throw new Error('the program has no signature');
  if (signature.end !== lastSegment || signature.end !== program.length)
    throw new Error('the signature is not at the end of the program');
  return signature;
}

/** @throws Error if the segment is loaded, and has more bytes in the file than in memory */
function segmentEnd(program: Buffer, at: number): number {
  const numberAt = (field: number): number => Number(program.readBigUInt64LE(at + field));
  const [memory, offset, size] = [numberAt(32), numberAt(40), numberAt(48)];
  if (memory > 0 && size > memory) throw new Error('a segment of the program does not fit into its memory');
  return offset + size;
}

function codeDirectory(signature: Buffer): Buffer {
  if (signature.readUInt32BE(0) !== SIGNATURE) throw new Error('the signature is damaged');
  for (let index = 0; index < signature.readUInt32BE(8); index++) {
    const blob = signature.subarray(signature.readUInt32BE(16 + index * 8));
    if (blob.readUInt32BE(0) === CODE_DIRECTORY) return blob;
  }
  throw new Error('the signature has no hashes');
}
