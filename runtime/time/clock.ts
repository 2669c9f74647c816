/** @returns whether the work finished within `ms` milliseconds */
export async function within(work: Promise<unknown>, ms: number): Promise<boolean> {
  const limit = Promise.withResolvers<boolean>();
  const timer = setTimeout(() => limit.resolve(false), timerMs(ms));
  try {
    return await Promise.race([work.then(() => true), limit.promise]);
  } finally {
    clearTimeout(timer);
  }
}

/** Opaque handle that only the clock that created it understands. */
export type Timer = unknown;

/** Abstracts time, so that tests can control it. */
export interface Clock {
  /** Monotonic time in milliseconds; only differences are meaningful. */
  now(): number;
  setTimeout(run: () => void, ms: number): Timer;
  clearTimeout(timer: Timer): void;
}

/** Returns a number in [0, 1), like Math.random. */
export type Random = () => number;

/** Node fires timers longer than 2^31-1 ms immediately, which would turn a long wait into a busy loop. */
export const LONGEST_TIMER_MS = 2_147_483_647;

/** A time that a user has chosen, as timers accept it: in whole milliseconds, and at most 24 days. */
export function timerMs(ms: number): number {
  return Math.min(Math.ceil(ms), LONGEST_TIMER_MS);
}

export const systemClock: Clock = {
  now: () => performance.now(),
  setTimeout: (run, ms) => setTimeout(run, timerMs(ms)),
  clearTimeout: (timer) => clearTimeout(timer as NodeJS.Timeout),
};

/**
 * Resolves after `ms` milliseconds, or immediately if `signal` aborts; the caller has to check the signal.
 */
export function pause(clock: Clock, ms: number, signal: AbortSignal): Promise<void> {
  if (signal.aborted) return Promise.resolve();
  return new Promise((resolve) => {
    const end = (): void => {
      clock.clearTimeout(timer);
      signal.removeEventListener('abort', end);
      resolve();
    };
    const timer = clock.setTimeout(end, ms);
    signal.addEventListener('abort', end, { once: true });
  });
}

/**
 * Formats a metav1.MicroTime: the API server requires exactly six fractional digits, but Date has three.
 * @throws RangeError for an invalid date
 */
export function microTime(date: Date): string {
  return `${date.toISOString().slice(0, -1)}000Z`;
}

/**
 * Returns the result of the work, or rejects with the reason of the signal when it aborts. The work is not
 * cancelled, and later errors of it are ignored.
 */
export async function unlessAborted<T>(work: Promise<T>, signal: AbortSignal): Promise<T> {
  const aborted = Promise.withResolvers<never>();
  const abort = (): void => aborted.reject(signal.reason);
  signal.addEventListener('abort', abort, { once: true });
  if (signal.aborted) abort();
  try {
    return await Promise.race([work, aborted.promise]);
  } finally {
    signal.removeEventListener('abort', abort);
  }
}

/** For work that nothing ends early. */
export const NEVER = new AbortController().signal;
