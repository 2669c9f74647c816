import { posix } from 'node:path';
import type { SourceFile } from '../source/files.ts';
import { textOf } from './chart.ts';
import { mapTemplates, parenthesesPattern, partOfChart, tokensIn, withCallsPiped } from './templates.ts';

// `helm template` puts all types that it has ever known before those of the cluster, also removed ones, and has no flag against that.
// A copy of `.Capabilities` would lose its methods. So it stays helm's own object, and each read of `.APIVersions` cuts the list.

const FIELD = /\.APIVersions\b/;
const BEFORE = '(or (and (hasSuffix "VersionSet" (typeOf ($convoyTypes := ';
const after = (served: number): string =>
  `))) (slice $convoyTypes (sub (len $convoyTypes) ${served} | int))) $convoyTypes)`;

/**
 * The files of a chart that sees only the types of the cluster, as in `helm install`.
 * @param served the number of those types
 * @param values texts of values files and assignments
 */
export function withServedTypes(
  chart: readonly SourceFile[],
  folder: string,
  { served, values }: { served: number; values: readonly string[] },
): SourceFile[] {
  const files = mapTemplates(chart, folder, (text) => withListsCut(text, served));
  if (!values.some((text) => FIELD.test(text)) && !chart.some((file) => hasReadInData(file, folder)))
    return files;
  const pipelines = new Map([['tpl', 'include "convoy.types"']]);
  return [
    ...mapTemplates(files, folder, (text) => withCallsPiped(text, pipelines)),
    { path: posix.join(folder, 'templates', '_convoy-types.tpl'), content: tplHelper(served) },
  ];
}

function withListsCut(template: string, served: number): string {
  if (!FIELD.test(template)) return template;
  const insertions: [at: number, text: string][] = [];
  const open: number[] = [];
  let closed = { from: 0, to: -1 };
  for (const { text, index } of tokensIn(template)) {
    if (text === '(') open.push(index);
    if (text === ')') closed = { from: open.pop() ?? index, to: index + 1 };
    const read = /^[\w.$]*\.APIVersions\b/.exec(text)?.[0];
    if (read === undefined) continue;
    insertions.push(
      [closed.to === index ? closed.from : index, BEFORE],
      [index + read.length, after(served)],
    );
  }
  insertions.sort(([a], [b]) => a - b).push([template.length, '']);
  return insertions
    .map(([at, text], index) => template.slice(insertions[index - 1]?.[0] ?? 0, at) + text)
    .join('');
}

/** Whether a file or one of its strings has a read that the chart may run with `tpl`. */
function hasReadInData(file: SourceFile, folder: string): boolean {
  const text = file.path.endsWith('.md') ? '' : textOf(file);
  if (!FIELD.test(text)) return false;
  if (partOfChart(file.path, folder) === 'data') return true;
  return [...tokensIn(text)].some((token) => /^["`]/.test(token.text) && FIELD.test(token.text));
}

/** Does to the text of a `tpl` what withListsCut does to templates. Each pass replaces one read in each action. */
function tplHelper(served: number): string {
  const read = String.raw`(\{\{(?:[^}]*?[\s(|=])??)((?:${parenthesesPattern(4)})?[\w.$]*)\.APIVersions\b`;
  const cut = `\${1}${BEFORE.replace('$', () => '$$')}\${2}.ConvoyTypes${after(served).replaceAll('$', () => '$$')}`;
  return [
    '{{ define "convoy.types" }}{{ $text := first . }}{{ range until (ternary 8 0 (contains ".APIVersions" $text)) }}',
    `{{ $text = regexReplaceAll ${JSON.stringify(read)} $text ${JSON.stringify(cut)} }}`,
    '{{ end }}{{ tpl (replace ".ConvoyTypes" ".APIVersions" $text) (last .) }}{{ end }}',
  ].join('');
}
