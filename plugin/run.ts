import { readFlags } from './cli/flags.ts';
import type { Io } from './cli/io.ts';
import { paintFor } from './cli/paint.ts';
import { printProblem } from './cli/problemLines.ts';
import { commandLine } from './commandLine.ts';
import { OWN_MACHINE } from '../runtime/program/ownMachine.ts';

/** The first argument that kubectl_complete-convoy passes, named like the hidden command of cobra. */
const COMPLETE = '__complete';

/**
 * Runs one command.
 * @param args the arguments after `kubectl convoy`
 * @returns the exit code: 0 for success, 1 if the command failed, 2 if the arguments are invalid
 */
export async function run(args: readonly string[], io: Io): Promise<number> {
  try {
    if (args[0] === COMPLETE) return await (await import('./complete.ts')).complete(args.slice(1), io);
    const found = commandLine(args);
    const width = io.stdout.columns ?? Infinity;
    if ('help' in found) {
      const { helpText } = await import('./help.ts');
      io.stdout.write(helpText(found.help, width));
      return 0;
    }
    const { name, words } = found;
    const flags = readFlags(found.parsed, found.verb.flags);
    const { PATH, HOME } = io.env;
    // The files of a pull request are not the user's own.
    OWN_MACHINE.shell =
      flags.base === undefined ? { env: io.env, cwd: '.' } : { env: { PATH, HOME }, cwd: undefined };
    const command = await found.verb.load();
    return await command({ io, flags, name, words, paint: paintFor(io, flags.color), width });
  } catch (error) {
    return printProblem(error, io);
  } finally {
    delete OWN_MACHINE.shell;
    delete OWN_MACHINE.loginFor;
  }
}
