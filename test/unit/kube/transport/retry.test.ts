import { describe, expect, it } from 'vitest';
import { ApiError, ConnectionError } from '../../../../kube/transport/errors.ts';
import { withRetry } from '../../../../kube/transport/retry.ts';
import type { ApiRequest, ApiResponse, Transport } from '../../../../kube/transport/transport.ts';
import { ManualClock } from '../../runtime/time/manualClock.ts';
import { errorOf } from './transportFixture.ts';

const GET: ApiRequest = { method: 'GET', path: '/version' };
const OK: ApiResponse = { status: 200, headers: {}, body: {} };

const refusal = (status: number, retryAfterMs?: number): ApiError =>
  new ApiError({
    status,
    reason: '',
    serverMessage: 'no',
    request: 'GET /version',
    ...(retryAfterMs === undefined ? {} : { retryAfterMs }),
  });

const cut = new ConnectionError('GET /version', Object.assign(new Error('gone'), { code: 'ECONNRESET' }));

/** Throws the given errors one after the other, then succeeds. */
function failing(errors: Error[]): Transport & { sent: number } {
  const next = (): void => {
    const error = errors[transport.sent++];
    if (error !== undefined) throw error;
  };
  const transport = {
    sent: 0,
    request: () => Promise.try(next).then(() => OK),
    stream: () => Promise.try(next).then(() => (async function* () {})()),
    close: () => Promise.resolve(),
  };
  return transport;
}

describe('a request that the server delays', () => {
  it.each([
    ['429', 429],
    ['503 with Retry-After', 503],
  ])('waits at least as long as requested after %s, plus jitter', async (_, code) => {
    const clock = new ManualClock();
    const transport = failing([refusal(code, 2000)]);
    const answer = withRetry(transport, { clock, random: () => 0.5 }).request(GET);
    await clock.settle();
    expect(clock.nextIn).toBe(2250);
    await clock.advance(2250);
    expect(await answer).toBe(OK);
    expect(transport.sent).toBe(2);
  });

  it('uses a back-off if the server requests no delay', async () => {
    const clock = new ManualClock();
    const transport = failing([refusal(429), refusal(429), refusal(429)]);
    const answer = withRetry(transport, { clock, random: () => 0 }).request(GET);
    const pauses: (number | undefined)[] = [];
    for (let i = 0; i < 3; i++) {
      await clock.settle();
      pauses.push(clock.nextIn);
      await clock.advance(clock.nextIn ?? 0);
    }
    expect(await answer).toBe(OK);
    expect(pauses).toEqual([250, 500, 1000]);
  });

  it('fails with the last error after the last attempt', async () => {
    const clock = new ManualClock();
    const last = refusal(429, 10);
    const transport = failing([refusal(429, 10), refusal(429, 10), last]);
    const error = errorOf(withRetry(transport, { clock, random: () => 0, attempts: 3 }).request(GET));
    await clock.advance(1000);
    expect(await error).toBe(last);
    expect(transport.sent).toBe(3);
  });

  it('fails immediately if the requested delay is too long', async () => {
    const clock = new ManualClock();
    const error = refusal(503, 600_000);
    expect(await errorOf(withRetry(failing([error]), { clock }).request(GET))).toBe(error);
    expect(clock.timers).toBe(0);
  });

  it('stops waiting if its signal aborts', async () => {
    const clock = new ManualClock();
    const stop = new AbortController();
    const transport = failing([refusal(429, 5000)]);
    const error = errorOf(withRetry(transport, { clock }).request({ ...GET, signal: stop.signal }));
    await clock.settle();
    const reason = new Error('stop');
    stop.abort(reason);
    expect(await error).toBe(reason);
    expect(clock.timers).toBe(0);
    expect(transport.sent).toBe(1);
  });

  it('can also be the start of a stream', async () => {
    const clock = new ManualClock();
    const transport = failing([refusal(429, 100)]);
    const lines = withRetry(transport, { clock }).stream(GET);
    await clock.advance(1000);
    expect(await Array.fromAsync(await lines)).toEqual([]);
  });
});

describe('another error', () => {
  it.each([
    ['a 500 without Retry-After', refusal(500)],
    ['a conflict', refusal(409, 1000)],
    [
      'a refused connection',
      new ConnectionError('GET /version', Object.assign(new Error('no'), { code: 'ECONNREFUSED' })),
    ],
    ['a programming error', new TypeError('bug')],
  ])('is not retried: %s', async (_, error) => {
    const transport = failing([error]);
    expect(await errorOf(withRetry(transport, { clock: new ManualClock() }).request(GET))).toBe(error);
    expect(transport.sent).toBe(1);
  });

  it('is retried once if the connection was closed during a GET, but never for a write', async () => {
    const reading = failing([cut, cut]);
    expect(await errorOf(withRetry(reading).request(GET))).toBe(cut);
    expect(reading.sent).toBe(2);
    const writing = failing([cut]);
    expect(await errorOf(withRetry(writing).request({ ...GET, method: 'PATCH' }))).toBe(cut);
    expect(writing.sent).toBe(1);
  });
});
