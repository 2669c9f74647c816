/** A first-in, first-out queue without the cost of Array.shift. */
class Fifo {
  #items: string[] = [];
  #head = 0;

  get length(): number {
    return this.#items.length - this.#head;
  }

  get first(): string | undefined {
    return this.#items[this.#head];
  }

  push(item: string): void {
    this.#items.push(item);
  }

  shift(): void {
    this.#head += 1;
    if (this.#head * 2 <= this.#items.length) return;
    this.#items = this.#items.slice(this.#head);
    this.#head = 0;
  }
}

/** The first key of a group. */
export interface QueueHead {
  group: string;
  key: string;
}

/**
 * Serves groups in turn (round robin) and each group first in, first out, so that a group with 10,000 keys
 * delays the others by only one key.
 */
export class FairQueue {
  readonly #groupOf: (key: string) => string;
  /** In the order of their turns. */
  readonly #groups = new Map<string, Fifo>();
  #length = 0;

  /** `groupOf` must always return the same group for the same key. */
  constructor(groupOf: (key: string) => string) {
    this.#groupOf = groupOf;
  }

  get length(): number {
    return this.#length;
  }

  push(key: string): void {
    const group = this.#groupOf(key);
    const waiting = this.#groups.get(group) ?? new Fifo();
    waiting.push(key);
    this.#groups.set(group, waiting);
    this.#length += 1;
  }

  /** The next key that `mayStart`, in the order of the turns; undefined if there is none. */
  next(mayStart: (head: QueueHead) => boolean): QueueHead | undefined {
    for (const [group, { first: key }] of this.#groups) {
      if (key !== undefined && mayStart({ group, key })) return { group, key };
    }
    return undefined;
  }

  /** Removes the first key of a group, whose next turn comes after those of all others. */
  take(group: string): void {
    const waiting = this.#groups.get(group);
    if (waiting === undefined) return;
    waiting.shift();
    this.#length -= 1;
    this.#groups.delete(group);
    if (waiting.length > 0) this.#groups.set(group, waiting);
  }
}
