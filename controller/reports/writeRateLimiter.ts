import { Budget } from '../../runtime/queue/budget.ts';

const LIMITS = { burst: 20, perMinute: 60 };
const ALL = 'all';

/** Limits the writes that are not urgent to one per second for the whole controller. Who has waited longest is first. */
export class WriteRateLimiter {
  readonly #budget = new Budget(LIMITS, 1);
  /** In the order in which they came. */
  readonly #waiting = new Map<object, () => void>();
  #timer: NodeJS.Timeout | undefined;

  /** @param who keeps its place if it is already waiting */
  enter(who: object, write: () => void): void {
    this.#waiting.set(who, write);
    this.#next();
  }

  leave(who: object): void {
    this.#waiting.delete(who);
  }

  stop(): void {
    this.#waiting.clear();
    clearTimeout(this.#timer);
  }

  #next(): void {
    clearTimeout(this.#timer);
    for (const [who, write] of this.#waiting) {
      const now = performance.now();
      if (!this.#budget.take(ALL, now)) {
        this.#timer = setTimeout(() => this.#next(), this.#budget.waitMs(ALL, now));
        return;
      }
      this.#waiting.delete(who);
      write();
    }
  }
}
