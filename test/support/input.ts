import type { ChildProcess } from 'node:child_process';

/** Writes the whole input of a program, which may have ended without reading it. */
export function endInput({ stdin }: ChildProcess, input: string | Buffer | undefined): void {
  stdin?.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code !== 'EPIPE') throw error;
  });
  stdin?.end(input);
}
