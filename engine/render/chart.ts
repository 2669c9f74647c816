import { posix } from 'node:path';
import { problem } from '../objects/errors.ts';
import { isMap } from '../objects/value.ts';
import type { SourceFile, TextFile } from '../source/files.ts';
import { parseYaml } from './yaml.ts';

const CHART_FILE = 'Chart.yaml';

/** Returns the folder of the chart: the given one, or the only folder in it, as in the archives of `helm package`. @throws RenderError */
export function chartFolder(files: readonly SourceFile[], path: string): string {
  const base = posix.normalize(path).replace(/(.)\/$/, '$1');
  const isAt = (folder: string): boolean =>
    files.some((file) => file.path === posix.join(folder, CHART_FILE));
  if (isAt(base)) return base;
  const inner = files
    .map((file) => posix.relative(base, file.path).split('/'))
    .filter((parts) => parts.length === 2 && parts[0] !== '..' && parts[1] === CHART_FILE);
  const [only] = inner;
  if (inner.length === 1 && only?.[0] !== undefined) return posix.join(base, only[0]);
  throw problem(path, `the folder has no ${CHART_FILE}`, 'set spec.content.path to the folder of the chart');
}

/**
 * Checks that all dependencies of a chart are in its folder `charts`.
 * @throws RenderError that names the others
 */
export function checkDependencies(files: readonly SourceFile[], folder: string): void {
  const path = posix.join(folder, CHART_FILE);
  const [document] = parseYaml(textOf(files.find((file) => file.path === path)), path);
  const { dependencies = [] } = (document?.value ?? {}) as { dependencies?: unknown };
  const names = (Array.isArray(dependencies) ? (dependencies as unknown[]) : [])
    .filter(isMap)
    .flatMap(({ name }) => (typeof name === 'string' ? [name] : []));
  const charts = posix.join(folder, 'charts');
  const missing = names.filter(
    (name) =>
      !files.some(
        (file) => file.path.startsWith(`${charts}/${name}/`) || file.path.startsWith(`${charts}/${name}-`),
      ),
  );
  if (missing.length === 0) return;
  throw problem(
    path,
    `the charts that it depends on are not in the source: ${missing.join(', ')}`,
    'add them by `helm dependency build`: Convoy does not download them',
  );
}

/** A schema that refers to others, which helm would read from files and servers. */
const REMOTE_SCHEMA = /"\$ref"\s*:\s*"(?!#)|"\$schema"\s*:\s*"(?!https?:\/\/json-schema\.org\/)|\\u00/;

export function hasRemoteSchema(files: readonly SourceFile[]): boolean {
  return files.some((file) => file.path.endsWith('values.schema.json') && REMOTE_SCHEMA.test(textOf(file)));
}

/** Splits the output of `helm template` by the templates that it names. */
export function splitByTemplate(output: string): TextFile[] {
  const files = new Map<string, string[]>();
  for (const document of output.split(/^---[ \t]*$/m)) {
    if (document.trim() === '') continue;
    const path = /^\s*# Source: (\S+)$/m.exec(document)?.[1] ?? 'helm template';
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
