import { setTimeout as elapse } from 'node:timers/promises';
import { LRUCache } from 'lru-cache';
import pLimit from 'p-limit';
import { WebAgent } from './agent.ts';
import { type AllowedNetworks, RefusedAddressError } from './allowedNetworks.ts';
import { codeOf, NoResponse, ProxyError } from './errors.ts';
import { type Answer, exchange } from './exchange.ts';
import { basicLoginOf } from './proxy.ts';
import { retryAfterMs } from './retryAfter.ts';

const TIMEOUT_MS = 5_000;
const TRIES = 3;
/** A receiver that asks for pauses gets a message until this time after it was written. */
const PATIENCE_MS = 30 * 60_000;
const MINUTE_MS = 60_000;
const AT_ONCE = 10;
/** More messages for one receiver wait only if it hangs. */
const MAX_WAITING = 1_000;

/** Its message contains no URL, which is a secret for most receivers. */
export class NotDelivered extends Error {
  override name = 'NotDelivered';
  /** That of the last answer. */
  status: number | undefined;
}

interface PostOptions {
  /** Added to the path of the URL. */
  path?: string;
  headers?: Record<string, string>;
  /** An answer that counts as delivered: its HTTP status, and a part of its body. */
  known?: { status: number; text: string };
  /** If it is given, all requests with this login go to the host one at a time, and at most so many messages in a minute. */
  perMinute?: number;
  /** Asked before each try. A message that a later one has replaced need not use up the limit. */
  isOutdated?: () => boolean;
}

/** `account` identifies whose requests a rate limit counts. */
type Request = PostOptions & { body: Buffer | undefined; account: string };
type Refusal = { why: string; pauseMs?: number | undefined; status?: number };

/** Posts JSON messages. Those for one URL are sent one after another, and wait as long as its server asks. */
export class Outbox {
  readonly #networks: AllowedNetworks;
  #agent: WebAgent | undefined;
  readonly #limit = pLimit(AT_ONCE);
  readonly #end = new AbortController();
  readonly #queues = new Map<string, ReturnType<typeof pLimit>>();
  /** By account: when it has posted in the last minute, and until when it pauses. */
  readonly #posted = new LRUCache<string, number[]>({ max: 1_000 });
  readonly #pauses = new LRUCache<string, { why: string; untilMs: number; pauseMs: number }>({ max: 1_000 });

  /** @param networks where receivers may be */
  constructor(networks: AllowedNetworks) {
    this.#networks = networks;
  }

  /** @returns the body of the answer; nothing if the outbox is stopped. @throws NotDelivered */
  async post(receiver: string, message: object, options: PostOptions = {}): Promise<string> {
    return await this.#enqueue(receiver, Buffer.from(JSON.stringify(message)), options);
  }

  /** Reads from a receiver, in the same queue and with one try. */
  async get(receiver: string, options: PostOptions): Promise<string> {
    return await this.#enqueue(receiver, undefined, options);
  }

  async #enqueue(receiver: string, body: Buffer | undefined, options: PostOptions): Promise<string> {
    const url = new URL(receiver);
    const [path, query] = options.path?.split('?') ?? [];
    if (path !== undefined) url.pathname = url.pathname.replace(/\/$/, '') + path;
    if (query !== undefined) url.search = query;
    const isPaced = options.perMinute !== undefined;
    const account = JSON.stringify([isPaced ? url.origin : receiver, options.headers]);
    const key = isPaced ? account : url.href;
    const queue = this.#queues.get(key) ?? pLimit(1);
    if (queue.pendingCount >= MAX_WAITING) throw new NotDelivered('too many messages wait for its receiver');
    this.#queues.set(key, queue);
    const untilMs = performance.now() + PATIENCE_MS;
    return await queue(async () => {
      try {
        return await this.#deliver(url, { ...options, account, body }, untilMs);
      } catch (error) {
        if (!this.#end.signal.aborted) throw error;
        return '';
      } finally {
        if (queue.pendingCount === 0) this.#queues.delete(key);
      }
    });
  }

  async stop(): Promise<void> {
    this.#end.abort();
    await this.#agent?.destroy();
  }

  async #deliver(url: URL, request: Request, untilMs: number): Promise<string> {
    const tries = request.body === undefined ? 1 : TRIES;
    for (let failures = 0; ;) {
      if (request.isOutdated?.() === true) return '';
      const refusal = await this.#limit(() => this.#send(url, request));
      if (typeof refusal === 'string') return refusal;
      if (refusal.pauseMs === undefined) failures += 1;
      const pauseMs = Math.max(refusal.pauseMs ?? failures * 1_000, 1_000);
      if (failures === tries || performance.now() + pauseMs > untilMs)
        throw Object.assign(new NotDelivered(refusal.why), { status: refusal.status });
      await elapse(pauseMs, undefined, { signal: this.#end.signal });
    }
  }

  /** Counts a message. @returns how long it has to wait instead */
  #count({ account, body, perMinute = Infinity }: Request): Refusal | undefined {
    if (body === undefined || perMinute === Infinity) return undefined;
    const now = performance.now();
    const recent = (this.#posted.get(account) ?? []).filter((at) => now - at < MINUTE_MS);
    if (recent.length >= perMinute)
      return {
        why: `its receiver takes only ${perMinute} messages in a minute`,
        pauseMs: (recent[0] ?? now) + MINUTE_MS - now,
      };
    this.#posted.set(account, [...recent, now]);
    return undefined;
  }

  /** @returns the body of the answer if it has accepted the request */
  async #send(url: URL, request: Request): Promise<Refusal | string> {
    const { body, headers: own, known, account } = request;
    this.#end.signal.throwIfAborted();
    const pause = this.#pauses.get(account);
    if (pause !== undefined && pause.untilMs > performance.now())
      return { why: pause.why, pauseMs: pause.untilMs - performance.now() };
    const early = this.#count(request);
    if (early !== undefined) return early;
    const signal = AbortSignal.any([this.#end.signal, AbortSignal.timeout(TIMEOUT_MS)]);
    const message =
      body === undefined
        ? ({ method: 'GET', url, signal, maxBytes: 1024 * 1024 } as const)
        : ({ method: 'POST', url, body, signal, maxBytes: 64 * 1024 } as const);
    try {
      this.#agent ??= new WebAgent({ networks: this.#networks });
      const authorization = basicLoginOf(url);
      const answer = await exchange(this.#agent, {
        ...message,
        headers: {
          'content-type': 'application/json',
          'user-agent': 'convoy',
          ...(authorization && { authorization }),
          ...own,
        },
      });
      const { status, headers } = answer;
      if (status < 300 || (status === known?.status && answer.body.includes(known.text)))
        return answer.body.toString();
      const pauseMs = pauseIn(headers) ?? secondaryPause(answer, pause);
      if (pauseMs === undefined) return { why: whyRefused(answer), status };
      const why = `its receiver answers ${status} – it asks for a pause of ${Math.ceil(pauseMs / 1000)} s`;
      this.#pauses.set(account, { why, untilMs: performance.now() + pauseMs, pauseMs });
      return { why, pauseMs };
    } catch (error) {
      if (!(error instanceof NoResponse || signal.aborted)) throw error;
      return { why: whyUnanswered((error as Error).cause) };
    }
  }
}

/** When its hourly limit is used up, GitHub only names the end of the hour. */
function pauseIn(headers: Answer['headers']): number | undefined {
  const leftS = Math.ceil(Number(headers['x-ratelimit-reset']) - Date.now() / 1000);
  return retryAfterMs(
    headers['retry-after'] ?? (headers['x-ratelimit-remaining'] === '0' ? String(leftS) : undefined),
  );
}

/** GitHub may name this limit only in the body. It asks for a minute, and for longer if the next request is refused too. */
function secondaryPause(
  { body }: Answer,
  last: { untilMs: number; pauseMs: number } | undefined,
): number | undefined {
  if (!/secondary rate limit|abuse detection/i.test(body.toString('latin1', 0, 1_000))) return undefined;
  const isRepeated = last !== undefined && performance.now() - last.untilMs < MINUTE_MS;
  return Math.min(Math.max(MINUTE_MS, isRepeated ? 2 * last.pauseMs : 0), PATIENCE_MS / 2);
}

/** Repeats only a code such as Slack's `channel_is_archived`, since another text may quote the URL. */
function whyRefused({ status, body }: Answer): string {
  const code = /^[a-z]{1,20}(?:_[a-z]{1,20}){1,5}$/.exec(body.toString('latin1', 0, 200).trim())?.[0];
  const advice =
    status < 400
      ? ' – it has moved: put its new address into the Secret'
      : status < 500 && status !== 429
        ? ' – check the url and any token in the Secret'
        : '';
  return `its receiver answers ${status}${code === undefined ? '' : ` (${code})`}${advice}`;
}

/** Uses only the code of an error, since its message may contain a part of the URL. */
function whyUnanswered(cause: unknown): string {
  if (cause instanceof ProxyError) return cause.message;
  if (cause instanceof RefusedAddressError)
    return `its receiver has an address that is not allowed – see the flag ${cause.isLocal ? '--allow-loopback-clusters' : '--receiver-networks'} of the controller`;
  const code = codeOf(cause);
  if (/CERT|SIGNATURE/.test(code))
    return `the certificate of its receiver is not accepted (${code}) – for a private certificate authority, see docs/operation/platforms.md`;
  return `its receiver does not answer${code === '' ? '' : ` (${code})`}`;
}
