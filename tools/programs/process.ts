import { readFileSync } from 'node:fs';

/** Whether a process is running. A zombie does not count. */
export function isAlive(pid: number): boolean {
  return Number.isInteger(pid) && pid > 0 && /^State:\s+[^Z]/m.test(readProc(pid, 'status'));
}

/** Reads a file in /proc. Returns '' if the process has ended. */
export function readProc(pid: number, file: string): string {
  try {
    return readFileSync(`/proc/${pid}/${file}`, 'utf8');
  } catch (error) {
    if (['ENOENT', 'ESRCH', 'EACCES'].includes((error as NodeJS.ErrnoException).code ?? '')) return '';
    throw error;
  }
}
