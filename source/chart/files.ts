import { createHash } from 'node:crypto';
import { posix } from 'node:path';
import type { Content } from '../../api/release.ts';
import { problem } from '../../engine/objects/errors.ts';
import { chartFolder, checkDependencies, textOf } from '../../engine/render/chart.ts';
import { partOfChart } from '../../engine/render/templates.ts';
import { isArchive, safePath, type SourceFile } from '../../engine/source/files.ts';
import type { ChartInput } from '../programs/helm.ts';
import { filesOf } from '../read/unpack.ts';

/** How a chart is rendered, as plain data that can be sent to another process. */
export interface ChartWork {
  /** Absolute path of helm. */
  program: string;
  /** `content.path` */
  path: string;
  valuesFiles: NonNullable<NonNullable<Content['helm']>['valuesFiles']>;
  input: ChartInput;
}

/** A chart with all that its templates see. */
export interface Chart {
  program: string;
  folder: string;
  /** Those of the charts that it depends on are unpacked. */
  files: readonly SourceFile[];
  input: ChartInput;
}

/** Finds the chart and the values files in a source. @throws RenderError, SourceError */
export async function chartIn(source: readonly SourceFile[], work: ChartWork): Promise<Chart> {
  const { program, path, valuesFiles, input } = work;
  const folder = chartFolder(source, path);
  checkDependencies(source, folder);
  const own = source.filter((file) => partOfChart(file.path, folder) !== undefined);
  const values = [...valuesFiles.flatMap((file) => valuesIn(source, file)), ...input.values];
  return { program, folder, files: await withSubcharts(own, folder), input: { ...input, values } };
}

function valuesIn(
  source: readonly SourceFile[],
  { path, optional }: ChartWork['valuesFiles'][number],
): string[] {
  const where = `spec.content.helm.valuesFiles ${JSON.stringify(path)}`;
  const wanted = safePath(path);
  if (wanted === undefined)
    throw problem(where, 'it is outside of the source', 'use a path relative to its root, without ".."');
  const found = source.find((file) => file.path === wanted);
  if (found !== undefined) return [textOf(found)];
  if (optional === true) return [];
  throw problem(
    where,
    'it is not in the source',
    'use a path relative to its root, or mark the entry as optional',
  );
}

/** Charts that are in other charts, and so on. */
const MAX_DEPTH = 5;

/** Unpacks the archives that `helm dependency build` writes, so that their calls of `lookup` are answered, too. */
async function withSubcharts(files: readonly SourceFile[], folder: string): Promise<readonly SourceFile[]> {
  let all = files;
  for (let depth = 0; depth < MAX_DEPTH; depth++) {
    const isPacked = ({ path }: SourceFile): boolean =>
      isArchive(path) && partOfChart(path, folder) === 'dependency';
    const packed = all.filter(isPacked);
    if (packed.length === 0) return all;
    const archives = packed.map(({ path, content }) => ({
      folder: `${posix.dirname(path)}/`,
      label: path,
      content: typeof content === 'string' ? Buffer.from(content) : content,
    }));
    all = await filesOf({ files: all.filter((file) => !isPacked(file)), archives });
  }
  return all;
}

/**
 * Identifies what a chart is rendered from. Statuses record it, so it must never change for the same input: that would replace the
 * random values of each Release.
 * @param rerender id of the last request to render again
 */
export function inputDigest({ files, folder, input }: Chart, rerender: string | undefined): string {
  const { releaseName, namespace, includeCRDs, values } = input;
  const parts = files.map(({ path, content }) => `${sha256(content)} ${posix.relative(folder, path)}`).sort();
  return sha256(JSON.stringify([parts, values, releaseName, namespace, includeCRDs, rerender ?? '']));
}

export function sha256(content: string | Uint8Array): string {
  return `sha256:${createHash('sha256').update(content).digest('hex')}`;
}
