import { setTimeout as elapse } from 'node:timers/promises';
import { ownMiB } from '../support/ownMemory.ts';
import { convoy, untilReady, type Workload, writeReleases } from './contenders.ts';
import { type Installation, onInstallation, say } from './installation.ts';
import { bench, report, rounded } from './measure.ts';
import { cpuSecondsOf } from './meter.ts';
import { smallCharts, workloadOf } from './sideBySide.ts';
import { childrenOf } from '../controlplane/processes.ts';

const RELEASES = Number(process.env['BENCH_RELEASES'] ?? 1_000);
/** Ten times as many Releases may take so many times as long. */
const BAR = 11;
const INTERRUPTED = 100;

interface Installed {
  seconds: number;
  /** Of each shard, with helm and its other processes. */
  cpuSeconds: number[];
  /** Of the main process of each shard, before and after. */
  memoryMiB: [number, number][];
}

await bench(async () => {
  const [few, one] = await onInstallation({}, async (installation) => {
    const course = await smallCharts(installation, RELEASES);
    const tenth = await workloadOf(installation, { ...course, releases: RELEASES / 10 });
    return [
      await installed(installation, tenth),
      await installed(installation, await workloadOf(installation, course)),
    ];
  });
  const [three, recoverySeconds] = await onInstallation({ shards: 3 }, async (installation) => {
    const workload = await workloadOf(installation, await smallCharts(installation, RELEASES));
    return [await installed(installation, workload), await recovery(installation, workload)] as const;
  });
  const value = rounded(one.seconds / few.seconds);
  report({
    ...{ name: 'shards', value, unit: 'x a tenth of the Releases', bar: BAR, ok: value <= BAR },
    details: { releases: RELEASES, few, one, three, recoverySeconds },
  });
});

async function installed(installation: Installation, workload: Workload): Promise<Installed> {
  const [contender, pids] = [convoy(installation), installation.controllers.map(({ pid }) => pid)];
  await contender.prepare(workload);
  const [cpu, memory, started] = [pids.map(treeCpuSeconds), pids.map(ownMiB), performance.now()];
  await contender.install(workload);
  const result: Installed = {
    seconds: rounded((performance.now() - started) / 1000, 1),
    cpuSeconds: pids.map((pid, index) => rounded(treeCpuSeconds(pid) - (cpu[index] ?? 0), 1)),
    memoryMiB: pids.map((pid, index) => [rounded(memory[index] ?? 0, 0), rounded(ownMiB(pid), 0)]),
  };
  say(`${workload.releases.length} Releases: ${JSON.stringify(result)}`);
  return result;
}

function treeCpuSeconds(pid: number): number {
  return childrenOf(pid).reduce((sum, child) => sum + treeCpuSeconds(child), cpuSecondsOf(pid));
}

/** Kills a shard while some Releases are upgraded. @returns the time from its new start until all of them are ready */
async function recovery(installation: Installation, { chart, releases, values }: Workload): Promise<number> {
  const { client, controllers } = installation;
  const upgrade = {
    chart,
    releases: releases.slice(0, INTERRUPTED),
    values: { ...values, podAnnotations: { a: 'b' } },
  };
  const [ready, written] = [untilReady(client, upgrade), writeReleases(client, upgrade)];
  await elapse(1_000);
  await controllers[0]?.kill();
  await written;
  if (await Promise.race([ready.then(() => true), elapse(5_000, false)]))
    throw new Error('the killed shard had none of the Releases');
  const started = performance.now();
  controllers[0] = await installation.startShard(0);
  await ready;
  return rounded((performance.now() - started) / 1000, 1);
}
