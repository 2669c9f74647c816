import { posix } from 'node:path';
import type { PackedRender } from '../../api/storedRender.ts';
import { problem, RenderError } from '../objects/errors.ts';
import type { SourceFile, TextFile } from '../source/files.ts';

const CHART_FILE = 'Chart.yaml';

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

/** Splits the output of `helm template` by the templates that it names. */
export function splitByTemplate(output: string): TextFile[] {
  const files = new Map<string, string[]>();
  let path = 'helm template';
  for (const document of output.split(/^---[ \t]*$/m)) {
    if (document.trim() === '') continue;
    // Of a file in `crds/`, only the first document is named.
    path = /^\s*# Source: (\S+)$/m.exec(document)?.[1] ?? path;
    files.getOrInsertComputed(path, () => []).push(document);
  }
  return [...files].map(([path, documents]) => ({ path, text: documents.join('---\n'), madeBy: 'helm' }));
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
