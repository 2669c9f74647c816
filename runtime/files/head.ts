import { open } from 'node:fs/promises';

/** Enough to decompress the start of a file. */
export const HEAD = 2048;

/** The first bytes of a file, which tell its format. */
export async function headOf(path: string): Promise<Buffer> {
  const file = await open(path);
  try {
    const { buffer, bytesRead } = await file.read(Buffer.alloc(HEAD), 0, HEAD);
    return buffer.subarray(0, bytesRead);
  } finally {
    await file.close();
  }
}
