import { loadavg } from 'node:os';
import pMap from 'p-map';
import type { FleetSpec } from '../../api/fleet/fleet.ts';
import { API_VERSION, RESOURCES } from '../../api/group.ts';
import { KubeClient } from '../../kube/client.ts';
import { createNamespace } from '../controlplane/fixture.ts';
import { configMapIn, deploymentIn, sourceOf } from '../support/wavedObjects.ts';
import { type BenchCluster, onBenchCluster } from './benchCluster.ts';
import { changeReleases } from './eventStorm.ts';
import { APP, createMembers, namespacesOutside, MemberController, RELEASE_MEMBERS } from './fleetMembers.ts';
import { createReleases } from './manyReleases.ts';
import { bench, report, rounded } from './measure.ts';
import { MeasuredDashboard, pageUse, untilShown } from './measuredDashboard.ts';

/** These reduce the numbers; its test uses them to keep the benchmark short. 0 Releases or members: not measured. */
const RELEASES = Number(process.env['BENCH_RELEASES'] ?? 500);
const MEMBERS = Number(process.env['BENCH_MEMBERS'] ?? 10_000);
const QUIET_SECONDS = Number(process.env['BENCH_SECONDS'] ?? 30);
const ROUNDS = Number(process.env['BENCH_ROUNDS'] ?? 5);
/** 0: not measured. */
const EVENTS = Number(process.env['BENCH_EVENTS'] ?? 20_000);
const EVENTS_PER_SECOND = 20_000 / 120;
const NAMESPACES = 10;
const SHARD = { index: 0, count: 2 };
/** Longer than the benchmark. */
const LONG = '2h';
/** The longest time that is shown with seconds. */
const COUNTDOWN = '10m';

type Figures = Readonly<Record<string, number>>;

const REST = { serverCpuPercent: 1, pageCpuPercent: 1, requests: 0 };
const FEW = { firstRowsMs: 500, eventMs: 500, elements: 2_000, heapMiB: 20, serverMiB: 150, ...REST };
const MANY = { ...FEW, elements: 3_000, heapMiB: 30, serverMiB: 250 };
const BUDGETS: Readonly<Record<string, Figures>> = {
  releases: FEW,
  /** After all events, compared with the first half. */
  events: { heapPercent: 120, serverPercent: 120 },
  members: MANY,
  fleet: MANY,
};

/** Measures the dashboard with 500 Releases and with a Fleet of 10,000 members, of which some wait with a time limit. */
await bench(async () => {
  const flags = ['--leader-elect'];
  const shard = [`--shard-count=${SHARD.count}`, `--shard-index=${SHARD.index}`];
  const results: Record<string, Figures> = {
    ...(RELEASES > 0 && (await onBenchCluster(say, withReleases, flags))),
    ...(MEMBERS > 0 && (await onBenchCluster(say, withFleet, [...flags, ...shard]))),
  };
  const missed = Object.entries(results).flatMap(([name, figures]) =>
    exceeded(figures, BUDGETS[name] ?? {}).map((what) => `${name}: ${what}`),
  );
  report({
    name: 'dashboard',
    value: missed.length,
    unit: 'budgets exceeded',
    bar: 0,
    ok: missed.length === 0,
    details: {
      ...{ releases: RELEASES, members: MEMBERS, events: EVENTS, seconds: QUIET_SECONDS, rounds: ROUNDS },
      ...{ missed, results, budgets: BUDGETS, load: loadavg().map((load) => rounded(load)) },
    },
  });
});

function exceeded(figures: Figures, budget: Figures): string[] {
  return Object.entries(budget)
    .filter(([name, most]) => !((figures[name] ?? Infinity) <= most))
    .map(([name, most]) => `${name} ${figures[name]} > ${most}`);
}

interface Shown {
  path: string;
  /** Selects the rows of the page. */
  row: string;
  /** Changes something. @returns a text of the row that shows it */
  change: (index: number) => Promise<string | RegExp>;
}

async function measure(dashboard: MeasuredDashboard, { path, row, change }: Shown): Promise<Figures> {
  const firstRowsMs = await dashboard.firstRows(path, row, ROUNDS);
  const { page } = await dashboard.open(path, row);
  const eventMs = await untilShown(page, ROUNDS, change);
  const rest = await dashboard.atRest(QUIET_SECONDS);
  const figures = {
    ...{ firstRowsMs, eventMs, serverMiB: await dashboard.serverMiB() },
    ...(await pageUse(page)),
    ...rest,
  };
  await page.context().close();
  say(`${path}: ${JSON.stringify(figures)}, load ${rounded(loadavg()[0] ?? 0)}`);
  return figures;
}

/** Most Releases are healthy, and each 20th waits at a gate. */
async function withReleases({
  cluster,
  transport,
  controller,
}: BenchCluster): Promise<Record<string, Figures>> {
  const client = new KubeClient(transport);
  const namespaces = await pMap(Array.from({ length: NAMESPACES }), () =>
    createNamespace(cluster.api, 'dashboard'),
  );
  const waiting = Math.ceil(RELEASES / 20);
  await createReleases(client, { namespaces, from: 0, to: RELEASES - waiting, objects: 2 });
  say(`${RELEASES} Releases`);
  const [namespace = ''] = namespaces;
  for (let index = 0; index < waiting; index++) await createWaiting(client, namespace, index);
  return await MeasuredDashboard.with(cluster, say, async (dashboard) => {
    const { page } = await dashboard.open('/', '.row');
    await page.getByText(`${waiting} waiting · `).waitFor();
    await page.context().close();
    const change = (index: number) => suspend(client, namespace, `app-${index * NAMESPACES}`);
    const releases = await measure(dashboard, { path: '/', row: '.row', change });
    if (EVENTS === 0) return { releases };
    await controller.stop();
    return { releases, events: await withEvents(client, dashboard) };
  });
}

/** Memory after many events, in percent of that after half of them. */
async function withEvents(client: KubeClient, dashboard: MeasuredDashboard): Promise<Figures> {
  const { page } = await dashboard.open('/', '.row');
  const half = { events: EVENTS / 2, seconds: EVENTS / 2 / EVENTS_PER_SECOND };
  const use = async () => ({ ...(await pageUse(page)), serverMiB: await dashboard.serverMiB() });
  const firstSeconds = await changeReleases(client, half);
  const first = await use();
  const lastSeconds = await changeReleases(client, { ...half, from: half.events });
  const last = await use();
  say(`after half of the events ${JSON.stringify(first)}, after all ${JSON.stringify(last)}`);
  return {
    ...last,
    seconds: rounded(firstSeconds + lastSeconds, 0),
    heapPercent: rounded((100 * last.heapMiB) / first.heapMiB, 0),
    serverPercent: rounded((100 * last.serverMiB) / first.serverMiB, 0),
  };
}

/** A Release whose Deployment has no node to run on, so that its second wave waits. */
async function createWaiting(client: KubeClient, namespace: string, index: number): Promise<void> {
  const gate = { wave: 1, strategy: 'waitForHealthyWithTimeout', timeout: COUNTDOWN } as const;
  const source = [deploymentIn({ wave: 0 }, `web-${index}`), configMapIn(gate, `web-${index}`)];
  await client.create(RESOURCES.Release, {
    apiVersion: API_VERSION,
    kind: 'Release',
    metadata: { name: `web-${index}`, namespace },
    spec: { source: { inline: sourceOf(...source) }, healthAssessment: { stableFor: '0s' } },
  });
}

async function suspend(client: KubeClient, namespace: string, name: string): Promise<RegExp> {
  await client.patch(
    RESOURCES.Release,
    { namespace, name },
    { type: 'merge', patch: { spec: { suspend: true } } },
  );
  return new RegExp(`${namespace}/${name}(?!\\d).*Nothing is applied until it is resumed`);
}

/** A version has reached the first 5 % of the members, and must be healthy there for a time. */
async function withFleet({ cluster, transport }: BenchCluster): Promise<Record<string, Figures>> {
  const client = new KubeClient(transport);
  const namespaces = await namespacesOutside(SHARD, cluster.api, NAMESPACES);
  const others = new MemberController(client, RELEASE_MEMBERS, (error) =>
    say(`a member could not report: ${String(error)}`),
  );
  await createMembers(client, { namespaces, members: MEMBERS, version: '1.0.0' });
  say(`${MEMBERS} members`);
  const namespace = await createNamespace(cluster.api, 'dashboard');
  const metadata = { namespace, name: APP };
  await client.create(RESOURCES.Fleet, { apiVersion: API_VERSION, kind: 'Fleet', metadata, spec: specOf() });
  try {
    return await MeasuredDashboard.with(cluster, say, async (dashboard) => {
      const path = `/fleets/${namespace}/${APP}`;
      const { page } = await dashboard.open(path, '.flow > li');
      await page.getByText('All members run 1.0.0.').first().waitFor();
      await client.patch(RESOURCES.Fleet, metadata, { type: 'merge', patch: { spec: { version: '1.1.0' } } });
      await page.locator('.flow > li', { hasText: 'Soaking' }).filter({ hasText: '5 %' }).waitFor();
      await page.context().close();
      const [first = ''] = namespaces;
      const members = await measure(dashboard, {
        ...{ path: '/', row: '.row' },
        change: (index) => suspend(client, first, `m-${index * NAMESPACES}`),
      });
      const change = (index: number) => act(client, namespace, `event ${index}`);
      return { members, fleet: await measure(dashboard, { path, row: '.flow > li', change }) };
    });
  } finally {
    await others.stop();
    // The cluster may be used again.
    await client.delete(RESOURCES.Fleet, metadata);
  }
}

function specOf(): FleetSpec {
  const members = { apiVersion: API_VERSION, kind: 'Release', selector: { matchLabels: { app: APP } } };
  return {
    version: '1.0.0',
    members: { ...members, namespaceSelector: {} },
    ownAccounts: ['own'],
    canary: { soak: '1s' },
    waves: [{ percent: 5, soak: LONG }, { soak: '1s' }],
    pace: { maxConcurrent: Math.ceil(MEMBERS / 10) },
  };
}

/** An action that changes nothing: the rollout is not paused. */
async function act(client: KubeClient, namespace: string, reason: string): Promise<string> {
  await client.create(RESOURCES.FleetAction, {
    apiVersion: API_VERSION,
    kind: 'FleetAction',
    metadata: { name: reason.replace(' ', '-'), namespace },
    spec: { fleet: APP, verb: 'Resume', reason },
  });
  return reason;
}

function say(line: string): void {
  process.stderr.write(`${new Date().toISOString().slice(11, 19)} ${line}\n`);
}
