import type { Clock, Timer } from '../../runtime/time/clock.ts';
import { KubeError } from '../transport/errors.ts';
import type { Transport } from '../transport/transport.ts';

/** This process is no longer the leader and must not write, because another process may lead now. */
export class LeadershipOver extends KubeError {
  override name = 'LeadershipOver';
}

/** A period of leadership. It ends unless it is extended in time, and cannot be resumed after its end. */
export class Term {
  readonly #clock: Clock;
  readonly #name: string;
  readonly #over = new AbortController();
  #until: number;
  #timer: Timer;

  /**
   * @param name name of the Lease, for error messages
   * @param until end of the term on the given clock
   */
  constructor(clock: Clock, name: string, until: number) {
    this.#clock = clock;
    this.#name = name;
    this.#until = until;
    this.#timer = this.#endInTime();
  }

  /**
   * Aborts when the term ends. After a process was suspended this can be late, so call `check` before each
   * write.
   */
  get signal(): AbortSignal {
    return this.#over.signal;
  }

  get isOver(): boolean {
    if (!this.#over.signal.aborted && this.#clock.now() >= this.#until)
      this.end('it was not renewed in time');
    return this.#over.signal.aborted;
  }

  /** @throws LeadershipOver */
  check(): void {
    if (this.isOver) throw this.#over.signal.reason;
  }

  /** Does nothing if the term is already over. */
  extend(until: number): void {
    if (this.isOver) return;
    this.#until = until;
    this.#clock.clearTimeout(this.#timer);
    this.#timer = this.#endInTime();
  }

  end(why: string): void {
    this.#clock.clearTimeout(this.#timer);
    this.#over.abort(new LeadershipOver(`Lease ${this.#name}: this process is no longer the leader: ${why}`));
  }

  /** Checks the time again when the timer fires, because timers may fire slightly early. */
  #endInTime(): Timer {
    const end = (): void => {
      if (!this.isOver) this.#timer = this.#endInTime();
    };
    return this.#clock.setTimeout(end, Math.ceil(this.#until - this.#clock.now()));
  }
}

/** Prevents writes after the process has lost leadership. */
export interface Fence {
  around: (transport: Transport) => Transport;
  /**
   * Call before a write that does not use the transport.
   * @throws LeadershipOver
   */
  check: () => void;
}

/** For processes without leader election. */
export const NO_FENCE: Fence = { around: (transport) => transport, check: () => undefined };

export function fenceOf(term: Pick<Term, 'check'>): Fence {
  return { around: (transport) => duringTerm(transport, term), check: () => term.check() };
}

/**
 * Returns a transport that rejects writes with LeadershipOver after the end of the term; reads are still
 * allowed. No client can stop the one write that was between its check and the sending when the operating
 * system suspended the process.
 */
export function duringTerm(transport: Transport, term: Pick<Term, 'check'>): Transport {
  return {
    request: (request) =>
      transport.request(
        request.method === 'GET' ? request : { ...request, checkBeforeSend: () => term.check() },
      ),
    stream: (request) => transport.stream(request),
    close: () => transport.close(),
  };
}
