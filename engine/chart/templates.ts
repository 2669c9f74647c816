import { posix } from 'node:path';
import type { SourceFile } from '../source/files.ts';
import { relativePath } from '../source/paths.ts';

/** The folder of a chart, or of a chart that it depends on, at any depth. */
const CHART = String.raw`^(?:charts/[^/]+/)*`;
const TEMPLATE = new RegExp(`${CHART}templates/`);
const NOTES = new RegExp(`${CHART}templates/NOTES\\.txt$`);
const CHART_FILE = new RegExp(`${CHART}Chart\\.yaml$`);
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

/** In an action: a comment, the three kinds of literals, what ends a command, an opening parenthesis, or the name of a function. */
const TOKEN = new RegExp(
  String.raw`/\*[^]*?(?:\*/|$)|"(?:\\.|[^"\\\n])*"?|'(?:\\.|[^'\\\n])*'?|` +
    '`[^`]*`?' +
    String.raw`|(?:\s-)?\}\}|[()|]|(?<![\w.$])[a-z]\w*`,
  'g',
);

/**
 * A template in which each call `NAME A B` is `list A B | PIPELINE`. Text, strings, comments and line numbers stay as they are.
 * @param pipelines by the name of the function that they replace
 */
export function withCallsPiped(template: string, pipelines: ReadonlyMap<string, string>): string {
  let result = '';
  let copied = 0;
  const replace = (from: number, to: number, text: string): void => {
    result += template.slice(copied, from) + text;
    copied = to;
  };
  for (let start = template.indexOf('{{'); start >= 0;) {
    /** For each open parenthesis, what follows the arguments of its current command. */
    const waiting: (string | undefined)[] = [undefined];
    TOKEN.lastIndex = start + 2;
    let token = TOKEN.exec(template);
    for (; token !== null; token = TOKEN.exec(template)) {
      const { 0: text, index } = token;
      const isEnd = /^(\s-)?\}\}$/.test(text);
      if (isEnd || text === ')' || text === '|') {
        const pipeline = waiting.pop();
        if (pipeline !== undefined) replace(index, index, ` | ${pipeline}`);
      }
      if (isEnd) break;
      if (text === '(' || text === '|') waiting.push(undefined);
      if (!pipelines.has(text)) continue;
      replace(index, TOKEN.lastIndex, 'list');
      waiting.splice(-1, 1, pipelines.get(text));
    }
    start = token === null ? -1 : template.indexOf('{{', TOKEN.lastIndex);
  }
  return result + template.slice(copied);
}

/** Functions whose results differ, but may be the same in two renders in a row. */
const SELDOM_DIFFERENT = /(?<![\w.$])(?:now|ago|randInt|shuffle)\b/g;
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
      return end < 0 ? part : part.slice(0, end).replaceAll(SELDOM_DIFFERENT, 'fail') + part.slice(end);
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

/**
 * Templates that leave only the types of the cluster in `.Capabilities.APIVersions`. `helm template` puts all that it has ever known
 * before them, also removed ones. Each chart has its own `.Capabilities`.
 * @param served the number of those types
 */
export function capabilityTemplates(
  chart: readonly SourceFile[],
  folder: string,
  served: number,
): SourceFile[] {
  const own = `slice .APIVersions (sub (len .APIVersions) ${served} | int)`;
  const content = `{{- with .Capabilities }}{{ $_ := set $ "Capabilities" (dict "KubeVersion" .KubeVersion "HelmVersion" .HelmVersion "APIVersions" (${own})) }}{{ end -}}`;
  return chart
    .filter(({ path }) => CHART_FILE.test(relativePath(folder, path)))
    .map(({ path }) => ({
      path: posix.join(firstFolderIn(chart, posix.dirname(path)), 'convoy-types.yaml'),
      content,
    }));
}

function firstFolderIn(chart: readonly SourceFile[], folder: string): string {
  const depth = chart.reduce((most, { path }) => Math.max(most, path.split('/').length), 0);
  return posix.join(folder, 'templates', 'c/'.repeat(depth));
}
