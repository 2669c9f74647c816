import { posix } from 'node:path';
import type { PackedRender } from '../../api/storedRender.ts';
import { problem, RenderError } from '../objects/errors.ts';
import { isInCrds } from '../objects/helmAnnotations.ts';
import type { SourceFile, TextFile } from '../source/files.ts';

const CHART_FILE = 'Chart.yaml';
const HEADER = /^\s*# Source: (.+)/;

/** Returns the folder of the chart: the given one, or the only folder in it, as in the archives of `helm package`. @throws RenderError */
export function chartFolder(paths: readonly string[], path: string): string {
  const base = posix.normalize(path).replace(/(.)\/$/, '$1');
  const isAt = (folder: string): boolean => paths.includes(posix.join(folder, CHART_FILE));
  if (isAt(base)) return base;
  const inner = paths.filter((file) => file.endsWith(`/${CHART_FILE}`) && posix.join(file, '../..') === base);
  const [only] = inner;
  if (inner.length === 1 && only !== undefined) return posix.dirname(only);
  throw problem(path, `the folder has no ${CHART_FILE}`, 'set spec.content.path to the folder of the chart');
}

/** helm has failed, and the message has its words. */
export class ChartRejected extends RenderError {
  constructor(message: string) {
    super([]);
    this.message = message;
  }
}

/**
 * Splits the output of `helm template` by the templates that it names.
 * @param chart its files. Of one in `crds/`, helm only names the first document, and the others may have such a comment of their own
 */
export function splitByTemplate(
  output: string,
  chart: readonly SourceFile[] = [],
  mark?: (document: string, path: string) => Partial<TextFile>,
): TextFile[] {
  const crds = chart
    .filter((file) => /(?:^|\/)crds\//.test(file.path))
    .flatMap((file) => documentsIn(textOf(file)));
  const copied = new Set(crds.filter((document) => HEADER.test(document)).map((document) => document.trim()));
  const files = new Map<string, { path: string; documents: string[] }>();
  let path = 'helm template';
  for (const document of documentsIn(output)) {
    if (!isInCrds(path) || !copied.has(document.trim())) path = HEADER.exec(document)?.[1] ?? path;
    const names = { path, ...mark?.(document, path) };
    files
      .getOrInsertComputed(JSON.stringify(names), () => ({ ...names, documents: [] }))
      .documents.push(document);
  }
  if (files.size === 0) return [{ path, text: '', madeBy: 'helm' }];
  return Array.from(files.values(), ({ documents, ...names }) => ({
    ...names,
    text: documents.join('---\n'),
    madeBy: 'helm',
  }));
}

function documentsIn(text: string): string[] {
  return text.split(/^---[ \t]*$/m).filter((document) => document.trim() !== '');
}

export function textOf(file: SourceFile | undefined): string {
  const { content = '' } = file ?? {};
  return typeof content === 'string' ? content : Buffer.from(content).toString();
}

export interface ChartOutput {
  /** The JSON of TextFiles, stored like a render. */
  output: PackedRender;
  isRepeatable: boolean;
  notes: string[];
}
