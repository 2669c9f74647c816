import { apiVersionOf } from '../../api/object.ts';
import { defined } from '../../engine/objects/value.ts';
import type { ChartRender, Release } from '../../api/release.ts';
import { type PackedRender, RenderUnreadable } from '../../api/storedRender.ts';
import type { ChartOutput } from '../../engine/chart/chart.ts';
import { problem } from '../../engine/objects/errors.ts';
import type { ChartParts, Files } from '../../engine/source/fetched.ts';
import type { Occasion } from '../../engine/objects/kubeObject.ts';
import { knownRender, occasionOf } from '../../engine/status/chartStatus.ts';
import { answer, asIfOfHelm, type ChartCluster, editedOn, MAX_ANSWERS, objectsOn } from './cluster.ts';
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
  /** Keeps a stored output although an object that it looks up is edited. */
  ignoresEdits?: boolean;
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
  const { isSame, lookups, missingTypes, decrypted, notes } = identified;
  context.hide(decrypted);
  const helm =
    record && isSame !== undefined ? { ...record, isSame: isSame && rerender === undefined } : undefined;
  const known = knownRender(status, identified);
  const { revision, hooks, format } = blind ?? occasionOf(status, known, helm);
  const { input = identified.input } = known ?? {};
  const alias = input === identified.input ? undefined : identified.input;
  const render = defined({ input, alias, revision, hooks, format });
  const apiVersions = [...work.input.apiVersions, ...identified.types];
  apiVersions.push(...subresourceTypes(cluster, format).filter((name) => !apiVersions.includes(name)));
  const step = {
    ...{ source, work: { ...work, input: { ...work.input, apiVersions } }, revision },
    format: hasCluster ? format : undefined,
    record: rerender === undefined ? helm : undefined,
  };
  const made = await (known?.output === undefined || blind !== undefined
    ? firstOutput(release, step, { ...context, input, isShared: helm === undefined && blind === undefined })
    : laterOutput(release, step, {
        ...context,
        digest: known.output,
        isRevert: known.superseded === true,
        lookups,
      }));
  const { output } = made;
  const isStored = output.renderRef === known?.output;
  const listed = (names: string[] = []): string[] | undefined => (names.length === 0 ? undefined : names);
  const ofOutput = defined({
    output: output.renderRef,
    lookups: listed(lookups),
    missingTypes: listed(isStored && known.superseded !== true ? known.missingTypes : missingTypes),
  });
  const offline =
    lookups.length > 0 && !hasCluster ? ['the chart calls lookup, which finds nothing offline'] : [];
  return {
    output,
    render: made.isRepeatable ? render : { ...render, ...ofOutput },
    isStored,
    missingTypes,
    notes: [...made.notes, ...notes, ...offline],
  };
}

type Owner = Pick<Release, 'metadata'>;
type Step = Omit<TemplateStep, 'answers' | 'secrets' | 'running'>;

/** helm also lists the kinds of subresources, such as `apps/v1/Scale`. Inputs from before format 5 keep the list that they had. */
function subresourceTypes(cluster: ChartCluster | undefined, format = 0): string[] {
  const names = (format < 5 ? [] : (cluster?.served ?? [])).flatMap(
    ({ group, version, subresourceKinds = [] }) =>
      subresourceKinds.map((kind) => `${apiVersionOf(group, version)}/${kind}`),
  );
  return [...new Set(names)].sort();
}

/** The output of an input that has no stored one. @param isShared whether other renders of this process may use it */
async function firstOutput(
  release: Owner,
  step: Step,
  { input, isShared, ...context }: ChartContext & { input: string; isShared: boolean },
): Promise<ChartOutput> {
  const repeatable = isShared ? context.repeatable : undefined;
  const id = JSON.stringify([
    input,
    step.revision,
    context.cluster?.version,
    step.work.input.apiVersions,
    step.format,
  ]);
  const made = repeatable?.get(id) ?? (await answered(release, step, context));
  if (made.isRepeatable) repeatable?.set(id, made);
  return made;
}

/** The stored output, or a new one with its random values: for a revert, and if the chart keeps an edit of an object that it looks up. */
async function laterOutput(
  release: Owner,
  step: Step,
  {
    digest,
    isRevert,
    lookups,
    ...context
  }: ChartContext & { digest: string; isRevert: boolean; lookups: string[] },
): Promise<ChartOutput> {
  const output = await stored(digest, context);
  const mayBeEdited = lookups.length > 0 && context.cluster !== undefined && context.ignoresEdits !== true;
  if (!isRevert && !mayBeEdited) return { output, isRepeatable: false, notes: [] };
  return await answered(release, { ...step, earlier: { output, ...(!isRevert && { lookups }) } }, context);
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
  release: Owner,
  step: Step,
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
    if ('wanted' in outcome) {
      const { wanted } = outcome;
      if (cluster === undefined) running = [];
      else
        running = await (step.earlier === undefined
          ? objectsOn(cluster, wanted.slice(0, MAX_LOOKUPS))
          : editedOn(cluster, wanted));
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
