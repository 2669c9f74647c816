import { type Clock, LONGEST_TIMER_MS, type Timer } from '../time/clock.ts';

interface DelayedKey {
  key: string;
  /** Time on the clock, in milliseconds. */
  due: number;
  /** Position in the heap, so that the entry can be moved when it becomes due earlier. */
  index: number;
}

/**
 * Delays keys; if a key is added several times, the earliest time wins. A binary heap with a single timer,
 * because thousands of keys may be waiting.
 */
export class DelayQueue {
  readonly #clock: Clock;
  readonly #onDue: (key: string) => void;
  readonly #heap: DelayedKey[] = [];
  readonly #entries = new Map<string, DelayedKey>();
  #timer: Timer;
  #timerDue = Infinity;

  /** `onDue` is called once per key when it becomes due. */
  constructor(clock: Clock, onDue: (key: string) => void) {
    this.#clock = clock;
    this.#onDue = onDue;
  }

  get length(): number {
    return this.#heap.length;
  }

  /** Schedules `key` in `ms` milliseconds, unless it is due earlier already. */
  add(key: string, ms: number): void {
    const due = this.#clock.now() + ms;
    const known = this.#entries.get(key);
    if (known === undefined) {
      const entry = { key, due, index: this.#heap.length };
      this.#heap.push(entry);
      this.#entries.set(key, entry);
      this.#up(entry);
    } else if (due < known.due) {
      known.due = due;
      this.#up(known);
    }
    this.#arm();
  }

  /** Removes all keys and stops the timer. */
  clear(): void {
    this.#heap.length = 0;
    this.#entries.clear();
    this.#arm();
  }

  #arm(): void {
    const due = this.#heap[0]?.due ?? Infinity;
    if (due === this.#timerDue) return;
    if (this.#timerDue !== Infinity) this.#clock.clearTimeout(this.#timer);
    this.#timerDue = due;
    if (due === Infinity) return;
    const wait = Math.min(Math.max(due - this.#clock.now(), 0), LONGEST_TIMER_MS);
    this.#timer = this.#clock.setTimeout(() => this.#fire(), wait);
  }

  #fire(): void {
    this.#timerDue = Infinity;
    const now = this.#clock.now();
    for (let first = this.#heap[0]; first !== undefined && first.due <= now; first = this.#heap[0]) {
      this.#removeFirst(first);
      this.#onDue(first.key);
    }
    this.#arm();
  }

  #removeFirst(first: DelayedKey): void {
    this.#entries.delete(first.key);
    const last = this.#heap.pop();
    if (last === undefined || last === first) return;
    this.#place(last, 0);
    this.#down(last);
  }

  #up(entry: DelayedKey): void {
    for (;;) {
      const parent = this.#heap[(entry.index - 1) >> 1];
      if (parent === undefined || parent.due <= entry.due) return;
      this.#swap(entry, parent);
    }
  }

  #down(entry: DelayedKey): void {
    for (;;) {
      const left = this.#heap[2 * entry.index + 1];
      const right = this.#heap[2 * entry.index + 2];
      const child = right !== undefined && left !== undefined && right.due < left.due ? right : left;
      if (child === undefined || entry.due <= child.due) return;
      this.#swap(entry, child);
    }
  }

  #swap(a: DelayedKey, b: DelayedKey): void {
    const { index } = a;
    this.#place(a, b.index);
    this.#place(b, index);
  }

  #place(entry: DelayedKey, index: number): void {
    entry.index = index;
    this.#heap[index] = entry;
  }
}
