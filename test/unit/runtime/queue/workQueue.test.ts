import { setImmediate as nextTurn } from 'node:timers/promises';
import { beforeEach, describe, expect, it } from 'vitest';
import { WorkQueue, type WorkQueueOptions } from '../../../../runtime/queue/workQueue.ts';
import { ManualClock } from '../time/manualClock.ts';

const quiet = { onHandlerError: (): void => undefined };

/** Creates a queue with a manual clock and without jitter. */
function manual(options: Partial<WorkQueueOptions> = {}): { queue: WorkQueue; clock: ManualClock } {
  const clock = new ManualClock();
  return { queue: new WorkQueue({ ...quiet, clock, random: () => 0, ...options }), clock };
}

let stop: AbortController;
beforeEach(() => void (stop = new AbortController()));

/** Ends the queue when no key is ready any more. */
async function finish(queue: WorkQueue): Promise<void> {
  do await nextTurn();
  while (queue.depth > 0);
  stop.abort();
}

/** Handles the keys one by one until the queue is empty, and returns them. */
async function drain(queue: WorkQueue): Promise<string[]> {
  const taken: string[] = [];
  const running = queue.run((key) => void taken.push(key), {
    concurrency: 1,
    signal: stop.signal,
  });
  await finish(queue);
  await running;
  return taken;
}

/** A handler that blocks each key until the test releases it. */
class Gate {
  readonly begun: string[] = [];
  readonly #waiting = new Map<string, () => void>();
  #change = Promise.withResolvers<undefined>();

  readonly handler = async (key: string): Promise<void> => {
    this.begun.push(key);
    const go = Promise.withResolvers<undefined>();
    this.#waiting.set(key, () => go.resolve(undefined));
    this.#change.resolve(undefined);
    await go.promise;
  };

  /** Waits until the handler was called `count` times in total. */
  async until(count: number): Promise<void> {
    while (this.begun.length < count) {
      this.#change = Promise.withResolvers<undefined>();
      await this.#change.promise;
    }
  }

  open(key: string): void {
    this.#waiting.get(key)?.();
  }
}

describe('a key', () => {
  it('is queued once and keeps its place if it is added several times', async () => {
    const { queue } = manual();
    for (const key of ['a', 'b', 'a', 'a', 'b', 'c']) queue.add(key);
    expect(queue.depth).toBe(3);
    expect(await drain(queue)).toEqual(['a', 'b', 'c']);
  });

  it('that is added while its handler runs is handled again afterwards, not concurrently', async () => {
    const { queue } = manual();
    const gate = new Gate();
    const running = queue.run(gate.handler, { concurrency: 4, signal: stop.signal });
    queue.add('a');
    await gate.until(1);
    queue.add('a');
    queue.add('a');
    queue.add('b');
    await gate.until(2);
    expect(gate.begun).toEqual(['a', 'b']);
    expect(queue.depth).toBe(0);
    gate.open('a');
    await gate.until(3);
    expect(gate.begun).toEqual(['a', 'b', 'a']);
    gate.open('a');
    gate.open('b');
    await finish(queue);
    await running;
    expect(gate.begun).toHaveLength(3);
  });
});

describe('a delayed key', () => {
  it('is ready after the delay, not before', async () => {
    const { queue, clock } = manual();
    queue.addAfter('a', 1000);
    await clock.advance(999);
    expect(queue.depth).toBe(0);
    await clock.advance(1);
    expect(queue.depth).toBe(1);
  });

  it('that is added several times is ready once, after the shortest delay', async () => {
    const { queue, clock } = manual();
    queue.addAfter('a', 5000);
    queue.addAfter('a', 1000);
    queue.addAfter('a', 3000);
    await clock.advance(1000);
    expect(await drain(queue)).toEqual(['a']);
    expect(clock.timers).toBe(0);
  });

  it('is ready immediately without a positive delay', () => {
    const { queue } = manual();
    queue.addAfter('a', 0);
    queue.addAfter('b', -5);
    queue.addAfter('c', NaN);
    expect(queue.depth).toBe(3);
  });

  it('is ready in the order of the delays, with one timer for each key', async () => {
    const { queue, clock } = manual();
    const delays = [700, 100, 900, 300, 500, 200, 800, 400, 600];
    for (const ms of delays) queue.addAfter(`after ${ms}`, ms);
    queue.addAfter('after 800', 50);
    expect(clock.timers).toBe(delays.length);
    await clock.advance(1000);
    expect(await drain(queue)).toEqual(
      [800, 100, 200, 300, 400, 500, 600, 700, 900].map((ms) => `after ${ms}`),
    );
  });

  it('can wait longer than the maximum of a Node timer', async () => {
    const { queue, clock } = manual();
    const month = 31 * 86_400_000;
    queue.addAfter('a', month);
    expect(clock.nextIn).toBeLessThan(2 ** 31);
    await clock.advance(month - 1);
    expect(queue.depth).toBe(0);
    await clock.advance(1);
    expect(queue.depth).toBe(1);
  });
});

describe('a rate limited key', () => {
  /** The delays of so many failures in a row. */
  async function waitsOf({ queue, clock }: ReturnType<typeof manual>, failures: number): Promise<number[]> {
    const waits: number[] = [];
    for (let i = 0; i < failures; i += 1) {
      queue.addRateLimited('a');
      waits.push(Math.round(clock.nextIn ?? 0));
      await clock.advance(300_000);
    }
    return waits;
  }

  it('waits twice as long each time, up to the maximum, until `forget`', async () => {
    const made = manual({ backoff: { baseMs: 10, maxMs: 100 } });
    expect(await waitsOf(made, 6)).toEqual([10, 20, 40, 80, 100, 100]);
    made.queue.forget('a');
    expect(await waitsOf(made, 1)).toEqual([10]);
  });

  it('has its own back-off', () => {
    const { queue } = manual();
    queue.addRateLimited('a');
    queue.addRateLimited('a');
    queue.addRateLimited('b');
    expect([queue.retries('a'), queue.retries('b'), queue.retries('c')]).toEqual([2, 1, 0]);
  });

  it('waits up to one half less because of jitter, even at the maximum', async () => {
    const draws = [0, 0.5, 1];
    const made = manual({ backoff: { baseMs: 100, maxMs: 100 }, random: () => draws.shift() ?? 0 });
    expect(await waitsOf(made, 3)).toEqual([100, 75, 50]);
  });

  it('has a finite delay after a thousand failures', async () => {
    expect((await waitsOf(manual(), 1100)).at(-1)).toBe(300_000);
  });
});

describe('a handler', () => {
  it('that throws is reported, and its key is retried with back-off until it succeeds', async () => {
    const errors: string[] = [];
    const { queue, clock } = manual({
      backoff: { baseMs: 1000, maxMs: 60_000 },
      onHandlerError: (key, error) => errors.push(`${key}: ${String(error)}`),
    });
    let calls = 0;
    const done = Promise.withResolvers<undefined>();
    const handler = (): Promise<void> => {
      calls += 1;
      if (calls <= 2) return Promise.reject(new Error('not yet'));
      done.resolve(undefined);
      return Promise.resolve();
    };
    const running = queue.run(handler, { concurrency: 1, signal: stop.signal });
    queue.add('a');
    await clock.advance(1000);
    expect([calls, queue.retries('a')]).toEqual([2, 2]);
    await clock.advance(1999);
    expect(calls).toBe(2);
    await clock.advance(1);
    await done.promise;
    await clock.settle();
    expect(errors).toEqual(['a: Error: not yet', 'a: Error: not yet']);
    expect(queue.retries('a')).toBe(0);
    await finish(queue);
    await running;
  });

  it('that throws synchronously does not stop the queue', async () => {
    const { queue } = manual();
    const taken: string[] = [];
    const handler = (key: string): void => {
      taken.push(key);
      throw new Error('at once');
    };
    queue.add('a');
    queue.add('b');
    const running = queue.run(handler, { concurrency: 1, signal: stop.signal });
    await finish(queue);
    await running;
    expect(taken).toEqual(['a', 'b']);
  });

  it('that calls addRateLimited for its own key keeps the retry count', async () => {
    const { queue, clock } = manual({ backoff: { baseMs: 1000, maxMs: 60_000 } });
    const handler = (key: string): void => queue.addRateLimited(key);
    const running = queue.run(handler, { concurrency: 1, signal: stop.signal });
    queue.add('a');
    await clock.advance(3000);
    expect(queue.retries('a')).toBe(3);
    await finish(queue);
    await running;
  });

  it('that never awaits does not block the event loop', async () => {
    const queue = new WorkQueue(quiet);
    for (let i = 0; i < 100; i += 1) queue.add(`key-${i}`);
    const depths: number[] = [];
    const watch = setInterval(() => depths.push(queue.depth), 0);
    const busy = (): void => {
      const end = performance.now() + 1;
      while (performance.now() < end);
    };
    const running = queue.run(busy, { concurrency: 2, signal: stop.signal });
    await finish(queue);
    await running;
    clearInterval(watch);
    expect(depths.some((depth) => depth > 0 && depth < 98)).toBe(true);
  });

  it('runs at most `concurrency` times at once', async () => {
    const { queue } = manual();
    const gate = new Gate();
    for (const key of ['a', 'b', 'c', 'd']) queue.add(key);
    const running = queue.run(gate.handler, { concurrency: 2, signal: stop.signal });
    await gate.until(2);
    expect(queue.depth).toBe(2);
    gate.open('a');
    await gate.until(3);
    expect(gate.begun).toEqual(['a', 'b', 'c']);
    for (const key of ['b', 'c']) gate.open(key);
    await gate.until(4);
    gate.open('d');
    await finish(queue);
    await running;
  });
});

describe('the weight of a key', () => {
  const weightOf = (key: string): number => (key.startsWith('light') ? 1 / 2 : 1);

  it('lets several light keys share a slot, while a heavy key waits for a whole one', async () => {
    const { queue } = manual();
    const gate = new Gate();
    for (const key of ['light-1', 'light-2', 'light-3', 'heavy', 'light-4']) queue.add(key);
    const signal = stop.signal;
    const running = queue.run(gate.handler, { concurrency: 1, weightOf, signal });
    await gate.until(2);
    gate.open('light-1');
    await gate.until(3);
    gate.open('light-2');
    gate.open('light-3');
    await gate.until(4);
    expect(gate.begun).toEqual(['light-1', 'light-2', 'light-3', 'heavy']);
    gate.open('heavy');
    await gate.until(5);
    gate.open('light-4');
    await finish(queue);
    await running;
    expect(gate.begun).toEqual(['light-1', 'light-2', 'light-3', 'heavy', 'light-4']);
  });

  it('does not let light keys overtake a heavy one, which would never start', async () => {
    const { queue } = manual();
    const gate = new Gate();
    const signal = stop.signal;
    const running = queue.run(gate.handler, { concurrency: 1, weightOf, signal });
    queue.add('light-1');
    await gate.until(1);
    queue.add('heavy');
    queue.add('light-2');
    gate.open('light-1');
    await gate.until(2);
    expect(gate.begun).toEqual(['light-1', 'heavy']);
    gate.open('heavy');
    await gate.until(3);
    gate.open('light-2');
    await finish(queue);
    await running;
  });
});

describe('a group', () => {
  const groupOf = (key: string): string => key.slice(0, key.indexOf('/'));

  it('with 10,000 keys does not starve other groups', async () => {
    const { queue } = manual({ groupOf });
    for (let i = 0; i < 10_000; i += 1) queue.add(`big/${i}`);
    for (let i = 0; i < 3; i += 1) queue.add(`small/${i}`);
    queue.add('third/0');
    const taken = await drain(queue);
    expect(taken.slice(0, 8)).toEqual([
      'big/0',
      'small/0',
      'third/0',
      'big/1',
      'small/1',
      'big/2',
      'small/2',
      'big/3',
    ]);
    expect(taken).toHaveLength(10_004);
  });

  it('whose work never ends does not hold up the others', async () => {
    const { queue } = manual({ groupOf });
    const gate = new Gate();
    for (let i = 0; i < 20; i += 1) queue.add(`slow/${i}`);
    const running = queue.run(gate.handler, { concurrency: 8, signal: stop.signal });
    await gate.until(8);
    for (const key of ['one/0', 'one/1', 'one/2', 'two/0', 'two/1', 'three/0', 'three/1']) queue.add(key);
    await gate.until(14);
    expect(gate.begun.slice(8)).toEqual(['one/0', 'two/0', 'three/0', 'one/1', 'two/1', 'three/1']);
    stop.abort();
    for (const key of gate.begun) gate.open(key);
    await running;
  });

  it('that gets new keys queues behind the waiting groups', async () => {
    const { queue } = manual({ groupOf });
    const again = ['one/1', 'one/2'];
    const taken: string[] = [];
    for (const key of ['one/0', 'two/0', 'three/0']) queue.add(key);
    const handler = (key: string): void => {
      taken.push(key);
      const next = again.shift();
      if (next !== undefined) queue.add(next);
      if (taken.length === 5) stop.abort();
    };
    await queue.run(handler, { concurrency: 1, signal: stop.signal });
    expect(taken).toEqual(['one/0', 'two/0', 'three/0', 'one/1', 'one/2']);
  });
});

describe('a work queue', () => {
  it('drops delayed keys at its end, and ignores new ones', async () => {
    const { queue, clock } = manual();
    queue.addAfter('later', 1000);
    await drain(queue);
    queue.add('new');
    queue.addRateLimited('new');
    expect([clock.timers, queue.depth]).toEqual([0, 0]);
  });

  it('waits for running handlers if its signal aborts, and keeps the other keys', async () => {
    const { queue } = manual();
    const gate = new Gate();
    for (const key of ['a', 'b', 'c']) queue.add(key);
    let ended = false;
    const running = queue
      .run(gate.handler, { concurrency: 2, signal: stop.signal })
      .then(() => (ended = true));
    await gate.until(2);
    stop.abort();
    gate.open('a');
    await Promise.resolve();
    expect(ended).toBe(false);
    gate.open('b');
    await running;
    expect(gate.begun).toEqual(['a', 'b']);
    expect(queue.depth).toBe(1);
  });

  it('passes its signal to handlers, and stops if idle when it aborts', async () => {
    const { queue, clock } = manual();
    const signals: AbortSignal[] = [];
    const running = queue.run((_, signal) => void signals.push(signal), {
      concurrency: 2,
      signal: stop.signal,
    });
    queue.add('a');
    await clock.settle();
    stop.abort();
    await running;
    expect(signals).toEqual([stop.signal]);
  });

  it.each([0, -1, 1.5, NaN])('rejects a concurrency of %s', async (concurrency) => {
    const { queue } = manual();
    const { signal } = stop;
    await expect(queue.run(() => undefined, { concurrency, signal })).rejects.toThrow(RangeError);
  });

  it('cannot run twice at the same time', async () => {
    const { queue } = manual();
    const { signal } = stop;
    const running = queue.run(() => undefined, { concurrency: 1, signal });
    await expect(queue.run(() => undefined, { concurrency: 1, signal })).rejects.toThrow('already');
    await finish(queue);
    await running;
  });
});

describe('the hooks of a work queue', () => {
  it('report the depth, the waiting time and the duration of the work', async () => {
    const told: string[] = [];
    const { queue, clock } = manual({
      hooks: {
        depth: (keys) => told.push(`depth ${keys}`),
        latency: (ms, key) => told.push(`${key} waited ${ms}`),
        workDuration: (ms, key) => told.push(`${key} took ${ms}`),
      },
    });
    const gate = new Gate();
    queue.add('a');
    queue.add('b');
    await clock.advance(30);
    const running = queue.run(gate.handler, { concurrency: 1, signal: stop.signal });
    await clock.advance(7);
    gate.open('a');
    await gate.until(2);
    gate.open('b');
    await finish(queue);
    await running;
    expect(told).toEqual([
      'depth 1',
      'depth 2',
      'depth 1',
      'a waited 30',
      'a took 7',
      'depth 0',
      'b waited 37',
      'b took 0',
    ]);
  });
});
