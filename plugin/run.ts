import type { Invocation } from './cli/command.ts';
import { DEBUG, explain, problemLines } from './cli/explain.ts';
import { CONNECTION_FLAGS, readFlags } from './cli/flags.ts';
import { type Io, textOf } from './cli/io.ts';
import { paintFor } from './cli/paint.ts';
import { commandLine, type ParsedCommand } from './commandLine.ts';
import { printable } from './text/text.ts';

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
    if ('help' in found) {
      const { helpText } = await import('./help.ts');
      io.stdout.write(helpText(found.help, io.stdout.columns ?? Infinity));
      return 0;
    }
    const call = invocation(args, found, io);
    const command = await found.verb.load();
    return await command(call);
  } catch (error) {
    return report(error, io);
  }
}

function invocation(args: readonly string[], { name, words, parsed }: ParsedCommand, io: Io): Invocation {
  const flags = readFlags(parsed);
  return {
    ...{
      args,
      io,
      flags,
      name,
      words,
      paint: paintFor(io, flags.color),
      width: io.stdout.columns ?? Infinity,
    },
    run: (other, its) => run([...other, ...connectionArguments(parsed)], its),
  };
}

function connectionArguments(parsed: ParsedCommand['parsed']): string[] {
  return CONNECTION_FLAGS.flatMap((name) =>
    [parsed[name]].flat().flatMap((value) => (typeof value === 'string' ? [`--${name}`, value] : [])),
  );
}

/** Prints an error. @returns the exit code */
export function report(error: unknown, { stderr, env }: Io): number {
  const problem = explain(error);
  const paint = paintFor({ stdout: stderr, env }, 'auto');
  stderr.write(textOf(problemLines(problem, { width: stderr.columns ?? Infinity, paint })));
  const { cause } = problem;
  if ((env[DEBUG] ?? '') !== '' && cause instanceof Error)
    stderr.write(textOf((cause.stack ?? '').split('\n').map(printable)));
  return problem.exitCode;
}
