import { backoffDelay } from '../../runtime/time/backoff.ts';
import { ApiError, ConnectionError } from './errors.ts';
import type { ApiRequest, Transport } from './transport.ts';
import { type Clock, pause, type Random, systemClock, NEVER } from '../../runtime/time/clock.ts';

export interface RetryOptions {
  clock?: Clock;
  random?: Random;
  /** Maximum number of times a request is sent. */
  attempts?: number;
  /**
   * If the server asks for a longer delay, the error is thrown with its retryAfterMs, so that the caller can
   * do other work meanwhile.
   */
  maxPauseMs?: number;
}

/** Back-off for a 429 without `Retry-After`. */
const DEFAULT_BACKOFF = { baseMs: 250, maxMs: 4_000 };

/** Errors that occur if the server closes a kept-alive connection while a request is being sent. */
const CLOSED_WHILE_SENDING: ReadonlySet<string> = new Set(['ECONNRESET', 'EPIPE', 'UND_ERR_SOCKET']);

/**
 * Retries requests as client-go does: after 429, and after 5xx with `Retry-After`. The delay is at least as
 * long as requested, plus jitter. A GET whose connection was closed while it was sent is retried once
 * immediately. All other errors are left to the caller, who knows what is safe to repeat.
 */
export function withRetry(transport: Transport, options: RetryOptions = {}): Transport {
  const { clock = systemClock, random = Math.random, attempts = 5, maxPauseMs = 15_000 } = options;

  async function attempt<T>(request: ApiRequest, send: (request: ApiRequest) => Promise<T>): Promise<T> {
    for (let sent = 1; ; sent++) {
      try {
        return await send(request);
      } catch (error) {
        const pauseMs = pauseBefore(error, request, sent, random);
        if (pauseMs === undefined || pauseMs > maxPauseMs || sent >= attempts) throw error;
        await pause(clock, pauseMs, request.signal ?? NEVER);
        request.signal?.throwIfAborted();
      }
    }
  }

  return {
    request: (request) => attempt(request, (again) => transport.request(again)),
    stream: (request) => attempt(request, (again) => transport.stream(again)),
    close: () => transport.close(),
  };
}

function pauseBefore(error: unknown, request: ApiRequest, sent: number, random: Random): number | undefined {
  if (error instanceof ConnectionError) {
    return request.method === 'GET' && sent === 1 && CLOSED_WHILE_SENDING.has(error.code) ? 0 : undefined;
  }
  if (!(error instanceof ApiError)) return undefined;
  if (error.retryAfterMs !== undefined && (error.status === 429 || error.status >= 500)) {
    return error.retryAfterMs * (1 + random() / 4);
  }
  return error.status === 429 ? backoffDelay(sent - 1, DEFAULT_BACKOFF, random) : undefined;
}
