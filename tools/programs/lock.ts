import { link, mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { isAlive } from './process.ts';

const RETRY_MS = 250;

/**
 * Runs `work` while holding a lock file with the id of this process. Takes over the lock of a dead process.
 * Two processes may take over a lock at the same time, so `work` must be safe to run concurrently; the lock
 * only avoids duplicate work.
 * @param onWait called once with the process id of the holder if another process holds the lock
 */
export async function withLock<T>(
  path: string,
  work: () => Promise<T>,
  onWait: (holder: number) => void,
): Promise<T> {
  await mkdir(dirname(path), { recursive: true });
  let hasReported = false;
  while (!(await tryLock(path))) {
    const holder = Number(await readFile(path, 'utf8').catch(absent));
    if (!isAlive(holder)) {
      await rm(path, { force: true });
      continue;
    }
    if (!hasReported) onWait(holder);
    hasReported = true;
    await delay(RETRY_MS);
  }
  try {
    return await work();
  } finally {
    await rm(path, { force: true });
  }
}

/** Creates the lock with `link`, so that it contains the process id from the start. */
async function tryLock(path: string): Promise<boolean> {
  const own = `${path}.${process.pid}`;
  await writeFile(own, String(process.pid));
  try {
    await link(own, path);
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EEXIST') return false;
    throw error;
  } finally {
    await rm(own, { force: true });
  }
}

function absent(error: NodeJS.ErrnoException): string {
  if (error.code === 'ENOENT') return '';
  throw error;
}
