/** How much faster or slower this clock runs while it approaches the system time. */
const CORRECTION = 0.01;

/**
 * The time of day, without jumps. If the system time is set, this clock approaches it by running 1% faster or slower, so that no time
 * limit ends early or late.
 */
export class SteadyTime {
  readonly #systemMs: () => number;
  readonly #monotonicMs: () => number;
  #readMs: number;
  #ms: number;

  constructor(systemMs = Date.now, monotonicMs = (): number => performance.now()) {
    this.#systemMs = systemMs;
    this.#monotonicMs = monotonicMs;
    this.#readMs = monotonicMs();
    this.#ms = systemMs();
  }

  now(): Date {
    const readMs = this.#monotonicMs();
    const passedMs = readMs - this.#readMs;
    const most = passedMs * CORRECTION;
    const behindMs = this.#systemMs() - this.#ms - passedMs;
    this.#ms += passedMs + Math.min(Math.max(behindMs, -most), most);
    this.#readMs = readMs;
    return new Date(this.#ms);
  }

  /** How far the system time is ahead, in milliseconds, for example after the machine was suspended. */
  get behindMs(): number {
    return this.#systemMs() - this.now().getTime();
  }

  /** Jumps to the system time if that is ahead. Call it only while no time limit runs. */
  catchUp(): void {
    this.#ms += Math.max(0, this.behindMs);
  }
}
