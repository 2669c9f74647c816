import { firstLines } from '../../api/text.ts';
import { ADMISSION_API_VERSION } from './admissionReview.ts';
import type { PatchOperation } from './jsonPatch.ts';

/** The answer to an admission request. */
export type AdmissionDecision =
  | { allowed: true; warnings?: readonly string[]; patch?: readonly PatchOperation[] }
  | { allowed: false; message: string; reason: keyof typeof CODES; warnings?: readonly string[] };

const CODES = { Forbidden: 403, Invalid: 422, Conflict: 409, TooManyRequests: 429 } as const;

export const ALLOWED: AdmissionDecision = { allowed: true };

/**
 * The API server drops all warnings if they exceed 4 KiB in total, and truncates those above 256 characters.
 */
const MAX_WARNINGS = 15;
const MAX_WARNING = 250;

/** Returns the AdmissionReview that answers a request. */
export function reviewResponse(uid: string, verdict: AdmissionDecision): object {
  const { allowed, warnings = [] } = verdict;
  const warned = warnings.length > 0 && { warnings: firstLines(warnings, MAX_WARNINGS, oneLine) };
  const response = { uid, allowed, ...warned, ...outcome(verdict) };
  return { apiVersion: ADMISSION_API_VERSION, kind: 'AdmissionReview', response };
}

function outcome(verdict: AdmissionDecision): object {
  if (!verdict.allowed) {
    const { message, reason } = verdict;
    return { status: { status: 'Failure', message, reason, code: CODES[reason] } };
  }
  const { patch = [] } = verdict;
  if (patch.length === 0) return {};
  return { patchType: 'JSONPatch', patch: Buffer.from(JSON.stringify(patch)).toString('base64') };
}

/** Warnings are sent in an HTTP header, which cannot contain line breaks. */
function oneLine(warning: string): string {
  const line = warning.replaceAll(/[\u0000-\u001f\u007f]+/g, ' ');
  return line.length > MAX_WARNING ? `${line.slice(0, MAX_WARNING)}…` : line;
}
