import { setImmediate as nextTurn } from 'node:timers/promises';
import { backoffDelay, type BackoffLimits } from '../time/backoff.ts';
import { type Clock, type Random, systemClock } from '../time/clock.ts';
import { DelayQueue } from './delayQueue.ts';
import { FairQueue, type QueueHead } from './fairQueue.ts';
import { Places } from './places.ts';

/** Callbacks for metrics. They must not throw. */
export interface WorkQueueHooks {
  /** Number of keys that are ready but not started, after each change. */
  depth?(keys: number): void;
  /** How long `key` was ready before its handler started, in milliseconds. */
  latency?(ms: number, key: string): void;
  /** How long the handler ran, in milliseconds, whether it succeeded or failed. */
  workDuration?(ms: number, key: string): void;
}

export interface WorkQueueOptions {
  /** Called for each error that a handler throws, after the key was requeued. Must not throw. */
  onHandlerError: (key: string, error: unknown) => void;
  /**
   * Returns the group (cluster, tenant) of a key; by default all keys are in one group. Groups take turns, and
   * each is sure of a quarter of the places, whatever the others do.
   */
  groupOf?: (key: string) => string;
  /** Back-off of `addRateLimited`; default: 5 ms to 5 minutes. */
  backoff?: BackoffLimits;
  hooks?: WorkQueueHooks;
  clock?: Clock;
  random?: Random;
}

/** Handles one key. If it throws, the error is reported and the key is requeued with back-off. */
export type KeyHandler = (key: string, signal: AbortSignal) => void | Promise<void>;

export interface RunOptions {
  /** How many keys of weight 1 are handled at the same time. */
  concurrency: number;
  /**
   * Weight of a key, above 0 and up to 1 (default: 1). Keys that cause little work get a low weight, so that
   * more of them run at the same time.
   */
  weightOf?: (key: string) => number;
  /**
   * When it aborts, no further key is started, and `run` resolves after the running handlers have finished.
   */
  signal: AbortSignal;
}

/** The state of one call of `run`. */
interface Run extends RunOptions {
  handler: KeyHandler;
  weightOf: (key: string) => number;
  places: Places;
  /** Number of running keys, including one event loop turn after each. */
  atWork: number;
  /** Whether `#take` is running. */
  taking: boolean;
  ended: PromiseWithResolvers<undefined>;
}

const DEFAULT_BACKOFF: BackoffLimits = { baseMs: 5, maxMs: 300_000 };

/**
 * Work queue with the guarantees of the client-go workqueue: a key is queued at most once, and a key that is
 * added while its handler runs is handled again afterwards, never concurrently.
 */
export class WorkQueue {
  readonly #onHandlerError: (key: string, error: unknown) => void;
  readonly #backoff: BackoffLimits;
  readonly #hooks: WorkQueueHooks;
  readonly #clock: Clock;
  readonly #random: Random;

  readonly #ready: FairQueue;
  readonly #delayed: DelayQueue;
  /**
   * Keys to handle and when they were first added: those in #ready, and those that were added while their
   * handler runs.
   */
  readonly #dirty = new Map<string, number>();
  readonly #processing = new Set<string>();
  readonly #retries = new Map<string, number>();

  #run: Run | undefined;
  #hasEnded = false;

  constructor(options: WorkQueueOptions) {
    this.#onHandlerError = options.onHandlerError;
    this.#backoff = options.backoff ?? DEFAULT_BACKOFF;
    this.#hooks = options.hooks ?? {};
    this.#clock = options.clock ?? systemClock;
    this.#random = options.random ?? Math.random;
    this.#ready = new FairQueue(options.groupOf ?? (() => ''));
    this.#delayed = new DelayQueue(this.#clock, (key) => this.add(key));
  }

  /** Number of keys that are ready but not started. */
  get depth(): number {
    return this.#ready.length;
  }

  /** Queues `key`. Does nothing after `run` has ended. */
  add(key: string): void {
    if (this.#hasEnded || this.#dirty.has(key)) return;
    this.#dirty.set(key, this.#clock.now());
    if (!this.#processing.has(key)) this.#enqueue(key);
  }

  /** Queues `key` in `ms` milliseconds; if it is added several times, the earliest time wins. */
  addAfter(key: string, ms: number): void {
    if (this.#hasEnded) return;
    if (ms > 0) this.#delayed.add(key, ms);
    else this.add(key);
  }

  /** Queues `key` after a back-off that doubles with each call until `forget` resets it. */
  addRateLimited(key: string): void {
    const attempt = this.retries(key);
    this.#retries.set(key, attempt + 1);
    this.addAfter(key, backoffDelay(attempt, this.#backoff, this.#random));
  }

  /** Resets the back-off of `key`. A delay that has already started is not cancelled. */
  forget(key: string): void {
    this.#retries.delete(key);
  }

  /** How many times `key` was rate limited since the last `forget`. */
  retries(key: string): number {
    return this.#retries.get(key) ?? 0;
  }

  /**
   * Handles keys until `signal` aborts, and then drops the delayed ones. The back-off of a key
   * is reset when its handler succeeds, unless the handler itself called `addRateLimited`.
   * @throws if it was called before
   */
  async run(handler: KeyHandler, { concurrency, weightOf = () => 1, signal }: RunOptions): Promise<void> {
    if (!Number.isInteger(concurrency) || concurrency < 1)
      throw new RangeError('concurrency must be 1 or more');
    if (this.#run !== undefined) throw new Error('the work queue is already running');
    const ended = Promise.withResolvers<undefined>();
    const places = new Places(concurrency);
    const run: Run = { handler, concurrency, weightOf, signal, places, atWork: 0, taking: false, ended };
    signal.addEventListener('abort', () => this.#settle(run), { once: true });
    this.#run = run;
    void this.#take(run);
    this.#settle(run);
    await ended.promise;
    this.#hasEnded = true;
    this.#delayed.clear();
  }

  /**
   * Starts handlers while there is capacity, one per turn of the event loop, because starting many at once
   * would delay the timers and sockets of the whole process.
   */
  async #take(run: Run): Promise<void> {
    if (run.taking) return;
    run.taking = true;
    for (let turn = this.#next(run); turn !== undefined; turn = this.#next(run)) {
      void this.#work(run, turn);
      await nextTurn();
    }
    run.taking = false;
  }

  /** Returns the next key for which there is a place: first one whose group has less than its share. */
  #next({ places, weightOf, signal }: Run): QueueHead | undefined {
    if (signal.aborted) return undefined;
    return (
      this.#ready.next(({ group, key }) => places.hasOwn(group, weightOf(key))) ??
      this.#ready.next(({ key }) => places.hasSpare(weightOf(key)))
    );
  }

  async #work(run: Run, { group, key }: QueueHead): Promise<void> {
    const weight = run.weightOf(key);
    run.atWork += 1;
    run.places.take(group, weight);
    this.#start(group, key);
    await this.#process(key, run.handler, run.signal);
    run.places.free(group, weight);
    await nextTurn();
    run.atWork -= 1;
    void this.#take(run);
    this.#settle(run);
  }

  async #process(key: string, handler: KeyHandler, signal: AbortSignal): Promise<void> {
    const retriesBefore = this.retries(key);
    const started = this.#clock.now();
    try {
      await handler(key, signal);
      if (this.retries(key) === retriesBefore) this.forget(key);
    } catch (error) {
      this.addRateLimited(key);
      this.#onHandlerError(key, error);
    } finally {
      this.#hooks.workDuration?.(this.#clock.now() - started, key);
      this.#processing.delete(key);
      if (this.#dirty.has(key)) this.#enqueue(key);
    }
  }

  #enqueue(key: string): void {
    this.#ready.push(key);
    this.#hooks.depth?.(this.depth);
    if (this.#run !== undefined) void this.#take(this.#run);
  }

  /** Marks the first key of a group as being processed. */
  #start(group: string, key: string): void {
    this.#ready.take(group);
    const added = this.#dirty.get(key) ?? this.#clock.now();
    this.#dirty.delete(key);
    this.#processing.add(key);
    this.#hooks.depth?.(this.depth);
    this.#hooks.latency?.(this.#clock.now() - added, key);
  }

  /** Ends `run` after its last handler has finished. */
  #settle({ signal, atWork, ended }: Run): void {
    if (signal.aborted && atWork === 0) ended.resolve(undefined);
  }
}
