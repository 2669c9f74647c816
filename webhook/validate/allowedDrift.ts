import { allowanceId, parseAllowances } from '../../api/allowedDrift.ts';
import { ALLOWED_DRIFT } from '../../api/annotations.ts';
import type { KubeObject } from '../../api/object.ts';
import { endsTooLate, tooLateText } from '../../engine/status/allowances.ts';

/**
 * Checks the end of each new emergency edit, because the controller would not allow one that ends too late.
 * @param previous the Release before the update; undefined if it is being created
 * @param now milliseconds since the epoch
 */
export function allowedDriftProblems(
  release: KubeObject,
  previous: KubeObject | undefined,
  now: number,
): string[] {
  const entries = parseAllowances(release.metadata.annotations?.[ALLOWED_DRIFT]);
  const before = parseAllowances(previous?.metadata.annotations?.[ALLOWED_DRIFT]);
  if ('invalid' in entries) return [];
  const known = new Set(('invalid' in before ? [] : before).map(allowanceId));
  return entries.filter((one) => endsTooLate(one, now) && !known.has(allowanceId(one))).map(tooLateText);
}
