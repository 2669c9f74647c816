import { mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { endAll, processesNaming } from './processes.ts';
import { isAlive } from '../../tools/programs/process.ts';

const PREFIX = 'convoy-controlplane-';

/**
 * Creates a temporary directory with the id of this process in its name, so that leftovers can be recognised.
 */
export function createWorkFolder(): Promise<string> {
  return mkdtemp(join(tmpdir(), `${PREFIX}${process.pid}-`));
}

/**
 * Kills processes and removes directories of control planes whose owner has died. Only needed if the watchdog
 * was killed too. The processes are found by the directory in their command line.
 */
export async function removeLeftovers(): Promise<void> {
  for (const name of await readdir(tmpdir())) {
    const owner = name.startsWith(PREFIX) ? parseInt(name.slice(PREFIX.length), 10) : NaN;
    if (Number.isNaN(owner) || isAlive(owner)) continue;
    const folder = join(tmpdir(), name);
    await endAll(processesNaming(folder));
    await rm(folder, { recursive: true, force: true, maxRetries: 10, retryDelay: 100 });
  }
}
