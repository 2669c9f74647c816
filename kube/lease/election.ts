import { isAlreadyExists, isConflict, isNotFound, unless, unlessGone } from '../transport/errors.ts';
import { Watchdog } from '../transport/watchdog.ts';
import { claimed, heldFor, isHeld, type LeaseObservation, observe, released } from './decide.ts';
import type { LeaseClient } from './leaseClient.ts';
import type { Lease } from './record.ts';
import { Term } from './term.ts';
import { type Clock, pause, type Random, systemClock, NEVER } from '../../runtime/time/clock.ts';

/** Same meaning as in the leader election of client-go; in milliseconds. */
export interface ElectionTimes {
  /** How long other candidates wait after the last renewal they saw; whole seconds. */
  leaseDurationMs: number;
  /**
   * How long the holder continues without a successful renewal. Shorter than the lease duration, so that it
   * stops before another candidate starts.
   */
  renewDeadlineMs: number;
  /** Time between renewals, and between failed attempts. */
  retryPeriodMs: number;
}

export interface ElectionOptions {
  /** Use a separate connection, so that other requests cannot delay a renewal. */
  lease: LeaseClient;
  /** Unique for each process, also across restarts. */
  identity: string;
  times: ElectionTimes;
  /** Wall clock for the times in the record, which are informational only. */
  now: () => Date;
  /** Called for each failed request (which will be retried). Must not throw. */
  onFault: (error: unknown) => void;
  onHolder: (identity: string) => void;
  /** The Lease usually does not exist, so it is created without being read first. */
  isMostlyAbsent?: boolean;
  clock?: Clock;
  random?: Random;
}

/**
 * Limits each renewal to half of the deadline, so that there is time for a second attempt (as in
 * kube-scheduler).
 */
const ATTEMPTS_PER_DEADLINE = 2;
/** How long `lead` may take to stop after its term has ended. */
const STOP_TIMEOUT_MS = 30_000;

/** Same jitter factor as in client-go. */
const RETRY_JITTER = 1.2;

/** A Lease and the time (monotonic, ms) until which this process may act as leader. */
interface HeldLease {
  lease: Lease;
  until: number;
}

/**
 * Leader election with a Lease, as in client-go with two differences: candidates watch the Lease instead of
 * polling it, so that they notice a release immediately, and a deleted Lease counts as held until its last
 * holder must have stopped.
 */
export class Election {
  readonly #options: ElectionOptions;
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #candidate: { identity: string; leaseDurationMs: number };
  #observation: LeaseObservation | undefined;
  #holder = '';
  /** The Lease as this process has last released it. */
  released: Lease | undefined;

  /** @throws RangeError unless lease duration > renew deadline > retry period */
  constructor(options: ElectionOptions) {
    const { leaseDurationMs, renewDeadlineMs, retryPeriodMs } = options.times;
    if (!(leaseDurationMs > renewDeadlineMs && renewDeadlineMs > retryPeriodMs && retryPeriodMs > 0))
      throw new RangeError('leader election: lease duration > renew deadline > retry period > 0 must hold');
    this.#options = options;
    this.#clock = options.clock ?? systemClock;
    this.#random = options.random ?? Math.random;
    this.#candidate = { identity: options.identity, leaseDurationMs };
  }

  /** Whether the state of the Lease is known. */
  get isFollowing(): boolean {
    return this.#observation !== undefined;
  }

  /**
   * Acquires the Lease and calls `lead`, repeatedly, until the signal aborts.
   * @param lead must return when the term is over or the signal aborts; the Lease is renewed until then. If
   * it has not returned 30 s after the end of its term, `run` throws
   */
  async run(lead: (term: Term) => Promise<void>, signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      const held = await this.#acquire(signal);
      if (held !== undefined) await this.#leadOnce(held, lead);
    }
  }

  async #leadOnce(held: HeldLease, lead: (term: Term) => Promise<void>): Promise<void> {
    const term = new Term(this.#clock, this.#options.lease.name, held.until);
    const resting = new AbortController();
    const leading = lead(term).finally(() => resting.abort());
    leading.catch(() => undefined);
    const last = await this.#renewUntil(term, held.lease, resting.signal);
    const isOwn = !term.isOver;
    if (!isOwn) await this.#waitUntilStopped(leading, resting.signal);
    term.end('it has ended');
    if (isOwn) await this.#release(last);
    await leading;
  }

  async #waitUntilStopped(leading: Promise<void>, resting: AbortSignal): Promise<void> {
    await pause(this.#clock, STOP_TIMEOUT_MS, resting);
    if (resting.aborted) {
      await leading;
      return;
    }
    throw new Error(
      `Lease ${this.#options.lease.name}: the work of the leader did not stop within ${STOP_TIMEOUT_MS / 1000} s after leadership was lost`,
    );
  }

  /** @returns undefined if the signal aborts */
  async #acquire(signal: AbortSignal): Promise<HeldLease | undefined> {
    while (!signal.aborted) {
      try {
        const attempt = await this.#within(signal, (limited) => this.#attempt(limited));
        if ('until' in attempt) return attempt;
        await this.#waitUntilFree(attempt.lease, signal);
      } catch (error) {
        await this.#afterFailure(error, signal);
      }
    }
    return undefined;
  }

  /** Takes the Lease if it is free, otherwise returns its state. */
  async #attempt(signal: AbortSignal): Promise<HeldLease | { lease: Lease | undefined }> {
    const { lease: client, now } = this.#options;
    if (this.#options.isMostlyAbsent === true && this.#observation === undefined) {
      const createdAt = this.#clock.now();
      const creating = client.create(claimed(undefined, this.#candidate, now()), signal);
      const created = await creating.catch(unless(isAlreadyExists));
      if (created !== undefined) return this.#held(created, createdAt);
    }
    const lease = await client.get(signal);
    if (lease !== undefined || this.#observation === undefined) this.#observe(lease);
    if (this.#waitMs() > 0) return { lease };
    const sentAt = this.#clock.now();
    const before = lease === undefined ? undefined : (lease.spec ?? {});
    const record = claimed(before, this.#candidate, now());
    // A command deletes the Lease that it has released, possibly between the read and this write.
    const taken = lease && (await client.replace(lease, record, signal).catch(unlessGone));
    return this.#held(taken ?? (await client.create(record, signal)), sentAt);
  }

  /**
   * Waits until the Lease is released or expires, or until the watch ends and the Lease has to be read again.
   */
  async #waitUntilFree(lease: Lease | undefined, signal: AbortSignal): Promise<void> {
    const over = new AbortController();
    const either = AbortSignal.any([signal, over.signal]);
    const watching = this.#watch(lease, either).then(() => over.abort());
    for (let wait = this.#waitMs(); wait > 0 && !either.aborted; wait = this.#waitMs())
      await pause(this.#clock, wait, either);
    over.abort();
    await watching;
  }

  /** Observes renewals. Returns when it makes sense to try to acquire the Lease. */
  async #watch(lease: Lease | undefined, signal: AbortSignal): Promise<void> {
    try {
      if (lease !== undefined) {
        for await (const state of this.#options.lease.changes(lease, signal)) {
          if (state === undefined) break;
          this.#observe(state);
          if (this.#waitMs() === 0) return;
        }
      }
      await pause(this.#clock, this.#retryMs(), signal);
    } catch (error) {
      await this.#afterFailure(error, signal);
    }
  }

  /** @returns the Lease as of its last renewal */
  async #renewUntil(term: Term, held: Lease, resting: AbortSignal): Promise<Lease> {
    let lease = held;
    const { retryPeriodMs } = this.#options.times;
    const either = AbortSignal.any([term.signal, resting]);
    for (;;) {
      await pause(this.#clock, retryPeriodMs, either);
      if (either.aborted) return lease;
      try {
        const renewed = await this.#within(term.signal, (limited) => this.#renew(lease, limited));
        if (renewed === undefined) term.end('another process holds it');
        else {
          lease = renewed.lease;
          term.extend(renewed.until);
        }
      } catch (error) {
        if (!term.isOver) this.#options.onFault(error);
      }
    }
  }

  /** @returns undefined if another process holds the Lease */
  async #renew(lease: Lease, signal: AbortSignal): Promise<HeldLease | undefined> {
    const { lease: client, now } = this.#options;
    const sentAt = this.#clock.now();
    const record = claimed(lease.spec ?? {}, this.#candidate, now());
    try {
      return this.#held(await client.replace(lease, record, signal), sentAt);
    } catch (error) {
      if (!isConflict(error) && !isNotFound(error)) throw error;
    }
    const present = await client.get(signal);
    if (present === undefined) return this.#held(await client.create(record, signal), sentAt);
    if (present.spec?.holderIdentity === this.#candidate.identity)
      return this.#held(await client.replace(present, record, signal), sentAt);
    this.#observe(present);
    return undefined;
  }

  /** Releases the Lease so that others can take it immediately; if this fails, they wait until it expires. */
  async #release(lease: Lease): Promise<void> {
    const record = released(lease.spec ?? {}, this.#options.now());
    try {
      this.released = await this.#within(NEVER, (limited) =>
        this.#options.lease.replace(lease, record, limited),
      );
    } catch (error) {
      this.#options.onFault(error);
    }
  }

  /**
   * @param sentAt when the request was sent. Other candidates start counting later, when they see the change,
   * so this is safe
   */
  #held(lease: Lease, sentAt: number): HeldLease {
    this.#observe(lease);
    return { lease, until: sentAt + this.#options.times.renewDeadlineMs };
  }

  #observe(lease: Lease | undefined): void {
    const record = lease?.spec ?? {};
    this.#observation = observe(this.#observation, record, this.#clock.now());
    const { holderIdentity = '' } = record;
    if (holderIdentity === this.#holder) return;
    this.#holder = holderIdentity;
    if (isHeld(record)) this.#options.onHolder(holderIdentity);
  }

  #waitMs(): number {
    return this.#observation === undefined
      ? 0
      : heldFor(this.#observation, this.#candidate, this.#clock.now());
  }

  async #within<T>(signal: AbortSignal, work: (signal: AbortSignal) => Promise<T>): Promise<T> {
    const { times, lease } = this.#options;
    const limitMs = times.renewDeadlineMs / ATTEMPTS_PER_DEADLINE;
    const watchdog = new Watchdog(this.#clock, limitMs, `Lease ${lease.name}`, signal);
    try {
      return await watchdog.guard(() => work(watchdog.signal));
    } finally {
      watchdog.close();
    }
  }

  /**
   * Waits before the next attempt. A conflict is expected when another candidate is faster, so it is not
   * reported.
   */
  async #afterFailure(error: unknown, signal: AbortSignal): Promise<void> {
    if (signal.aborted) return;
    if (!isConflict(error) && !isAlreadyExists(error)) this.#options.onFault(error);
    await pause(this.#clock, this.#retryMs(), signal);
  }

  #retryMs(): number {
    return this.#options.times.retryPeriodMs * (1 + this.#random() * RETRY_JITTER);
  }
}
