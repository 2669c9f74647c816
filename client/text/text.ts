import { withoutControls } from '../../api/text.ts';
import { span } from './span.ts';
import { characterWidth } from './width.ts';

/**
 * Joins text into one line, separated by semicolons, and replaces characters that could move the cursor, change colors or
 * reorder the text.
 */
export function printable(text: string): string {
  return withoutControls(onOneLine(text).replaceAll('\t', ' '));
}

function onOneLine(text: string): string {
  const lines = text.split(/[\r\n]+/);
  if (lines.length === 1) return text;
  const parts = lines.map((line) => line.trim()).filter((line) => line !== '');
  return parts.map((part, index) => part + gapBehind(part, index === parts.length - 1)).join('');
}

function gapBehind(part: string, isLast: boolean): string {
  if (isLast) return '';
  return ':;,.'.includes(part.at(-1) ?? '') ? ' ' : '; ';
}

/** Like `printable`, but keeps separate lines. */
export function printableLines(text: string): string[] {
  return text.split(/\r?\n/).map((line) => withoutControls(line.replaceAll('\t', '  ')).trimEnd());
}

/** Shortens digests and commit ids to their first twelve digits. */
export function shortDigest(text: string): string {
  return text.replace(/\b([0-9a-f]{12})[0-9a-f]{28,}\b/g, '$1');
}

/** How long ago an RFC 3339 time was. Like in kubectl, a missing time is `-` and an invalid one `<invalid>`. */
export function ageOf(time: string | undefined, now: Date): string {
  if (time === undefined || time === '') return '-';
  const ms = now.getTime() - Date.parse(time);
  return Number.isNaN(ms) ? '<invalid>' : span(ms);
}

/** Such as `5m ago`; `-` if there is no time. */
export function ago(time: string | undefined, now: Date): string {
  const age = ageOf(time, now);
  return age === '-' || age === '<invalid>' ? age : `${age} ago`;
}

const ASCII = /^[\x20-\x7e]*$/;

/** The number of terminal columns that a text takes. The text must be the output of `printable`. */
export function textWidth(text: string): number {
  if (ASCII.test(text)) return text.length;
  let width = 0;
  for (const character of text) width += characterWidth(character);
  return width;
}

/** Cuts a text to at most `width` columns and marks the cut with `…`. */
export function cut(text: string, width: number): string {
  if (textWidth(text) <= width) return text;
  let kept = '';
  let taken = 1;
  for (const character of text) {
    taken += textWidth(character);
    if (taken > width) break;
    kept += character;
  }
  return width > 0 ? `${kept.trimEnd()}…` : '';
}

/** Fills a text with spaces up to `width` columns. */
export function pad(text: string, width: number): string {
  return text + ' '.repeat(Math.max(0, width - textWidth(text)));
}

/**
 * Wraps a text between words into lines of at most `width` columns, including the indent. Words that are longer than a line,
 * such as digests and paths, are split.
 */
export function wrap(text: string, width: number, indent = ''): string[] {
  const freeWidth = Math.max(20, width - indent.length);
  const lines: string[] = [];
  let line: string | undefined;
  // Multiple spaces inside a line are kept; only those at its end are removed.
  for (const word of text.split(' ').flatMap((one) => pieces(one, freeWidth))) {
    if (line !== undefined && textWidth(line) + 1 + textWidth(word) > freeWidth) {
      lines.push(line.trimEnd());
      line = word;
    } else {
      line = line === undefined ? word : `${line} ${word}`;
    }
  }
  lines.push((line ?? '').trimEnd());
  return lines.map((one) => (one === '' ? '' : indent + one));
}

function pieces(word: string, freeWidth: number): string[] {
  const found: string[] = [];
  let rest = word;
  while (textWidth(rest) > freeWidth) {
    const head = cut(rest, freeWidth).slice(0, -1);
    if (head === '') break;
    found.push(head);
    rest = rest.slice(head.length);
  }
  return [...found, rest];
}

/** The meaning of a piece of text, which determines its color. */
export type Tone = 'good' | 'warn' | 'bad' | 'dim' | 'strong' | 'plain';
