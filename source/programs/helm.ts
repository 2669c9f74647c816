import { partsOfFlag, SET_LITERAL } from '../../engine/chart/assignments.ts';
import { splitByTemplate } from '../../engine/chart/chart.ts';
import type { SourceFile, TextFile } from '../../engine/source/files.ts';
import { ProgramFailed } from '../../runtime/sandbox/program.ts';
import { reasonOf, Scratch } from './scratch.ts';
import { OverBudget } from './budget.ts';
import { runHelm } from './helmLoop.ts';
import { withOwnSchemas } from '../../engine/chart/valuesSchema.ts';
import { formerPaths } from '../../engine/migrate/charts.ts';

interface ProgramCall {
  /** Absolute path of the program. */
  program: string;
  /** Folder of the chart, relative to the root of the source. */
  path: string;
  signal: AbortSignal;
}

/** What the templates of a chart see. */
export interface ChartInput {
  releaseName: string;
  namespace: string;
  /** Texts of values files; later ones override earlier ones. */
  values: readonly string[];
  /** Where each of them is from, for messages. */
  valueNames: readonly string[];
  /** Arguments such as `--set=a=1`. In a values file, helm would read the number as a float. */
  assignments?: readonly string[];
  includeCRDs: boolean;
  /** Version of the cluster, such as `v1.37.2`; undefined for the default of helm. */
  kubeVersion: string | undefined;
  /** What the cluster serves: `apps/v1`, `apps/v1/Deployment`. */
  apiVersions: readonly string[];
}

/** The output of helm, or why it has rejected the chart. */
export type HelmOutcome = { texts: TextFile[] } | { failure: string };

/** Runs `helm template` once. @throws RenderError if it exceeds a limit */
export async function helmTemplate(
  chart: readonly SourceFile[],
  { program, path: folder, signal }: ProgramCall,
  input: ChartInput & { isUpgrade?: boolean },
): Promise<HelmOutcome> {
  return await Scratch.use(withOwnSchemas(chart, folder).files, async (scratch) => {
    const paths = input.values.map((text, index) => scratch.add(`values-${index}.yaml`, text));
    const values = paths.flatMap((path) => ['--values', path]);
    const { releaseName, namespace, kubeVersion, apiVersions, includeCRDs, isUpgrade = false } = input;
    const args = [
      ...[
        'template',
        releaseName,
        scratch.at(folder === '.' ? '.' : `./${folder}`),
        '--namespace',
        namespace,
      ],
      ...values,
      ...(input.assignments ?? []).map((flag, index) => inFile(flag, index, scratch)),
      ...(includeCRDs ? ['--include-crds'] : []),
      ...(isUpgrade ? ['--is-upgrade'] : []),
      ...(kubeVersion === undefined ? [] : ['--kube-version', kubeVersion]),
      ...apiVersionFlags(apiVersions),
    ];
    try {
      return {
        texts: splitByTemplate(await runHelm(scratch, { program, signal }, args), chart, formerPaths()),
      };
    } catch (error) {
      if (!(error instanceof ProgramFailed)) throw error;
      const failure = paths.reduce(
        (text, path, index) => text.replaceAll(path, () => input.valueNames[index] ?? 'the values'),
        reasonOf(error, scratch),
      );
      if (error.limit === undefined) return { failure };
      throw new OverBudget(folder, failure, error.limit);
    }
  });
}

/** A text may be a secret, which other processes would see among the arguments, or too long for one. */
function inFile(flag: string, index: number, scratch: Scratch): string {
  if (!flag.startsWith(SET_LITERAL)) return flag;
  const [path, text] = partsOfFlag(flag);
  return `--set-file=${path}=${scratch.add(`value-${index}`, text)}`;
}

/** An argument may not be longer than 128 KiB, and clusters can serve thousands of types. */
const PER_FLAG = 500;

function apiVersionFlags(names: readonly string[]): string[] {
  const flags: string[] = [];
  for (let from = 0; from < names.length; from += PER_FLAG)
    flags.push('--api-versions', names.slice(from, from + PER_FLAG).join(','));
  return flags;
}
