import { expect } from 'vitest';

/** `make bench-limits` runs one test file at a time, so that times say something about Convoy. */
export const ARE_TIMES_CHECKED = process.env['CONVOY_TEST_TIMES'] === '1';

/** Prints and checks a measured time in `make bench-limits`. Other runs share the cores, and only check what happens. */
export function expectWithin(what: string, measured: number, limit: number): void {
  if (!ARE_TIMES_CHECKED) return;
  console.log(`${what}: ${measured.toFixed(1)}, limit ${limit.toFixed(1)}`);
  expect(measured, what).toBeLessThan(limit);
}
