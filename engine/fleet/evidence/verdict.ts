// Judges one updated member for the gate. It finds the values that the member's signals are compared with, and judge.ts compares.
//
// Example: a member had a latency of 80 ms before its update, and has 200 ms now. If the members that are not updated have slowed down by
// 110 ms meanwhile, that is the drift, and the member passes.
import type { FleetRollout } from '../../../api/fleet/rollout.ts';
import type { Memory } from './memory.ts';
import { type Baseline, type Breach, judge, type SignalVerdict } from './judge.ts';
import { lacks } from '../members/member.ts';
import type { Gating, Signal } from './signals.ts';
import type { LiveUpdate } from '../members/updates.ts';
import { isOldError } from './oldErrors.ts';

export interface Judging {
  memory: Memory;
  gating: Gating;
  /** See controlOf. */
  control: Baseline | undefined;
  /** See typicalLevels. */
  typical: () => Baseline;
}

export function lacksVersion(verdict: SignalVerdict): boolean {
  return verdict.is === 'unmeasured' && verdict.lacks === 'version';
}

/** The failure of a member that pauses the rollout at once. Errors from before its update do not, but must hide no other signal. */
export function criticalBreach(
  update: LiveUpdate,
  verdict: SignalVerdict,
  rollout: FleetRollout,
  judging: Judging,
): Breach | undefined {
  if (verdict.is !== 'failing' || verdict.signal.onBreach !== 'Pause') return undefined;
  if (!isOldError(update.record, update.member, verdict.signal)) return verdict;
  const withOthers = withSignals(judging, (signal) => signal !== verdict.signal);
  return criticalBreach(update, verdictBy(update, rollout, withOthers), rollout, withOthers);
}

function withSignals(judging: Judging, isKept: (signal: Signal) => boolean): Judging {
  return { ...judging, gating: { ...judging.gating, signals: judging.gating.signals.filter(isKept) } };
}

/** True if a query was last answered before the member ran the version, which says nothing about that version. */
export function awaitsAnswer(
  { record, member }: LiveUpdate,
  { gating: { signals, answeredMs = Infinity }, memory }: Pick<Judging, 'gating' | 'memory'>,
): boolean {
  const isNew = record.attempt !== undefined && record.passed !== true;
  return (
    isNew &&
    answeredMs < (memory.get(member.key)?.runningSinceMs ?? 0) &&
    signals.some(({ isQueried, onBreach }) => isQueried === true && onBreach !== 'Observe')
  );
}

/** @returns undefined if it fails nothing, but cannot pass yet */
export function verdictOf(
  update: LiveUpdate,
  rollout: FleetRollout,
  judging: Judging,
): SignalVerdict | undefined {
  if (!awaitsAnswer(update, judging)) return verdictBy(update, rollout, judging);
  const withoutQueries = withSignals(judging, ({ isQueried }) => isQueried !== true);
  const verdict = verdictBy(update, rollout, withoutQueries);
  return verdict.is === 'failing' || lacksVersion(verdict) ? verdict : undefined;
}

function verdictBy(
  { record, member }: LiveUpdate,
  { spec, status }: FleetRollout,
  { gating, memory, control, typical }: Judging,
): SignalVerdict {
  if (lacks(member, spec.version)) return { is: 'unmeasured', signal: 'version', lacks: 'version' };
  const { report, reportBefore, grown } = memory.get(member.key) ?? {};
  const { passed, failedIn, failedSignal = '' } = record;
  const baseline = record.idle === undefined ? record.baseline : withTypical(record, typical());
  const before = reportBefore ?? (passed === true ? report : undefined);
  const drift = control && driftOf(control, record, gating);
  const { signals, freshFromMs } = gating;
  const verdict = judge(member, { signals, freshFromMs, baseline, before, counted: grown?.from, drift });
  // A bad version can drive the users away, which is no recovery.
  const isDeserted = failedIn === (status?.attempt ?? 1) && member.idle.has(failedSignal);
  return verdict.is === 'passing' && isDeserted
    ? { is: 'unmeasured', signal: failedSignal, lacks: 'traffic' }
    : verdict;
}

/** A member that was idle is compared with those that have a baseline. */
function withTypical({ idle = [], baseline }: LiveUpdate['record'], typical: Baseline): Baseline {
  return {
    ...Object.fromEntries(Object.entries(typical).filter(([name]) => idle.includes(name))),
    ...baseline,
  };
}

/** What the control group had changed before the member was scheduled is in its baseline already. */
function driftOf(
  control: Baseline,
  { control: before = {} }: LiveUpdate['record'],
  { signals }: Gating,
): Baseline {
  return Object.fromEntries(
    signals.flatMap(({ name, inReport }) => {
      const drift = (control[name] ?? NaN) - (inReport === undefined ? (before[name] ?? 0) : 0);
      return Number.isNaN(drift) ? [] : [[name, drift]];
    }),
  );
}
