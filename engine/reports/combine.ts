import { isDeepStrictEqual } from 'node:util';
import type { Release, ReleaseStatus } from '../../api/release.ts';
import { defined } from '../objects/value.ts';
import { combineField, fieldKey, isCounterKey, type PodField } from './podFields.ts';
import { type PodReport, PRESSURES } from './podReport.ts';

/** The combined reports of the pods of a Release. */
export type Report = NonNullable<NonNullable<Release['status']>['report']>;

/** A pod that is not being deleted. */
export interface ReportingPod {
  uid: string;
  /** Whether Kubernetes calls it Ready. */
  isReady: boolean;
  /** The version in the tag of its first image; undefined if it has none. */
  imageVersion: string | undefined;
  /** Its last valid report, and when that arrived. */
  sample: { report: PodReport; at: Date } | undefined;
  /** When it was first seen Ready. */
  readySince: Date | undefined;
}

/** A Ready pod that has not reported for so long makes the report stale. */
const STALE_MS = 60_000;

/**
 * Combines the reports of the pods of one Release (docs/reference/fleet.md, "Reports of pods").
 * @param before the last result, with the counters of each pod
 * @param wanted fields that are signals of a Fleet
 */
export function combineReports(
  pods: readonly ReportingPod[],
  before: Report | undefined,
  { now, wanted }: { now: Date; wanted: readonly PodField[] },
): Report {
  const isFresh = (at: Date): boolean => now.getTime() - at.getTime() < STALE_MS;
  const samples = pods.flatMap(({ sample }) => (sample !== undefined && isFresh(sample.at) ? [sample] : []));
  const reports = samples.map(({ report }) => report);
  const oldest = samples.map(({ at }) => at).sort((a, b) => a.getTime() - b.getTime())[0];
  return defined({
    ready: allAre(pods, reports, 'ready'),
    serving: allAre(pods, reports, 'serving'),
    generationConsistent: areEqual(present(reports, 'generation')),
    version: commonVersion(pods),
    ringMembers: ifAny(present(reports, 'ringMembers'), (numbers) => Math.min(...numbers)),
    bootstrapInFlight: ifAny(present(reports, 'bootstrapInFlight'), sum),
    outboxDepth: ifAny(present(reports, 'outboxDepth'), sum),
    ...growthOf(pods, before),
    memoryPressure: worstPressure(reports),
    fields: fieldsOf(pods, reports, { before, wanted }),
    sampledAt: oldest?.toISOString(),
    stale: pods.some(
      ({ isReady, sample, readySince }) => isReady && !isFresh(sample?.at ?? readySince ?? now),
    ),
    pods: pods.length,
    reporting: reports.length,
  });
}

/** A pod that Kubernetes does not call Ready counts as false: a sick standby is a problem, too. */
function allAre(
  pods: readonly ReportingPod[],
  reports: readonly PodReport[],
  field: 'ready' | 'serving',
): boolean | undefined {
  if (pods.length === 0 || pods.some(({ isReady }) => !isReady)) return false;
  const said = present(reports, field);
  // Kubernetes calls all pods Ready, and none of those that answer disagrees.
  if (field === 'ready' && reports.length > 0 && said.length === 0) return true;
  return said.length === 0 ? undefined : said.every((value) => value);
}

function present<Field extends keyof PodReport>(
  reports: readonly PodReport[],
  field: Field,
): NonNullable<PodReport[Field]>[] {
  return reports.map((report) => report[field]).filter((value) => value !== undefined) as NonNullable<
    PodReport[Field]
  >[];
}

function ifAny<Value, Result>(
  values: readonly Value[],
  combine: (values: readonly Value[]) => Result,
): Result | undefined {
  return values.length === 0 ? undefined : combine(values);
}

function areEqual(values: readonly unknown[]): boolean | undefined {
  return ifAny(values, ([first, ...others]) => others.every((other) => other === first));
}

/** Pods that are not Ready count as well: an update is complete when the last pod has the new version. */
function commonVersion(pods: readonly ReportingPod[]): string | undefined {
  const [first, ...others] = pods.map(({ sample, imageVersion }) => sample?.report.version ?? imageVersion);
  return others.every((version) => version === first) ? first : undefined;
}

function worstPressure(reports: readonly PodReport[]): Report['memoryPressure'] {
  const levels = present(reports, 'memoryPressure').map((pressure) => PRESSURES.indexOf(pressure));
  return ifAny(levels, (all) => PRESSURES[Math.max(...all)]);
}

function sum(numbers: readonly number[]): number {
  return Math.min(
    numbers.reduce((total, number) => total + number, 0),
    Number.MAX_SAFE_INTEGER,
  );
}

/** The signals of a Fleet, by the key of the field. */
function fieldsOf(
  pods: readonly ReportingPod[],
  reports: readonly PodReport[],
  { before, wanted }: { before: Report | undefined; wanted: readonly PodField[] },
): Report['fields'] {
  const found = wanted.flatMap((field): [string, number][] => {
    const key = fieldKey(field);
    const values = reports.flatMap(({ fields }) => fields[key] ?? []);
    const total = before?.fields?.[key];
    const level = combineField(values, field);
    if (!field.isCounter) return level === undefined ? [] : [[key, level]];
    // What has happened before somebody wants to know does not count.
    if (total === undefined) return values.length === 0 ? [] : [[key, 0]];
    const known = new Map(before?.counters?.map(({ pod, fields = {} }) => [pod, fields[key]]));
    const growth = pods.map(({ uid, sample }) =>
      grownBy(Number(sample?.report.fields[key] ?? 0), known.get(uid)),
    );
    return [[key, sum([total, ...growth])]];
  });
  return found.length === 0 ? undefined : Object.fromEntries(found);
}

/** A value below the last one means that the pod has restarted, and counts from 0. */
function grownBy(value: number, last = 0): number {
  return value < last ? value : value - last;
}

type Counters = NonNullable<NonNullable<ReleaseStatus['report']>['counters']>[number];
const COUNTERS = ['fdWaitTimeouts', 'peerConnectionFailures'] as const;

/** The counters of each pod, and how much they have grown in all. */
function growthOf(pods: readonly ReportingPod[], before: Report | undefined): Partial<Report> {
  const known = new Map(before?.counters?.map((counters) => [counters.pod, counters]));
  const counters: Counters[] = [];
  const growth: Partial<Record<(typeof COUNTERS)[number], number>> = {};
  for (const { uid, sample } of pods) {
    const last = known.get(uid);
    const next: Counters = { ...last, pod: uid };
    for (const name of COUNTERS) {
      const value = sample?.report[name];
      if (value === undefined) continue;
      const from = last?.[name] ?? 0;
      growth[name] = (growth[name] ?? 0) + grownBy(value, from);
      next[name] = value;
    }
    const fields = { ...last?.fields, ...countersOf(sample?.report.fields) };
    if (Object.keys(fields).length > 0) next.fields = fields;
    if (Object.keys(next).length > 1) counters.push(next);
  }
  const totals: Partial<Report> = {};
  for (const name of COUNTERS) {
    const [total, grown] = [before?.[name], growth[name]];
    if (total !== undefined || grown !== undefined) totals[name] = sum([total ?? 0, grown ?? 0]);
  }
  return { ...totals, ...(counters.length === 0 ? {} : { counters }) };
}

function countersOf(fields: PodReport['fields'] = {}): Record<string, number> {
  const counters = Object.entries(fields).filter(([key]) => isCounterKey(key));
  return Object.fromEntries(counters) as Record<string, number>;
}

/** How soon a new report has to be stored. */
export type Urgency = 'now' | 'soon' | 'not at all';

const STATES = ['ready', 'serving', 'generationConsistent', 'version', 'memoryPressure', 'stale'] as const;
const NUMBERS = [
  'ringMembers',
  'bootstrapInFlight',
  'outboxDepth',
  'fdWaitTimeouts',
  'peerConnectionFailures',
  'pods',
  'reporting',
] as const;

/** Numbers change with nearly every sample, so they can wait; the time of a sample alone is no news. */
export function urgencyOf(next: Report, stored: Report | undefined): Urgency {
  if (stored === undefined) return 'now';
  const isBootstrapping = ({ bootstrapInFlight = 0 }: Report): boolean => bootstrapInFlight > 0;
  if (STATES.some((field) => next[field] !== stored[field])) return 'now';
  if (isBootstrapping(next) !== isBootstrapping(stored)) return 'now';
  const hasChanges =
    NUMBERS.some((field) => next[field] !== stored[field]) || !isDeepStrictEqual(next.fields, stored.fields);
  return hasChanges ? 'soon' : 'not at all';
}
