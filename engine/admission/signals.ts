import { parseDuration } from '../../api/duration.ts';
import type { ReleaseSpec } from '../../api/release.ts';
import type { ReleaseSignal } from '../../api/releaseSignals.ts';
import { codeOf, rangesOf } from '../signals/queryRange.ts';
import { signalsOf } from '../signals/timing.ts';

/** Each version waits for the range of a query before its answers count. */
const MAX_RANGE_MS = 3_600_000;

const CLOSING: Readonly<Record<string, string>> = { '(': ')', '[': ']', '{': '}' };

/** What keeps the signals of a Release from ever passing a version, although their schema is valid. */
export function signalProblems(spec: ReleaseSpec): string[] {
  const signals = signalsOf(spec);
  if (signals.length > 0 && spec.healthAssessment?.wait === false)
    return ['spec.healthAssessment.signals: with wait: false, no version is judged: remove wait or signals'];
  return signals.flatMap((signal, index) => {
    const problem = problemOf(signal);
    return problem === undefined ? [] : `spec.healthAssessment.signals[${index}]${problem}`;
  });
}

function problemOf({
  prometheus: { query },
  min = -Infinity,
  max = Infinity,
  delay = '0s',
}: ReleaseSignal): string | undefined {
  if (min > max) return ': min is above max, so no version could pass: swap them';
  if ((parseDuration(delay) ?? 0) > MAX_RANGE_MS)
    return '.delay: each version would wait so long: use at most 1h';
  const { rangeMs, subqueryMs } = rangesOf(query);
  if (Math.max(rangeMs, subqueryMs) > MAX_RANGE_MS)
    return '.prometheus.query: each version would wait for its range: use at most [1h], and a recording rule for a reference value';
  const mistake = mistakeIn(codeOf(query));
  return mistake && `.prometheus.query: ${mistake}`;
}

/** Finds only mistakes that no dialect of PromQL accepts. The server reports all others. */
function mistakeIn(code: string): string | undefined {
  if (code.trim() === '') return 'it has no expression: write one, such as sum(rate(errors_total[1m]))';
  if (/["'`]/.test(code)) return 'a quote is not closed: add the missing one';
  if (/\$\{?\w/.test(code))
    return 'it has a variable, which Convoy does not replace: write its value, such as [1m] for [$__rate_interval]';
  const awaited: string[] = [];
  for (const [bracket] of code.matchAll(/[()[\]{}]/g)) {
    const closing = CLOSING[bracket];
    if (closing !== undefined) awaited.push(closing);
    else if (awaited.pop() !== bracket) return `a ${bracket} closes nothing: check the brackets`;
  }
  return awaited.length === 0 ? undefined : `a ${awaited.at(-1) ?? ''} is missing: check the brackets`;
}
