import { expect } from 'vitest';
import { skippedUnless } from './size.ts';

/** `make bench-limits` runs one test file at a time, so that times say something about Convoy. */
export const ARE_TIMES_CHECKED = process.env['CONVOY_TEST_TIMES'] === '1';

/** The options of a test that checks nothing but times. */
export const TIMED_ONLY = skippedUnless(ARE_TIMES_CHECKED, 'they run in `make bench-limits`');

/** Prints and checks a measured time in `make bench-limits`. Other runs share the cores, and only check what happens. */
export function expectWithin(what: string, measured: number, limit: number): void {
  if (!ARE_TIMES_CHECKED) return;
  console.log(`${what}: ${measured.toFixed(1)}, limit ${limit.toFixed(1)}`);
  expect(measured, what).toBeLessThan(limit);
}
