import { DEBUG, explain } from '../../client/base/explain.ts';
import { printable, wrap } from '../../client/text/text.ts';
import { type Io, textOf } from './io.ts';
import { type Paint, paintFor } from './paint.ts';
import type { CliProblem } from '../../client/base/problem.ts';

const LABEL = 7;

/** Formats a problem for stderr: `error: …`, then the lines of `why:` and `try:`, aligned below each other. */
export function problemLines(
  problem: CliProblem,
  { width, paint }: { width: number; paint: Paint },
): string[] {
  return [
    ...part('error:', [problem.message], (label) => paint(label, 'bad')),
    ...part('  why:', problem.why, (label) => paint(label, 'strong')),
    ...part('  try:', problem.hints, (label) => paint(label, 'strong')),
  ];

  function part(label: string, texts: readonly string[], mark: (label: string) => string): string[] {
    const indent = ' '.repeat(LABEL);
    const lines = texts.flatMap((text) => wrap(printable(text), width, indent));
    return lines.map((line, index) => (index === 0 ? `${mark(label)}${line.slice(label.length)}` : line));
  }
}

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
