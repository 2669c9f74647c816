import pLimit from 'p-limit';
import { CONCURRENCY } from '../../apply/cluster/cluster.ts';
import { DelayQueue } from '../../runtime/queue/delayQueue.ts';
import { systemClock } from '../../runtime/time/clock.ts';
import type { TrackedObject } from './trackedObject.ts';

/** Time between two reads of an object (ms). */
const APART_MS = { unhealthy: 10_000, healthy: 60_000 };

interface PollsOptions {
  /** Whether the health of the object counts, and no watch reports its changes. */
  isWanted: (tracked: TrackedObject) => boolean;
  /** Reads and assesses it. Must not throw. */
  look: (tracked: TrackedObject) => Promise<void>;
}

/** Reads objects that the controller may not watch. Only a change wakes their Release, whose reconcile would apply them again. */
export class Polls {
  readonly #options: PollsOptions;
  readonly #waiting = new Map<string, TrackedObject>();
  readonly #due = new DelayQueue(systemClock, (id) => void this.#reads(() => this.#poll(id)));
  readonly #reads = pLimit(CONCURRENCY);

  constructor(options: PollsOptions) {
    this.#options = options;
  }

  /** Plans the next read of an object, if it needs one. */
  plan(id: string, tracked: TrackedObject): void {
    if (!this.#isPolled(tracked)) return;
    const isHealthy = tracked.healthFor(tracked.renderRef ?? '')?.state === 'Healthy';
    this.#waiting.set(id, tracked);
    this.#due.add(id, isHealthy ? APART_MS.healthy : APART_MS.unhealthy);
  }

  stop(): void {
    this.#due.clear();
    this.#waiting.clear();
  }

  #isPolled(tracked: TrackedObject): boolean {
    return tracked.exists && tracked.ended === undefined && this.#options.isWanted(tracked);
  }

  async #poll(id: string): Promise<void> {
    const tracked = this.#waiting.get(id);
    this.#waiting.delete(id);
    if (tracked === undefined || !this.#isPolled(tracked)) return;
    await this.#options.look(tracked);
    this.plan(id, tracked);
  }
}
