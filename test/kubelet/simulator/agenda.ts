import { ApiError } from '../../../kube/transport/errors.ts';

const RETRY_MS = 500;
/** A timer with a longer delay would fire at once. */
const LONGEST_MS = 2 ** 31 - 1;

/** Holds the next write for each object, and repeats it until it succeeds or another one replaces it. */
export class Agenda {
  readonly #timers = new Map<string, NodeJS.Timeout>();
  readonly #onFault: (error: unknown) => void;

  constructor(onFault: (error: unknown) => void) {
    this.#onFault = onFault;
  }

  plan(key: string, delayMs: number, write: () => Promise<unknown>): void {
    this.cancel(key);
    const run = async (): Promise<void> => {
      const isSettled = await this.#attempt(write);
      if (this.#timers.get(key) !== timer) return;
      if (isSettled) this.#timers.delete(key);
      else this.plan(key, RETRY_MS, write);
    };
    const timer = setTimeout(() => void run(), Math.min(delayMs, LONGEST_MS));
    this.#timers.set(key, timer);
  }

  cancel(key: string): void {
    clearTimeout(this.#timers.get(key));
    this.#timers.delete(key);
  }

  async #attempt(write: () => Promise<unknown>): Promise<boolean> {
    try {
      await write();
      return true;
    } catch (error) {
      // The object has changed or is gone, and the event about that decides what happens next.
      if (error instanceof ApiError && [404, 409].includes(error.status)) return true;
      this.#onFault(error);
      return false;
    }
  }
}
