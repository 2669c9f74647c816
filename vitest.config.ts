import { totalmem } from 'node:os';
import { defineConfig } from 'vitest/config';
import { slowness, WAIT_LIMIT_MS } from './test/controlplane/limits.ts';
import { FileOrder } from './test/run/fileOrder.ts';
import { LONG_TAG, sized } from './test/support/size.ts';

// unit: no cluster. cluster: a real Kubernetes, one control plane for each worker (test/run/clusters.ts).
// On a cluster that was given there is one for all: two controllers at once would disturb each other.
const BYTES_PER_CLUSTER = 2 * 1024 ** 3;
const isGiven = (process.env['CONVOY_TEST_KUBECONFIG'] ?? '') !== '';
/** See test/support/timeLimits.ts. */
const areTimesChecked = process.env['CONVOY_TEST_TIMES'] === '1';
/** Files that only `make test-long` runs. */
const exclude = sized({ short: ['**/*.long.test.ts'], long: [] });

/** Tests wait more than they compute, above all the long ones: more clusters than cores, if the memory is there. */
const MOST_CLUSTERS = sized({ short: 3, long: 4 });
const clusters =
  isGiven || areTimesChecked
    ? 1
    : Math.max(2, Math.min(MOST_CLUSTERS, Math.floor(totalmem() / BYTES_PER_CLUSTER)));

const waitLimitMs = Math.round(WAIT_LIMIT_MS * slowness());
/** Ends what hangs. A test waits for several things, and says itself which of them does not come. */
const limitMs = 4 * waitLimitMs;

/** How much longer the tests on a virtual machine may take. */
const EMULATED = 4;

export default defineConfig({
  test: {
    pool: 'forks',
    // A process for each file would take half of the time that the unit tests take.
    isolate: false,
    // Node runs the sources as they are: nothing has to be transformed.
    experimental: { viteModuleRunner: false },
    maxWorkers: 2,
    testTimeout: limitMs,
    hookTimeout: limitMs,
    expect: { poll: { timeout: waitLimitMs } },
    // The summary shows only the message of a failure, so it needs the values in it.
    chaiConfig: { truncateThreshold: 300 },
    env: { CONVOY_TEST_WAIT_LIMIT_MS: String(waitLimitMs) },
    tags: [{ name: LONG_TAG }],
    sequence: { sequencer: FileOrder },
    projects: [
      {
        extends: true,
        test: {
          name: 'unit',
          include: ['test/unit/**/*.test.ts'],
          exclude,
          setupFiles: ['test/run/seed.ts', 'test/run/environment.ts'],
          sequence: { groupOrder: 0 },
        },
      },
      {
        extends: true,
        test: {
          name: 'cluster',
          include: ['test/integration/**/*.test.ts', 'test/e2e/**/*.test.ts'],
          exclude,
          setupFiles: ['test/run/eachFile.ts', 'test/run/environment.ts'],
          sequence: { groupOrder: 1 },
          maxWorkers: clusters,
        },
      },
      {
        extends: true,
        test: {
          name: 'charts',
          include: process.env['CONVOY_TEST_CHARTS'] === undefined ? [] : ['test/charts/*.test.ts'],
          sequence: { groupOrder: 3 },
          maxWorkers: 1,
          testTimeout: 2 * limitMs,
        },
      },
      {
        extends: true,
        test: {
          name: 'peers',
          include: process.env['CONVOY_TEST_PEERS'] === '1' ? ['test/peers/*.test.ts'] : [],
          sequence: { groupOrder: 4 },
          maxWorkers: 1,
          testTimeout: 4 * limitMs,
        },
      },
      {
        extends: true,
        test: {
          name: 'node',
          include: process.env['CONVOY_TEST_NODE'] === '1' ? ['test/node/*.test.ts'] : [],
          sequence: { groupOrder: 2 },
          maxWorkers: 1,
          testTimeout: EMULATED * limitMs,
          hookTimeout: EMULATED * limitMs,
          expect: { poll: { timeout: EMULATED * waitLimitMs, interval: 1_000 } },
          env: { CONVOY_TEST_WAIT_LIMIT_MS: String(EMULATED * waitLimitMs) },
        },
      },
    ],
  },
});
