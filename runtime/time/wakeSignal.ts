import { unlessAborted } from './clock.ts';

/** Wakes up a waiting loop when something has changed. Several rings before the next wait count as one. */
export class WakeSignal {
  #rung = Promise.withResolvers<undefined>();

  ring(): void {
    this.#rung.resolve(undefined);
  }

  /**
   * Resolves at the next ring, immediately if there was one since the last call, or after `withinMs`.
   * @throws the reason of the signal when it aborts
   */
  async heard(signal: AbortSignal, withinMs?: number): Promise<void> {
    const timer = withinMs === undefined ? undefined : setTimeout(() => this.ring(), withinMs);
    try {
      await unlessAborted(this.#rung.promise, signal);
    } finally {
      clearTimeout(timer);
    }
    this.#rung = Promise.withResolvers<undefined>();
  }
}
