import { type PackedRender, packRender, RenderUnreadable, unpackRender } from '../../api/storedRender.ts';
import { type Refused, type RenderJob, type RenderResult, runRender } from '../../engine/render/job.ts';
import { restoredResult } from '../../engine/render/releaseRender.ts';
import {
  chartSteps,
  type Identified,
  type IdentifyStep,
  type Templated,
  type TemplateStep,
} from '../../source/chart/steps.ts';
import type { Recipe } from '../../source/pipeline/build.ts';
import { manifestsOf } from '../../source/pipeline/manifests.ts';
import { filesOf } from '../../source/read/unpack.ts';
import { RenderError } from '../../engine/objects/errors.ts';
import { type Files, SourceError } from '../../engine/source/fetched.ts';
import type { SourceArchive } from '../../engine/source/files.ts';
import { isTold } from '../../engine/source/redaction.ts';
import { secretValues } from '../../engine/source/variables.ts';
import { memoryToParse } from '../../kube/transport/jsonSize.ts';
import type { IndexEntry } from '../../source/remote/chartIndex.ts';
import type { IndexSearch } from '../../source/remote/remote.ts';
import { searchIndex } from '../../source/remote/searchIndex.ts';
import type { Dependency } from '../../engine/render/dependencies.ts';
import { missingIn } from '../../source/chart/files.ts';
import { OverBudget } from '../../source/programs/budget.ts';

/** The files of a source, and the archives that contain more of them. */
export interface SourceWork {
  render: RenderJob;
  archives: readonly SourceArchive[];
  /** Undefined for plain YAML. */
  recipe?: Recipe | undefined;
}

export type ChartStep =
  | { search: IndexSearch }
  | { missingIn: { source: Files; path: string } }
  | { identify: IdentifyStep }
  | { template: TemplateStep };

/** A stored render, which others may have changed. */
export interface StoredWork {
  stored: PackedRender;
  /** Undefined if only the values of Secrets are needed. */
  objects?: Pick<RenderJob, 'labels' | 'scopes'>;
  /** Limit for its size, in bytes. */
  maxBytes?: number;
}

/** The result of a render, with the compressed form for the render store. */
export type PackedResult = Omit<RenderResult, 'canonical'> & { packed: Uint8Array };

export interface StoredResult {
  objects: Omit<RenderResult, 'canonical'> | undefined;
  /** Values of Secrets that messages must not contain. */
  hidden: readonly string[];
}

/** Why the work cannot be done. Errors lose their class between processes. */
export type Failed =
  | (Refused & { overBudget?: OverBudget['limit'] })
  | { unreadableSource: string }
  | { unreadableRender: string; why: string; isTooLarge: boolean };

const NEVER = new AbortController().signal;

/** Renders a source and compresses the result. @param signal ends the program */
export async function renderSource(work: SourceWork, signal = NEVER): Promise<PackedResult | Failed> {
  try {
    const outcome = runRender(await prepared(work, signal));
    if ('refused' in outcome) return outcome;
    return isTooMuch(outcome) ? { refused: TOO_MUCH } : packed(work.render, outcome);
  } catch (error) {
    return failureOf(error);
  }
}

/** @param signal ends helm */
export async function runChartStep(
  step: ChartStep,
  signal: AbortSignal,
): Promise<IndexEntry | { missing: Dependency[] } | Identified | Templated | Failed> {
  if ('search' in step) return await searchIndex(step.search).catch(failureOf);
  if ('missingIn' in step) {
    const { source, path } = step.missingIn;
    return await missingIn(source, path).then((missing) => ({ missing }), failureOf);
  }
  const steps = chartSteps(signal);
  return await ('identify' in step ? steps.identify(step.identify) : steps.template(step.template)).catch(
    failureOf,
  );
}

function failureOf(error: unknown): Failed {
  if (error instanceof SourceError) return { unreadableSource: error.message };
  if (error instanceof OverBudget) return { refused: error.message, overBudget: error.limit };
  if (error instanceof RenderError) return { refused: error.message };
  throw error;
}

/** Unpacks the archives, or makes the manifests with a program. */
async function prepared({ render, archives, recipe }: SourceWork, signal: AbortSignal): Promise<RenderJob> {
  if (!('files' in render.source)) return render;
  const source = { files: render.source.files, archives: [...archives] };
  if (recipe === undefined) return { ...render, source: { ...render.source, files: await filesOf(source) } };
  return {
    ...render,
    source: { texts: await manifestsOf(recipe, { source, variables: render.variables }, signal) },
  };
}

/** The main process parses the objects: their text can be small and their values many. */
const MAX_MEMORY = 256 * 1024 * 1024;
const TOO_MUCH =
  'the source cannot be rendered: its objects have too many fields: split it into several Releases';

function isTooMuch({ bodies }: Pick<RenderResult, 'bodies'>): boolean {
  const memory = bodies.reduce((sum, { text }) => sum + memoryToParse(Buffer.from(text)), 0);
  return memory > MAX_MEMORY;
}

function packed(
  { variables, secret, hidden: others = [] }: RenderJob,
  { canonical, ...result }: RenderResult,
): PackedResult {
  const hidden = [...secretValues({ values: variables, secret }), ...others].filter((value) =>
    isTold(value, canonical),
  );
  return { ...result, packed: packRender(result.renderRef, { text: canonical, hidden }).packed };
}

/** Reads a stored render. */
export async function readStored({ stored, objects, maxBytes }: StoredWork): Promise<StoredResult | Failed> {
  try {
    const { text, hidden } = await unpackRender(stored, maxBytes);
    const result = objects && restoredResult({ renderRef: stored.renderRef, text }, objects);
    return result !== undefined && isTooMuch(result) ? { refused: TOO_MUCH } : { hidden, objects: result };
  } catch (error) {
    if (!(error instanceof RenderUnreadable)) throw error;
    return { unreadableRender: error.message, why: error.why, isTooLarge: error.isTooLarge };
  }
}
