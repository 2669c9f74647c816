import { setTimeout as delay } from 'node:timers/promises';
import { backoffDelay } from '../../runtime/time/backoff.ts';
import { NoResponse } from '../../runtime/web/errors.ts';
import { Authorizer } from './authorizer.ts';
import type { RegistryCredentials } from './credentials.ts';
import { RegistryError, remedyFor } from './errors.ts';
import type { Repository } from './reference.ts';
import { WebAgent, type WebAgentOptions } from '../../runtime/web/agent.ts';
import {
  type Answer,
  exchange,
  follow,
  headerOf,
  isServer,
  type Message,
} from '../../runtime/web/exchange.ts';
import { retryAfterMs } from '../../runtime/web/retryAfter.ts';
import { jsonObjectIn } from '../../api/json.ts';

export interface RegistryOptions {
  repository: Repository;
  /** Called for each challenge, since credentials may be rotated; undefined for anonymous access. */
  credentials: () => Promise<RegistryCredentials | undefined>;
  /** No token service on another host may get the credentials. */
  isLoginForHost?: boolean;
  userAgent: string;
  /** Limit for one request including its retries, in milliseconds. */
  timeoutMs?: number;
  /** Where the registry may be, and those that it redirects to. */
  networks?: WebAgentOptions['networks'];
  tls?: WebAgentOptions['tls'];
  /** If the registry asks for a longer pause, requests fail until it is over; default: 10 s. */
  maxPauseMs?: number;
  /** Ends all requests. */
  signal?: AbortSignal;
  /** Called before each write; throws if this process may no longer write. */
  mayWrite?: () => void;
  /** Back-off between retries. */
  backoff?: { baseMs: number; maxMs: number };
}

/** A request to a path below `/v2/NAME/`, or to a URL that the registry returned. */
interface Request {
  method: Message['method'];
  at: string | URL;
  headers?: Record<string, string>;
  body?: Uint8Array;
  maxBytes?: number;
  into?: string;
}

const ACTIONS = { GET: 'pull', HEAD: 'pull', POST: 'pull,push', PUT: 'pull,push', DELETE: 'delete' };
const ATTEMPTS = 4;
const MAX_PAUSE_MS = 10_000;
const TIMEOUT_MS = 5 * 60_000;
const BACKOFF = { baseMs: 500, maxMs: 8_000 };
/** Maximum size of responses other than blobs, in bytes. */
const MAX_ANSWER = 4 * 1024 * 1024;
/** Maximum length of an error text of the registry in our messages. */
const MAX_ERROR_TEXT = 300;

/**
 * A client for one repository of an OCI registry (distribution specification 1.1). Requests without a response, or with status 429
 * or 5xx, are retried. Errors are RegistryErrors and contain neither credentials nor content.
 */
export class Registry {
  readonly repository: Repository;
  readonly #options: RegistryOptions;
  readonly #agent: WebAgent;
  readonly #authorizer: Authorizer;
  /** The last error with which the registry has asked for a pause. */
  #pause: { error: RegistryError; untilMs: number } | undefined;

  constructor(options: RegistryOptions) {
    this.#options = options;
    this.repository = options.repository;
    this.#agent = new WebAgent({ networks: options.networks, tls: options.tls });
    const { host, origin } = options.repository;
    this.#authorizer = new Authorizer({
      host,
      credentials: options.credentials,
      plainHttp: origin.startsWith('http:'),
      onlyRealm: options.isLoginForHost === true ? new URL(origin).origin : undefined,
      fetchToken: (url, headers, form) => this.#token(url, headers, form),
    });
  }

  /**
   * Sends a request, authenticates if needed and follows redirects.
   * @param accepted statuses that the caller handles; any other one is thrown
   * @throws RegistryError
   */
  async send(request: Request, accepted: readonly number[]): Promise<Answer> {
    const signal = this.#limit();
    const isWrite = request.method !== 'GET' && request.method !== 'HEAD';
    for (let attempt = 0; ; attempt++) {
      await this.#awaitPause();
      if (isWrite) this.#options.mayWrite?.();
      try {
        const answer = await this.#authorized(request, signal);
        if (accepted.includes(answer.status)) return answer;
        throw this.#statusError(request, answer);
      } catch (error) {
        if (error instanceof RegistryError && error.retryAfterMs !== undefined)
          this.#pause = { error, untilMs: performance.now() + error.retryAfterMs };
        if (attempt + 1 >= ATTEMPTS || !isTemporary(error) || signal.aborted)
          throw this.#requestError(request, error, signal);
        if ((this.#pause?.untilMs ?? 0) > performance.now()) continue;
        await delay(backoffDelay(attempt, this.#options.backoff ?? BACKOFF, Math.random));
      }
    }
  }

  /** The URL of a request. */
  urlOf(at: string | URL): URL {
    const { origin, name } = this.repository;
    if (at instanceof URL) return at;
    // Whoever may push can write any digest into a manifest.
    if (!/^[a-z]+\/[\w+=:-][\w.+=:-]*\/?(?:\?|$)/.test(at))
      throw new RegistryError(
        `registry ${this.repository.host}: ${name} has an invalid tag or digest: push it again`,
      );
    return new URL(`/v2/${name}/${at}`, origin);
  }

  async close(): Promise<void> {
    await this.#agent.destroy();
  }

  /** @throws RegistryError if the pause is too long to wait for */
  async #awaitPause(): Promise<void> {
    const { maxPauseMs = MAX_PAUSE_MS, signal } = this.#options;
    const restMs = (this.#pause?.untilMs ?? 0) - performance.now();
    if (this.#pause !== undefined && restMs > maxPauseMs) throw this.#pause.error;
    if (restMs > 0) await delay(restMs, undefined, { signal });
  }

  /** The credentials follow a redirect only within the same server. */
  async #token(
    url: URL,
    { authorization, ...headers }: Record<string, string>,
    form: URLSearchParams | undefined,
  ): Promise<Answer> {
    const request = form
      ? ({ method: 'POST', body: Buffer.from(form.toString()) } as const)
      : ({ method: 'GET' } as const);
    return await follow(
      this.#agent,
      {
        ...request,
        url,
        headers: { 'user-agent': this.#options.userAgent, ...headers },
        signal: this.#limit(),
        maxBytes: MAX_ANSWER,
      },
      { origin: url.origin, authorization: authorization === undefined ? {} : { authorization } },
    );
  }

  async #authorized(request: Request, signal: AbortSignal): Promise<Answer> {
    const { header } = this.#authorizer;
    const { origin } = this.repository;
    let answer = await this.#redirected(request, header, signal);
    // ECR answers an expired password with 403 and no challenge. A request without a login gets a new challenge.
    if (answer.status === 403 && 'authorization' in header && isServer(answer.url, origin)) {
      const anonymous = await this.#redirected(request, {}, signal);
      if (anonymous.status < 400 || headerOf(anonymous, 'www-authenticate') !== undefined) answer = anonymous;
    }
    const challenge = headerOf(answer, 'www-authenticate');
    if (answer.status !== 401 || challenge === undefined || !isServer(answer.url, origin)) return answer;
    const scope = `repository:${this.repository.name}:${ACTIONS[request.method]}`;
    return await this.#redirected(request, await this.#authorizer.answer(challenge, scope), signal);
  }

  /** Blobs are often stored on another host, which must not get the credentials. */
  async #redirected(
    { method, at, headers, maxBytes = MAX_ANSWER, ...others }: Request,
    authorization: Record<string, string>,
    signal: AbortSignal,
  ): Promise<Answer> {
    const agent = { 'user-agent': this.#options.userAgent };
    const message = {
      ...others,
      method,
      url: this.urlOf(at),
      headers: { ...agent, ...headers },
      signal,
      maxBytes,
    };
    const { origin } = this.repository;
    if (method === 'GET' || method === 'HEAD')
      return await follow(this.#agent, message, { origin, authorization });
    const own = message.url.origin === origin ? authorization : {};
    return await exchange(this.#agent, { ...message, headers: { ...message.headers, ...own } });
  }

  #limit(): AbortSignal {
    const { timeoutMs = TIMEOUT_MS, signal } = this.#options;
    const limit = AbortSignal.timeout(timeoutMs);
    return signal === undefined ? limit : AbortSignal.any([limit, signal]);
  }

  #statusError(request: Request, answer: Answer): RegistryError {
    const { status } = answer;
    const text = this.#authorizer.redact(errorTextIn(answer.body)).slice(0, MAX_ERROR_TEXT);
    const quoted = text === '' ? '' : ` (${text})`;
    const isWrite = request.method !== 'GET' && request.method !== 'HEAD';
    const pauseMs = retryAfterMs(answer.headers['retry-after']);
    const isOfOther = status < 500 && status !== 429 && !isServer(answer.url, this.urlOf(request.at).origin);
    const remedy =
      pauseMs === undefined
        ? isOfOther
          ? `that is the answer of ${answer.url.host}, to which the registry has redirected: check that your network and its policies permit that server`
          : remedyFor(status, text, { isWrite, isAnonymous: this.#authorizer.isAnonymous })
        : `it asks to wait ${Math.ceil(pauseMs / 1000)}s; Convoy retries then`;
    return new RegistryError(`${this.#what(request)} failed with status ${status}${quoted} – ${remedy}`, {
      status,
      retryAfterMs: pauseMs,
    });
  }

  #requestError(request: Request, error: unknown, signal: AbortSignal): unknown {
    if (error instanceof RegistryError) return error;
    const why = signal.aborted ? 'timeout' : reasonOf(error);
    return new RegistryError(
      `${this.#what(request)} failed: ${why} – check the address and the network; Convoy retries automatically`,
      { cause: error },
    );
  }

  #what({ method, at }: Request): string {
    const { origin, pathname } = this.urlOf(at);
    return `registry ${this.repository.host}: ${method} ${origin}${pathname}`;
  }
}

function isTemporary(error: unknown): boolean {
  if (error instanceof NoResponse) return true;
  const { status = 0 } = error instanceof RegistryError ? error : {};
  return status === 429 || (status >= 500 && status !== 501);
}

/** The message without the request, which the caller has already added. */
function reasonOf(error: unknown): string {
  const message = error instanceof Error ? error.message : String(error);
  return error instanceof NoResponse ? message.replace(/^\S+ \S+: /, '') : message;
}

/** The `errors` of a response in the format of the distribution specification. Other texts are dropped, such as HTML pages. */
function errorTextIn(body: Buffer): string {
  const { errors } =
    jsonObjectIn<{ errors: ({ code?: string; message?: string } | null)[] }>(body.toString()) ?? {};
  if (!Array.isArray(errors)) return '';
  return errors.map((one) => `${one?.code ?? ''} ${one?.message ?? ''}`.trim()).join('; ');
}
