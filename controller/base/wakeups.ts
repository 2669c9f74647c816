import type { ReflectorFault } from '../../kube/watch/reflector.ts';
import type { Log } from '../../runtime/program/log.ts';

/** How a watch reports to the controller. */
export interface ReleaseCallbacks {
  wake: (release: string) => void;
  fault: (fault: ReflectorFault) => void;
}

/**
 * Waits that outlive a reconcile: when one ends, the Release is reconciled again. Each reconcile first cancels the waits of
 * the previous one.
 */
export class Wakeups {
  readonly #wake: (release: string) => void;
  readonly #log: Log;
  readonly #waits = new Map<string, AbortController>();

  constructor(wake: (release: string) => void, log: Log) {
    this.#wake = wake;
    this.#log = log;
  }

  /** Cancels all waits of the Release. */
  forget(release: string): void {
    this.#waits.get(release)?.abort();
    this.#waits.delete(release);
  }

  /** Wakes the Release when the wait ends, also if it fails: the reconcile then finds the cause. */
  add(release: string, wait: (signal: AbortSignal) => Promise<void>): void {
    const controller = this.#waits.getOrInsertComputed(release, () => new AbortController());
    void wait(controller.signal)
      .catch((error: unknown) => {
        if (!controller.signal.aborted)
          this.#log.warn({ release, err: error }, 'waiting failed; the Release is reconciled again');
      })
      .finally(() => {
        if (!controller.signal.aborted) this.#wake(release);
      });
  }

  stop(): void {
    for (const release of [...this.#waits.keys()]) this.forget(release);
  }
}
