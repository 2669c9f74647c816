import { readdirSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import { isAlive, readProc } from '../../tools/programs/process.ts';

const POLL_MS = 5;

/**
 * Returns a command line for `spawn` or `execFile` whose process the kernel kills when this process ends for
 * any reason.
 */
export function tied(program: string, args: readonly string[]): [string, string[]] {
  return ['setpriv', ['--pdeathsig', 'KILL', '--', program, ...args]];
}

/** Processes that may continue after the test, or even the file, that started them. */
export const outlives = new Map<number, 'test' | 'file'>();

/** Returns the ids of processes with `text` in their command line, such as a unique directory. */
export function processesNaming(text: string): number[] {
  return others().filter((pid) => readProc(pid, 'cmdline').includes(text));
}

/** Returns the command lines of processes with `text` in their command line or environment, by process id. */
export function commandsWith(text: string): Map<number, string> {
  const naming = others().filter((pid) =>
    ['cmdline', 'environ'].some((file) => readProc(pid, file).includes(text)),
  );
  return new Map(naming.map((pid) => [pid, readProc(pid, 'cmdline').replaceAll('\0', ' ').trim()]));
}

/** Returns the ids of the running child processes. */
export function childrenOf(pid: number): number[] {
  return readProc(pid, `task/${pid}/children`).split(' ').filter(Boolean).map(Number).filter(isAlive);
}

/** Kills processes and waits until they have ended. */
export async function endAll(pids: readonly number[]): Promise<void> {
  for (const pid of pids) killIfThere(pid);
  // Poll, because there is no event for the end of another process's child.
  while (pids.some(isAlive)) await delay(POLL_MS);
}

function killIfThere(pid: number): void {
  try {
    process.kill(pid, 'SIGKILL');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
  }
}

function others(): number[] {
  return readdirSync('/proc').flatMap((name) =>
    /^\d+$/.test(name) && Number(name) !== process.pid ? [Number(name)] : [],
  );
}
