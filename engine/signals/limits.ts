// The limits of a signal, which Releases and Fleets share.

export interface Limits {
  min?: number;
  max?: number;
}

/** An infinite value fails every limit. NaN fails none. */
export function isOutside(value: number, { min = -Infinity, max = Infinity }: Limits): boolean {
  return Math.abs(value) === Infinity || value < min || value > max;
}

/** The value that is furthest outside of the limits, or else closest to one of them. @param values at least one */
export function worstValue(values: readonly number[], { min = -Infinity, max = Infinity }: Limits): number {
  const roomOf = (value: number): number =>
    Number.isFinite(value) ? Math.min(value - min, max - value) : -Infinity;
  return values.reduce((worst, value) => (roomOf(value) < roomOf(worst) ? value : worst));
}

export function limitsText({ min, max }: Limits): string {
  if (min !== undefined && max !== undefined) return `between ${min} and ${max}`;
  return min === undefined ? `at most ${max ?? ''}` : `at least ${min}`;
}
