// When the signals of a Release are asked, and how often they have to hold (docs/reference/signals.md, "The rules").
//
// Example: a query has the range `[1m]`, and `signalsFor` is 5 minutes. The first answer counts a minute after the version is healthy, and
// the eleventh good one lets it pass. After 11 minutes without a verdict, the signals are undecided. All times are in milliseconds.
import { parseDuration } from '../../api/duration.ts';
import { DEFAULTS } from '../../api/limits.ts';
import type { ReleaseSpec } from '../../api/release.ts';
import type { ReleaseSignal } from '../../api/releaseSignals.ts';
import { rangesOf } from './queryRange.ts';

type Spec = Pick<ReleaseSpec, 'healthAssessment'>;

/** Bad answers in a row that fail a version. */
export const FAILING_ANSWERS = 3;
const EVERY_MS = 30_000;

export function signalsOf({ healthAssessment }: Spec): readonly ReleaseSignal[] {
  return healthAssessment?.signals ?? [];
}

export function hasSignals(spec: Spec): boolean {
  return signalsOf(spec).length > 0;
}

/** `signalsFor`. */
export function holdMsOf({ healthAssessment }: Spec): number {
  return parseDuration(healthAssessment?.signalsFor ?? DEFAULTS.signalsFor) ?? 0;
}

/** How far an answer looks into the past. A subquery evaluates the ranges inside it at each of its steps, so the two add up. */
export function delayMsOf({ prometheus, delay = '0s' }: ReleaseSignal): number {
  const { rangeMs, subqueryMs } = rangesOf(prometheus.query);
  return Math.max(rangeMs + subqueryMs, parseDuration(delay) ?? 0);
}

export function longestDelayMs(spec: Spec): number {
  return Math.max(0, ...signalsOf(spec).map(delayMsOf));
}

/** From then on, an answer describes only the new version. @param since when that version was first healthy */
export function firstAnswerAt(signal: ReleaseSignal, since: string): number {
  return Date.parse(since) + delayMsOf(signal);
}

/** A signal can fail within `signalsFor`, however short that is. */
function gapsOf(spec: Spec): number {
  return Math.max(FAILING_ANSWERS, Math.ceil(holdMsOf(spec) / EVERY_MS));
}

/** The time between two answers. */
export function everyMsOf(spec: Spec): number {
  return Math.min(EVERY_MS, holdMsOf(spec) / FAILING_ANSWERS);
}

/** The good answers that span `signalsFor`. */
export function passingAnswersOf(spec: Spec): number {
  return gapsOf(spec) + 1;
}

/** The time after which signals without a verdict are undecided; 0 without signals. Time limits that wait for a Release grow by it. */
export function signalsLimitMs(spec: Spec): number {
  return hasSignals(spec) ? longestDelayMs(spec) + 2 * holdMsOf(spec) : 0;
}

/** By how much the default timeout of a command grows. The version before may have to finish its signals first. */
export function commandSignalsMs(spec: Spec): number {
  return 2 * signalsLimitMs(spec);
}
