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
const AT_ONCE = 10;
/** More messages for one receiver wait only if it hangs. */
const MAX_WAITING = 1_000;

/** Its message contains no URL, which is a secret for most receivers. */
export class NotDelivered extends Error {
  override name = 'NotDelivered';
}

interface PostOptions {
  /** Added to the path of the URL. */
  path?: string;
  headers?: Record<string, string>;
  /** An answer that counts as delivered: its HTTP status, and a part of its body. */
  known?: { status: number; text: string };
}

/** `account` identifies whose requests a rate limit counts. */
type Request = PostOptions & { body: Buffer; account: string };
type Refusal = { why: string; pauseMs?: number | undefined };

/** Posts JSON messages. Those for one URL are sent one after another, and wait as long as its server asks. */
export class Outbox {
  readonly #networks: AllowedNetworks;
  #agent: WebAgent | undefined;
  readonly #limit = pLimit(AT_ONCE);
  readonly #end = new AbortController();
  readonly #queues = new Map<string, ReturnType<typeof pLimit>>();
  /** By account. */
  readonly #pauses = new LRUCache<string, { why: string; untilMs: number }>({ max: 1_000 });

  /** @param networks where receivers may be */
  constructor(networks: AllowedNetworks) {
    this.#networks = networks;
  }

  /** Also resolves if the outbox is stopped. @throws NotDelivered */
  async post(receiver: string, message: object, options: PostOptions = {}): Promise<void> {
    const url = new URL(receiver);
    if (options.path !== undefined) url.pathname = url.pathname.replace(/\/$/, '') + options.path;
    const account = JSON.stringify([receiver, options.headers]);
    const queue = this.#queues.get(url.href) ?? pLimit(1);
    if (queue.pendingCount >= MAX_WAITING) throw new NotDelivered('too many messages wait for its receiver');
    this.#queues.set(url.href, queue);
    const untilMs = performance.now() + PATIENCE_MS;
    await queue(async () => {
      try {
        await this.#deliver(
          url,
          { ...options, account, body: Buffer.from(JSON.stringify(message)) },
          untilMs,
        );
      } catch (error) {
        if (!this.#end.signal.aborted) throw error;
      } finally {
        if (queue.pendingCount === 0) this.#queues.delete(url.href);
      }
    });
  }

  async stop(): Promise<void> {
    this.#end.abort();
    await this.#agent?.destroy();
  }

  async #deliver(url: URL, request: Request, untilMs: number): Promise<void> {
    for (let failures = 0; ;) {
      const refusal = await this.#limit(() => this.#send(url, request));
      if (refusal === undefined) return;
      if (refusal.pauseMs === undefined) failures += 1;
      const pauseMs = Math.max(refusal.pauseMs ?? failures * 1_000, 1_000);
      if (failures === TRIES || performance.now() + pauseMs > untilMs) throw new NotDelivered(refusal.why);
      await elapse(pauseMs, undefined, { signal: this.#end.signal });
    }
  }

  async #send(url: URL, { body, headers: own, known, account }: Request): Promise<Refusal | undefined> {
    this.#end.signal.throwIfAborted();
    const pause = this.#pauses.get(account);
    if (pause !== undefined && pause.untilMs > performance.now())
      return { why: pause.why, pauseMs: pause.untilMs - performance.now() };
    const signal = AbortSignal.any([this.#end.signal, AbortSignal.timeout(TIMEOUT_MS)]);
    const message = { method: 'POST', url, body, signal, maxBytes: 64 * 1024 } as const;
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
      if (status < 300 || (status === known?.status && answer.body.includes(known.text))) return undefined;
      const pauseMs = pauseIn(headers);
      if (pauseMs === undefined) return { why: whyRefused(answer) };
      const why = `its receiver answers ${status} – it asks for a pause of ${Math.ceil(pauseMs / 1000)} s`;
      this.#pauses.set(account, { why, untilMs: performance.now() + pauseMs });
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
