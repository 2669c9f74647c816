import { readFileSync } from 'node:fs';
import type { AuditEvent } from '../controlplane/audit.ts';
import type { Cluster } from '../controlplane/cluster.ts';
import { childrenOf } from '../controlplane/processes.ts';
import { ownMiB } from '../support/ownMemory.ts';
import { median, rounded } from './measure.ts';
import { say } from './installation.ts';

const POLL_MS = 50;
const TICKS_PER_SECOND = 100;

/** What a piece of work has cost. */
export interface Cost {
  seconds: number;
  /** Without watches and leases. */
  requests: number;
  /** Those for the objects of the charts. */
  objectRequests: number;
  /** Bodies of all requests to the API server. */
  writtenKiB: number;
  /** Those that were seen; one that lives less than 50 ms can be missed. */
  processes: number;
  cpuSeconds: number;
  /** Of all processes together, without the files that the system caches for them. */
  peakMiB: number;
}

/** Who does the work. */
export interface Worker {
  /** Matches its user agent. */
  agent: RegExp;
  /** Its long-running processes; none if it is the benchmark itself, with the programs that it starts. */
  pids: readonly number[];
}

/** @param isObject whether a request is about an object of a chart */
export async function costOf(
  cluster: Cluster,
  { agent, pids }: Worker,
  work: () => Promise<unknown>,
  isObject: (about: NonNullable<AuditEvent['objectRef']>) => boolean,
): Promise<Cost> {
  const others = new Set(pids.length === 0 ? childrenOf(process.pid) : []);
  const treeOf = (pid: number): number[] => [
    pid,
    ...childrenOf(pid)
      .filter((child) => !others.has(child))
      .flatMap(treeOf),
  ];
  const all = (): number[] => (pids.length === 0 ? [process.pid] : pids).flatMap(treeOf);
  const sum = (of: (pid: number) => number, some = all()): number =>
    some.reduce((total, pid) => total + of(pid), 0);
  const [audit, bytes] = [await cluster.audit.tail(), await bytesWritten(cluster)];
  const [before, cpu] = [all(), sum(cpuSecondsOf)];
  const seen = new Set(before);
  let peakMiB = 0;
  const look = (): void => {
    const now = all().filter((pid) => pid !== process.pid);
    for (const pid of now) seen.add(pid);
    peakMiB = Math.max(peakMiB, sum(ownMiB, now));
  };
  const timer = setInterval(look, POLL_MS);
  const started = performance.now();
  await work().finally(() => clearInterval(timer));
  const [seconds, cpuSeconds] = [(performance.now() - started) / 1000, sum(cpuSecondsOf) - cpu];
  look();
  const requests = (await audit.read()).filter(
    ({ stage, userAgent = '', verb, objectRef }) =>
      stage === 'RequestReceived' &&
      agent.test(userAgent) &&
      verb !== 'watch' &&
      objectRef?.resource !== 'leases',
  );
  if (process.env['BENCH_REQUESTS'] === '1') sayKinds(requests);
  return {
    ...{ seconds, cpuSeconds, peakMiB, requests: requests.length, processes: seen.size - before.length },
    objectRequests: requests.filter(({ objectRef }) => objectRef !== undefined && isObject(objectRef)).length,
    writtenKiB: ((await bytesWritten(cluster)) - bytes) / 1024,
  };
}

function sayKinds(requests: readonly AuditEvent[]): void {
  const kinds = Map.groupBy(requests, ({ verb, objectRef, requestURI }) =>
    [verb, objectRef?.resource ?? requestURI, objectRef?.subresource].join(' ').trim(),
  );
  say(Array.from(kinds, ([kind, { length }]) => `${length} ${kind}`).join(', '));
}

/** The median of each figure. */
export function medianCost(costs: readonly Cost[]): Cost {
  const of = (name: keyof Cost, digits = 0): number => rounded(median(costs.map((one) => one[name])), digits);
  return {
    seconds: of('seconds', 2),
    requests: of('requests'),
    objectRequests: of('objectRequests'),
    writtenKiB: of('writtenKiB'),
    processes: of('processes'),
    cpuSeconds: of('cpuSeconds', 1),
    peakMiB: of('peakMiB'),
  };
}

/** With the time of its children that have ended; 0 if it has ended itself. */
export function cpuSecondsOf(pid: number): number {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
    const ticks = stat
      .slice(stat.lastIndexOf(')') + 2)
      .split(' ')
      .slice(11, 15);
    return ticks.reduce((total, some) => total + Number(some), 0) / TICKS_PER_SECOND;
  } catch (error) {
    if (['ENOENT', 'ESRCH'].includes((error as NodeJS.ErrnoException).code ?? '')) return 0;
    throw error;
  }
}

async function bytesWritten({ api }: Cluster): Promise<number> {
  const { body } = await api.request('GET', '/metrics');
  const sums = String(body['text']).matchAll(/^apiserver_request_body_size_bytes_sum\{.*\} (\S+)$/gm);
  return Array.from(sums).reduce((total, [, bytes]) => total + Number(bytes), 0);
}
