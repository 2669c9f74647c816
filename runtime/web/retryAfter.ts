/** A server that asks for more has probably made a mistake, and is asked again after this time. */
const MAX_MS = 3_600_000;

/**
 * How long a server asks its clients to wait; undefined if it does not.
 * @param header `Retry-After`: seconds or a date
 */
export function retryAfterMs(header: string | string[] | undefined, nowMs = Date.now()): number | undefined {
  const text = String(header ?? '').trim();
  const ms = /^\d+$/.test(text)
    ? Number(text) * 1000
    : text.endsWith(' GMT')
      ? Date.parse(text) - nowMs
      : NaN;
  return Number.isNaN(ms) ? undefined : Math.min(Math.max(ms, 0), MAX_MS);
}
