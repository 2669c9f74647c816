/** Test results; `notes` lists failures and skipped tests. */
export interface Counts {
  passed: number;
  failed: number;
  notes: string[];
}

/** Result of a test file. */
export interface FileOutcome {
  path: string;
  passed: number;
  /** The reason for each test that was skipped. */
  skipped: readonly string[];
  /** Failures of tests, hooks, loading the file and its process. `lines` are those of the file in the stack. */
  failures: readonly { test: string; error: string; lines?: readonly number[] }[];
}

/**
 * Counts the checks of `make check` by its output lines `check: NAME` and `check passed: NAME`.
 * @param exitCode exit code of `make check`, to notice failures without an output line
 */
export function countChecks(output: string, exitCode: number): Counts {
  const names = (prefix: string) =>
    output.split('\n').flatMap((line) => (line.startsWith(prefix) ? [line.slice(prefix.length).trim()] : []));
  const started = names('check: ');
  const passed = new Set(names('check passed: '));
  const failed = started.filter((name) => !passed.has(name));
  const counts = { passed: passed.size, failed: failed.length, notes: failed.map((name) => `check ${name}`) };
  if (started.length === 0) return withFailure(counts, 'make check: ran no check');
  return exitCode !== 0 && counts.failed === 0
    ? withFailure(counts, `make check: ended with code ${exitCode}`)
    : counts;
}

/**
 * Counts the tests of a run.
 * @param errors errors that do not belong to a file
 */
export function countTests(files: readonly FileOutcome[], errors: readonly string[] = []): Counts {
  const failures = files.flatMap((file) => file.failures.map((failure) => nameOf(file, failure)));
  const skipped = Map.groupBy(
    files.flatMap((file) => file.skipped),
    (reason) => reason,
  );
  const counts = {
    passed: sum(files, 'passed'),
    failed: failures.length + errors.length,
    notes: [
      ...[...skipped].map(([reason, tests]) => `${tests.length} skipped: ${reason}`),
      ...[...failures, ...errors].map((name) => `failed: ${name}`),
    ],
  };
  return counts.passed + counts.failed === 0 ? withFailure(counts, 'no test ran') : counts;
}

/** For example `12 passed, 0 failed`. */
export function summary(...all: readonly Counts[]): string {
  return `${sum(all, 'passed')} passed, ${sum(all, 'failed')} failed`;
}

function nameOf({ path }: FileOutcome, { test, error, lines = [] }: FileOutcome['failures'][number]): string {
  const place = lines.length === 0 ? path : `${path}:${lines.join(',')}`;
  return `${place}: ${test === '' ? '' : `${test}: `}${error.trim().split('\n')[0] ?? ''}`;
}

function withFailure(counts: Counts, note: string): Counts {
  return { ...counts, failed: counts.failed + 1, notes: [...counts.notes, note] };
}

function sum<Key extends string>(all: readonly Record<Key, number>[], key: Key): number {
  return all.reduce((total, one) => total + one[key], 0);
}
