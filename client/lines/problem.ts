// An error as lines: what has failed, why, and what to try.
import { printable, wrap } from '../text/text.ts';
import type { Paint } from './text.ts';
import type { CliProblem } from '../base/problem.ts';

const LABEL = 7;

interface Format {
  width: number;
  paint: Paint;
}

/** Formats a problem for stderr: `error: …`, then the lines of `why:` and `try:`, aligned below each other. */
export function problemLines({ message, why, hints }: CliProblem, format: Format): string[] {
  return labelledLines(message, { why, try: hints }, format);
}

/** The same with any parts, whose labels have three letters. */
export function labelledLines(
  error: string | undefined,
  parts: Readonly<Record<string, readonly string[]>>,
  { width, paint }: Format,
): string[] {
  return [
    ...part('error:', error === undefined ? [] : [error], (label) => paint(label, 'bad')),
    ...Object.entries(parts).flatMap(([name, texts]) =>
      part(`  ${name}:`, texts, (label) => paint(label, 'strong')),
    ),
  ];

  function part(label: string, texts: readonly string[], mark: (label: string) => string): string[] {
    const indent = ' '.repeat(LABEL);
    const lines = texts.flatMap((text) => wrap(printable(text), width, indent));
    return lines.map((line, index) => (index === 0 ? `${mark(label)}${line.slice(label.length)}` : line));
  }
}
