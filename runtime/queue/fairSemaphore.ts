import { FairQueue, type QueueHead } from './fairQueue.ts';
import { Places } from './places.ts';
import { NEVER } from '../time/clock.ts';

/** Whose work it is, such as a namespace, and what ends it early. */
export interface WorkOf {
  group: string;
  signal?: AbortSignal;
}

/** Limits how much work runs at the same time. Groups take turns, and each is sure of a quarter of the places. */
export class FairSemaphore {
  readonly #places: Places;
  /** Ids of the work that waits for a place. */
  readonly #queue = new FairQueue((id) => this.#waiting.get(id)?.group ?? '');
  readonly #waiting = new Map<string, { group: string; enter: () => void }>();
  readonly #lends: boolean;
  #lastId = 0;

  /** @param lends places that nobody waits for go to any group. Others still get their quarter at once, in addition */
  constructor(places: number, lends = false) {
    this.#lends = lends;
    this.#places = new Places(places);
  }

  /** @throws what the work throws; the reason of the signal if it is aborted before the work begins */
  async run<Result>({ group, signal = NEVER }: WorkOf, work: () => Promise<Result>): Promise<Result> {
    await this.#enter(group, signal);
    try {
      return await work();
    } finally {
      this.#places.free(group, 1);
      this.#startWaiting();
    }
  }

  /** Waits for a place. */
  async #enter(group: string, signal: AbortSignal): Promise<void> {
    signal.throwIfAborted();
    const id = String((this.#lastId += 1));
    const entered = Promise.withResolvers<undefined>();
    const abort = (): void => {
      if (this.#waiting.delete(id)) entered.reject(signal.reason);
    };
    signal.addEventListener('abort', abort);
    this.#waiting.set(id, { group, enter: () => entered.resolve(undefined) });
    this.#queue.push(id);
    this.#startWaiting();
    await entered.promise.finally(() => signal.removeEventListener('abort', abort));
  }

  #startWaiting(): void {
    const next = (): QueueHead | undefined =>
      this.#queue.next(({ group }) => this.#places.hasOwn(group, 1)) ??
      this.#queue.next(() => this.#lends && this.#places.hasSpare(1));
    for (let turn = next(); turn !== undefined; turn = next()) {
      this.#queue.take(turn.group);
      const work = this.#waiting.get(turn.key);
      // What was aborted while it waited does not need its place.
      if (work === undefined) continue;
      this.#waiting.delete(turn.key);
      this.#places.take(turn.group, 1);
      work.enter();
    }
  }
}
