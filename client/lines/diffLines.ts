import { structuredPatch } from 'diff';
import { stringify } from 'yaml';
import type { Page } from './page.ts';
import { printable, type Tone } from '../text/text.ts';
import type { Pair } from '../compare/mask.ts';

/** Number of unchanged lines around each change. */
const CONTEXT = 3;
/** With more changed lines than this, both texts are shown completely instead, because a diff is slow and not useful. */
const MAX_EDITS = 1000;

/** A line of a unified diff, separated from its sign. */
export interface DiffLine {
  sign: '-' | '+' | ' ' | '@';
  text: string;
}

/**
 * Compares two objects as YAML.
 * @returns no lines if they are equal
 */
export function unifiedDiff({ before, after }: Pair): DiffLine[] {
  const [was, would] = [yamlOf(before), yamlOf(after)];
  const patch = structuredPatch('', '', was, would, '', '', { context: CONTEXT, maxEditLength: MAX_EDITS });
  if (patch === undefined) return [...whole('-', was), ...whole('+', would)];
  return patch.hunks.flatMap(({ oldStart, oldLines, newStart, newLines, lines }) => [
    { sign: '@' as const, text: `@@ -${range(oldStart, oldLines)} +${range(newStart, newLines)} @@` },
    ...lines.filter((line) => !line.startsWith('\\')).map(signed),
  ]);
}

/** In the unified diff format, an empty range starts at the line before it. */
function range(start: number, lines: number): string {
  return `${lines === 0 ? start - 1 : start},${lines}`;
}

function signed(line: string): DiffLine {
  const sign = line.charAt(0);
  return { sign: sign === '-' || sign === '+' ? sign : ' ', text: line.slice(1) };
}

function whole(sign: '-' | '+', text: string): DiffLine[] {
  return text
    .split('\n')
    .slice(0, -1)
    .map((line) => ({ sign, text: line }));
}

/** The same YAML format as in kubectl, but with sorted fields, so that their order does not cause differences. */
function yamlOf(value: unknown): string {
  if (value === undefined) return '';
  return stringify(value, {
    version: '1.1',
    lineWidth: 0,
    blockQuote: 'literal',
    sortMapEntries: true,
    aliasDuplicateObjects: false,
  });
}

const TONES: Readonly<Record<DiffLine['sign'], Tone>> = {
  '-': 'bad',
  '+': 'good',
  '@': 'dim',
  ' ': 'plain',
};

/**
 * A unified diff with a header that names both sides.
 * @returns no lines if the objects are equal
 */
export function diffLines(
  pair: Pair,
  names: { before: string; after: string },
  { paint }: Pick<Page, 'paint'>,
): string[] {
  if (pair.before === undefined && pair.after === undefined) return [];
  const lines = unifiedDiff(pair).map(({ sign, text }) => {
    const line = printable(sign === '@' ? text : `${sign}${text}`);
    const tone = TONES[sign];
    return tone === 'plain' ? line : paint(line, tone);
  });
  if (lines.length === 0) return [];
  return [paint(`--- ${names.before}`, 'dim'), paint(`+++ ${names.after}`, 'dim'), ...lines];
}
