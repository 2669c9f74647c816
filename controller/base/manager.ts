import { setMaxListeners } from 'node:events';

/** A part of the controller that runs by itself, or keeps something that has to end. */
export interface Loop {
  /** Runs until the signal aborts. */
  run?: (signal: AbortSignal) => Promise<void>;
  /** Called after all loops have ended. */
  stop?: () => void | Promise<void>;
  /** Called for a Release that was deleted, by its key, while no reconcile of it runs. */
  forget?: (release: string) => void;
}

/** Runs all loops of the controller, and ends them together. */
export class Manager {
  readonly #loops: Loop[] = [];

  /**
   * @param loopOf says how the part runs, stops and forgets
   * @returns the part
   */
  add<Part>(part: Part, loopOf: (part: Part) => Loop): Part {
    this.#loops.push(loopOf(part));
    return part;
  }

  forget(release: string): void {
    for (const { forget } of this.#loops) forget?.(release);
  }

  /** Runs until the signal aborts or a loop fails. Parts stop in the reverse order of `add`. @throws the error of that loop */
  async run(signal: AbortSignal): Promise<void> {
    const failed = new AbortController();
    const either = AbortSignal.any([signal, failed.signal]);
    setMaxListeners(0, either);
    await Promise.all(
      this.#loops.map(async ({ run }) => await run?.(either).catch((error: unknown) => failed.abort(error))),
    );
    for (const { stop } of this.#loops.toReversed()) await stop?.();
    failed.signal.throwIfAborted();
  }
}

/** The loop of a part that only runs. */
export function running(part: Required<Pick<Loop, 'run'>>): Loop {
  return { run: (signal) => part.run(signal) };
}

/** The loop of a part that keeps something for each Release, or until it is stopped. */
export function remembering(part: Pick<Loop, 'stop' | 'forget'>): Loop {
  return { stop: () => part.stop?.(), forget: (release) => part.forget?.(release) };
}
