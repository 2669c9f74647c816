import { CliProblem } from '../../client/base/problem.ts';
import type { TextFile } from '../../engine/source/files.ts';
import { STDIN } from '../offline/readFiles.ts';

export function isPipe(path: string): boolean {
  return /^\/(?:dev|proc)\//.test(path);
}

/** The shell does not tell if the command that writes into a pipe has failed. */
export function refuseEmptyPipe({ path, text }: TextFile): void {
  if (text.trim() !== '' || path === '/dev/null' || !(path === STDIN || isPipe(path))) return;
  throw new CliProblem(`${path} is empty, so nothing was changed`, {
    why: ['the command that writes it may have failed, and what it has written before would be removed'],
    hints: ["check that command. If it may be empty, let it write a comment: echo '#'"],
  });
}
