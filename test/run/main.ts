import { globSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import {
  createVitest,
  type TestCase,
  type TestModule,
  type TestSpecification,
  type Vitest,
} from 'vitest/node';
import { sized } from '../support/size.ts';
import { type Clusters, prepareClusters } from './clusters.ts';
import { countTests, type FileOutcome, summary } from './counts.ts';
import { Journal } from './journal.ts';
import { longTests } from './longTests.ts';
import { isForNewcomers, isUnit, targetsFor } from './needs.ts';
import { useTable } from './use.ts';

// node test/run/main.ts [PATH...]
// Runs all tests, or those in the given directories and files. Prints the skipped tests, the failures, and
// `N passed, N failed` as the last line. If CONVOY_TEST_REPORT is set, the counts are written to this file as JSON.
// CONVOY_TEST_PART=first runs only the files of `make test`, and CONVOY_TEST_PART=rest only the others.
// With CONVOY_TEST_RESUME=1, a long run leaves out the files that the last one has passed.

const LOST = 'its process ended before it was done';

interface Run {
  files: FileOutcome[];
  /** Errors that do not belong to a file. */
  errors: string[];
}

const paths = process.argv.slice(2);
const part = process.env['CONVOY_TEST_PART'] ?? '';
// Some tests run this program.
delete process.env['CONVOY_TEST_PART'];
const isWholeLongRun = sized({ short: false, long: paths.length === 0 });
const resume = process.env['CONVOY_TEST_RESUME'] === '1';
const journal = isWholeLongRun ? new Journal('node_modules/.cache/test-long.jsonl', { resume }) : undefined;
const passedBefore = journal?.passed ?? [];

// The seed of all random test data, so that a run can be repeated.
const seed = (process.env['CONVOY_TEST_SEED'] ??=
  journal?.seed ?? String(Math.trunc(Math.random() * 2 ** 31)));
console.log(`CONVOY_TEST_SEED=${seed}`);

// Tests start hundreds of processes: cache their compiled code, and do not load extra certificates, which no
// test needs.
process.env['NODE_COMPILE_CACHE'] ??= join(process.cwd(), 'node_modules/.cache/compiled');
delete process.env['NODE_EXTRA_CA_CERTS'];

// A sandbox has the lowest priority. In a pod it only yields to Convoy; here it would yield to all clusters, and miss its time limit.
if (process.env['CONVOY_TEST_TIMES'] !== '1') process.env['CONVOY_SANDBOX_PRIORITY'] = 'normal';

// The control planes share the cores. With more threads than their share, they spend a tenth of their CPU time on waking them.
if (process.env['CONVOY_TEST_TIMES'] !== '1')
  process.env['CONVOY_TEST_CORES_PER_PROGRAM'] ??= String(Math.ceil(availableParallelism() / 3));

// Convoy finds the programs that render charts and kustomizations on the PATH.
const isShort = sized({ short: process.env['CONVOY_TEST_CHARTS'] === undefined, long: false });
const isNarrow = part === 'first' || (isShort && paths.length > 0 && process.env['CONVOY_TEST_NODE'] !== '1');
if (!isNarrow || targetsFor(paths).includes('tools')) await import('../support/renderPrograms.ts');

const recorder = {
  onTestModuleEnd: (module: TestModule) => journal?.add(fileOutcome(pathOf(module), module, []), seed),
};
// Even an idle control plane takes CPU time, so none runs beside the unit tests.
let clusters: Clusters | undefined;
const starter = {
  onTestModuleQueued: ({ project }: TestModule) => {
    if (project.name === 'cluster') clusters?.start();
  },
};
const vitest = await createVitest({
  run: true,
  watch: false,
  reporters: ['default', recorder, starter],
});
await vitest.standalone();
const matching = await vitest.globTestSpecifications(paths);
const isInPart = (path: string): boolean => part === '' || isForNewcomers(path) === (part === 'first');
const found = matching.filter((specification) => isInPart(pathOf(specification)));
const specifications = (isWholeLongRun ? longTests(found) : found).filter(
  (specification) => !passedBefore.some(({ path }) => path === pathOf(specification)),
);

const outcome = await run(specifications);
// An error outside of the tests of a file is only known now.
for (const file of outcome.files) if (file.failures.length > 0) journal?.add(file, seed);
const table = part === 'first' ? [] : useTable(vitest.state.getTestModules().map((module) => module.meta()));
await vitest.close();

if (part === 'first') {
  const left = matching.map(pathOf).filter((path) => !isInPart(path));
  const units = left.filter(isUnit).length;
  table.push(
    `left out: ${left.length - units} files of tests on a cluster, and ${units} of unit tests that need programs such as helm. \`make test-all\` runs them`,
  );
}

const long = sized({ short: globSync('test/**/*.long.test.ts'), long: [] });
if (long.length > 0) table.push(`${long.length} files named *.long.test.ts only run in \`make test-long\``);

if (passedBefore.length > 0)
  table.push(`${passedBefore.length} files had passed before, and did not run again`);
if (journal !== undefined) table.push(`time: ${(journal.elapsedSeconds / 60).toFixed(1)} minutes`);

const counts = countTests([...passedBefore, ...outcome.files], outcome.errors);
for (const line of [...table, ...counts.notes, summary(counts)]) console.log(line);
const report = process.env['CONVOY_TEST_REPORT'] ?? '';
if (report !== '') writeFileSync(report, JSON.stringify(counts));
process.exit(counts.failed > 0 ? 1 : 0);

/** Runs test files, and starts clusters if they need any. */
async function run(chosen: TestSpecification[]): Promise<Run> {
  const onClusters = chosen.filter(({ project }) => project.name === 'cluster');
  const workers = onClusters[0]?.project.config.maxWorkers ?? 1;
  clusters = await prepareClusters(Math.min(workers, onClusters.length));
  try {
    vitest.provide('clusters', clusters.addresses);
    const { unhandledErrors } = await vitest.runTestSpecifications(chosen, true);
    return outcomeOf(vitest, chosen, unhandledErrors as Error[]);
  } finally {
    await clusters.end();
  }
}

function outcomeOf({ state }: Vitest, chosen: TestSpecification[], errors: readonly Error[]): Run {
  const modules = new Map(state.getTestModules().map((module) => [module.moduleId, module]));
  const files = chosen.map((specification) => {
    const module = modules.get(specification.moduleId);
    const strays = errors.filter((error) => fileOf(error) === specification.moduleId);
    return fileOutcome(pathOf(specification), module, strays);
  });
  // If a process crashes, the file that it was running already reports the error.
  const hasLostProcess = files.some(({ failures }) => failures.some(({ error }) => error === LOST));
  const outside = hasLostProcess ? [] : errors.filter((error) => fileOf(error) === undefined);
  return { files, errors: outside.map(String) };
}

function fileOutcome(path: string, module: TestModule | undefined, strays: readonly Error[]): FileOutcome {
  const tests = [...(module?.children.allTests() ?? [])];
  const ofState = (state: string) => tests.filter((test) => test.result().state === state);
  const failures = ofState('failed').map(failureOf);
  const suites = module === undefined ? [] : [module, ...module.children.allSuites()];
  const around = [...suites.flatMap((suite) => suite.errors()), ...strays].map(({ message }) => ({
    test: '',
    error: message,
  }));
  const isDone = module !== undefined && !['queued', 'pending'].includes(module.state());
  return {
    path,
    passed: ofState('passed').length,
    skipped: ofState('skipped').map(
      (test) => test.meta().skippedBecause ?? (isWholeLongRun ? 'they run in `make test-all`' : `in ${path}`),
    ),
    failures: [...failures, ...around, ...(isDone ? [] : [{ test: '', error: LOST }])],
  };
}

function failureOf(test: TestCase): FileOutcome['failures'][number] {
  const { message = '', stacks = [] } = test.result().errors?.[0] ?? {};
  const lines = stacks.filter(({ file }) => file === test.module.moduleId).map(({ line }) => line);
  return { test: test.fullName, error: message, lines };
}

function fileOf(error: Error): string | undefined {
  return (error as { VITEST_TEST_PATH?: string }).VITEST_TEST_PATH;
}

function pathOf({ moduleId }: TestSpecification | TestModule): string {
  return moduleId.slice(process.cwd().length + 1);
}
