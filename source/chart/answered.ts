import type { Release } from '../../api/release.ts';
import type { ChartOutput } from '../../engine/chart/chart.ts';
import { problem } from '../../engine/objects/errors.ts';
import type { HelmAction } from '../../engine/objects/kubeObject.ts';
import { isSecretObject } from '../../engine/source/secretObject.ts';
import { answer, asIfOfHelm, type ChartCluster, editedOn, MAX_ANSWERS, objectsOn } from './cluster.ts';
import type { ChartSteps } from './steps.ts';
import type { Surveyed, TemplateStep } from './stepData.ts';

export type UnansweredStep = Omit<TemplateStep, 'answers' | 'secrets' | 'running'> &
  Partial<Pick<TemplateStep, 'running'>>;

/** What runs helm, and what answers its questions. */
export interface Answering {
  steps: ChartSteps;
  /** Undefined offline. */
  cluster: ChartCluster | undefined;
  /** Gets the values of Secrets before any error can quote them. */
  hide: (values: readonly string[]) => void;
  /** Renders a known input again, with other values in the Secrets that it looks up. */
  blind?: HelmAction;
  /** The same for any input, to get an error that quotes none of them. */
  isBlind?: boolean;
  /** Reads the values of Secrets that the applied version has from its input alone. */
  fixedValues?: () => Promise<Record<string, string>>;
}

const MAX_LOOKUPS = 100;
const MAX_MS = 120_000;

/** Runs helm until it has no more questions. */
export async function answered(
  release: Pick<Release, 'metadata'>,
  step: UnansweredStep,
  { steps, cluster, hide, fixedValues, blind, isBlind = blind !== undefined }: Answering,
): Promise<ChartOutput & Surveyed> {
  const answers = new Map<string, string>();
  const startedMs = performance.now();
  let secrets: string[] = [];
  let budget = MAX_ANSWERS;
  let { running } = step;
  let fixed = {};
  for (let count = 0; ; count++) {
    const outcome = await steps.template({ ...step, answers: cluster && answers, secrets, running, fixed });
    if ('output' in outcome) return outcome;
    if ('wanted' in outcome) {
      const { wanted } = outcome;
      if (cluster === undefined) running = [];
      else
        running = await (step.earlier === undefined
          ? objectsOn(cluster, wanted)
          : editedOn(cluster, wanted, step.earlier.overwritten));
      if (step.upgrade !== undefined && running.some(isSecretObject)) fixed = (await fixedValues?.()) ?? {};
      continue;
    }
    if (cluster === undefined || count >= MAX_LOOKUPS || performance.now() - startedMs > MAX_MS)
      throw problem(
        'the chart',
        `it still calls lookup after ${count} answers, and the limit is ${MAX_LOOKUPS} or ${MAX_MS / 1000}s`,
        'look up one list instead of each object, and use no random name',
      );
    const found = await answer(cluster, outcome.question, {
      budget,
      isBlind,
      asHelm: (object) => asIfOfHelm(object, release, step.work.input),
    });
    hide(found.secrets);
    secrets = secrets.concat(found.secrets);
    budget -= found.text.length;
    answers.set(outcome.question.key, found.text);
  }
}
