import { DEBUG, explain } from '../../client/base/explain.ts';
import { printable } from '../../client/text/text.ts';
import type { Io } from './io.ts';
import { textOf } from '../../client/lines/text.ts';
import { paintFor } from './paint.ts';
import { problemLines } from '../../client/lines/problem.ts';

/** Prints an error. @returns the exit code */
export function printProblem(error: unknown, { stderr, env }: Io): number {
  const problem = explain(error);
  const paint = paintFor({ stdout: stderr, env }, 'auto');
  stderr.write(textOf(problemLines(problem, { width: stderr.columns ?? Infinity, paint })));
  const { cause } = problem;
  if ((env[DEBUG] ?? '') !== '' && cause instanceof Error)
    stderr.write(textOf((cause.stack ?? '').split('\n').map(printable)));
  return problem.exitCode;
}
