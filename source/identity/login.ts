// Keeps logins in memory, and renews them (docs/guides/identity.md, "Logins without stored passwords").
import { LRUCache } from 'lru-cache';
import { SourceError } from '../../engine/source/fetched.ts';

/** A login has failed. Its message has no token. It is retried, since no event says that a cloud has begun to trust. */
export class LoginError extends SourceError {
  /** Nobody has refused: a server is down. */
  readonly isOutage: boolean;
  /** The refusal is clear, so a login that was issued before is not used any more. */
  readonly isDenial: boolean;

  constructor(
    message: string,
    {
      isOutage = false,
      isDenial = !isOutage,
      cause,
    }: { isOutage?: boolean; isDenial?: boolean; cause?: unknown } = {},
  ) {
    super(message, { retryable: true, cause });
    this.isOutage = isOutage;
    this.isDenial = isDenial;
  }
}

export interface Issued<T> {
  value: T;
  lifeMs: number;
  /** Ends a login that would outlive its use. It does not reject. */
  revoke?: () => Promise<void>;
}

const RENEWED_AFTER = 4 / 5;
const MAX_AGE_MS = 3_600_000;
/** Between the end of an exchange and the start of the next. */
const PAUSE_MS = 10_000;
/** A login that ends this soon could end while it is on its way. */
const MARGIN_MS = 10_000;

interface Kept extends Pick<Issued<unknown>, 'value' | 'revoke'> {
  renewAtMs: number;
  endMs: number;
}

interface State {
  kept?: Kept | undefined;
  /** The last exchange, which may have failed. It has no end while it runs. */
  last?: { result: Promise<unknown>; endedMs?: number };
  /** The calls of `use` that have not ended. */
  uses: Set<Promise<unknown>>;
}

const states = new LRUCache<string, State>({
  max: 10_000,
  ttl: 2 * MAX_AGE_MS,
  updateAgeOnGet: true,
  ttlAutopurge: true,
  dispose: (state) => keep(state, undefined),
});

function keep(state: State, next: Kept | undefined): void {
  const { revoke } = state.kept ?? {};
  state.kept = next;
  if (revoke !== undefined) void Promise.allSettled(state.uses).then(revoke);
}

/** The login of one account at one destination. All with the same key share their exchanges. */
export class Login<T> {
  /** Stands for the login in ids and caches, so that a renewal changes none. */
  readonly key: string;
  readonly #exchange: () => Promise<Issued<T>>;

  constructor(account: { key: string }, destination: readonly unknown[], exchange: () => Promise<Issued<T>>) {
    this.key = JSON.stringify([account.key, ...destination]);
    this.#exchange = exchange;
  }

  /** A login that is still valid is returned at once, and renewed in the background. @throws LoginError */
  async get(): Promise<T> {
    const { kept } = this.#state;
    if (kept === undefined || Date.now() >= kept.endMs - MARGIN_MS) return await this.renew();
    // If that drops the login, the next call gets its error.
    if (Date.now() >= kept.renewAtMs) void Promise.allSettled([this.renew()]);
    return kept.value as T;
  }

  /** Call it after a rejection. @returns the same login if it is too early for another, or if no other is issued now @throws LoginError */
  async renew(): Promise<T> {
    const state = this.#state;
    const { last } = state;
    if (last !== undefined && Math.abs(Date.now() - (last.endedMs ?? Date.now())) < PAUSE_MS)
      return (await last.result) as T;
    const running: NonNullable<State['last']> = {
      result: this.#run(state).finally(() => (running.endedMs = Date.now())),
    };
    state.last = running;
    return (await running.result) as T;
  }

  /** Works with the login, and once more with a new one if that is rejected. */
  async use<Result>(
    work: (login: T) => Promise<Result>,
    isRejection: (error: unknown) => boolean,
  ): Promise<Result> {
    const twice = async (): Promise<Result> => {
      const first = await this.get();
      try {
        return await work(first);
      } catch (error) {
        const next = isRejection(error) ? await this.renew() : first;
        if (next === first) throw error;
        return await work(next);
      }
    };
    const { uses } = this.#state;
    const result = twice();
    uses.add(result);
    return await result.finally(() => uses.delete(result));
  }

  async #run(state: State): Promise<T> {
    const startedMs = Date.now();
    try {
      const { lifeMs, ...issued } = await this.#exchange();
      keep(state, {
        ...issued,
        renewAtMs: startedMs + Math.min(lifeMs * RENEWED_AFTER, MAX_AGE_MS),
        endMs: startedMs + lifeMs,
      });
      return issued.value;
    } catch (error) {
      const { kept } = state;
      const isDenial = error instanceof LoginError && error.isDenial;
      if (!isDenial && kept !== undefined && Date.now() < kept.endMs) return kept.value as T;
      keep(state, undefined);
      throw error;
    }
  }

  get #state(): State {
    const state = states.get(this.key) ?? { uses: new Set() };
    states.set(this.key, state);
    return state;
  }
}
