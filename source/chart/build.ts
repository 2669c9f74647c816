import type { ChartRender, Release } from '../../api/release.ts';
import { type PackedRender, RenderUnreadable } from '../../api/storedRender.ts';
import type { ChartOutput } from '../../engine/chart/chart.ts';
import { problem } from '../../engine/objects/errors.ts';
import type { ChartParts, Files } from '../../engine/source/fetched.ts';
import type { Occasion } from '../../engine/objects/kubeObject.ts';
import { lacksPostInstall, nextOccasion } from '../../engine/status/chartStatus.ts';
import { answer, asIfOfHelm, type ChartCluster, MAX_ANSWERS, objectsOn } from './cluster.ts';
import { helmRecordOf } from './helmRecords.ts';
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
  /** Gets the outputs that helm would give again, and is asked before helm. */
  repeatable?: Map<string, ChartOutput> | undefined;
}

export interface BuiltChart {
  output: PackedRender;
  /** For the status. If it names the output, that must be stored before it is applied. */
  render: Omit<ChartRender, 'renderRef'>;
  isStored: boolean;
  notes: string[];
  /** Types that its templates ask for, and that are not served. */
  missingTypes: string[];
}

/**
 * Renders a chart once for each input, as `helm upgrade --install` would (docs/reference/content-helm.md, "When a chart is rendered").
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
  const record = mayTakeOver
    ? await helmRecordOf(cluster, work.input, release.metadata.namespace)
    : undefined;
  const hasCluster = cluster !== undefined;
  const identified = await steps.identify({ source, work, record, rerender, hasCluster });
  const { input, formerInput, types, isSame, mayLookUp, missingTypes, decrypted, notes } = identified;
  context.hide(decrypted);
  const known = status.chart?.renders.find((render) => [input, formerInput].includes(render.input));
  const helm =
    record && isSame !== undefined ? { ...record, isSame: isSame && rerender === undefined } : undefined;
  const recorded: Occasion | undefined =
    known && lacksPostInstall(status, known) ? { ...known, hooks: 'UpgradeAndPostInstall' } : known;
  const { revision, hooks, format } =
    blind ?? (known?.superseded === true ? undefined : recorded) ?? nextOccasion(status, helm);
  const render = { input, revision, ...(hooks && { hooks }), ...(format !== undefined && { format }) };
  if (known?.output !== undefined && blind === undefined) {
    const same = withOutput(render, known.output, known.missingTypes);
    return { output: await stored(known.output, context), render: same, isStored: true, notes, missingTypes };
  }
  const apiVersions = [...work.input.apiVersions, ...types];
  const hasOnlyServed = hasCluster && format !== undefined;
  const step = { source, work: { ...work, input: { ...work.input, apiVersions } }, revision, hasOnlyServed };
  const repeatable = helm === undefined && blind === undefined ? context.repeatable : undefined;
  const id = JSON.stringify([input, revision, cluster?.version, apiVersions, hasOnlyServed]);
  const made =
    repeatable?.get(id) ??
    (await answered(release, { ...step, record: rerender === undefined ? helm : undefined }, context));
  const { output, isRepeatable } = made;
  if (isRepeatable) repeatable?.set(id, made);
  return {
    output,
    render: isRepeatable ? render : withOutput(render, output.renderRef, missingTypes),
    isStored: false,
    missingTypes,
    notes: [
      ...made.notes,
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
  step: Omit<TemplateStep, 'answers' | 'secrets' | 'running'>,
  { steps, cluster, hide, blind, isBlind = blind !== undefined }: ChartContext,
): Promise<ChartOutput> {
  const answers = new Map<string, string>();
  const startedMs = performance.now();
  let secrets: string[] = [];
  let room = MAX_ANSWERS;
  let running: TemplateStep['running'];
  for (let count = 0; ; count++) {
    const outcome = await steps.template({ ...step, answers: cluster && answers, secrets, running });
    if ('output' in outcome) return outcome;
    if ('withRandomValues' in outcome) {
      running =
        cluster === undefined ? [] : await objectsOn(cluster, outcome.withRandomValues.slice(0, MAX_LOOKUPS));
      continue;
    }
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
