import type { Release } from '../../api/release.ts';
import {
  selectFiles,
  type SourceArchive,
  type SourceFile,
  type TextFile,
} from '../../engine/source/files.ts';
import type { BuiltChart } from '../../source/chart/build.ts';
import type { ChartContext } from '../../source/chart/output.ts';
import { chartSteps } from '../../source/chart/steps.ts';
import { build } from '../../source/pipeline/build.ts';
import { manifestsOf, plainFilesOf } from '../../source/pipeline/manifests.ts';
import type { ChartParts } from '../../engine/source/fetched.ts';
import { type Budget, budgetOf, withBudget } from '../../source/programs/budget.ts';
import { usageProblem } from '../base/problem.ts';
import { withDecryption } from '../../source/sops/decryption.ts';
import type { FetchedValues } from '../../source/read/read.ts';
import type { About } from '../../engine/chart/notes.ts';

export interface PipelineInput {
  files: SourceFile[];
  archives?: SourceArchive[] | undefined;
  parts?: ChartParts | undefined;
  /** Those of `helm.valuesFrom`. */
  values?: FetchedValues;
  variables: ReadonlyMap<string, string> | undefined;
}

const NO_VALUES: FetchedValues = { texts: [], names: [], flags: [], secret: new Set(), hidden: [] };

/** Without a cluster, nothing is looked up and nothing was stored. */
const OFFLINE: Omit<ChartContext, 'steps'> = {
  cluster: undefined,
  rerender: undefined,
  hide: () => undefined,
  load: () => Promise.reject(new Error('a Release without a status has no stored output')),
};

/** Makes the manifests of a source as the controller does, but in this process. @throws RenderError, SourceError */
export async function runPipeline(
  release: Pick<Release, 'metadata' | 'spec' | 'status'>,
  { files, archives = [], parts, values = NO_VALUES, variables }: PipelineInput,
  given: Partial<Omit<ChartContext, 'steps'>>,
): Promise<{
  texts: TextFile[];
  notes: string[];
  /** Undefined unless it is a chart. */
  render: BuiltChart['render'] | undefined;
  decrypted: string[];
  missingTypes: string[];
  about: About | undefined;
}> {
  const { signal } = new AbortController();
  const source = { ...parts, files, archives };
  const context = { ...OFFLINE, ...given };
  return await withBudget(budget(), async () => {
    const { recipe, chart } = await build(
      release,
      { source, values },
      { ...context, steps: chartSteps(signal) },
    );
    const { content = {} } = release.spec;
    const {
      result: texts,
      secrets,
      files: decrypted,
    } = await withDecryption(parts?.keys, async (decryption) =>
      recipe === undefined
        ? selectFiles(await plainFilesOf(source, content, decryption), content.path)
        : await manifestsOf(recipe, { source, variables, decryption }, signal),
    );
    context.hide(secrets);
    return {
      texts,
      decrypted,
      about: chart?.about,
      notes: chart?.notes ?? [],
      missingTypes: chart?.missingTypes ?? [],
      render: chart?.render,
    };
  });
}

function budget(): Budget {
  const { CONVOY_RENDER_MEMORY: memory, CONVOY_RENDER_TIME: time } = process.env;
  const read = budgetOf({ memory, time });
  if (!('invalid' in read)) return read;
  throw usageProblem(`CONVOY_RENDER_${read.invalid.toUpperCase()} is invalid`, read.expected);
}
