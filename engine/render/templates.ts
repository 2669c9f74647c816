import { posix } from 'node:path';

/** The folder of a chart, or of a chart that it depends on, at any depth. */
const CHART = String.raw`^(?:charts/[^/]+/)*`;
const TEMPLATE = new RegExp(`${CHART}templates/`);
const NOTES = new RegExp(`${CHART}templates/NOTES\\.txt$`);
const DEPENDENCY = new RegExp(`${CHART}charts/[^/]+$`);

/** What a file is for helm. `data` is everything that templates only read: values, and files for `.Files`. */
export type ChartPart = 'template' | 'notes' | 'dependency' | 'data';

/** @returns undefined for a file outside of the chart in `folder` */
export function partOfChart(path: string, folder: string): ChartPart | undefined {
  const below = posix.relative(folder, path);
  if (below.startsWith('../')) return undefined;
  if (NOTES.test(below)) return 'notes';
  if (TEMPLATE.test(below)) return 'template';
  return DEPENDENCY.test(below) ? 'dependency' : 'data';
}

const STATEFUL = String.raw`(?<![\w.$-])(?:lookup|now)(?![\w-])`;
/** In an action: a comment, the three kinds of literals, its end, or one of the functions. */
const TOKEN = new RegExp(
  String.raw`/\*[^]*?(?:\*/|$)|"(?:\\.|[^"\\\n])*"?|'(?:\\.|[^'\\\n])*'?|` +
    '`[^`]*`?' +
    `|\\}\\}|${STATEFUL}`,
  'g',
);
/** `index` fails for the arguments of both functions. */
const FAILS = 'index';

/**
 * A template in which calls of `lookup` and `now` fail. `lookup` would need access to the cluster, and a render that depends on what is
 * applied already can never settle; with the time, each render would restart pods. Charts that only define such templates stay usable.
 * Text, strings and comments stay as they are.
 */
export function withoutState(template: string): string {
  let result = '';
  let copied = 0;
  for (let start = template.indexOf('{{'); start >= 0;) {
    TOKEN.lastIndex = start + 2;
    let token = TOKEN.exec(template);
    for (; token !== null && token[0] !== '}}'; token = TOKEN.exec(template)) {
      if (token[0] !== 'lookup' && token[0] !== 'now') continue;
      result += template.slice(copied, token.index) + FAILS;
      copied = TOKEN.lastIndex;
    }
    start = token === null ? -1 : template.indexOf('{{', TOKEN.lastIndex);
  }
  return result + template.slice(copied);
}

/**
 * The same for everything that looks like an action, also in strings and data, which a chart can run with `tpl`. This changes
 * data, so the result only serves to find out whether the chart calls the functions.
 */
export function withoutAnyState(text: string): string {
  return text
    .split('{{')
    .map((part, index) => (index === 0 || !part.includes('}}') ? part : withoutState(`{{${part}`).slice(2)))
    .join('{{');
}

/** The failure of a template in which a function was replaced, with its position. */
export const STATE_FAILED =
  /([\w./-]+:\d+)[^<]*<index[^>]*>: (?:error calling index: cannot index slice\/array with type string|wrong number of args for index)/;
