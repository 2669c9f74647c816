import { posix } from 'node:path';
import { MAX_LOOKED_UP_KINDS } from '../../api/limits.ts';
import { ANY_KIND } from '../objects/helmAnnotations.ts';
import { isMap } from '../objects/value.ts';
import type { SourceFile } from '../source/files.ts';
import { textOf } from './chart.ts';
import { mapTemplates, parenthesesPattern, STRING_PATTERN, withCallsPiped } from './templates.ts';

// helm has no access to the cluster. So each call of `lookup` reads a table of answers, and fails with its question if the table lacks it.
// Convoy then adds the answer, and runs helm again (docs/reference/content-helm.md, "When a chart is rendered").

/** The arguments of a call of `lookup`. An empty name asks for a list. */
export interface Lookup {
  apiVersion: string;
  kind: string;
  namespace: string;
  name: string;
}

export interface Question extends Lookup {
  /** Its key in the table. */
  key: string;
}

/** The results of `lookup` as TOML, by the key of the question. Unlike helm's `fromJson`, `fromToml` keeps integers. */
export type Answers = ReadonlyMap<string, string>;

const LOOKUP = 'include "convoy.lookup" | fromToml';
const TPL = 'include "convoy.tpl"';
const ASKED = /convoy-lookup:([\w+/=]+):/;
/** A call that is left in a value, a file or a string, which the chart may run with `tpl`. */
const IN_DATA = /(?<![\w.$])lookup\s+\\*["`$.(]/;

/** The files of a chart in which `lookup` returns the answers. @param values texts of values files and assignments */
export function withAnswers(
  chart: readonly SourceFile[],
  folder: string,
  { answers, values }: { answers: Answers; values: readonly string[] },
): readonly SourceFile[] {
  const piped = (files: readonly SourceFile[], name: string, pipeline: string): SourceFile[] =>
    mapTemplates(files, folder, (text) => withCallsPiped(text, new Map([[name, pipeline]])));
  let files = piped(chart, 'lookup', LOOKUP);
  if (mayLookUp(files) || values.some((text) => IN_DATA.test(text))) files = piped(files, 'tpl', TPL);
  if (files.every((file, index) => file === chart[index])) return chart;
  const added = helpersFor(answers).map((content, index) => ({
    path: posix.join(folder, 'templates', `_convoy-${index}.tpl`),
    content,
  }));
  return [...files, ...added];
}

/** Whether the chart may call `lookup`. */
export function mayLookUp(chart: readonly SourceFile[]): boolean {
  return chart.some((file) => !file.path.endsWith('.md') && IN_DATA.test(textOf(file)));
}

const KIND_IN_CALL = /(?<![\w.$])lookup\s+(?:[\w./$"`\\-]+\s+\\*["`](\w{1,63})\\*["`]|\\*["`$.(])/g;

/** The kinds that a chart may look up, or `*` if it computes one. @param values texts of values files and assignments */
export function kindsLookedUp(chart: readonly SourceFile[], values: readonly string[]): string[] {
  const texts = [...chart.filter(({ path }) => !path.endsWith('.md')).map(textOf), ...values];
  const calls = texts.flatMap((text) => (text.includes('{{') ? [...text.matchAll(KIND_IN_CALL)] : []));
  const kinds = new Set(calls.map(([, kind = ANY_KIND]) => kind));
  return kinds.has(ANY_KIND) || kinds.size > MAX_LOOKED_UP_KINDS ? [ANY_KIND] : [...kinds].sort();
}

/** The question with which helm has failed; undefined if it has failed for another reason. */
export function questionIn(failure: string): Question | undefined {
  const [, key = ''] = ASKED.exec(failure) ?? [];
  const [apiVersion, kind, namespace, name, ...more] = Buffer.from(key, 'base64').toString().split('\n');
  if (apiVersion === undefined || kind === undefined || namespace === undefined || name === undefined)
    return undefined;
  return more.length > 0 ? undefined : { key, apiVersion, kind, namespace, name };
}

/** helm rejects files of more than 5 MiB, and quoting can double a text. */
const PART = 2 * 1024 * 1024;

function helpersFor(answers: Answers): string[] {
  const parts: string[] = [];
  const cases = [...answers].map(([key, text]) => {
    let calls = '';
    for (let from = 0; from < text.length; from += PART) {
      const name = `"convoy.answer.${parts.length}"`;
      parts.push(`{{ define ${name} }}{{ ${JSON.stringify(text.slice(from, from + PART))} }}{{ end }}`);
      calls += `{{ template ${name} }}`;
    }
    return `{{ else if eq $key "${key}" }}${calls}`;
  });
  const lookup = [
    '{{ define "convoy.lookup" }}{{ $key := join "\\n" . | b64enc }}{{ if false }}',
    ...cases,
    '{{ else }}{{ fail (printf "convoy-lookup:%s:" $key) }}{{ end }}{{ end }}',
  ];
  return [lookup.join('') + TPL_HELPER, ...parts];
}

const CALL = `(\\{\\{(?:[^}]*?[^\\w.$}])?)lookup((?:\\s+(?:${STRING_PATTERN}|[\\w.$]+|${parenthesesPattern(4)}[\\w.]*)){3,4})`;
/** Does to the text of a `tpl` what withCallsPiped does to templates. Each pass replaces one call in each action. */
const TPL_HELPER = [
  '{{ define "convoy.tpl" }}{{ $text := first . }}{{ range until (ternary 8 0 (contains "lookup" $text)) }}',
  `{{ $text = regexReplaceAll ${JSON.stringify(CALL)} $text ${JSON.stringify(`\${1}list\${2} | ${LOOKUP}`)} }}`,
  '{{ end }}{{ tpl $text (last .) }}{{ end }}',
].join('');

/** An object or a list from the API server as an answer. TOML has no null, but a template cannot tell it from a missing field. */
export function answerOf(found: object): string {
  return fieldsOf(found).join('\n');
}

function fieldsOf(map: object): string[] {
  return Object.entries(map).flatMap(([key, value]: [string, unknown]) =>
    value === null || value === undefined ? [] : [`${quoted(key)}=${tomlOf(value)}`],
  );
}

function tomlOf(value: unknown): string {
  if (isMap(value)) return `{${fieldsOf(value).join(',')}}`;
  if (Array.isArray(value))
    return `[${value.flatMap((item) => (item === null ? [] : tomlOf(item))).join(',')}]`;
  if (typeof value === 'number' && !Number.isSafeInteger(value)) return value.toExponential();
  return typeof value === 'string' ? quoted(value) : String(value);
}

/** Only ASCII, so that an answer can be split anywhere. */
function quoted(text: string): string {
  return JSON.stringify(text.toWellFormed()).replaceAll(
    /[^ -~]/gu,
    (sign) => `\\U${(sign.codePointAt(0) ?? 0).toString(16).padStart(8, '0')}`,
  );
}
