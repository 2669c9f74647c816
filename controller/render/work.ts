import { type PackedRender, packRender, RenderUnreadable, unpackRender } from '../../api/storedRender.ts';
import {
  type Refused,
  type RenderJob,
  type RenderResult,
  runRender,
  type KnownRenders,
} from '../../engine/render/job.ts';
import { restoredResult } from '../../engine/render/releaseRender.ts';
import { chartSteps } from '../../source/chart/steps.ts';
import type { IdentifyStep, TemplateStep } from '../../source/chart/stepData.ts';
import type { Recipe } from '../../source/pipeline/build.ts';
import { manifestsOf, plainFilesOf } from '../../source/pipeline/manifests.ts';
import { type Decryption, withDecryption } from '../../source/sops/decryption.ts';
import { type KustomizeStep, missingBases } from '../../source/kustomize/build.ts';
import { RenderError } from '../../engine/objects/errors.ts';
import {
  type ChartParts,
  type Files,
  SourceError,
  type Envelope,
  type Keys,
} from '../../engine/source/fetched.ts';
import type { SourceArchive } from '../../engine/source/files.ts';
import { valuesIn } from '../../engine/source/redaction.ts';
import { secretValues } from '../../engine/source/variables.ts';
import { memoryToParse } from '../../kube/transport/jsonSize.ts';
import type { IndexSearch } from '../../source/remote/remote.ts';
import { searchIndex } from '../../source/remote/searchIndex.ts';
import { missingIn } from '../../source/chart/files.ts';
import { type Budget, DEFAULT_BUDGET, OverBudget, withBudget } from '../../source/programs/budget.ts';
import { secretValuesOf } from '../../engine/source/secretValues.ts';
import { ChartRejected } from '../../engine/chart/chart.ts';
import { type Question, survey } from '../../source/survey/survey.ts';
import { NEVER } from '../../runtime/time/clock.ts';
import { askForDataKeys } from './dataKeys.ts';

/** The files of a source, and the archives that contain more of them. */
export interface SourceWork extends Pick<ChartParts, 'bases' | 'keys'> {
  render: RenderJob;
  archives: readonly SourceArchive[];
  /** Undefined for plain YAML. */
  recipe?: Recipe | undefined;
  known?: KnownRenders | undefined;
}

/** What reads the content of others besides a render. Each takes and returns plain data. */
const STEPS = {
  search: (step: IndexSearch) => searchIndex(step),
  survey: ({ source, question }: { source: Files; question: Question }) => survey(source, question),
  missingIn: ({ source, path }: { source: Files; path: string }) => missingIn(source, path),
  missingBases: (step: KustomizeStep) => missingBases(step),
  identify: (step: IdentifyStep, signal: AbortSignal) => chartSteps(signal).identify(step),
  template: (step: TemplateStep, signal: AbortSignal) => chartSteps(signal).template(step),
};

export type StepName = keyof typeof STEPS;
export type InputOf<Name extends StepName> = Parameters<(typeof STEPS)[Name]>[0];
export type OutputOf<Name extends StepName> = Awaited<ReturnType<(typeof STEPS)[Name]>>;

export interface SandboxCall {
  step: StepName;
  input: unknown;
}

/** A stored render, which others may have changed. */
export interface StoredWork {
  stored: PackedRender;
  /** Undefined if only the values of Secrets are needed. */
  objects?: Pick<RenderJob, 'labels' | 'scopes'>;
  /** Limit for its size, in bytes. */
  maxBytes?: number;
}

/** The result of a render, with the compressed form for the render store, and the values that messages must not contain. */
export type PackedResult = Omit<RenderResult, 'canonical'> & { packed: Uint8Array; secrets: string[] };

export interface StoredResult {
  objects: Omit<RenderResult, 'canonical'> | undefined;
  /** Values of Secrets that messages must not contain. */
  hidden: readonly string[];
}

/** Why the work cannot be done. Errors lose their class between processes. */
export type Failed =
  | (Refused & { overBudget?: OverBudget['limit'] })
  | { chartRejected: string }
  | { wantedKeys: Envelope[] }
  | { unreadableSource: string; retryable: boolean }
  | { unreadableRender: string; why: string; isTooLarge: boolean };

export type Work = (SourceWork | StoredWork | SandboxCall) & { budget?: Budget };

/** @param signal ends a running program */
export async function doWork(work: Work, signal = NEVER): Promise<unknown> {
  if ('stored' in work) return await readStored(work);
  const keys = keysIn(work);
  return await (keys === undefined
    ? runWork(work, signal)
    : askForDataKeys(keys, (own) => runWork(withKeys(work, own), signal)));
}

/** A render has its keys beside its source, and the steps of a chart have them in it. */
export function keysIn(work: SourceWork | SandboxCall): Keys | undefined {
  return 'render' in work ? work.keys : (work.input as { source?: ChartParts }).source?.keys;
}

export function withKeys<Given extends SourceWork | SandboxCall>(work: Given, keys: Keys): Given {
  if ('render' in work) return { ...work, keys };
  const input = work.input as { source: ChartParts };
  return { ...work, input: { ...input, source: { ...input.source, keys } } };
}

async function runWork(work: Exclude<Work, StoredWork>, signal: AbortSignal): Promise<unknown> {
  return await withBudget(work.budget ?? DEFAULT_BUDGET, async () =>
    'render' in work
      ? await renderSource(work, signal)
      : await STEPS[work.step](work.input as never, signal).then((output) => ({ output }), failureOf),
  );
}

/** Renders a source and compresses the result. @param signal ends the program */
export async function renderSource(work: SourceWork, signal = NEVER): Promise<PackedResult | Failed> {
  try {
    const { result, secrets } = await withDecryption(work.keys, async (decryption) => {
      const outcome = runRender(await prepared(work, decryption, signal), work.known);
      if ('refused' in outcome) throw new RenderRefused(outcome);
      return outcome;
    });
    return isTooMuch(result) ? { refused: TOO_MUCH } : packed(work.render, result, secrets);
  } catch (error) {
    return failureOf(error);
  }
}

/** The outcome of a render as an error. */
class RenderRefused extends RenderError {
  readonly outcome: Refused;

  constructor(outcome: Refused) {
    super([]);
    this.outcome = outcome;
  }
}

function failureOf(error: unknown): Failed {
  if (error instanceof RenderRefused) return error.outcome;
  if (error instanceof SourceError) return { unreadableSource: error.message, retryable: error.retryable };
  if (error instanceof ChartRejected) return { chartRejected: error.message };
  if (error instanceof OverBudget) return { refused: error.message, overBudget: error.limit };
  if (error instanceof RenderError) return { refused: error.message };
  throw error;
}

/** Unpacks the archives, or makes the manifests with a program. */
async function prepared(
  { render, archives, recipe, bases = [] }: SourceWork,
  decryption: Decryption,
  signal: AbortSignal,
): Promise<RenderJob> {
  if (!('files' in render.source)) return render;
  const { files, content } = render.source;
  const source = { files, archives: [...archives], bases };
  if (recipe === undefined)
    return { ...render, source: { content, files: await plainFilesOf(source, content, decryption) } };
  return {
    ...render,
    source: { texts: await manifestsOf(recipe, { source, variables: render.variables, decryption }, signal) },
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
  decrypted: string[],
): PackedResult {
  const known = [...secretValues({ values: variables, secret }), ...others, ...decrypted];
  const stored = { text: canonical, hidden: valuesIn(canonical, known) };
  const secrets = [...new Set([...known, ...secretValuesOf(stored)])];
  return { ...result, secrets, packed: packRender(result.renderRef, stored).packed };
}

/** Reads a stored render. */
export async function readStored({ stored, objects, maxBytes }: StoredWork): Promise<StoredResult | Failed> {
  try {
    const read = await unpackRender(stored, maxBytes);
    const result = objects && restoredResult({ renderRef: stored.renderRef, text: read.text }, objects);
    return result !== undefined && isTooMuch(result)
      ? { refused: TOO_MUCH }
      : { hidden: secretValuesOf(read), objects: result };
  } catch (error) {
    if (!(error instanceof RenderUnreadable)) throw error;
    return { unreadableRender: error.message, why: error.why, isTooLarge: error.isTooLarge };
  }
}
