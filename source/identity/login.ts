// Keeps logins in memory, and renews them (docs/reference/identity.md, "Renewal").
import { LRUCache } from 'lru-cache';
import { SourceError } from '../../engine/source/fetched.ts';

/** A login has failed. Its message has no token. It is retried, since no event says that a cloud has begun to trust. */
export class LoginError extends SourceError {
  /** Nobody has refused: a server is down. */
  readonly isOutage: boolean;

  constructor(message: string, { isOutage = false, cause }: { isOutage?: boolean; cause?: unknown } = {}) {
    super(message, { retryable: true, cause });
    this.isOutage = isOutage;
  }
}

export interface Issued<T> {
  value: T;
  lifeMs: number;
}

const RENEWED_AFTER = 4 / 5;
const MAX_AGE_MS = 3_600_000;
/** Between the starts of two exchanges. */
const PAUSE_MS = 10_000;

interface Kept {
  value: unknown;
  renewAtMs: number;
  endMs: number;
}

interface State {
  kept?: Kept | undefined;
  /** The last exchange, which may have ended or failed. */
  last?: { startedMs: number; result: Promise<unknown>; isRunning: boolean };
}

const states = new LRUCache<string, State>({ max: 10_000, ttl: 2 * MAX_AGE_MS, updateAgeOnGet: true });

/** The login of one account at one destination. All with the same key share their exchanges. */
export class Login<T> {
  /** Stands for the login in ids and caches, so that a renewal changes none. */
  readonly key: string;
  readonly #exchange: () => Promise<Issued<T>>;

  constructor(account: { key: string }, destination: readonly unknown[], exchange: () => Promise<Issued<T>>) {
    this.key = JSON.stringify([account.key, ...destination]);
    this.#exchange = exchange;
  }

  /** @throws LoginError */
  async get(): Promise<T> {
    const { kept } = this.#state;
    return kept !== undefined && Date.now() < kept.renewAtMs ? (kept.value as T) : await this.renew();
  }

  /** Call it after a rejection. @returns the same login if it is too early for another @throws LoginError */
  async renew(): Promise<T> {
    const state = this.#state;
    const { last } = state;
    if (last !== undefined && (last.isRunning || Math.abs(Date.now() - last.startedMs) < PAUSE_MS))
      return (await last.result) as T;
    const startedMs = Date.now();
    const result = this.#run(state, startedMs).finally(() => (running.isRunning = false));
    const running = { startedMs, result, isRunning: true };
    state.last = running;
    return await result;
  }

  /** Works with the login, and once more with a new one if that is rejected. */
  async use<Result>(
    work: (login: T) => Promise<Result>,
    isRejection: (error: unknown) => boolean,
  ): Promise<Result> {
    const first = await this.get();
    try {
      return await work(first);
    } catch (error) {
      const next = isRejection(error) ? await this.renew() : first;
      if (next === first) throw error;
      return await work(next);
    }
  }

  async #run(state: State, startedMs: number): Promise<T> {
    try {
      const { value, lifeMs } = await this.#exchange();
      const renewAtMs = startedMs + Math.min(lifeMs * RENEWED_AFTER, MAX_AGE_MS);
      state.kept = { value, renewAtMs, endMs: startedMs + lifeMs };
      return value;
    } catch (error) {
      const { kept } = state;
      if (error instanceof LoginError && error.isOutage && kept !== undefined && Date.now() < kept.endMs)
        return kept.value as T;
      state.kept = undefined;
      throw error;
    }
  }

  get #state(): State {
    const state = states.get(this.key) ?? {};
    states.set(this.key, state);
    return state;
  }
}
