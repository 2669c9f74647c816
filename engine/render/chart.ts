import { posix } from 'node:path';
import { problem } from '../objects/errors.ts';
import type { SourceFile, TextFile } from '../source/files.ts';

const CHART_FILE = 'Chart.yaml';

/** Returns the folder of the chart: the given one, or the only folder in it, as in the archives of `helm package`. @throws RenderError */
export function chartFolder(paths: readonly string[], path: string): string {
  const base = posix.normalize(path).replace(/(.)\/$/, '$1');
  const isAt = (folder: string): boolean => paths.includes(posix.join(folder, CHART_FILE));
  if (isAt(base)) return base;
  const inner = paths
    .map((file) => posix.relative(base, file).split('/'))
    .filter((parts) => parts.length === 2 && parts[0] !== '..' && parts[1] === CHART_FILE);
  const [only] = inner;
  if (inner.length === 1 && only?.[0] !== undefined) return posix.join(base, only[0]);
  throw problem(path, `the folder has no ${CHART_FILE}`, 'set spec.content.path to the folder of the chart');
}

/** A schema that refers to others, which helm would read from files and servers. */
const REMOTE_SCHEMA = /"\$ref"\s*:\s*"(?!#)|"\$schema"\s*:\s*"(?!https?:\/\/json-schema\.org\/)|\\u00/;

export function hasRemoteSchema(files: readonly SourceFile[]): boolean {
  return files.some((file) => file.path.endsWith('values.schema.json') && REMOTE_SCHEMA.test(textOf(file)));
}

/** Splits the output of `helm template` by the templates that it names. */
export function splitByTemplate(output: string): TextFile[] {
  const files = new Map<string, string[]>();
  let path = 'helm template';
  for (const document of output.split(/^---[ \t]*$/m)) {
    if (document.trim() === '') continue;
    // Of a file in `crds/`, only the first document is named.
    path = /^\s*# Source: (\S+)$/m.exec(document)?.[1] ?? path;
    const found = files.get(path);
    if (found === undefined) files.set(path, [document]);
    else found.push(document);
  }
  return [...files].map(([path, documents]) => ({ path, text: documents.join('---\n'), madeBy: 'helm' }));
}

export function textOf(file: SourceFile | undefined): string {
  const { content = '' } = file ?? {};
  return typeof content === 'string' ? content : Buffer.from(content).toString();
}
