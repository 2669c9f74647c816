import { existsSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { afterEach, expect, test, vi } from 'vitest';
import { Sandboxes, type SandboxesOptions } from '../../../../runtime/sandbox/sandboxes.ts';
import type { TestJob } from './testJobs.ts';
import { WAIT_LIMIT_MS } from '../../../controlplane/limits.ts';
import { LONG_ONLY } from '../../../support/size.ts';

const never = new AbortController().signal;
const at = { group: 'one', signal: never };
let open: Sandboxes<TestJob, unknown>[] = [];

function sandboxes(options: Partial<SandboxesOptions> = {}): Sandboxes<TestJob, unknown> {
  const file = new URL('testJobs.ts', import.meta.url);
  const made = new Sandboxes<TestJob, unknown>({
    ...{ file, places: 4, heapMiB: 64, timeoutMs: 20_000, idleMs: 5_000 },
    ...options,
  });
  open.push(made);
  return made;
}

afterEach(() => {
  for (const one of open) one.close();
  open = [];
});

test('maps, sets and bytes arrive as they are', async () => {
  const value = { map: new Map([['a', new Set([1])]]), bytes: new Uint8Array([1, 2]) };
  expect(await sandboxes().run({ do: 'echo', value }, at)).toEqual(value);
});

test('a job that throws fails alone, and its process takes the next one', async () => {
  const made = sandboxes();
  await expect(made.run({ do: 'throw' }, at)).rejects.toThrow('the job threw');
  expect(await made.run({ do: 'echo', value: 1 }, at)).toBe(1);
});

test('a job that needs too much memory or time is ended, and says so', async () => {
  const made = sandboxes({ timeoutMs: 50_000 });
  const memory = made.run({ do: 'parse', values: 20_000_000 }, at);
  await expect(memory).rejects.toMatchObject({ name: 'SandboxEnded', limit: 'memory' });
  const time = sandboxes({ timeoutMs: 1_000 }).run({ do: 'loop' }, at);
  await expect(time).rejects.toMatchObject({ name: 'SandboxEnded', limit: 'time' });
  expect(await made.run({ do: 'parse', values: 10 }, at)).toBe(11);
}, 60_000);

test('a job ends with its signal, whether it runs or waits', async () => {
  const made = sandboxes();
  const stop = new AbortController();
  const jobs = [0, 1].map(() => made.run({ do: 'loop' }, { group: 'one', signal: stop.signal }));
  const ends = Promise.allSettled(jobs);
  stop.abort(new Error('not needed any more'));
  for (const end of await ends)
    expect(end).toMatchObject({ status: 'rejected', reason: { message: 'not needed any more' } });
  expect(await made.run({ do: 'echo', value: 1 }, at)).toBe(1);
});

test(
  'a group is sure of a quarter of the places, and the time limit begins with the work',
  LONG_ONLY,
  async () => {
    const made = sandboxes({ timeoutMs: 6_000 });
    const order: string[] = [];
    const run = async (group: string, ms: number): Promise<void> => {
      await made.run({ do: 'wait', ms }, { group, signal: never });
      order.push(group);
    };
    const slow = Array.from({ length: 21 }, () => run('slow', 1_500));
    await run('quick', 0);
    await Promise.all(slow);
    expect(order.indexOf('quick')).toBeLessThan(5);
  },
);

test('a job can neither write files nor start connections', async () => {
  const server = createServer((_, response) => response.end());
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const made = sandboxes();
  const path = join(tmpdir(), 'sandbox-test');
  await expect(made.run({ do: 'write', path }, at)).rejects.toThrow('restricted');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  await expect(made.run({ do: 'fetch', url }, at)).rejects.toThrow();
  server.close();
});

const isAlive = (pid: number) => existsSync(`/proc/${pid}`);
const pidOf = (made: Sandboxes<TestJob, unknown>, group = 'one', ms = 0) =>
  made.run({ do: 'wait', ms }, { group }) as Promise<number>;

test('short jobs wait for a process instead of starting more', async () => {
  const made = sandboxes();
  const pid = await pidOf(made);
  // However busy the machine is, the wait does not end.
  vi.useFakeTimers({ toFake: ['performance'] });
  const pids = await Promise.all(['a', 'b', 'c', 'd'].map((group) => pidOf(made, group))).finally(
    vi.useRealTimers,
  );
  expect(pids).toEqual([pid, pid, pid, pid]);
});

test.each([
  ['its own group waits for it', 'one', 4, 1],
  ['another group gets its own', 'other', 4, 2],
  ['another group waits too if no core is free', 'other', 2, 1],
])('while a process is new, %s', async (_, group, cores, processes) => {
  const made = sandboxes({ cores });
  vi.useFakeTimers({ toFake: ['performance'] });
  const running = Promise.all([pidOf(made, 'one', 1_500), pidOf(made, group)]);
  await setImmediate();
  vi.advanceTimersByTime(1_000);
  expect(new Set(await running.finally(vi.useRealTimers)).size).toBe(processes);
});

test.each([
  ['goes on', { do: 'echo', value: 1 }],
  ['runs out of memory', { do: 'parse', values: 20_000_000 }],
] as const)(
  'when a process %s after its job, the next turn goes to a group that has none',
  async (_, job) => {
    const made = sandboxes({ places: 3, cores: 2 });
    vi.useFakeTimers({ toFake: ['performance'] });
    const ended: string[] = [];
    const run = (group: string, next: TestJob = { do: 'echo', value: 1 }) =>
      made.run(next, { group }).finally(() => ended.push(group));
    await Promise.allSettled([run('busy', job), run('busy'), run('busy'), run('busy'), run('other')]);
    vi.useRealTimers();
    expect(ended).toEqual(['busy', 'other', 'busy', 'busy', 'busy']);
  },
);

test('only the last process lingers, and takes the next job', async () => {
  const made = sandboxes({ idleMs: 0, lingerMs: 600_000 });
  const pids = await Promise.all([pidOf(made, 'one', 4_000), pidOf(made, 'other')]);
  expect(new Set(pids).size).toBe(2);
  await expect.poll(() => pids.filter(isAlive), { timeout: WAIT_LIMIT_MS }).toHaveLength(1);
  expect([await pidOf(made)]).toEqual(pids.filter(isAlive));
});

test('a process that was killed while it waited is replaced', async () => {
  const made = sandboxes();
  const pid = await pidOf(made);
  process.kill(pid, 'SIGKILL');
  await expect.poll(() => isAlive(pid), { timeout: WAIT_LIMIT_MS }).toBe(false);
  expect(await pidOf(made)).not.toBe(pid);
});
