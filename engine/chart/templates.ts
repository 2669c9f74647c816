import { posix } from 'node:path';
import type { SourceFile } from '../source/files.ts';
import { relativePath } from '../source/paths.ts';
import { textOf } from './chart.ts';

/** The folder of a chart, or of a chart that it depends on, at any depth. */
const CHART = String.raw`^(?:charts/[^/]+/)*`;
const TEMPLATE = new RegExp(`${CHART}templates/`);
const NOTES = new RegExp(`${CHART}templates/NOTES\\.txt$`);
export const CHART_FILE = new RegExp(`${CHART}Chart\\.yaml$`);
export const DEFAULTS_FILE = new RegExp(`${CHART}values\\.yaml$`);
const DEPENDENCY = new RegExp(`${CHART}charts/[^/]+$`);

/** What a file is for helm. `data` is everything that templates only read: values, and files for `.Files`. */
export type ChartPart = 'template' | 'notes' | 'dependency' | 'data';

/** @returns undefined for a file outside of the chart in `folder` */
export function partOfChart(path: string, folder: string): ChartPart | undefined {
  const below = relativePath(folder, path);
  if (below.startsWith('../')) return undefined;
  if (NOTES.test(below)) return 'notes';
  if (TEMPLATE.test(below)) return 'template';
  return DEPENDENCY.test(below) ? 'dependency' : 'data';
}

/** In an action: a comment, the three kinds of literals, what ends a command, an opening parenthesis, or a name with its fields. */
const TOKEN = new RegExp(
  String.raw`/\*[^]*?(?:\*/|$)|"(?:\\.|[^"\\\n])*"?|'(?:\\.|[^'\\\n])*'?|` +
    '`[^`]*`?' +
    String.raw`|(?:\s-)?\}\}|[()|]|[\w.$]+`,
  'g',
);

interface Token {
  text: string;
  index: number;
  /** It ends its action. */
  isEnd: boolean;
}

/** The tokens of all actions of a template. */
export function* tokensIn(template: string): Generator<Token> {
  for (let from = template.indexOf('{{'); from >= 0;) {
    TOKEN.lastIndex = from;
    const { 0: text, index = 0 } = TOKEN.exec(template) ?? {};
    if (text === undefined) return;
    const isEnd = /^(\s-)?\}\}$/.test(text);
    from = isEnd ? template.indexOf('{{', index + text.length) : index + text.length;
    yield { text, index, isEnd };
  }
}

/**
 * A template in which each call `NAME A B` is `CALLEE A B | PIPELINE`. Text, strings, comments and line numbers stay as they are.
 * @param pipelines by the name of the function that they replace
 */
export function withCallsPiped(
  template: string,
  pipelines: ReadonlyMap<string, string>,
  callee = 'list',
): string {
  if (![...pipelines.keys()].some((name) => template.includes(name))) return template;
  let result = '';
  let copied = 0;
  const replace = (from: number, to: number, text: string): void => {
    result += template.slice(copied, from) + text;
    copied = to;
  };
  /** For each open parenthesis, what follows the arguments of its current command. */
  let waiting: (string | undefined)[] = [undefined];
  for (const { text, index, isEnd } of tokensIn(template)) {
    if (isEnd || text === ')' || text === '|') {
      const pipeline = waiting.pop();
      if (pipeline !== undefined) replace(index, index, ` | ${pipeline}`);
    }
    if (isEnd) waiting = [undefined];
    if (text === '(' || text === '|') waiting.push(undefined);
    if (!pipelines.has(text)) continue;
    replace(index, index + text.length, callee);
    waiting.splice(-1, 1, pipelines.get(text));
  }
  return result + template.slice(copied);
}

/** The files of a chart with each template changed. A file that does not change stays the same object. */
export function mapTemplates(
  chart: readonly SourceFile[],
  folder: string,
  change: (text: string) => string,
): SourceFile[] {
  return chart.map((file) => {
    const part = partOfChart(file.path, folder);
    if (part !== 'template' && part !== 'notes') return file;
    const text = textOf(file);
    const content = change(text);
    return content === text ? file : { ...file, content };
  });
}

/** `keys` has another order in each run of helm. Any order is right, and a fixed one restarts no pods. */
export function withSortedKeys(template: string): string {
  return withCallsPiped(template, new Map([['keys', 'sortAlpha']]), 'keys');
}

/** Patterns for the text that a chart runs with `tpl`, which only helm's own regular expressions can change. */
export const STRING_PATTERN = '"(?:\\\\.|[^"\\\\])*"|`[^`]*`';
export function parenthesesPattern(depth: number): string {
  return `\\((?:${STRING_PATTERN}|[^()"\`]${depth === 0 ? '' : `|${parenthesesPattern(depth - 1)}`})*\\)`;
}

/** Functions whose results differ, but may be the same in two renders in a row. */
const SELDOM_DIFFERENT = /(?<![\w.$])(?:now|ago|randInt|shuffle)\b/g;
/** Calls that list a map, in any order. */
const UNORDERED =
  /(?<=(?:^-?|[(=]|range|with)\s{0,9})(?:keys|values)(?=\s+[.$(])|(?<=\|\s{0,9})(?:keys|values)\b/g;
const RANDOM =
  /(?<![\w.$])(?:rand[A-Z]|gen(?:CA|PrivateKey|SelfSigned|Signed)|uuidv4|htpasswd|bcrypt|encryptAES)/;

/**
 * Makes the calls of the time and of small random choices fail, also in data, which a chart can run with `tpl`. This changes data, so
 * the result only serves to find out whether a render can be repeated.
 */
export function withoutChance(text: string): string {
  return text
    .split('{{')
    .map((part, index) => {
      const end = index === 0 ? -1 : part.indexOf('}}');
      if (end < 0) return part;
      const action = part.slice(0, end).replaceAll(SELDOM_DIFFERENT, 'fail');
      return (action.includes('sortAlpha') ? action : action.replaceAll(UNORDERED, 'fail')) + part.slice(end);
    })
    .join('{{');
}

/** Whether a text names a function with a random result. */
export function mayBeRandom(text: string): boolean {
  return text.includes('{{') && RANDOM.test(text);
}

/**
 * A template that sets `.Release.Revision`, for which `helm template` has no flag. All templates share `.Release`, and helm runs the one
 * with the deepest path first.
 */
export function revisionTemplate(chart: readonly SourceFile[], folder: string, revision: number): SourceFile {
  return {
    path: posix.join(firstFolderIn(chart, folder), 'convoy-revision.yaml'),
    content: `{{- $_ := set .Release "Revision" ${revision} -}}`,
  };
}

/** A folder of a chart whose templates run before all others. */
export function firstFolderIn(chart: readonly SourceFile[], folder: string): string {
  const depth = chart.reduce((most, { path }) => Math.max(most, path.split('/').length), 0);
  return posix.join(folder, 'templates', 'c/'.repeat(depth));
}
