import { mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const PREFIX = 'convoy-work-';

/** Creates a temporary folder that carries the id of this process. The caller removes it. */
export async function temporaryFolder(): Promise<string> {
  return await mkdtemp(join(tmpdir(), `${PREFIX}${process.pid}-`));
}

/**
 * Removes the temporary folders of processes that were killed. In a container, the next process often gets the same id, so its own id
 * counts, too: call it before the first temporaryFolder.
 */
export async function removeAbandoned(): Promise<void> {
  for (const name of await readdir(tmpdir())) {
    if (!name.startsWith(PREFIX)) continue;
    const pid = parseInt(name.slice(PREFIX.length), 10);
    if (pid === process.pid || !isRunning(pid))
      await rm(join(tmpdir(), name), { recursive: true, force: true });
  }
}

export function isRunning(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    // EPERM: it belongs to another user.
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}
