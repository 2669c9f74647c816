import { allowanceId, parseAllowances } from '../../api/allowedDrift.ts';
import { ALLOWED_DRIFT } from '../../api/annotations.ts';
import { MAX_ACTOR } from '../../api/limits.ts';
import type { AdmissionRequest } from '../review/admissionReview.ts';
import type { WantedAnnotations } from '../review/jsonPatch.ts';

/** Records who allowed each emergency edit, whatever the entry says. The controller reports an annotation that is invalid. */
export function allowerAnnotations({ user, object, oldObject }: AdmissionRequest): WantedAnnotations {
  const text = object?.metadata.annotations?.[ALLOWED_DRIFT];
  const oldText = oldObject?.metadata.annotations?.[ALLOWED_DRIFT];
  if (text === undefined || text === oldText) return {};
  const [entries, before] = [parseAllowances(text), parseAllowances(oldText)];
  if ('invalid' in entries) return {};
  const known = new Map(('invalid' in before ? [] : before).map((one) => [allowanceId(one), one]));
  const signed = entries.map(
    (one) => known.get(allowanceId(one)) ?? { ...one, by: user.slice(0, MAX_ACTOR) },
  );
  return { [ALLOWED_DRIFT]: JSON.stringify(signed) };
}
