import type { ChartRender, Release } from '../../api/release.ts';
import { type PackedRender, RenderUnreadable } from '../../api/storedRender.ts';
import { problem } from '../../engine/objects/errors.ts';
import type { ChartParts, Files } from '../../engine/source/fetched.ts';
import type { Occasion } from '../../engine/objects/kubeObject.ts';
import { nextOccasion } from '../../engine/status/chartStatus.ts';
import { answer, asIfOfHelm, type ChartCluster, helmRecordOf, MAX_ANSWERS } from './cluster.ts';
import type { ChartWork } from './files.ts';
import type { ChartSteps, TemplateStep } from './steps.ts';

/** What differs between the controller, `release diff` and the offline commands. */
export interface ChartContext {
  steps: ChartSteps;
  /** Undefined offline. */
  cluster: ChartCluster | undefined;
  /** Reads a stored output. @throws RenderUnreadable */
  load: (digest: string) => Promise<{ output: PackedRender; hidden: readonly string[] }>;
  /** Gets the values of Secrets before any error can quote them. */
  hide: (values: readonly string[]) => void;
  /** Id of the last request to render again. */
  rerender: string | undefined;
  /** Renders a known input again, with other values in the Secrets that it looks up. */
  blind?: Occasion;
  /** The same for any input, to get an error that quotes none of them. */
  isBlind?: boolean;
}

export interface BuiltChart {
  output: PackedRender;
  /** For the status. If it names the output, that must be stored before it is applied. */
  render: Omit<ChartRender, 'renderRef'>;
  isStored: boolean;
  notes: string[];
}

/**
 * Renders a chart once for each input, as `helm upgrade --install` would (docs/content-helm.md, "When a chart is rendered").
 * @throws RenderError, SourceError
 */
export async function buildChart(
  release: Pick<Release, 'metadata' | 'status'>,
  { source, work }: { source: Files & ChartParts; work: ChartWork },
  context: ChartContext,
): Promise<BuiltChart> {
  const { status = {} } = release;
  const { steps, cluster, rerender, blind } = context;
  const mayTakeOver = cluster !== undefined && blind === undefined && status.lastSuccessful === undefined;
  const record = mayTakeOver ? await helmRecordOf(cluster, work.input) : undefined;
  const hasCluster = cluster !== undefined;
  const { input, types, isRecorded, mayLookUp, missingTypes, decrypted, notes } = await steps.identify({
    source,
    work,
    record,
    rerender,
    hasCluster,
  });
  context.hide(decrypted);
  const known = status.chart?.renders.find((render) => render.input === input);
  const { revision, hooks } =
    blind ?? known ?? nextOccasion(status, record && { ...record, isSame: isRecorded });
  const render = { input, revision, ...(hooks && { hooks }) };
  if (known?.output !== undefined && blind === undefined) {
    const output = await stored(known.output, context);
    return {
      output,
      render: withOutput(render, known.output, known.missingTypes),
      isStored: true,
      notes,
    };
  }
  const apiVersions = [...work.input.apiVersions, ...types];
  const step = { source, work: { ...work, input: { ...work.input, apiVersions } }, revision };
  const { output, isRepeatable } = await answered(
    release,
    { ...step, record: isRecorded ? record : undefined },
    context,
  );
  return {
    output,
    render: isRepeatable ? render : withOutput(render, output.renderRef, missingTypes),
    isStored: false,
    notes: [
      ...notes,
      ...(mayLookUp && !hasCluster ? ['the chart calls lookup, which finds nothing offline'] : []),
    ],
  };
}

function withOutput(
  render: BuiltChart['render'],
  output: string,
  missingTypes: string[] = [],
): BuiltChart['render'] {
  return { ...render, output, ...(missingTypes.length > 0 && { missingTypes }) };
}

async function stored(digest: string, { load, hide }: ChartContext): Promise<PackedRender> {
  try {
    const { output, hidden } = await load(digest);
    hide(hidden);
    return output;
  } catch (error) {
    if (!(error instanceof RenderUnreadable)) throw error;
    throw problem(
      'the chart',
      `its stored output cannot be read: ${error.why}`,
      'restore it, or render the chart again with new random values: kubectl convoy release sync NAME --rerender',
    );
  }
}

const MAX_LOOKUPS = 100;
const MAX_MS = 120_000;

/** Runs helm until it has no more questions. */
async function answered(
  release: Pick<Release, 'metadata'>,
  step: Omit<TemplateStep, 'answers' | 'secrets'>,
  { steps, cluster, hide, blind, isBlind = blind !== undefined }: ChartContext,
): Promise<{ output: PackedRender; isRepeatable: boolean }> {
  const answers = new Map<string, string>();
  const startedMs = performance.now();
  let secrets: string[] = [];
  let room = MAX_ANSWERS;
  for (let count = 0; ; count++) {
    const outcome = await steps.template({ ...step, answers: cluster && answers, secrets });
    if ('output' in outcome) return outcome;
    if (cluster === undefined || count >= MAX_LOOKUPS || performance.now() - startedMs > MAX_MS)
      throw problem(
        'the chart',
        `it still calls lookup after ${count} answers, and the limit is ${MAX_LOOKUPS} or ${MAX_MS / 1000}s`,
        'look up one list instead of each object, and use no random name',
      );
    const found = await answer(cluster, outcome.question, {
      room,
      isBlind,
      asHelm: (object) => asIfOfHelm(object, release, step.work.input),
    });
    hide(found.secrets);
    secrets = secrets.concat(found.secrets);
    room -= found.text.length;
    answers.set(outcome.question.key, found.text);
  }
}
