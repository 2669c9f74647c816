import { MAX_ACTOR, MAX_ALLOWANCES, MAX_ALLOWED_PATHS, MAX_POINTER, MAX_REASON } from './limits.ts';
import type { ObjectKey } from './object.ts';
import { jsonIn } from './json.ts';

/** An emergency edit: an entry of the annotation `convoy.kumodo.io/allowed-drift`. Times are RFC 3339. */
export interface Allowance extends ObjectKey {
  /** JSON pointers; none stands for all fields. */
  paths: string[];
  since: string;
  until: string;
  reason: string;
  by?: string;
}

export const LONGEST_ALLOWANCE_MS = 7 * 24 * 3_600_000;

export function isPointer(path: unknown): path is string {
  return typeof path === 'string' && path.length <= MAX_POINTER && /^(?:\/(?:[^~/]|~[01])+)+$/.test(path);
}

/** @returns the entries of the annotation, or why it is invalid */
export function parseAllowances(text = '[]'): Allowance[] | { invalid: string } {
  const parsed = jsonIn(text);
  if (parsed === undefined) return { invalid: 'it is not JSON' };
  if (!Array.isArray(parsed) || parsed.length > MAX_ALLOWANCES)
    return { invalid: `it is not a list of at most ${MAX_ALLOWANCES} entries` };
  const entries = parsed.map((entry: unknown) => allowanceOf({ ...(entry as object) }));
  return entries.find((entry) => 'invalid' in entry) ?? (entries as Allowance[]);
}

const LENGTHS = { group: 253, kind: 63, namespace: 63, name: 253, reason: MAX_REASON, by: MAX_ACTOR };

function allowanceOf(entry: Record<string, unknown>): Allowance | { invalid: string } {
  const { group = '', kind, namespace = '', name, paths = [], reason, by = '' } = entry;
  const texts: Record<string, unknown> = { group, kind, namespace, name, reason, by };
  for (const [field, most] of Object.entries(LENGTHS)) {
    const value = texts[field];
    if (typeof value !== 'string' || value.length > most)
      return { invalid: `${field} is not a string of at most ${most} characters` };
  }
  if (!Array.isArray(paths) || paths.length > MAX_ALLOWED_PATHS || !paths.every(isPointer))
    return { invalid: `paths is not a list of at most ${MAX_ALLOWED_PATHS} JSON pointers` };
  const [since, until] = [timeOf(entry['since']), timeOf(entry['until'])];
  if (since === undefined || until === undefined)
    return { invalid: 'since or until is not an RFC 3339 time' };
  if (Date.parse(until) - Date.parse(since) > LONGEST_ALLOWANCE_MS)
    return { invalid: 'until is more than 7 days after since' };
  return { group, kind, namespace, name, paths, since, until, reason, ...(by !== '' && { by }) } as Allowance;
}

function timeOf(value: unknown): string | undefined {
  const isTime =
    typeof value === 'string' && /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?(?:Z|[+-]\d\d:\d\d)$/.test(value);
  if (!isTime || Number.isNaN(Date.parse(value))) return undefined;
  const time = new Date(value).toISOString().replace(/\.\d+Z$/, 'Z');
  return /^\d{4}-/.test(time) ? time : undefined;
}

/** Equal for entries that differ at most in who has written them. */
export function allowanceId(allowance: Allowance): string {
  const { group, kind, namespace, name, paths, since, until, reason } = allowance;
  return JSON.stringify([group, kind, namespace, name, paths, since, until, reason]);
}
