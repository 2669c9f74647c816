import { hash, randomUUID } from 'node:crypto';
import { existsSync, readFileSync, readlinkSync } from 'node:fs';
import { hostname } from 'node:os';
import { commandLeaseOf } from '../../api/ownership.ts';
import { LeaseClient } from '../../kube/lease/leaseClient.ts';
import { type Lease, LEASES } from '../../kube/lease/record.ts';
import type { Term } from '../../kube/lease/term.ts';
import { ApiError, isConflict, isNotFound, isRetryable, unless } from '../../kube/transport/errors.ts';
import { isRunning } from '../../runtime/sandbox/temporary.ts';
import { type Sink, warnTo } from '../cli/io.ts';
import { CliProblem } from '../../client/base/problem.ts';
import { readLiveness } from '../../client/session/controllers.ts';
import type { Session } from '../../client/session/session.ts';
import { printable } from '../../client/text/text.ts';
import { Election, type ElectionTimes } from '../../kube/lease/election.ts';
import { type ObjectMeta, storeKey } from '../../api/object.ts';

/**
 * No Lease is renewed during a render, and the controller may repeat that of the command. So a command that has computed for long holds its
 * Leases for longer.
 * @param cpuMs the CPU time that the command has used
 */
export function leaseTimes(cpuMs: number): ElectionTimes {
  const moreMs = Math.floor(cpuMs / 2_000) * 6_000;
  return { leaseDurationMs: 20_000 + moreMs, renewDeadlineMs: 15_000 + moreMs, retryPeriodMs: 3_000 };
}

/** The Leases that a command holds. */
export interface Lock {
  /** @throws LeadershipOver if one of them is not held any more */
  check: () => void;
  /** Aborts if one of them is lost, or if the signal of the command does. */
  signal: AbortSignal;
}

interface Locking {
  session: Session;
  stderr: Sink;
  signal: AbortSignal;
}

/** Runs `use` while no other command with `--local` works on these Releases. Waits for those that do. */
export async function withLock<T>(
  releases: readonly { metadata: ObjectMeta }[],
  locking: Locking,
  use: (lock: Lock) => Promise<T>,
): Promise<T> {
  // All commands take them in the same order, so that no two wait for each other.
  const [first, ...rest] = releases.toSorted((a, b) => (idOf(a) < idOf(b) ? -1 : 1));
  if (first === undefined) return await use({ check: () => undefined, signal: locking.signal });
  return await withLease(first, locking, (term, signal) =>
    withLock(rest, { ...locking, signal }, (lock) =>
      use({ ...lock, check: () => [term, lock].forEach((one) => one.check()) }),
    ),
  );
}

function idOf(release: { metadata: ObjectMeta }): string {
  return storeKey(commandLeaseOf(release));
}

class CommandLease extends LeaseClient {
  /** Called if the first read finds a Lease. Mostly there is none. */
  clear: (() => Promise<void>) | undefined;

  override async get(signal: AbortSignal): Promise<Lease | undefined> {
    const [lease, clear] = [await super.get(signal), this.clear];
    this.clear = undefined;
    if (lease === undefined || clear === undefined) return lease;
    await clear();
    return await super.get(signal);
  }
}

async function withLease<T>(
  release: { metadata: ObjectMeta },
  { session, stderr, signal }: Locking,
  use: (term: Term, signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const { name } = release.metadata;
  const identity = `${hostname()}_${process.pid}_${machine()}_${randomUUID()}`;
  const over = new AbortController();
  const client = new CommandLease(session.client, commandLeaseOf(release));
  client.clear = () => removeAbandoned(release, { session, stderr });
  const election = new Election({
    lease: client,
    identity,
    isMostlyAbsent: true,
    times: leaseTimes(process.cpuUsage().user / 1000),
    now: () => new Date(),
    onFault: (error) => {
      if (error instanceof ApiError && !isRetryable(error)) over.abort(error);
    },
    onHolder: (holder) => {
      const [host, pid] = printable(holder).split('_');
      if (holder !== identity)
        stderr.write(
          `Waiting for another command on Release ${name}: process ${pid ?? '?'} on ${host ?? '?'}\n`,
        );
    },
  });
  const either = AbortSignal.any([signal, over.signal]);
  let result: Promise<T> | undefined;
  await election.run(async (term) => {
    const lost = new AbortController();
    term.signal.addEventListener('abort', () => lost.abort(leaseLost(name, term.signal.reason)));
    result = use(term, AbortSignal.any([either, lost.signal]));
    await Promise.allSettled([result]);
    over.abort();
  }, either);
  if (result === undefined) throw either.reason;
  const last = election.released;
  if (last !== undefined) await remove(session, last);
  return await result;
}

/** Removes the Lease of a command that was killed. */
export async function removeAbandoned(
  release: { metadata: ObjectMeta },
  { session, stderr }: Omit<Locking, 'signal'>,
): Promise<void> {
  const { lease, validMs } = await readLiveness(session, idOf(release), warnTo({ stderr }));
  if (lease !== undefined && (validMs === 0 || isKilled(lease))) await remove(session, lease);
}

/** Unless another command has taken it since. */
async function remove({ client }: Session, { metadata }: Lease): Promise<void> {
  const { resourceVersion = '' } = metadata;
  await client.delete(LEASES, metadata, { resourceVersion }).catch(unless(isConflict, isNotFound));
}

/** Whether its holder was a process of this machine that has ended, so that nobody has to wait until it expires. */
function isKilled({ spec }: Lease): boolean {
  const [, pid, where] = /_(\d+)_(\w+)_[^_]+$/.exec(spec?.holderIdentity ?? '') ?? [];
  return where === machine() && !isRunning(Number(pid));
}

/** The same wherever process ids are: containers can share the name of a host. */
function machine(): string {
  const [boot, pids] = ['/proc/sys/kernel/random/boot_id', '/proc/self/ns/pid'];
  const parts = existsSync(boot) && existsSync(pids) ? [readFileSync(boot, 'utf8'), readlinkSync(pids)] : [];
  return hash('sha256', [hostname(), ...parts].join()).slice(0, 16);
}

export class LeaseLost extends CliProblem {}

function leaseLost(name: string, reason: unknown): CliProblem {
  return new LeaseLost(`this command has stopped working on Release ${name}`, {
    why: [reason instanceof Error ? reason.message : String(reason)],
    hints: ['check the connection to the API server, and repeat the command to continue'],
  });
}
