import { chmod, copyFile, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { create } from 'tar';

/** A file in an archive. */
export interface Entry {
  name: string;
  /** The file to copy. */
  source: string;
  executable?: boolean;
}

/** Writes a `.tar.gz` archive. The same content always results in the same bytes. */
export async function writeArchive(file: string, entries: readonly Entry[]): Promise<void> {
  const work = await mkdtemp(join(tmpdir(), 'convoy-archive-'));
  try {
    for (const { name, source, executable = false } of entries) {
      await copyFile(source, join(work, name));
      await chmod(join(work, name), executable ? 0o755 : 0o644);
    }
    const names = entries.map(({ name }) => name);
    await create({ file, cwd: work, gzip: true, portable: true, mtime: new Date(0) }, names);
  } finally {
    await rm(work, { recursive: true, force: true });
  }
}
