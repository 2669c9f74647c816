// This folder has the texts that both the terminal and the dashboard show.
import type { Tone } from '../text/text.ts';

/** The terminal gives a color to each tone. The dashboard takes the text as it is. */
export type Paint = (text: string, tone: Tone) => string;

/** Joins lines and ends each with a newline. */
export function textOf(lines: readonly string[]): string {
  return lines.map((line) => `${line}\n`).join('');
}
