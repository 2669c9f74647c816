import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { beforeEach, expect, test } from 'vitest';
import { RESOURCES } from '../../api/group.ts';
import { ENTRIES_PER_SHARD } from '../../api/limits.ts';
import { resourcePath } from '../../kube/resource.ts';
import type { ApiObject } from '../controlplane/apiAccess.ts';
import { useCluster } from '../controlplane/fixture.ts';
import { GIVEN_CLUSTER } from '../controlplane/onCluster.ts';
import { tied } from '../controlplane/processes.ts';
import { workersCluster } from '../controlplane/workersCluster.ts';
import { ControllerProcess } from '../support/controllerProcess.ts';
import type { BenchResult } from '../bench/measure.ts';

/** More than one shard. */
const OBJECTS = ENTRIES_PER_SHARD + 1;

const cluster = useCluster();

/** Deletes all Releases, because a benchmark expects a cluster without any. */
beforeEach(async () => {
  const { api } = cluster;
  const list = (await api.must('GET', resourcePath(RESOURCES.Release))) as unknown as { items: ApiObject[] };
  if (list.items.length === 0) return;
  const controller = await ControllerProcess.start(cluster.kubeconfigPath, ['--act-as-controller']);
  await Promise.all(
    list.items.map(async ({ metadata: { namespace = '', name } }) => {
      const collection = resourcePath(RESOURCES.Release, namespace);
      await api.request('DELETE', `${collection}/${name}`);
      await api.waitForGone(collection, name);
    }),
  );
  await controller.stop();
});

/** Runs the short form of a benchmark. @returns the result in its last line */
async function short(file: string, env: NodeJS.ProcessEnv): Promise<BenchResult> {
  const path = new URL(`../bench/${file}`, import.meta.url).pathname;
  const { stdout } = await promisify(execFile)(...tied(process.execPath, [path]), {
    env: { ...process.env, [GIVEN_CLUSTER]: JSON.stringify(workersCluster()), ...env },
  });
  return JSON.parse(stdout.trim().split('\n').at(-1) ?? '') as BenchResult;
}

test('The apply benchmark prints what it measures in its last line', async () => {
  const result = await short('apply.ts', { BENCH_OBJECTS: '40', BENCH_ROUNDS: '1' });
  expect(result).toMatchObject({
    name: 'apply',
    unit: 'x floor',
    bar: 2.2,
    details: { objects: 40, rounds: 1 },
  });
  expect(result.value).toBeGreaterThan(0);
});

test('The waves benchmark measures the waves and the time between them', async () => {
  const result = await short('waves.ts', { BENCH_ROUNDS: '1' });
  expect(result).toMatchObject({
    name: 'waves',
    unit: 'x one wave',
    bar: 1.6,
    details: { waves: 20, objectsPerWave: 5, rounds: 1, readyToNextWaveMs: { waves: 7, bar: 40 } },
  });
  expect(result.value).toBeGreaterThan(0);
});

test('The steady benchmark measures requests, memory and a restart', async () => {
  const result = await short('steady.ts', { BENCH_RELEASES: '10', BENCH_SECONDS: '2' });
  expect(result).toMatchObject({
    name: 'steady',
    unit: 'requests',
    value: 0,
    bar: 0,
    details: { releases: 10, objects: 10, few: { releases: 1 }, restart: { rewritten: 0 } },
  });
});

test('The drift benchmark measures corrected edits and deletions, and edits of fields that Convoy does not manage', async () => {
  const result = await short('drift.ts', { BENCH_RELEASES: '4', BENCH_EDITS: '20' });
  expect(result).toMatchObject({
    name: 'drift',
    unit: 'ms',
    bar: 50,
    details: { objects: 200, edits: 20, sameObject: { edits: 10 }, foreignRequests: 0 },
  });
  expect(result.value).toBeGreaterThan(0);
});

test('The cli benchmark measures whole processes', async () => {
  const result = await short('cli.ts', { BENCH_ROUNDS: '2' });
  expect(result).toMatchObject({
    name: 'cli',
    unit: 'x kubectl',
    bar: 1.9,
    details: { waves: 5, objects: 40, rounds: 2 },
  });
  expect(result.value).toBeGreaterThan(0);
});

test('The large benchmark applies, prunes and deletes more objects than fit into one inventory shard', async () => {
  const result = await short('large.ts', { BENCH_OBJECTS: String(OBJECTS) });
  expect(result).toMatchObject({
    name: 'large',
    unit: 'MiB',
    bar: 300,
    ok: true,
    details: {
      objects: {
        applied: { live: OBJECTS, shards: Math.ceil(OBJECTS / ENTRIES_PER_SHARD), renders: 1 },
        kept: { live: 10, renders: 2 },
        left: { live: 0, shards: 0, renders: 0 },
      },
    },
  });
});

test('The fleet benchmark counts no request at rest, and one write for each member', async () => {
  const result = await short('fleet.ts', { BENCH_MEMBERS: '60', BENCH_SECONDS: '6' });
  expect(result).toMatchObject({
    name: 'fleet',
    bar: 250,
    details: { members: 60, quiet: { requests: 0 }, writes: { releases: 60 } },
  });
  expect(result.value).toBeGreaterThan(0);
});

test('The dashboard benchmark measures both pages, which stay small and send no request at rest', async () => {
  const sizes = { BENCH_RELEASES: '20', BENCH_MEMBERS: '40', BENCH_EVENTS: '200' };
  // It needs a cluster without nodes, and without the Fleets and Leases of other tests.
  const ownCluster = { [GIVEN_CLUSTER]: undefined };
  const result = await short('dashboard.ts', {
    ...sizes,
    ...ownCluster,
    BENCH_SECONDS: '1',
    BENCH_ROUNDS: '1',
  });
  const below = (most: number): unknown => expect.toSatisfy((value: number) => value > 0 && value < most);
  const small = { elements: below(2_000), heapMiB: below(20), serverMiB: below(150) };
  const quiet = { ...small, requests: 0 };
  expect(result).toMatchObject({
    name: 'dashboard',
    details: { results: { releases: quiet, events: small, members: small, fleet: quiet } },
  });
});

test('The policy benchmark measures Releases at rest, in a closed window, and when that opens', async () => {
  const result = await short('policy.ts', { BENCH_RELEASES: '10', BENCH_SECONDS: '2' });
  const none = { requests: 0, queries: 0 };
  expect(result).toMatchObject({ name: 'policy', unit: 'ms', details: { atRest: none, waiting: none } });
  expect(result.value).toBeGreaterThanOrEqual(0);
});
