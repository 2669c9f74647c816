import type { Paint } from './text.ts';
import { pad, printable, printableLines, wrap, type Tone } from '../text/text.ts';
import { type Advice, isCommand } from '../../engine/summary/advice.ts';

/** How a page is formatted. */
export interface Page {
  now: Date;
  /**
   * Terminal width in columns. Infinity if the output is not a terminal: lines are then not wrapped, so that grep finds them
   * whole.
   */
  width: number;
  paint: Paint;
}

const LABEL_WIDTH = 12;
const CONTINUED = '  ';

/** Joins sections with a blank line between them and omits empty ones. */
export function joinSections(sections: readonly (readonly string[])[]): string[] {
  return sections
    .filter((section) => section.length > 0)
    .flatMap((section, index) => (index === 0 ? section : ['', ...section]));
}

/** A labeled field such as `Source      inline, 1.2 KiB`; none without a text. Wrapped lines are indented below the text. */
export function field(page: Page, label: string, text: string | undefined, tone: Tone = 'plain'): string[] {
  if (text === undefined) return [];
  const indent = ' '.repeat(LABEL_WIDTH);
  const lines = printableLines(text).flatMap((line) => wrap(line, page.width, indent));
  return lines.map((line, index) => {
    const own = line.slice(LABEL_WIDTH);
    const painted = tone === 'plain' ? own : page.paint(own, tone);
    return index === 0 ? `${page.paint(pad(label, LABEL_WIDTH), 'strong')}${painted}` : indent + painted;
  });
}

/** A headline such as `Release shop in apps: not ready`: the subject is bold, the text has the color of its tone. */
export function headline(page: Page, subject: string, text: string, tone: Tone = 'plain'): string[] {
  const [first = '', ...more] = wrap(printable(`${subject}${text}`), page.width - CONTINUED.length);
  const say = (part: string): string => (tone === 'plain' || part === '' ? part : page.paint(part, tone));
  const rest = more.map((line) => `${CONTINUED}${say(line)}`);
  if (!first.startsWith(subject)) return [page.paint(first, 'strong'), ...rest];
  return [page.paint(subject, 'strong') + say(first.slice(subject.length)), ...rest];
}

/**
 * A heading above lines that are already indented.
 * @returns no lines if there is nothing below the heading
 */
export function section(page: Page, heading: string, lines: readonly string[]): string[] {
  return lines.length === 0 ? [] : [page.paint(heading, 'strong'), ...lines];
}

/** Wraps text of one or more lines and indents each line. */
export function paragraph(page: Page, text: string, indent = '  '): string[] {
  return printableLines(text).flatMap((line) => wrap(line, page.width, indent));
}

/** Like a paragraph, but a command is not wrapped. */
export function adviceLines(page: Page, advice: Advice, indent: string): string[] {
  return advice.flatMap((line) =>
    isCommand(line)
      ? paragraph({ ...page, width: Infinity }, line.command, indent)
      : paragraph(page, line, indent),
  );
}

/** Remedies below a heading. Commands are not wrapped, so that they can be copied. */
export function whatToDo(page: Page, ready: 'True' | 'False' | 'Unknown', advice: Advice): string[] {
  return section(
    page,
    ready === 'True' ? 'Note' : 'What to do',
    advice.flatMap((line) => (isCommand(line) ? [`${CONTINUED}${line.command}`] : paragraph(page, line))),
  );
}
