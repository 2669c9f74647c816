// How long a wave has taken.

/** Formats milliseconds since the epoch as RFC 3339. */
export function timeOf(ms: number | undefined): string | undefined {
  return ms === undefined ? undefined : new Date(ms).toISOString();
}
