import { type Clock, unlessAborted } from '../../runtime/time/clock.ts';
import { ConnectionError } from '../transport/errors.ts';

/** The shortest watch that a server offers (s). If it ends in time, the connection has delivered what happened before it began. */
export const BRIEF_WATCH_S = 1;
/** Enough for a brief watch that stays silent, and the list after it (ms). */
const LIMIT_MS = 15_000;

/** Those who wait for a mirror to catch up. Only a request that begins after they have asked can answer them. */
export class CatchUps {
  readonly #clock: Clock;
  readonly #waiting = new Set<() => void>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get areWanted(): boolean {
    return this.#waiting.size > 0;
  }

  /** @throws ConnectionError after the time limit; the reason of the signal */
  async wait(what: string, signal: AbortSignal): Promise<void> {
    const { promise, resolve, reject } = Promise.withResolvers<undefined>();
    const answer = (): void => resolve(undefined);
    const late = `it has not caught up within ${LIMIT_MS / 1000} s – check the API server and any proxy in front of it`;
    const timer = this.#clock.setTimeout(
      () => reject(new ConnectionError(`watch of ${what}`, new Error(late))),
      LIMIT_MS,
    );
    this.#waiting.add(answer);
    try {
      await unlessAborted(promise, signal);
    } finally {
      this.#clock.clearTimeout(timer);
      this.#waiting.delete(answer);
    }
  }

  /** Call this before a request. @returns what to call once its result is in the mirror */
  begin(): () => void {
    const asked = [...this.#waiting];
    return () => {
      for (const answer of asked) {
        this.#waiting.delete(answer);
        answer();
      }
    };
  }
}
