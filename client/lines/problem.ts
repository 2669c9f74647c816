// An error as lines: what has failed, why, and what to try.
import { printable, wrap } from '../text/text.ts';
import type { Paint } from './text.ts';
import type { CliProblem } from '../base/problem.ts';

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
