import { setTimeout as elapse } from 'node:timers/promises';
import type { Fleet, FleetSpec } from '../../api/fleet/fleet.ts';
import { API_VERSION, RESOURCES } from '../../api/group.ts';
import { conditionOf } from '../../engine/status/conditions.ts';
import { KubeClient } from '../../kube/client.ts';
import type { AuditEvent } from '../controlplane/audit.ts';
import { createNamespace } from '../controlplane/fixture.ts';
import type { ControllerProcess } from '../support/controllerProcess.ts';
import { processUse } from '../support/processUse.ts';
import { type BenchCluster, onBenchCluster } from './benchCluster.ts';
import {
  APP,
  createMembers,
  INSTANCE_MEMBERS,
  MemberController,
  namespacesOutside,
  RELEASE_MEMBERS,
} from './fleetMembers.ts';
import { metricsOf, requestsBetween, until } from './manyReleases.ts';
import { bench, report, rounded } from './measure.ts';

/** BENCH_MEMBERS and BENCH_SECONDS reduce the numbers; its test uses them to keep the benchmark short. */
const MEMBERS = Number(process.env['BENCH_MEMBERS'] ?? 10_000);
/** With BENCH_KIND=Instance, the members are custom resources. */
const KIND = process.env['BENCH_KIND'] === 'Instance' ? INSTANCE_MEMBERS : RELEASE_MEMBERS;
const QUIET_SECONDS = Number(process.env['BENCH_SECONDS'] ?? 60);
/** The status of a Fleet says up to 30 seconds late that the soak began, and the soak must outlast the quiet time. */
const SOAK = `${QUIET_SECONDS + 60}s`;
const NAMESPACES = 20;
const SHARD = { index: 0, count: 2 };
const BARS = { cpuMs: 250, residentMiB: 400, writesPerMember: 1.2, requestsPerMinute: 1 };
const FLEET = 'kura';

/** Rolls a version out to 10,000 members, and measures the controller while nothing changes, and what the rollout costs. */
await bench(async () => {
  await onBenchCluster(say, measure, [`--shard-count=${SHARD.count}`, `--shard-index=${SHARD.index}`]);
});

async function measure({ cluster, transport, controller }: BenchCluster): Promise<void> {
  const client = new KubeClient(transport);
  const namespaces = await namespacesOutside(SHARD, cluster.api, NAMESPACES);
  await KIND.install?.(cluster.api);
  const others = new MemberController(client, KIND, (error) =>
    say(`a member could not report: ${String(error)}`),
  );
  await createMembers(client, { kind: KIND, namespaces, members: MEMBERS, version: '1.0.0' });
  say(`${MEMBERS} members`);
  const namespace = await createNamespace(cluster.api, 'fleet');
  const at = { namespace, name: FLEET };
  await client.create(RESOURCES.Fleet, {
    apiVersion: API_VERSION,
    kind: 'Fleet',
    metadata: at,
    spec: specOf(),
  });
  const reaches = (state: string, version: string): Promise<void> =>
    until(async () => {
      await elapse(500);
      const { status } = await client.get<Fleet>(RESOURCES.Fleet, at);
      const converged = conditionOf(status?.conditions, 'Converged');
      return (
        status?.version === version &&
        (converged?.reason === state || converged?.message.includes(state) === true)
      );
    });
  await reaches('Completed', '1.0.0');
  const started = Date.now() / 1000;
  await client.patch(RESOURCES.Fleet, at, { type: 'merge', patch: { spec: { version: '1.1.0' } } });
  await reaches(`must hold for ${SOAK}`, '1.1.0');
  const seconds = rounded(Date.now() / 1000 - started, 0);
  say(`all run the new version after ${seconds} s`);
  await elapse(5_000);
  const quiet = await quietTime(cluster, controller);
  await reaches('Completed', '1.1.0');
  await others.stop();
  for (const where of [namespace, ...namespaces])
    for (const kind of ['fleets', 'releases'])
      await cluster.api.must('DELETE', `/apis/${API_VERSION}/namespaces/${where}/${kind}`);
  const writes = writesIn(requestsBetween(await cluster.audit.events(), started, Date.now() / 1000));
  const writesPerMember = rounded(writes.all / MEMBERS);
  const { peakMiB } = await processUse(controller.pid);
  report({
    name: 'fleet',
    value: quiet.cpuMsPerTick,
    unit: 'ms of CPU time for a tick in which nothing changes',
    bar: BARS.cpuMs,
    ok:
      quiet.cpuMsPerTick < BARS.cpuMs &&
      quiet.requests <= Math.ceil(QUIET_SECONDS / 60) * BARS.requestsPerMinute &&
      peakMiB < BARS.residentMiB &&
      writesPerMember <= BARS.writesPerMember,
    details: {
      kind: KIND.resource.kind,
      members: MEMBERS,
      quiet,
      peakMiB: rounded(peakMiB, 0),
      seconds,
      writesPerMember,
      writes,
      bars: BARS,
    },
  });
}

function specOf(): FleetSpec {
  const members = { ...KIND.members, selector: { matchLabels: { app: APP } } };
  return {
    version: '1.0.0',
    members: { ...members, namespaceSelector: {} },
    ownAccounts: ['own'],
    canary: { soak: '1s' },
    waves: [{ percent: 5, soak: '1s' }, { percent: 25, soak: '1s' }, { soak: SOAK }],
    pace: { maxConcurrent: Math.ceil(MEMBERS / 10) },
    // The members report only when they change.
    gate: { sampleMaxAge: '1h' },
  };
}

interface Quiet {
  ticks: number;
  cpuMsPerTick: number;
  requests: number;
  residentMiB: number;
}

/** Measures the controller while a rollout soaks and no member changes. */
async function quietTime({ audit }: BenchCluster['cluster'], controller: ControllerProcess): Promise<Quiet> {
  const url = await controller.url;
  const read = async () => ({
    at: Date.now() / 1000,
    ticks: Number(/^convoy_fleet_tick_duration_seconds_count (\d+)$/m.exec(await metricsOf(url))?.[1] ?? 0),
    ...(await processUse(controller.pid)),
  });
  const before = await read();
  await elapse(QUIET_SECONDS * 1_000);
  const after = await read();
  const ticks = after.ticks - before.ticks;
  const requests = requestsBetween(await audit.events(), before.at, after.at);
  for (const { verb, requestURI } of requests.slice(0, 5)) say(`request: ${verb} ${requestURI}`);
  return {
    ticks,
    cpuMsPerTick: rounded((1_000 * (after.cpuSeconds - before.cpuSeconds)) / ticks, 0),
    requests: requests.length,
    residentMiB: rounded(after.residentMiB, 0),
  };
}

/** Number of writes of the controller, by kind. */
function writesIn(events: readonly AuditEvent[]): Record<string, number> & { all: number } {
  const writes = events.filter(({ verb }) => verb !== 'get' && verb !== 'list');
  const byKind = Map.groupBy(writes, ({ objectRef }) => objectRef?.resource ?? '');
  return { all: writes.length, ...Object.fromEntries([...byKind].map(([kind, its]) => [kind, its.length])) };
}

function say(line: string): void {
  process.stderr.write(`${line}\n`);
}
