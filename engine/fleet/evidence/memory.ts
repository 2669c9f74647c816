// What a controller remembers about each member between two ticks, such as since when it is unhealthy. None of it is stored.
//
// Example: a member has been unhealthy for five minutes, so it is broken and not just restarting, and gets its update without the gate. After
// a restart of the controller, the five minutes begin again. A lost memory at most delays a decision.
import type { Report } from '../../reports/combine.ts';
import { isWell, type Member } from '../members/member.ts';
import { type Baseline, fixedBreach } from './judge.ts';
import type { Signal } from './signals.ts';

/** Times are readings of a clock that only goes forward. */
export interface Remembered {
  /** The member as it was. */
  member: Member | undefined;
  /** Since when a signal with a fixed limit fails. */
  unhealthySinceMs: number | undefined;
  /** Since when it has a problem that may pass. */
  errorSinceMs: number | undefined;
  /** Since when it is Degraded with the version that it runs. */
  degradedSinceMs: number | undefined;
  /** The member as it was when it was last well, as long as nothing but its number of pods has changed since; and when that began. */
  scaling: { from: Member; sinceMs: number } | undefined;
  running: string | undefined;
  runningSinceMs: number;
  /** The last version that it was known to run; empty after it was left out, or an edit has replaced the version. */
  ran: string | undefined;
  /** The counters in the member itself, as they were before they last grew, and when that was. */
  grown: { from: Baseline; atMs: number } | undefined;
  /** The last report, and the one before. */
  report: Report | undefined;
  /** When that was. */
  reportedMs: number;
  reportBefore: Report | undefined;
  /** When its version was last corrected. */
  correctedAtMs: number | undefined;
  /** The version that it got then. */
  correctedTo?: string | undefined;
  /** The state of its update when its pods were last looked at. */
  replacedIn?: string;
  /** True if somebody else has changed the version again soon after. */
  isContested: boolean;
  /** Its levels with the version that it runs, for `gate.baseline.window`. */
  history: readonly { atMs: number; levels: Baseline }[];
}

const MINUTE_MS = 60_000;

export type Memory = ReadonlyMap<string, Remembered>;

const NOTHING: Remembered = {
  member: undefined,
  unhealthySinceMs: undefined,
  errorSinceMs: undefined,
  degradedSinceMs: undefined,
  scaling: undefined,
  running: undefined,
  runningSinceMs: 0,
  ran: undefined,
  grown: undefined,
  report: undefined,
  reportedMs: 0,
  reportBefore: undefined,
  correctedAtMs: undefined,
  isContested: false,
  history: [],
};

/** The memory of members about which time alone changes nothing. */
const settled = new WeakMap<readonly Member[], Memory>();

/** The memory after looking at all members. Those that are gone, or were created again, are forgotten. */
export function remember(
  memory: Memory,
  members: readonly Member[],
  at: { signals: readonly Signal[]; nowMs: number },
): Memory {
  if (settled.get(members) === memory) return memory;
  const after = members.map((member) => {
    const known = memory.get(member.key);
    return next(known?.member?.uid === member.uid ? known : NOTHING, member, at);
  });
  const isSame =
    memory.size === members.length &&
    members.every(({ key }, index) => memory.has(key) && memory.get(key) === after[index]);
  if (!isSame) return new Map(members.map(({ key }, index) => [key, after[index] ?? NOTHING]));
  if (after.every(isAtRest)) settled.set(members, memory);
  return memory;
}

function isAtRest({ report, reportBefore, grown }: Remembered): boolean {
  return report === reportBefore && grown === undefined;
}

/** Growth counts for a minute, since an operator writes a counter only when it changes. A lower value has started again at 0. */
function grownOf(
  before: Remembered,
  member: Member,
  signals: readonly Signal[],
  nowMs: number,
): Remembered['grown'] {
  const from: Baseline = {};
  for (const { name, isCounter = false, inReport, of } of signals) {
    if (!isCounter || inReport !== undefined || before.member === undefined) continue;
    const [value = 0, last = value] = [of(member), of(before.member)];
    if (value !== last) from[name] = value < last ? 0 : last;
  }
  if (Object.keys(from).length > 0) return { from: { ...before.grown?.from, ...from }, atMs: nowMs };
  return lasts(before.grown?.atMs, MINUTE_MS, nowMs) ? undefined : before.grown;
}

/** @returns the same object if there is nothing new */
function next(
  before: Remembered,
  member: Member,
  { signals, nowMs }: { signals: readonly Signal[]; nowMs: number },
): Remembered {
  if (before.member === member && isAtRest(before)) return before;
  const since = (isSo: boolean, known: number | undefined): number | undefined =>
    isSo ? (known ?? nowMs) : undefined;
  const { running, isDegraded, failure, sample } = member;
  const unhealthySinceMs = since(fixedBreach(member, signals) !== undefined, before.unhealthySinceMs);
  const errorSinceMs = since(failure?.mayPass === true, before.errorSinceMs);
  const isDown = isDegraded || member.degradesInMs !== undefined;
  const degradedSinceMs = since(isDown, before.running === running ? before.degradedSinceMs : undefined);
  const report = sample?.report;
  const isNewReport = report?.sampledAt !== undefined && report.sampledAt !== before.report?.sampledAt;
  // A controller of another shard stores no report in which nothing has changed.
  const isSettled =
    !isNewReport && before.reportBefore !== before.report && nowMs - before.reportedMs >= MINUTE_MS;
  const grown = grownOf(before, member, signals, nowMs);
  const isSame = !isNewReport && !isSettled && before.member === member && grown === before.grown;
  if (isSame) return before;
  return {
    ...before,
    member,
    running,
    ran: member.skippedBy === undefined && member.pods !== 'Replaced' ? (running ?? before.ran) : '',
    grown,
    unhealthySinceMs,
    errorSinceMs,
    degradedSinceMs,
    scaling: scalingOf(before, member, nowMs),
    ...(isNewReport && { report, reportedMs: nowMs, reportBefore: before.report }),
    ...(before.running !== running && { history: NOTHING.history, runningSinceMs: nowMs }),
    ...(isSettled && { reportBefore: before.report }),
  };
}

function scalingOf(
  { member: last, scaling }: Remembered,
  member: Member,
  nowMs: number,
): Remembered['scaling'] {
  const { replicas, version, failure, isDegraded } = member;
  const begins = last !== undefined && last.replicas?.wanted !== replicas?.wanted && isWell(last);
  const found = scaling ?? (begins ? { from: last, sinceMs: nowMs } : undefined);
  if (found?.from.replicas === undefined || replicas === undefined || isWell(member)) return undefined;
  const keepsItsPods = replicas.ready >= Math.min(replicas.wanted, found.from.replicas.wanted);
  return keepsItsPods && version === found.from.version && failure === undefined && !isDegraded
    ? found
    : undefined;
}

/** A member that fails for less is restarting or being updated. */
const UNHEALTHY_MS = 5 * MINUTE_MS;

export function isUnhealthy(memory: Memory, { key }: Member): boolean {
  return memory.get(key)?.unhealthySinceMs !== undefined;
}

export function isLongUnhealthy(memory: Memory, { key }: Member, nowMs: number): boolean {
  return lasts(memory.get(key)?.unhealthySinceMs, UNHEALTHY_MS, nowMs);
}

export function hasLongError(memory: Memory, { key }: Member, nowMs: number): boolean {
  return lasts(memory.get(key)?.errorSinceMs, MINUTE_MS, nowMs);
}

export function isLongDegraded(memory: Memory, { key, degradesInMs = 0 }: Member, nowMs: number): boolean {
  return lasts(memory.get(key)?.degradedSinceMs, degradesInMs + MINUTE_MS, nowMs);
}

function lasts(sinceMs: number | undefined, ms: number, nowMs: number): boolean {
  return sinceMs !== undefined && nowMs - sinceMs >= ms;
}
