import type { Release } from '../../api/release.ts';
import type { SourceFile, TextFile } from '../../engine/source/files.ts';
import type { ChartContext } from '../../source/chart/build.ts';
import { chartSteps } from '../../source/chart/steps.ts';
import { build } from '../../source/pipeline/build.ts';
import { manifestsOf } from '../../source/pipeline/manifests.ts';
import type { Occasion } from '../../engine/objects/kubeObject.ts';
import type { ChartParts } from '../../engine/source/fetched.ts';
import { type Budget, budgetOf, withBudget } from '../../source/programs/budget.ts';
import { usageProblem } from '../cli/problem.ts';

export interface PipelineInput {
  files: SourceFile[];
  parts?: ChartParts | undefined;
  /** Texts of `helm.valuesFrom`. */
  values: readonly string[];
  variables: ReadonlyMap<string, string> | undefined;
}

/** Without a cluster, nothing is looked up and nothing was stored. */
const OFFLINE: Omit<ChartContext, 'steps'> = {
  cluster: undefined,
  rerender: undefined,
  hide: () => undefined,
  load: () => Promise.reject(new Error('a Release without a status has no stored output')),
};

/** Runs helm or kustomize as the controller does, but in this process. @throws RenderError, SourceError */
export async function runPipeline(
  release: Pick<Release, 'metadata' | 'spec' | 'status'>,
  { files, parts, values, variables }: PipelineInput,
  context = OFFLINE,
): Promise<{ texts: TextFile[]; notes: string[]; occasion: Occasion }> {
  const { signal } = new AbortController();
  const source = { ...parts, files, archives: [] };
  return await withBudget(budget(), async () => {
    const { recipe, chart } = await build(
      release,
      { source, values },
      { ...context, steps: chartSteps(signal) },
    );
    return {
      texts: recipe === undefined ? [] : await manifestsOf(recipe, { source, variables }, signal),
      notes: chart?.notes ?? [],
      occasion: chart?.render ?? { revision: 1 },
    };
  });
}

function budget(): Budget {
  const { CONVOY_RENDER_MEMORY: memory, CONVOY_RENDER_TIME: time } = process.env;
  const read = budgetOf({ memory, time });
  if (!('invalid' in read)) return read;
  throw usageProblem(`CONVOY_RENDER_${read.invalid.toUpperCase()} is invalid`, read.expected);
}
