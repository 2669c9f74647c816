import { isMap } from '../../engine/objects/value.ts';
import { ChartRejected, textOf } from '../../engine/chart/chart.ts';
import {
  type Answers,
  mayLookUp,
  type Question,
  questionIn,
  withAnswers,
} from '../../engine/chart/lookups.ts';
import {
  mapTemplates,
  mayBeRandom,
  partOfChart,
  revisionTemplate,
  withCallsPiped,
  withoutChance,
} from '../../engine/chart/templates.ts';
import { withServedTypes } from '../../engine/chart/capabilities.ts';
import { parseParts } from '../../engine/yaml/yaml.ts';
import type { SourceFile, TextFile } from '../../engine/source/files.ts';
import { type HelmOutcome, helmTemplate } from '../programs/helm.ts';
import type { Chart } from './files.ts';
import { isBuiltInGroup } from '../../engine/objects/builtIn.ts';
import { chartRulesOf } from '../../engine/migrate/charts.ts';

/** What a chart learns about its release and the cluster. */
export interface ChartState {
  /** `.Release.Revision`; 1 is an install. */
  revision: number;
  /** Undefined without a cluster: then each `lookup` is empty. */
  answers: Answers | undefined;
  /** The format in which its input was first rendered, whose `.Capabilities` it keeps. Without it, it sees all types that helm knows. */
  format?: number | undefined;
  /** The output is only for its notes. */
  isForNotes?: boolean | undefined;
}

/** Renders a chart, or returns the first `lookup` that has no answer yet. @throws RenderError */
export async function template(
  chart: Chart,
  state: ChartState,
  signal: AbortSignal,
): Promise<{ texts: TextFile[] } | { question: Question }> {
  let outcome = await run(chart, state, signal);
  if ('failure' in outcome && state.isForNotes !== true && notesNeedCluster(outcome.failure, chart))
    outcome = await run(withoutNotes(chart), state, signal);
  if ('texts' in outcome) return outcome;
  const question = questionIn(outcome.failure);
  if (question === undefined) throw rejected(chart, outcome.failure);
  return { question };
}

/** Whether the same input gives these texts again, which it does not with a random value or the time. */
export async function isRepeatable(
  chart: Chart,
  state: ChartState,
  { texts, signal }: { texts: readonly TextFile[]; signal: AbortSignal },
): Promise<boolean> {
  if (state.answers?.size !== 0) return false;
  const { files, input } = withoutNotes(chart);
  const { assignments = [] } = input;
  if (assignments.some((text) => mayBeRandom(text) || withoutChance(text) !== text)) return false;
  const all = [...files.map(textOf), ...input.values];
  if (!all.some((text) => mayBeRandom(text) || withoutChance(text) !== text)) return true;
  const probe = files.map((file) => {
    const content = withoutChance(textOf(file));
    return content === textOf(file) ? file : { ...file, content };
  });
  const values = input.values.map(withoutChance);
  const again = await run({ ...chart, files: probe, input: { ...input, values } }, state, signal);
  return 'texts' in again && JSON.stringify(again.texts) === JSON.stringify(texts);
}

/** Functions that may give the same result twice in a row, and what gives another one. */
const OTHER_RESULTS = new Map([
  ['now', 'toJson | replace "[]" "1987-11-28 23:59:58" | toDate "2006-01-02 15:04:05"'],
  ['randInt', 'last'],
]);

/** Renders a chart a second time, so that what differs from the first is random, or the time. @throws RenderError */
export async function templateAgain(
  chart: Chart,
  state: ChartState,
  signal: AbortSignal,
): ReturnType<typeof template> {
  const files = mapTemplates(chart.files, chart.folder, (text) => withCallsPiped(text, OTHER_RESULTS));
  const outcome = await run(withoutNotes({ ...chart, files }), state, signal);
  return 'texts' in outcome ? outcome : await template(chart, state, signal);
}

/** The files in `crds/` of the chart and of those dependencies that are enabled. @throws RenderError */
async function crdsOf(chart: Chart, signal: AbortSignal): Promise<TextFile[]> {
  if (!chart.input.includeCRDs || !chart.files.some(isCrd)) return [];
  const files = chart.files.filter(({ path }) => partOfChart(path, chart.folder) === 'data');
  const outcome = await run({ ...chart, files }, { revision: 1, answers: undefined }, signal);
  if ('failure' in outcome) throw rejected(chart, outcome.failure);
  return outcome.texts;
}

/** The types that the CRDs of the chart add to the cluster: Helm creates them before it renders the templates. */
export async function ownTypes(chart: Chart, signal: AbortSignal): Promise<string[]> {
  // CRDs are large, so they are only parsed if the chart can ask for a group that is not served yet.
  const served = new Set(chart.input.apiVersions.map((name) => name.split('/')[0]));
  const others = [...chart.files.filter((file) => !isCrd(file)).map(textOf), ...givenIn(chart.input)];
  const groupsIn = (text: string): string[] =>
    Array.from(text.matchAll(/\bgroup"?:\s*["']?([\w.-]+)/g), ([, group = '']) => group);
  const groups = new Set(chart.files.filter(isCrd).flatMap((file) => groupsIn(textOf(file))));
  const asked = [...groups].filter(
    (group) => !served.has(group) && others.some((text) => text.includes(group)),
  );
  if (asked.length === 0 || !others.some((text) => text.includes('APIVersions'))) return [];
  // What cannot be parsed is reported when the objects are read.
  return (await crdsOf(chart, signal))
    .flatMap(({ text, path }) => [...parseParts(text, path)])
    .flatMap((part) => ('documents' in part ? part.documents : []))
    .flatMap(({ value }) => typesOf(isMap(value) ? value['spec'] : undefined));
}

/** The types in the strings of the templates, if these ask what the cluster serves. Helpers often get the name as an argument. */
export function typesAskedFor({ files, folder }: Chart): string[] {
  const texts = files.filter(({ path }) => partOfChart(path, folder) === 'template').map(textOf);
  if (!texts.some((text) => text.includes('APIVersions'))) return [];
  const lines = texts.flatMap((text) => text.split('\n').filter((line) => /\bhas\b/i.test(line)));
  const names = lines.flatMap((line) => Array.from(line.matchAll(TYPE_NAME), ([, name = '']) => name));
  // Types that a cluster may gain come first: Kubernetes only removes its own.
  const isBuiltIn = (name: string): number => Number(isBuiltInGroup(name.split('/')[0] ?? ''));
  return [...new Set(names)].sort().sort((a, b) => isBuiltIn(a) - isBuiltIn(b));
}

/** Whether a template or a value asks if this is an install. */
export function readsRevision(chart: Chart): boolean {
  return templatesOf(chart).some((text) => /\.(?:IsInstall|IsUpgrade|Revision)\b/.test(text));
}

/** Whether the text of the chart names a hook that runs at an install, but not at an upgrade. */
export function hasInstallHooks(chart: Chart): boolean {
  const lines = templatesOf(chart).flatMap((text) => text.match(/helm\.sh\/hook["']?:.{0,200}/g) ?? []);
  return lines.some((line) => /(?:pre|post)-install/i.test(line) && !/upgrade/i.test(line));
}

function templatesOf({ files, folder, input }: Chart): string[] {
  const isRead = ({ path }: SourceFile): boolean =>
    partOfChart(path, folder) === 'template' || path.endsWith('values.yaml');
  return [...files.filter(isRead).map(textOf), ...givenIn(input)];
}

const TYPE_NAME = /["`]([a-z][a-z0-9.-]{0,252}\/v\d[a-z0-9]{0,20}(?:\/[A-Z]\w{0,62})?)["`]/g;

function typesOf(spec: unknown): string[] {
  const { group, names, versions } = isMap(spec) ? spec : {};
  const kind = isMap(names) ? names['kind'] : undefined;
  if (typeof group !== 'string' || typeof kind !== 'string' || !Array.isArray(versions)) return [];
  return versions
    .filter(isMap)
    .flatMap(({ name, served }) =>
      served === true && typeof name === 'string' ? [`${group}/${name}`, `${group}/${name}/${kind}`] : [],
    );
}

/** The texts of all values that do not come with the chart. */
export function givenIn({ values, assignments = [] }: Chart['input']): string[] {
  return [...values, ...assignments];
}

function isCrd({ path }: SourceFile): boolean {
  return /(^|\/)crds\/.*\.(ya?ml|json)$/.test(path) && !/(^|\/)templates\//.test(path);
}

async function run(
  chart: Chart,
  { revision, answers, format }: ChartState,
  signal: AbortSignal,
): Promise<HelmOutcome> {
  const { program, folder, files, input } = chart;
  const typed = withTypes(chart, format);
  const answered =
    answers === undefined ? typed : withAnswers(typed, folder, { answers, values: givenIn(input) });
  const isUpgrade = revision > 1;
  const all = [...answered, ...(isUpgrade ? [revisionTemplate(files, folder, revision)] : [])];
  return await helmTemplate(all, { program, path: folder, signal }, { ...input, isUpgrade });
}

function withTypes({ folder, files, input }: Chart, format: number | undefined): readonly SourceFile[] {
  const [served, values] = [input.apiVersions.length, givenIn(input)];
  if (![...files.map(textOf), ...values].some((text) => text.includes('APIVersions'))) return files;
  return (
    chartRulesOf({ format }).withTypes?.(files, folder, served) ??
    withServedTypes(files, folder, { served, values })
  );
}

/** NOTES.txt may check the values. But it makes no objects, so the Release needs no right for what it looks up. */
function notesNeedCluster(failure: string, { files }: Chart): boolean {
  const [first = ''] = /[\w./-]+:\d+/.exec(failure) ?? [];
  if (!first.includes('/NOTES.txt:')) return false;
  const isCheck = failure.includes('execution error at');
  return questionIn(failure) !== undefined || (!isCheck && mayLookUp(files));
}

function withoutNotes(chart: Chart): Chart {
  return { ...chart, files: chart.files.filter(({ path }) => partOfChart(path, chart.folder) !== 'notes') };
}

function rejected({ folder }: Chart, failure: string): Error {
  const where = folder === '.' ? 'the chart' : folder;
  // Convoy answers `lookup` through this function.
  if (failure.includes('function "fromToml" not defined'))
    return new ChartRejected(
      `${where}: helm is too old: for a chart with lookup, install helm 3.17 or later`,
    );
  const remedy = failure.includes('invalid release name')
    ? 'set spec.content.helm.releaseName'
    : 'correct the chart or its values';
  return new ChartRejected(`${where}: helm failed: ${failure.replace(/\.$/, '')}: ${remedy}`);
}
