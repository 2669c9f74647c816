import type { TestOptions } from 'vitest';

/** `make test-long` runs slow tests, and the long forms of those that draw their cases or repeat faults. */
const isLong = process.env['CONVOY_TEST_LONG'] === '1';

export function sized<Size>({ short, long }: { short: Size; long: Size }): Size {
  return isLong ? long : short;
}

/** `make test-long REPEAT=10` draws ten times as many cases. */
const REPEAT = Number(process.env['CONVOY_TEST_REPEAT'] ?? 1);

/** How many cases a test draws, or how often it repeats a fault. */
export function repeats({ short, long }: { short: number; long: number }): number {
  return isLong ? long * REPEAT : short;
}

/** Some of the cases, evenly spread. The seed decides which, so that all of them are run in time. */
export function someOf<Case>(cases: readonly Case[], counts: { short: number; long: number }): Case[] {
  const count = Math.min(cases.length, repeats(counts));
  const chosen = new Set(
    Array.from(
      { length: count },
      (_, index) => (SEED + Math.floor((index * cases.length) / count)) % cases.length,
    ),
  );
  return cases.filter((_, index) => chosen.has(index));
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

export const LONG_TAG = 'long';

/** The options of a test that is slow and adds little to the others of its file. */
export const LONG_ONLY: TestOptions = {
  ...skippedUnless(isLong, 'they run in `make test-long`'),
  tags: [LONG_TAG],
};

/** Seed of everything that is random in tests. `make test` prints it, and CONVOY_TEST_SEED repeats a run. */
export const SEED = Number(process.env['CONVOY_TEST_SEED'] ?? 0);
