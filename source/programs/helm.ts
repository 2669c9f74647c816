import { posix } from 'node:path';
import { problem, RenderError } from '../../engine/objects/errors.ts';
import {
  chartFolder,
  checkDependencies,
  hasRemoteSchema,
  mayBeRandom,
  refuseRandom,
  splitByTemplate,
  textOf,
} from '../../engine/render/chart.ts';
import { partOfChart, STATE_FAILED, withoutAnyState, withoutState } from '../../engine/render/templates.ts';
import { isArchive, type SourceFile, type TextFile } from '../../engine/source/files.ts';
import { ProgramFailed } from '../../runtime/sandbox/program.ts';
import { filesOf } from '../read/unpack.ts';
import type { ProgramCall } from './kustomize.ts';
import { reasonOf, Scratch } from './scratch.ts';

/** What the templates of a chart see. */
export interface ChartInput {
  releaseName: string;
  namespace: string;
  /** Texts of values files; later ones override earlier ones. */
  values: readonly string[];
  includeCRDs: boolean;
  /** Version of the cluster, such as `v1.37.2`; undefined for the default of helm. */
  kubeVersion: string | undefined;
  /** What the cluster serves: `apps/v1`, `apps/v1/Deployment`. */
  apiVersions: readonly string[];
}

/** Renders a chart in the source. @throws RenderError */
export async function helmTemplate(
  files: readonly SourceFile[],
  { program, path, signal }: ProgramCall,
  input: ChartInput,
): Promise<TextFile[]> {
  const folder = chartFolder(files, path);
  checkDependencies(files, folder);
  const given = (await withSubcharts(files, folder)).filter(({ path: file }) => {
    const part = partOfChart(file, folder);
    return part !== undefined && part !== 'notes';
  });
  const chart = given.map((file) =>
    partOfChart(file.path, folder) === 'template' ? rewritten(file, withoutState) : file,
  );
  const probe = chart.map((file) => rewritten(file, withoutAnyState));
  const call = { program, path: folder, signal };
  const texts = await template(chart, call, input);
  // Values and files may only mention the functions. If the chart runs them with `tpl`, the probe fails.
  if (probe.some((file, index) => file !== chart[index]))
    await template(probe, call, input).catch(unlessOfProbe);
  return texts;
}

const USES_STATE = 'the chart uses `lookup` or `now`';

/** The chart itself renders, so any other failure is caused by the changed data of the probe. */
function unlessOfProbe(error: unknown): void {
  if (!(error instanceof RenderError) || error.message.includes(USES_STATE)) throw error;
}

/** @returns the same file if nothing changes */
function rewritten(file: SourceFile, rewrite: (text: string) => string): SourceFile {
  if (!/\.(ya?ml|tpl|txt)$/.test(file.path)) return file;
  const text = textOf(file);
  const content = rewrite(text);
  return content === text ? file : { ...file, content };
}

async function template(
  chart: readonly SourceFile[],
  { program, path: folder, signal }: ProgramCall,
  input: ChartInput,
): Promise<TextFile[]> {
  return await Scratch.use(chart, async (scratch) => {
    const values: string[] = [];
    for (const [index, text] of input.values.entries())
      values.push('--values', await scratch.add(`values-${index}.yaml`, text));
    const { kubeVersion, apiVersions, includeCRDs } = input;
    const args = [
      ...[
        'template',
        input.releaseName,
        folder === '.' ? '.' : `./${folder}`,
        '--namespace',
        input.namespace,
      ],
      ...values,
      ...(includeCRDs ? ['--include-crds'] : []),
      ...(kubeVersion === undefined ? [] : ['--kube-version', kubeVersion]),
      ...apiVersionFlags(apiVersions),
      ...(hasRemoteSchema(chart) ? ['--skip-schema-validation'] : []),
    ];
    try {
      const render = async (): Promise<TextFile[]> =>
        splitByTemplate(await scratch.run(program, args, signal));
      const texts = await render();
      if (mayBeRandom(chart)) refuseRandom(texts, await render());
      return texts;
    } catch (error) {
      if (!(error instanceof ProgramFailed)) throw error;
      throw explained(reasonOf(error, scratch), folder);
    }
  });
}

/** An argument may not be longer than 128 KiB, and clusters can serve thousands of types. */
const PER_FLAG = 500;

function apiVersionFlags(names: readonly string[]): string[] {
  const flags: string[] = [];
  for (let from = 0; from < names.length; from += PER_FLAG)
    flags.push('--api-versions', names.slice(from, from + PER_FLAG).join(','));
  return flags;
}

/** Charts that are in other charts, and so on. */
const MAX_DEPTH = 5;

/** Unpacks the archives that `helm dependency build` writes, so that their templates are checked, too. @throws SourceError */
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

function explained(reason: string, folder: string): Error {
  const [, at] = STATE_FAILED.exec(reason) ?? [];
  if (at !== undefined)
    return problem(
      at,
      `${USES_STATE}, so each render would depend on what is applied already, or on the time`,
      'set the value that replaces it, such as the name of an existing Secret',
    );
  return problem(folder, `helm failed: ${reason}`, 'correct the chart or its values');
}
