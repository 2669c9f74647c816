import type { AnswerShare } from './answerShare.ts';
import {
  type ConnectionConfig,
  type Credentials,
  type Impersonation,
  impersonationHeaders,
} from './connection.ts';
import { credentialsOf } from './credentials.ts';
import {
  ConnectionError,
  CredentialsWithheld,
  KubeError,
  ProtocolError,
  statusError,
  TooLargeError,
} from './errors.ts';
import { jsonLines, parseJson } from './jsonLines.ts';
import { Parts } from './parts.ts';
import {
  type ApiRequest,
  type ApiResponse,
  describeRequest,
  type HttpMethod,
  type ResponseHeaders,
  type Transport,
} from './transport.ts';

/** An HTTP request in its final form. */
export interface WireMessage {
  method: string;
  /** Includes the query. */
  path: string;
  headers: Record<string, string | string[]>;
  body: string | undefined;
  signal: AbortSignal | undefined;
  /** Time limit for the start of the response. */
  timeoutMs: number;
  /** Whether the response is a stream. Streams must not block other requests. */
  isStream: boolean;
  /** See ApiRequest.checkBeforeSend. */
  checkBeforeSend: (() => void) | undefined;
}

/** Status and headers of a response, and its body as a stream. */
export interface WireAnswer {
  status: number;
  /** Names are in lower case. */
  headers: ResponseHeaders;
  body: AsyncIterable<Uint8Array> & { destroy(error?: Error): unknown };
}

/** Sends requests to one server. It throws the errors of its HTTP library, which HttpExchange converts. */
export interface Wire {
  send(message: WireMessage): Promise<WireAnswer>;
  close(): Promise<void>;
}

export interface ExchangeHooks {
  /**
   * The response to a request has started after `ms` milliseconds. `status` is undefined if there was none. Requests that the caller has
   * aborted do not count.
   */
  answered?(verb: HttpMethod | 'WATCH', status: number | undefined, ms: number): void;
}

export interface ExchangeOptions {
  /** For example `convoy/1.2.3 (controller)`. */
  userAgent: string;
  /** Default time limit of a request; the API server itself times out after 60 s. */
  timeoutMs?: number;
  /** Larger responses are rejected with TooLargeError. */
  maxBodyBytes?: number;
  /** Longer lines of a stream are rejected with TooLargeError. */
  maxLineBytes?: number;
  /** Monotonic time in milliseconds. */
  now?: () => number;
  /** Limits what the answers of untrusted servers take of this process; default: no limit. */
  share?: AnswerShare | undefined;
  hooks?: ExchangeHooks;
}

const MIB = 1024 * 1024;
const DEFAULTS = {
  timeoutMs: 65_000,
  // A single object can have 9 MiB, if each character of it is escaped.
  maxBodyBytes: 16 * MIB,
  maxLineBytes: 16 * MIB,
  now: () => performance.now(),
  share: undefined,
  hooks: {},
};

/** Enough for a metav1.Status. */
const MAX_ERROR_BYTES = 4 * MIB;

/**
 * Common part of all HTTP transports: credentials, limits, error responses and JSON. A Wire sends the
 * requests.
 */
export class HttpExchange implements Transport {
  readonly #wire: Wire;
  readonly #options: Required<ExchangeOptions>;
  readonly #credentials: Credentials;
  readonly #withholdsCredentials: boolean;
  readonly #pathPrefix: string;
  readonly #impersonate: Impersonation | undefined;
  readonly #headers: Record<string, string | string[]>;

  /** @throws TypeError if the server is not a valid URL */
  constructor(wire: Wire, config: ConnectionConfig, options: ExchangeOptions) {
    this.#wire = wire;
    this.#options = { ...DEFAULTS, ...options };
    this.#pathPrefix = new URL(config.server).pathname.replace(/\/+$/, '');
    this.#credentials = credentialsOf(config, this.#options.now);
    this.#withholdsCredentials = config.withholdsCredentials === true;
    this.#impersonate = config.impersonate;
    this.#headers = { 'user-agent': this.#options.userAgent };
  }

  async request(request: ApiRequest): Promise<ApiResponse> {
    const answer = await this.#exchange(request, false);
    const { share, timeoutMs, maxBodyBytes: maxBytes } = this.#options;
    const deadlineMs = request.timeoutMs ?? timeoutMs;
    const content = await readBody(answer, request, { maxBytes, deadlineMs, share });
    const { status, headers } = answer;
    const parse = (): unknown => parsedBody(request, headers, content.take());
    return { status, headers, body: share === undefined ? parse() : await share.run(parse) };
  }

  async stream(request: ApiRequest): Promise<AsyncIterable<unknown>> {
    return this.#lines(await this.#exchange(request, true), request);
  }

  async close(): Promise<void> {
    await this.#wire.close();
  }

  /**
   * Sends the request, and repeats it once with renewed credentials after a 401.
   * @throws ApiError for a response of 300 or above
   */
  async #exchange(request: ApiRequest, isStream: boolean, renewed = false): Promise<WireAnswer> {
    const answer = await this.#send(request, isStream);
    // The API server never redirects these requests.
    if (answer.status < 300) return answer;
    const { share, timeoutMs: deadlineMs } = this.#options;
    const content = await readBody(answer, request, { maxBytes: MAX_ERROR_BYTES, deadlineMs, share });
    if (answer.status === 401 && !renewed && (await this.#credentials.renew()))
      return await this.#exchange(request, isStream, true);
    const error = statusError(
      describeRequest(request),
      answer.status,
      errorBody(content.take()),
      answer.headers,
    );
    const isDenied = error.status === 401 || error.status === 403;
    throw isDenied && this.#withholdsCredentials ? new CredentialsWithheld(error) : error;
  }

  async #send(request: ApiRequest, isStream: boolean): Promise<WireAnswer> {
    request.signal?.throwIfAborted();
    const authorization = await this.#credentials.authorization();
    const body = bodyText(request.body);
    const headers = {
      accept: request.accept ?? 'application/json',
      ...this.#headers,
      ...impersonationHeaders(request.as ?? this.#impersonate),
      ...(authorization === undefined ? {} : { authorization }),
      ...(body === undefined ? {} : { 'content-type': request.contentType ?? 'application/json' }),
      ...request.headers,
    };
    const { hooks, now } = this.#options;
    const sentMs = now();
    const answered = (status?: number): void =>
      hooks.answered?.(isStream ? 'WATCH' : request.method, status, now() - sentMs);
    try {
      const answer = await this.#wire.send({
        method: request.method,
        path: this.#pathPrefix + request.path + queryText(request.query),
        headers,
        body,
        signal: request.signal,
        timeoutMs: request.timeoutMs ?? this.#options.timeoutMs,
        isStream,
        checkBeforeSend: request.checkBeforeSend,
      });
      answered(answer.status);
      return answer;
    } catch (error) {
      if (request.signal?.aborted !== true) answered();
      throw convertError(error, request);
    }
  }

  async *#lines({ body }: WireAnswer, request: ApiRequest): AsyncGenerator<unknown, void, undefined> {
    const { share, maxLineBytes } = this.#options;
    const line = share?.collect() ?? new Parts();
    try {
      yield* jsonLines(share?.pace(body, line) ?? body, maxLineBytes, line);
    } catch (error) {
      throw convertError(error, request);
    } finally {
      line.clear();
      body.destroy();
    }
  }
}

async function readBody(
  { body }: WireAnswer,
  request: ApiRequest,
  { maxBytes, deadlineMs, share }: { maxBytes: number; deadlineMs: number; share: AnswerShare | undefined },
): Promise<Parts> {
  const timer = setTimeout(() => {
    const why = new Error(`the answer was not complete within ${deadlineMs} ms`);
    body.destroy(new ConnectionError(describeRequest(request), why));
  }, deadlineMs);
  const content = share?.collect() ?? new Parts();
  try {
    for await (const part of share?.pace(body, content) ?? body) {
      content.add(part);
      if (content.size > maxBytes)
        throw new TooLargeError(`${describeRequest(request)}: the answer is larger than ${maxBytes} bytes`);
    }
    return content;
  } catch (error) {
    content.clear();
    throw convertError(error, request);
  } finally {
    clearTimeout(timer);
  }
}

function bodyText(body: unknown): string | undefined {
  return body === undefined || typeof body === 'string' ? body : JSON.stringify(body);
}

function queryText(query: ApiRequest['query'] = {}): string {
  const parts = Object.entries(query).flatMap(([name, value]) =>
    value === undefined ? [] : [`${name}=${encodeURIComponent(value)}`],
  );
  return parts.length === 0 ? '' : `?${parts.join('&')}`;
}

function parsedBody(request: ApiRequest, headers: ResponseHeaders, content: Uint8Array): unknown {
  if (content.length === 0) return undefined;
  const type = headers['content-type'];
  if (typeof type !== 'string' || !type.startsWith('application/json'))
    return Buffer.from(content).toString('utf8');
  try {
    return parseJson(content, request.maxValues);
  } catch (error) {
    throw convertError(error, request);
  }
}

/** Returns undefined for a body that is not JSON, for example the error page of a proxy. */
function errorBody(content: Uint8Array): unknown {
  try {
    return parseJson(content);
  } catch {
    return undefined;
  }
}

/**
 * Converts an error for the caller: the reason of the aborted signal, our own errors unchanged, and
 * everything else as ConnectionError.
 */
function convertError(error: unknown, request: ApiRequest): unknown {
  if (request.signal?.aborted === true) return request.signal.reason;
  if (error instanceof ProtocolError && !error.message.startsWith(request.method)) {
    const message = `${describeRequest(request)}: ${error.message}`;
    return error instanceof TooLargeError ? new TooLargeError(message) : new ProtocolError(message);
  }
  if (error instanceof KubeError || isInvalidRequest(error)) return error;
  return new ConnectionError(describeRequest(request), error);
}

/** Error codes for invalid requests that were never sent, for example because of a line break in a header. */
const INVALID_REQUEST_CODES: ReadonlySet<unknown> = new Set([
  'UND_ERR_INVALID_ARG',
  'ERR_INVALID_CHAR',
  'ERR_INVALID_HTTP_TOKEN',
  'ERR_UNESCAPED_CHARACTERS',
]);

function isInvalidRequest(error: unknown): boolean {
  return error instanceof Error && 'code' in error && INVALID_REQUEST_CODES.has(error.code);
}
