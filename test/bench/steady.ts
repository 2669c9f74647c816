import { setTimeout as elapse } from 'node:timers/promises';
import pMap from 'p-map';
import { RELEASE_LABEL } from '../../api/annotations.ts';
import { RESOURCES } from '../../api/group.ts';
import { KubeClient } from '../../kube/client.ts';
import { type ApiResource, CONFIG_MAPS } from '../../kube/resource.ts';
import { createNamespace } from '../controlplane/fixture.ts';
import type { ControllerProcess } from '../support/controllerProcess.ts';
import { ownMiB } from '../support/ownMemory.ts';
import { processUse } from '../support/processUse.ts';
import { type BenchCluster, onBenchCluster } from './benchCluster.ts';
import { createReleases, metricsOf, requestsBetween, until, untilIdle } from './manyReleases.ts';
import { bench, report, rounded } from './measure.ts';
import { withChangingStatuses } from './changingStatuses.ts';

/** BENCH_RELEASES and BENCH_SECONDS reduce the numbers; its test uses them to keep the benchmark short. */
const RELEASES = Number(process.env['BENCH_RELEASES'] ?? 1_000);
const QUIET_SECONDS = Number(process.env['BENCH_SECONDS'] ?? 60);
const FEW = Math.ceil(RELEASES / 10);
const OBJECTS = 10;
const NAMESPACES = 10;
const BARS = {
  requests: 0,
  cpuPercent: 3,
  residentMiB: 250,
  fewOwnMiB: 100,
  readySeconds: 15,
  rewritten: 0,
  installRequests: 11,
};

interface Quiet {
  requests: number;
  cpuPercent: number;
  residentMiB: number;
  /** Without mapped files. The program of Node alone is 56 MiB, which all its processes share. */
  ownMiB: number;
}

/** Measures the cost of 1,000 idle Releases with 10 objects each, and of a restart of the controller. */
await bench(async () => {
  await onBenchCluster(say, measure);
});

async function measure(on: BenchCluster): Promise<void> {
  const { cluster, transport, controller } = on;
  const client = new KubeClient(transport);
  const namespaces = await pMap(Array.from({ length: NAMESPACES }), () =>
    createNamespace(cluster.api, 'steady'),
  );
  await createReleases(client, { namespaces, from: 0, to: FEW, objects: OBJECTS });
  const few = await quietTime(on, controller, Math.min(QUIET_SECONDS, 10));
  say(`${FEW} Releases: ${describe(few)}`);
  await createReleases(client, { namespaces, from: FEW, to: RELEASES, objects: OBJECTS });
  const all = await quietTime(on, controller, QUIET_SECONDS);
  say(`${RELEASES} Releases: ${describe(all)}`);
  const { controller: next, ...again } = await restarted(on, client);
  say(`after a restart: ready in ${again.readySeconds} s, ${again.rewritten} objects rewritten`);
  const changing = await withChangingStatuses(on, next, Math.min(QUIET_SECONDS, 10));
  say(`${changing.updates} updates of statuses: ${changing.requests} requests`);
  report({
    name: 'steady',
    value: all.requests,
    unit: 'requests',
    bar: BARS.requests,
    ok:
      all.requests <= BARS.requests &&
      changing.requests <= BARS.requests &&
      changing.installRequests <= BARS.installRequests &&
      all.cpuPercent < BARS.cpuPercent &&
      all.residentMiB < BARS.residentMiB &&
      few.ownMiB < BARS.fewOwnMiB &&
      again.readySeconds < BARS.readySeconds &&
      again.rewritten === BARS.rewritten,
    details: {
      releases: RELEASES,
      objects: OBJECTS,
      seconds: QUIET_SECONDS,
      few: { releases: FEW, ...few },
      all,
      restart: again,
      changing,
      bars: BARS,
    },
  });
}

function describe({ requests, cpuPercent, residentMiB }: Quiet): string {
  return `${requests} requests, ${cpuPercent} % of a core, ${residentMiB} MiB`;
}

/** Measures the controller for a fixed time in which nothing changes. */
async function quietTime(
  { cluster }: BenchCluster,
  controller: ControllerProcess,
  seconds: number,
): Promise<Quiet> {
  await untilIdle(controller);
  const [from, before] = [Date.now() / 1000, await processUse(controller.pid)];
  await elapse(seconds * 1_000);
  const [to, after] = [Date.now() / 1000, await processUse(controller.pid)];
  const requests = requestsBetween(await cluster.audit.events(), from, to);
  for (const { verb, requestURI } of requests.slice(0, 5)) say(`unexpected request: ${verb} ${requestURI}`);
  return {
    requests: requests.length,
    cpuPercent: rounded((100 * (after.cpuSeconds - before.cpuSeconds)) / (to - from)),
    residentMiB: rounded(after.residentMiB, 0),
    ownMiB: rounded(ownMiB(controller.pid), 0),
  };
}

interface Restart {
  controller: ControllerProcess;
  /** Until /readyz succeeds. */
  readySeconds: number;
  /** Until each Release has been reconciled. */
  settledSeconds: number;
  /** Number of objects, Releases and inventories with a new resourceVersion. */
  rewritten: number;
  residentMiB: number;
}

async function restarted({ restart }: BenchCluster, client: KubeClient): Promise<Restart> {
  const before = await versions(client);
  const started = performance.now();
  const seconds = (): number => rounded((performance.now() - started) / 1000, 1);
  const controller = await restart();
  const url = await controller.url;
  await until(async () => (await fetch(`${url}/readyz`)).ok);
  const readySeconds = seconds();
  await until(async () => doneReconciles(await metricsOf(url)) >= RELEASES);
  const settledSeconds = seconds();
  const after = await versions(client);
  const changed = [...after].filter(([id, version]) => before.get(id) !== version);
  for (const [id] of changed.slice(0, 5)) say(`rewritten: ${id}`);
  const { residentMiB } = await processUse(controller.pid);
  return {
    controller,
    readySeconds,
    settledSeconds,
    rewritten: changed.length,
    residentMiB: rounded(residentMiB, 0),
  };
}

function doneReconciles(metrics: string): number {
  return Number(/^convoy_reconciles_total\{result="done"\} (\d+)$/m.exec(metrics)?.[1] ?? 0);
}

/** Returns the resourceVersion of everything that Convoy writes, by kind, namespace and name. */
async function versions(client: KubeClient): Promise<Map<string, string>> {
  const kinds: readonly ApiResource[] = [RESOURCES.Release, RESOURCES.ReleaseInventory, CONFIG_MAPS];
  const lists = await pMap(kinds, async (kind) => {
    const scope = kind === CONFIG_MAPS ? { labelSelector: RELEASE_LABEL } : {};
    const { items } = await client.listAll(kind, scope);
    return items.map(
      ({ metadata }) =>
        [
          `${kind.kind} ${metadata.namespace ?? ''}/${metadata.name}`,
          metadata.resourceVersion ?? '',
        ] as const,
    );
  });
  const all = lists.flat();
  if (all.length < RELEASES * (OBJECTS + 2)) throw new Error(`found only ${all.length} objects`);
  return new Map(all);
}

function say(line: string): void {
  process.stderr.write(`${line}\n`);
}
