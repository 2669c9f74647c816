import { type Clock, type Timer, timerMs } from '../time/clock.ts';

/** Delays keys; if a key is added several times, the earliest time wins. */
export class DelayQueue {
  readonly #clock: Clock;
  readonly #onDue: (key: string) => void;
  readonly #waiting = new Map<string, { due: number; timer: Timer }>();

  /** `onDue` is called once per key when it becomes due. */
  constructor(clock: Clock, onDue: (key: string) => void) {
    this.#clock = clock;
    this.#onDue = onDue;
  }

  /** Schedules `key` in `ms` milliseconds, unless it is due earlier already. */
  add(key: string, ms: number): void {
    const due = this.#clock.now() + ms;
    const known = this.#waiting.get(key);
    if (known !== undefined && known.due <= due) return;
    if (known !== undefined) this.#clock.clearTimeout(known.timer);
    const timer = this.#clock.setTimeout(() => this.#fire(key, due), timerMs(ms));
    this.#waiting.set(key, { due, timer });
  }

  /** Removes all keys and stops their timers. */
  clear(): void {
    for (const { timer } of this.#waiting.values()) this.#clock.clearTimeout(timer);
    this.#waiting.clear();
  }

  /** A timer may fire a moment early, and has a longest time. */
  #fire(key: string, due: number): void {
    this.#waiting.delete(key);
    const leftMs = due - this.#clock.now();
    if (leftMs > 0) this.add(key, leftMs);
    else this.#onDue(key);
  }
}
