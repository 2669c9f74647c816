// Runs gpgv or ssh-keygen on files in a temporary folder.
import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { SourceError } from '../../engine/source/fetched.ts';
import { accountVariables } from '../../runtime/sandbox/account.ts';
import { type ProgramLimits, runProgram } from '../../runtime/sandbox/program.ts';
import { temporaryFolder } from '../../runtime/sandbox/temporary.ts';
import { MAX_SIGNATURE } from './trust.ts';

const LIMITS: ProgramLimits = {
  timeoutMs: 20_000,
  cpuSeconds: 5,
  memoryMiB: 128,
  fileMiB: 2,
  outputBytes: MAX_SIGNATURE,
};
/** The exit code of a shell that has not found the program. */
const NOT_FOUND = '127';

/** @param command a constant line for the shell: whatever others have written is in the files */
type Run = (command: string) => Promise<{ hasPassed: boolean; output: string }>;

export async function withFiles<T>(
  files: Readonly<Record<string, string | Uint8Array>>,
  signal: AbortSignal,
  use: (run: Run, folder: string) => Promise<T>,
): Promise<T> {
  const cwd = await temporaryFolder();
  try {
    await Promise.all(Object.entries(files).map(([name, content]) => writeFile(join(cwd, name), content)));
    const env = { PATH: process.env['PATH'] ?? '', HOME: cwd, LC_ALL: 'C', ...(await accountVariables(cwd)) };
    return await use(async (command) => {
      const args = ['-c', `${command}; printf '\\n%s' $?`];
      const lines = (await runProgram({ file: '/bin/sh', args, cwd, env, limits: LIMITS }, signal))
        .toString()
        .split('\n');
      const code = lines.pop();
      if (code === NOT_FOUND)
        throw new SourceError(
          `a signature cannot be verified: the program ${command.split(' ')[0] ?? ''} is not on the PATH: install it`,
        );
      return { hasPassed: code === '0', output: lines.join('\n') };
    }, cwd);
  } finally {
    await rm(cwd, { recursive: true, force: true });
  }
}
