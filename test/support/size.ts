import type { TestOptions } from 'vitest';

/** `make test-long` runs slow tests, and the long forms of those that draw their cases or repeat faults. */
const isLong = process.env['CONVOY_TEST_LONG'] === '1';

export function sized<Size>({ short, long }: { short: Size; long: Size }): Size {
  return isLong ? long : short;
}

declare module 'vitest' {
  interface TaskMeta {
    skippedBecause?: string;
  }
}

/** The options of a test or suite. The summary of the run counts it as skipped, with the reason. */
export function skippedUnless(isRun: boolean, skippedBecause: string): TestOptions {
  return isRun ? {} : { skip: true, meta: { skippedBecause } };
}

/** The options of a test that is slow and adds little to the others of its file. */
export const LONG_ONLY = skippedUnless(isLong, 'they run in `make test-long`');

/** Seed of everything that is random in tests. `make test` prints it, and CONVOY_TEST_SEED repeats a run. */
export const SEED = Number(process.env['CONVOY_TEST_SEED'] ?? 0);
