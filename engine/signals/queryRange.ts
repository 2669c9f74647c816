const UNIT_MS: Readonly<Record<string, number>> = {
  ms: 1,
  s: 1_000,
  m: 60_000,
  h: 3_600_000,
  d: 86_400_000,
  w: 7 * 86_400_000,
  y: 365 * 86_400_000,
};

const TEXTS_AND_COMMENTS = /"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|`[^`]*`|#.*/g;

/** A query without its label values and comments, in which brackets mean nothing. */
export function codeOf(query: string): string {
  return query.replaceAll(TEXTS_AND_COMMENTS, '');
}

/** The longest range such as `[5m]` in a PromQL query, and the longest subquery such as `[1h:30s]`, in milliseconds. */
export function rangesOf(query: string): { rangeMs: number; subqueryMs: number } {
  const longest = (pattern: RegExp): number =>
    Math.max(
      0,
      ...codeOf(query)
        .matchAll(pattern)
        .map(([, range = '']) => msOf(range)),
    );
  return { rangeMs: longest(/\[\s*(\d[\w.]*)\s*\]/g), subqueryMs: longest(/\[\s*(\d[\w.]*)\s*:/g) };
}

/** A number without a unit is in seconds. */
function msOf(range: string): number {
  return range
    .matchAll(/([\d.]+)(ms|[smhdwy])?/g)
    .reduce((sum, [, amount, unit = 's']) => sum + Number(amount) * (UNIT_MS[unit] ?? 0), 0);
}
