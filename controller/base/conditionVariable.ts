import { unlessAborted, within } from '../../runtime/time/clock.ts';

/** Lets waits check their condition again. */
export class ConditionVariable {
  #rung = Promise.withResolvers<undefined>();

  ring(): void {
    this.#rung.resolve(undefined);
    this.#rung = Promise.withResolvers();
  }

  /** @returns false if the time has run out @throws the reason of the signal */
  async until(isReached: () => boolean, limitMs: number, signal: AbortSignal): Promise<boolean> {
    const endMs = performance.now() + limitMs;
    while (!isReached()) {
      if (performance.now() >= endMs) return false;
      await unlessAborted(within(this.#rung.promise, endMs - performance.now()), signal);
    }
    return true;
  }
}
