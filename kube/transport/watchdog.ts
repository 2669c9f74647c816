import type { Clock } from '../../runtime/time/clock.ts';
import { KubeError } from './errors.ts';

/** The other side sent nothing within the time limit, usually because the connection is broken. */
export class IdleTimeoutError extends KubeError {
  // Logs and statuses of released versions have this name.
  override name = 'SilenceError';
}

/**
 * Limits the time of each step of an exchange. If a step takes longer than `limitMs`, or the parent signal
 * aborts, the step fails and `signal` aborts. This also works for steps that ignore the signal.
 */
export class Watchdog {
  readonly #clock: Clock;
  readonly #limitMs: number;
  readonly #what: string;
  readonly #parent: AbortSignal;
  readonly #controller = new AbortController();
  #interrupt: ((reason: unknown) => void) | undefined;

  /** `what` names the exchange in errors. The caller must call `close` at the end. */
  constructor(clock: Clock, limitMs: number, what: string, parent: AbortSignal) {
    this.#clock = clock;
    this.#limitMs = limitMs;
    this.#what = what;
    this.#parent = parent;
    if (parent.aborted) this.#controller.abort(parent.reason);
    parent.addEventListener('abort', this.#onParentAbort);
  }

  /** Pass this signal to the exchange. */
  get signal(): AbortSignal {
    return this.#controller.signal;
  }

  /**
   * Runs a step with the time limit.
   * @throws IdleTimeoutError, the reason of the parent signal, or the error of the step
   */
  async guard<T>(step: () => Promise<T>): Promise<T> {
    this.signal.throwIfAborted();
    const interrupted = Promise.withResolvers<never>();
    this.#interrupt = interrupted.reject;
    const timer = this.#clock.setTimeout(() => this.#end(this.#idleError()), this.#limitMs);
    try {
      return await Promise.race([step(), interrupted.promise]);
    } finally {
      this.#interrupt = undefined;
      this.#clock.clearTimeout(timer);
    }
  }

  /** Ends the exchange and aborts `signal`. */
  close(): void {
    this.#parent.removeEventListener('abort', this.#onParentAbort);
    this.#controller.abort();
  }

  readonly #onParentAbort = (): void => this.#end(this.#parent.reason);

  #end(reason: unknown): void {
    this.#controller.abort(reason);
    this.#interrupt?.(reason);
  }

  #idleError(): IdleTimeoutError {
    return new IdleTimeoutError(`${this.#what}: no data for ${Math.round(this.#limitMs / 1000)} s`);
  }
}
