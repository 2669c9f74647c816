import { Budget } from '../../runtime/queue/budget.ts';
import { TooLargeError } from './errors.ts';
import { Parts } from './parts.ts';
import { pause, systemClock, within, NEVER } from '../../runtime/time/clock.ts';

/** Half a second at once, then a fifth of the time, in milliseconds. */
const BUSY_TIME = { burst: 500, perMinute: 12_000 };
/** What it costs at least to receive a part, in milliseconds: a server can send each byte as a part of its own. */
const PART_MS = 0.02;
const MIB = 1024 * 1024;
/** For answers that are not complete or not parsed, in bytes. */
const MAX_UNFINISHED = 64 * MIB;
/** How long an answer waits for others to end. */
const PATIENCE_MS = 5_000;

/**
 * Limits what the answers of some servers take of this process. They can send events without end, each of which has to be parsed and
 * compared before anybody else has a turn, and they can keep any number of answers open just before their end.
 */
export class AnswerShare {
  readonly #time = new Budget(BUSY_TIME, 1);
  /** Oldest first. */
  readonly #unfinished = new Set<Parts>();
  #bytes = 0;
  #freed = Promise.withResolvers<undefined>();

  /** Collects an answer, or a line of it. */
  collect(): Parts {
    return new Parts((parts, by) => this.#resized(parts, by));
  }

  /**
   * Passes on the parts of an answer. Waits between them if their reader has worked for too long, or if there is no room for more.
   * @param collected what the reader keeps of them
   * @throws TooLargeError if there is no room
   */
  async *pace<Part>(parts: AsyncIterable<Part>, collected: Parts): AsyncGenerator<Part, void, undefined> {
    for await (const part of parts) {
      await this.#room(collected);
      await this.#turn();
      const began = systemClock.now();
      yield part;
      this.#spend(began - PART_MS);
    }
  }

  /** Does the work as soon as there is time for it. */
  async run<Result>(work: () => Result): Promise<Result> {
    await this.#turn();
    const began = systemClock.now();
    try {
      return work();
    } finally {
      this.#spend(began);
    }
  }

  /** The oldest answer always continues: otherwise, all could wait for each other. */
  async #room(collected: Parts): Promise<void> {
    while (this.#bytes > MAX_UNFINISHED && this.#unfinished.values().next().value !== collected) {
      if (!(await within(this.#freed.promise, PATIENCE_MS)))
        throw new TooLargeError(
          `the unfinished answers of the clusters of this namespace take more than ${MAX_UNFINISHED / MIB} MiB`,
        );
    }
  }

  #resized(parts: Parts, by: number): void {
    this.#bytes += by;
    if (parts.size > 0) this.#unfinished.add(parts);
    else this.#unfinished.delete(parts);
    if (by > 0) return;
    this.#freed.resolve(undefined);
    this.#freed = Promise.withResolvers();
  }

  async #turn(): Promise<void> {
    for (let ms = this.#wait(); ms > 0; ms = this.#wait()) await pause(systemClock, ms, NEVER);
  }

  #wait(): number {
    return this.#time.waitMs('', systemClock.now());
  }

  #spend(began: number): void {
    const now = systemClock.now();
    this.#time.spend('', now, now - began);
  }
}
