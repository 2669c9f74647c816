// Compares the signals of one member with their limits, and with their baseline: their values before the update. Missing data never passes.
//
// Example: `latency` has a tolerance of 20 %, and was 100 before the update. With 110 the member passes, and with 130 it fails. If it no
// longer reports a latency, it is unmeasured.
import type { FleetWaveMember } from '../../../api/fleet/wave.ts';
import type { Report } from '../../reports/combine.ts';
import type { Member } from '../members/member.ts';
import type { Gating, Signal } from './signals.ts';

/** The values of the signals before the update, by name. */
export type Baseline = NonNullable<FleetWaveMember['baseline']>;

/** Whether a member passes the gate. Missing data never passes. */
export type SignalVerdict =
  | { is: 'passing' }
  | { is: 'unmeasured'; signal?: string; lacks?: 'baseline' | 'version' | 'traffic' }
  | Breach;

const PASSING: SignalVerdict = { is: 'passing' };

/** A signal that fails. */
export interface Breach {
  is: 'failing';
  signal: Signal;
  value: number;
  baseline?: number;
}

export interface Measured extends Gating {
  /** The values before the update. */
  baseline: Baseline | undefined;
  /** The report before the last one, from which the growth of counters is known. If absent, they start at the baseline. */
  before: Report | undefined;
  /** The same for counters in the member itself; one that is absent has not grown. */
  counted?: Baseline | undefined;
  /** How much each signal has changed meanwhile on the members that are not updated. */
  drift?: Baseline | undefined;
}

/** Judges one member by every signal that it has. */
export function judge(member: Member, measured: Measured): SignalVerdict {
  if (member.inSet?.standIn !== undefined) return PASSING;
  if (!isMeasured(member, measured)) return { is: 'unmeasured' };
  for (const signal of measured.signals) {
    if (signal.onBreach === 'Observe' || member.idle.has(signal.name)) continue;
    const verdict = judgeSignal(signal, signal.of(member), measured);
    if (verdict.is !== 'passing') return verdict;
  }
  return PASSING;
}

function judgeSignal(signal: Signal, value: number | undefined, measured: Measured): SignalVerdict {
  const { name } = signal;
  const before = measured.baseline?.[name];
  // A signal that neither version reports is not checked, unless the Fleet asks for it.
  if (value === undefined)
    return signal.isOwn === true || before !== undefined ? { is: 'unmeasured', signal: name } : PASSING;
  if (!Number.isFinite(value)) return breachOf(signal, value, before);

  // A change only counts if the members that are not updated do not explain it.
  const withoutDrift = value - (measured.drift?.[name] ?? 0);
  if (signal.isCounter === true) {
    const last = lastCount(signal, value, measured);
    return hasGrown(value - last, signal) && hasGrown(withoutDrift - last, signal)
      ? breachOf(signal, value, before)
      : PASSING;
  }
  if (isOutside(value, signal)) return breachOf(signal, value, before);
  // Compared with 0, nothing would be too low.
  if (signal.isLowerWorse === true && signal.tolerance !== undefined && before === undefined)
    return { is: 'unmeasured', signal: name, lacks: 'baseline' };
  return isWorse(value, signal, before) && isWorse(withoutDrift, signal, before)
    ? breachOf(signal, value, before)
    : PASSING;
}

/** The value from which a counter has grown. */
function lastCount(
  { name, inReport }: Signal,
  value: number,
  { counted, before, baseline }: Measured,
): number {
  if (inReport === undefined) return counted?.[name] ?? value;
  return (before && inReport(before)) ?? baseline?.[name] ?? 0;
}

/** True if the state of the member is known. One without Ready pods is measured: it is not ready. */
export function isMeasured(member: Member, { signals, freshFromMs }: Gating): boolean {
  const { reports, sample, isHealthy } = member;
  if (member.inSet?.standIn !== undefined) return true;
  if (reports && !isFresh(sample, freshFromMs)) return false;
  const needsHealth = signals.some(({ name, isOwn }) => name === 'healthy' && isOwn !== true);
  if (needsHealth) return isHealthy !== undefined;
  return signals.some((signal) => member.idle.has(signal.name) || signal.of(member) !== undefined);
}

function isFresh(sample: Member['sample'], freshFromMs: number): boolean {
  if (sample === undefined || sample.report.stale) return false;
  return sample.report.reporting === 0 ? sample.report.ready === false : sample.seenMs >= freshFromMs;
}

/** The first signal that is outside its fixed limits, which need no baseline. */
export function fixedBreach(member: Member, signals: readonly Signal[]): Breach | undefined {
  for (const signal of signals) {
    if (signal.onBreach === 'Observe' || signal.isCounter === true) continue;
    const value = signal.of(member);
    if (value !== undefined && isOutside(value, signal)) return breachOf(signal, value, undefined);
  }
  return undefined;
}

/** The values that are compared with those after the update. */
export function levelsOf(member: Member, signals: readonly Signal[]): Baseline {
  const levels: Baseline = {};
  for (const signal of signals) {
    const value = signal.of(member);
    if (value !== undefined && Number.isFinite(value)) levels[signal.name] = value;
  }
  return levels;
}

/** Whether a level is outside its limits or its tolerance. */
export function failsLevel(value: number, signal: Signal, baseline: number | undefined): boolean {
  return isOutside(value, signal) || isWorse(value, signal, baseline);
}

function breachOf(signal: Signal, value: number, baseline: number | undefined): Breach {
  // JSON has no infinity.
  const finite = Math.min(Math.max(value, -Number.MAX_VALUE), Number.MAX_VALUE);
  return { is: 'failing', signal, value: finite, ...(baseline !== undefined && { baseline }) };
}

function isOutside(value: number, { min = -Infinity, max = Infinity }: Signal): boolean {
  return value < min || value > max;
}

/** Without a value before the update, it counts from 0. */
function isWorse(value: number, { tolerance, isLowerWorse = false }: Signal, before = 0): boolean {
  if (tolerance === undefined) return false;
  const { percent = 0, floor = 0 } = tolerance;
  const allowance = Math.max((Math.abs(before) * percent) / 100, floor);
  return isLowerWorse ? value < before - allowance : value > before + allowance;
}

function hasGrown(growth: number, { tolerance, max }: Signal): boolean {
  return growth > (tolerance?.floor ?? max ?? (tolerance === undefined ? Infinity : 0));
}
