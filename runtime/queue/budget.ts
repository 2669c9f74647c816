import { LRUCache } from 'lru-cache';

/** Rate limit per key: an initial burst, then a steady rate. */
export interface BudgetLimits {
  burst: number;
  perMinute: number;
}

interface Bucket {
  tokens: number;
  at: number;
}

/** A token bucket per key; the least recently used keys are evicted. */
export class Budget {
  readonly #limits: BudgetLimits;
  readonly #buckets: LRUCache<string, Bucket>;

  constructor(limits: BudgetLimits, maxKeys: number) {
    this.#limits = limits;
    this.#buckets = new LRUCache({ maxSize: maxKeys, sizeCalculation: () => 1 });
  }

  /** Takes one token of the key. Returns false if there is none left. `now` is in milliseconds. */
  take(key: string, now: number): boolean {
    const allowed = this.has(key, now);
    this.spend(key, now, allowed ? 1 : 0);
    return allowed;
  }

  /** Whether the key has a token left. */
  has(key: string, now: number): boolean {
    return this.#tokensOf(key, now) >= 1;
  }

  /** How long it takes until the key has a token again. */
  waitMs(key: string, now: number): number {
    return Math.max(0, Math.ceil(((1 - this.#tokensOf(key, now)) / this.#limits.perMinute) * 60_000));
  }

  /** Takes the given number of tokens. The balance may become negative, which delays the next token. */
  spend(key: string, now: number, tokens: number): void {
    this.#buckets.set(key, { tokens: this.#tokensOf(key, now) - tokens, at: now });
  }

  #tokensOf(key: string, now: number): number {
    const { burst, perMinute } = this.#limits;
    const last = this.#buckets.peek(key) ?? { tokens: burst, at: now };
    return Math.min(burst, last.tokens + ((now - last.at) / 60_000) * perMinute);
  }
}
