import { randomUUID } from 'node:crypto';
import { posix } from 'node:path';
import { valueAt } from '../../engine/objects/pointer.ts';
import { textOf, type ChartOutput } from '../../engine/chart/chart.ts';
import { packRender, type PackedRender, unpackRender } from '../../api/storedRender.ts';
import type { KubeObject } from '../../api/object.ts';
import {
  type HelmRecord,
  isRecorded,
  readRecord,
  type Recorded,
  renderedRevision,
} from '../../engine/chart/helmRecord.ts';
import { RandomValues } from '../../engine/chart/randomValues.ts';
import { objectsIn } from '../../engine/chart/output.ts';
import { isRunning, revisionOf, type Sought, soughtIn } from '../../engine/chart/running.ts';
import { takenOver } from '../../engine/chart/takeover.ts';
import { mapTemplates, withSortedKeys } from '../../engine/chart/templates.ts';
import { kindsLookedUp, type Lookup, type Question } from '../../engine/chart/lookups.ts';
import type { ChartParts, Files } from '../../engine/source/fetched.ts';
import type { TextFile } from '../../engine/source/files.ts';
import { valuesIn } from '../../engine/source/redaction.ts';
import { type Decryption, withDecryption } from '../sops/decryption.ts';
import { reverted, withEdits } from './again.ts';
import { chartIn, type Chart, type ChartWork } from './files.ts';
import { formerDigests, inputDigest } from './input.ts';
import {
  type ChartState,
  givenIn,
  hasInstallHooks,
  isRepeatable,
  ownTypes,
  readsRevision,
  template,
  templateAgain,
  typesAskedFor,
} from './template.ts';
import { MAX_MISSING_TYPES } from '../../api/limits.ts';
import { withOwnSchemas } from '../../engine/chart/valuesSchema.ts';
import { digestOf } from '../../api/digest.ts';
import { type About, aboutChart, notesTemplate } from '../../engine/chart/notes.ts';

// The steps that read the content of a chart. They take and return plain data, so that the controller can run them in a sandbox.

interface Step {
  source: Files & ChartParts;
  work: ChartWork;
  /** The Helm release that is taken over. */
  record: HelmRecord | undefined;
}

export interface IdentifyStep extends Step {
  /** Id of the last request to render again. */
  rerender: string | undefined;
  hasCluster: boolean;
}

export interface Identified {
  about: About;
  /** See inputDigest. */
  input: string;
  /** The same in earlier formats. */
  formerInputs: string[];
  /** Types that the chart itself adds to those of the cluster. */
  types: string[];
  /** Undefined if there is no Helm release for this namespace. */
  helm: OfHelm | undefined;
  /** Whether its templates can tell an install from an upgrade. */
  readsRevision: boolean;
  /** See the field in the status. */
  hasInstallHooks: boolean;
  /** See kindsLookedUp. */
  lookups: string[];
  /** Types that its templates ask for, and that are not served. */
  missingTypes: string[];
  /** The values that were encrypted in its values files. */
  decrypted: string[];
  /** What the user should know about the chart. */
  notes: string[];
}

/** What a record of Helm says. */
export interface OfHelm {
  /** Whether it has deployed the same chart and values. */
  isSame: boolean;
  /** See renderedRevision. */
  revision: number;
  sought: Sought[];
}

export interface TemplateStep extends Step, ChartState {
  /** Values of the Secrets among the answers. */
  secrets: readonly string[];
  /** The stored output of the same input. With `lookups`, the step only renders if an object of these kinds is edited. */
  earlier?: { output: PackedRender; lookups?: readonly string[] } | undefined;
  /** The live objects that the step has asked for, as far as they exist. */
  running: readonly KubeObject[] | undefined;
  /** Keeps the random values of the live objects, or else those of a stored output. `isSame`: they are of this input. */
  keeps?: { stored?: PackedRender | undefined; isSame: boolean; compares?: boolean } | undefined;
  /** Asks for `sought`. */
  lists?: boolean;
  /** The output for an install, to ask for `shownRevision`. */
  install?: PackedRender;
}

/** What a step finds out about an installation. */
export interface Surveyed {
  /** The objects of the output; none if an install is the same as an upgrade. */
  sought?: Sought[];
  /** See revisionOf. */
  shownRevision?: number;
  /** With `keeps.compares`: whether the output changes none of the running objects. */
  isRunning?: boolean;
}

export type Templated = { question: Question } | { wanted: Lookup[] } | (ChartOutput & Surveyed);

export interface ChartSteps {
  /** @throws RenderError, SourceError */
  identify: (step: IdentifyStep) => Promise<Identified>;
  /** @throws RenderError, SourceError */
  template: (step: TemplateStep) => Promise<Templated>;
}

/** Runs the steps in this process. @param signal ends helm */
export function chartSteps(signal: AbortSignal): ChartSteps {
  return {
    identify: async (step) =>
      (await withDecryption(step.source.keys, (decryption) => identify(step, decryption, signal))).result,
    template: async (step) =>
      (await withDecryption(step.source.keys, (decryption) => templated(step, decryption, signal))).result,
  };
}

async function identify(
  step: IdentifyStep,
  decryption: Decryption,
  signal: AbortSignal,
): Promise<Identified> {
  const chart = await chartIn(step.source, step.work, decryption);
  const types = step.hasCluster ? await ownTypes(chart, signal) : [];
  const served = new Set([...chart.input.apiVersions, ...types]);
  const missingTypes = typesAskedFor(chart).filter((name) => !served.has(name));
  return {
    about: aboutChart(chart.files, chart.folder),
    input: inputDigest(chart, step.rerender),
    formerInputs: formerDigests(chart, step.rerender),
    types,
    missingTypes: missingTypes.slice(0, MAX_MISSING_TYPES),
    helm: ofHelm(step, chart),
    readsRevision: readsRevision(chart),
    hasInstallHooks: hasInstallHooks(chart),
    lookups: kindsLookedUp(chart.files, givenIn(chart.input)),
    decrypted: decryption.secrets,
    notes: withOwnSchemas(chart.files, chart.folder).notes,
  };
}

async function templated(
  step: TemplateStep,
  decryption: Decryption,
  signal: AbortSignal,
): Promise<Templated> {
  const own = await chartIn(step.source, step.work, decryption);
  const recorded = step.record && readRecord(step.record.data);
  const versioned = withVersionOf(recorded, own);
  const chart = { ...versioned, files: mapTemplates(versioned.files, own.folder, withSortedKeys) };
  const secrets = [...step.secrets, ...decryption.secrets];
  if (step.isForNotes === true) {
    const noted = await template(
      { ...chart, files: [...chart.files, notesTemplate(chart.folder)] },
      step,
      signal,
    );
    return 'question' in noted ? noted : { output: packed(noted.texts, []), isRepeatable: false, notes: [] };
  }
  if (step.earlier !== undefined)
    return await templatedAgain(chart, { ...step, secrets }, step.earlier, signal);
  const outcome = await template(chart, step, signal);
  if ('question' in outcome) return outcome;
  const isPlain = step.install === undefined && (await isRepeatable(chart, step, { ...outcome, signal }));
  const keeps = recorded === undefined ? step.keeps : { isSame: ofHelm(step, versioned)?.isSame === true };
  const stored = keeps?.stored && (await unpacked(keeps.stored));
  const made = async (texts: readonly TextFile[], notes: string[]): Promise<Templated> => {
    const isSame = isPlain && texts === outcome.texts && versioned === own;
    const output = packed(texts, isSame ? [] : [...secrets, ...(stored?.hidden ?? [])]);
    return { output, isRepeatable: isSame, notes, ...(await surveyed(step, chart, { texts, isPlain })) };
  };
  if (keeps === undefined || (isPlain && recorded === undefined)) return await made(outcome.texts, []);
  const again = isPlain ? outcome : await templateAgain(chart, step, signal);
  if ('question' in again) return again;
  const random = new RandomValues(outcome.texts, again.texts, chart.input.namespace);
  const wanted = random.holders();
  if (step.running === undefined && wanted.length > 0) return { wanted };
  const { texts, notes } = takenOver(random, recorded ?? {}, {
    running: [...(step.running ?? []), ...objectsIn(stored?.texts ?? [])],
    isSame: keeps.isSame,
    keepsChecksums: !isPlain && (keeps.isSame || keeps.compares === true),
  });
  return await made(texts, notes);
}

/** Hooks and Jobs. */
const RUNS_ONCE = /helm\.sh\/hook["']?:(?! *["']?test)|kind["']?: *["']?Job/;

async function surveyed(
  { lists, install, keeps, running = [] }: TemplateStep,
  chart: Chart,
  { texts, isPlain }: { texts: readonly TextFile[]; isPlain: boolean },
): Promise<Surveyed> {
  const { namespace } = chart.input;
  if (keeps?.compares === true) return { isRunning: isRunning(texts, running, namespace) };
  if (install !== undefined)
    return {
      shownRevision: revisionOf(
        { install: (await unpacked(install)).texts, upgrade: texts },
        running,
        namespace,
      ),
    };
  if (lists !== true) return {};
  const matters = !isPlain || readsRevision(chart) || texts.some(({ text }) => RUNS_ONCE.test(text));
  return { sought: matters ? soughtIn(texts, namespace) : [] };
}

async function unpacked(output: PackedRender): Promise<{ texts: TextFile[]; hidden: readonly string[] }> {
  const { text, hidden } = await unpackRender(output);
  return { texts: JSON.parse(text) as TextFile[], hidden };
}

async function templatedAgain(
  chart: Chart,
  step: TemplateStep,
  { output, lookups }: NonNullable<TemplateStep['earlier']>,
  signal: AbortSignal,
): Promise<Templated> {
  const { texts: stored, hidden } = await unpacked(output);
  const again = { chart, state: step, stored, signal };
  const outcome = await (lookups === undefined ? reverted(again) : withEdits(again, lookups, step.running));
  if (outcome === undefined) return { output, isRepeatable: false, notes: [] };
  if (!('texts' in outcome)) return outcome;
  return {
    output: packed(outcome.texts, [...step.secrets, ...hidden]),
    isRepeatable: false,
    notes: outcome.notes,
  };
}

/** Flux appends a digest to the version of a chart. Labels of pods have it, so without it the takeover would restart them. */
function withVersionOf(recorded: Recorded | undefined, chart: Chart): Chart {
  const [, bare, build] =
    /^([^+]+)\+([\w.-]+)$/.exec(String(valueAt(recorded, '/chart/metadata/version'))) ?? [];
  const file = chart.files.find(({ path }) => path === posix.join(chart.folder, 'Chart.yaml'));
  if (file === undefined || build === undefined) return chart;
  const content = textOf(file).replace(/^version: *["']?([^\s"'+]+)\S*/m, (line, version: string) =>
    version.replace(/^v/, '') === bare?.replace(/^v/, '') && !line.includes(`+${build}`)
      ? `version: ${bare}+${build}`
      : line,
  );
  return content === textOf(file)
    ? chart
    : { ...chart, files: chart.files.map((one) => (one === file ? { ...file, content } : one)) };
}

function ofHelm({ record }: Step, { files, folder, input }: Chart): OfHelm | undefined {
  if (record === undefined) return undefined;
  const recorded = readRecord(record.data);
  if (record.isElsewhere && recorded?.namespace !== input.namespace) return undefined;
  const isSame =
    record.status === 'deployed' &&
    recorded !== undefined &&
    isRecorded(recorded, files, { folder, ...input });
  const sought = soughtIn([{ path: '', text: recorded?.manifest ?? '' }], input.namespace);
  return { isSame, revision: renderedRevision(record, recorded), sought };
}

/** Of the Secrets that the chart has read, it keeps only what its texts contain anyway. */
function packed(texts: readonly TextFile[], secrets: readonly string[]): PackedRender {
  const text = JSON.stringify(texts);
  // The texts may have values in a form that cannot be recognized, so that readers must know that there are any.
  const hidden = secrets.length === 0 ? [] : [randomUUID(), ...valuesIn(text, secrets)];
  return packRender(digestOf(text), { text, hidden });
}
