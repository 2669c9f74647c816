import type { Clock, Random } from './clock.ts';

export interface BackoffLimits {
  /** First delay, in milliseconds. */
  baseMs: number;
  /** Longest delay, in milliseconds. */
  maxMs: number;
}

/**
 * Returns the delay before retry number `attempt` (starting at 0): `baseMs` doubled for each attempt, up to
 * `maxMs`, minus a random part of up to one half, so that clients that failed together do not retry together.
 */
export function backoffDelay(attempt: number, { baseMs, maxMs }: BackoffLimits, random: Random): number {
  const full = Math.min(baseMs * 2 ** attempt, maxMs);
  return full * (1 - random() / 2);
}

/**
 * Back-off of a loop. It is reset by `reset()`, or if the previous failure was more than `resetAfterMs` ago,
 * so that a rare failure does not inherit a long delay (client-go's reflector uses two minutes).
 */
export class Backoff {
  readonly #limits: BackoffLimits;
  readonly #resetAfterMs: number;
  readonly #clock: Clock;
  readonly #random: Random;
  #attempt = 0;
  #lastFailure = -Infinity;

  constructor(limits: BackoffLimits, resetAfterMs: number, clock: Clock, random: Random) {
    this.#limits = limits;
    this.#resetAfterMs = resetAfterMs;
    this.#clock = clock;
    this.#random = random;
  }

  /** Records a failure and returns the delay before the next attempt, in milliseconds. */
  next(): number {
    const now = this.#clock.now();
    if (now - this.#lastFailure > this.#resetAfterMs) this.reset();
    this.#lastFailure = now;
    const delay = backoffDelay(this.#attempt, this.#limits, this.#random);
    this.#attempt += 1;
    return delay;
  }

  reset(): void {
    this.#attempt = 0;
  }
}
