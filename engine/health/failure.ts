import type { HealthState } from '../../api/healthRules.ts';
import type { ObjectCondition } from './conditions.ts';
import { isNegation, isPartial, meaningOf, wordsOf } from './words.ts';

/** Words that leave no doubt. Others, such as `missing` or `unsupported`, also describe optional parts of a healthy object. */
const CERTAIN = new Set([
  'crash',
  'degraded',
  'denied',
  'err',
  'error',
  'errored',
  'errors',
  'exceeded',
  'fail',
  'failed',
  'failing',
  'failure',
  'forbidden',
  'invalid',
  'rejected',
  'stalled',
  'timeout',
  'unauthorized',
  'unhealthy',
  'unreachable',
]);

/** Nouns that also name settings, as in `FailureDomains` and `ErrorPages`. In a name they only count at its end. */
const ALSO_SETTINGS = new Set(['crash', 'error', 'errors', 'fail', 'failure', 'timeout']);

/** Strimzi stays Ready if it does not carry out a change of the spec. */
const REFUSED_CHANGE = /^Reverting |changes which are not allowed/;

/**
 * Returns the state if the reason of a condition reports a failure or a partial result beyond doubt, so that it counts whatever other
 * conditions say. The message is read if there is no reason, or if the reason is only a warning.
 */
export function reportedBy({ type, status, reason, message }: ObjectCondition): HealthState | undefined {
  if (type === 'Warning' && status === 'True' && REFUSED_CHANGE.test(message)) return 'Degraded';
  if (isPartial(reason)) return meaningOf(reason);
  const readsMessage = reason === '' ? status === 'False' : reason.endsWith('Warning');
  const isFailed =
    namesFailure(reason) || (readsMessage && affirmed(message).some((word) => CERTAIN.has(word)));
  return isFailed ? 'Degraded' : undefined;
}

/** Whether a type stands for the absence of failures, such as `NoErrors`. */
export function deniesFailure(type: string): boolean {
  const [first = '', ...others] = wordsOf(type);
  return isNegation(first) && CERTAIN.has(others.at(-1) ?? '');
}

/** Whether a type or a reason names a failure beyond doubt, wherever the word is in it. */
export function namesFailure(name: string): boolean {
  if (name.endsWith('BackOff')) return true;
  const words = affirmed(name);
  return words.some(
    (word, index) =>
      CERTAIN.has(word) && (!ALSO_SETTINGS.has(word) || index === words.length - 1 || beginsFailure(words)),
  );
}

/** `ErrorCreatingSecret` */
function beginsFailure([first, second = '']: readonly string[]): boolean {
  return first === 'error' && second.endsWith('ing');
}

/** Returns the words before the first negation: `NoRecentErrors` and `NonFatalFailure` report none. `not ready` denies no failure. */
function affirmed(text: string): string[] {
  const words = wordsOf(text);
  const end = words.findIndex(
    (word, index) => isNegation(word) && meaningOf(words[index + 1] ?? '') !== 'Healthy',
  );
  return end < 0 ? words : words.slice(0, end);
}
