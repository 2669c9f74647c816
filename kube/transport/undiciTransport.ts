import { type buildConnector, Client, type Dispatcher, errors, Pool } from 'undici';
import type { AllowedNetworks } from '../../runtime/web/allowedNetworks.ts';
import type { ConnectionConfig } from './connection.ts';
import {
  type ExchangeOptions,
  HttpExchange,
  type Wire,
  type WireAnswer,
  type WireMessage,
} from './httpExchange.ts';
import { IdleTimeoutError } from './watchdog.ts';
import { connector } from '../../runtime/web/connector.ts';
import { certificateChanges, proxyOf, tlsOf } from './route.ts';

type ResponseController = Dispatcher.DispatchController;
type Headers = Parameters<NonNullable<Dispatcher.DispatchHandler['onResponseStart']>>[2];

/** Answers such as `100 Continue` before the real one. An API server sends none. */
const MAX_INTERIM = 10;
/** The server waits when so many chunks or bytes have not been read. */
const MAX_CHUNKS = 64;
const MAX_UNREAD = 256 * 1024;

/**
 * Receives a response from undici and lets one reader iterate over its body. Replaces undici's Node streams,
 * which dominate the cost of small responses and keep each other in memory until the next full garbage
 * collection.
 */
class UndiciAnswer implements Dispatcher.DispatchHandler, AsyncIterable<Uint8Array> {
  /** Resolves when the response starts. */
  readonly head: Promise<WireAnswer>;
  readonly #head = Promise.withResolvers<WireAnswer>();
  readonly #signal: AbortSignal | undefined;
  readonly #checkBeforeSend: (() => void) | undefined;
  readonly #onAbort = (): void => this.destroy(this.#signal?.reason as Error);
  #controller: ResponseController | undefined;
  #chunks: Uint8Array[] = [];
  #unread = 0;
  #error: Error | undefined;
  #interim = 0;
  #isOver = false;
  #wakeReader: () => void = () => undefined;

  /**
   * @param signal aborts the request with its reason; must not be aborted yet
   * @param checkBeforeSend if it throws, the request is not sent
   */
  constructor(signal: AbortSignal | undefined, checkBeforeSend: (() => void) | undefined) {
    this.head = this.#head.promise;
    this.#signal = signal;
    this.#checkBeforeSend = checkBeforeSend;
    signal?.addEventListener('abort', this.#onAbort);
  }

  onRequestStart(controller: ResponseController): void {
    this.#controller = controller;
    if (this.#error !== undefined) controller.abort(this.#error);
    else this.#checkBeforeSend?.();
  }

  onResponseStart(_: ResponseController, status: number, headers: Headers): void {
    if (status >= 200) {
      this.#head.resolve({ status, headers, body: this });
      return;
    }
    this.#interim += 1;
    if (this.#interim > MAX_INTERIM) this.destroy(new Error('the server only sends interim answers'));
  }

  onResponseData(controller: ResponseController, chunk: Buffer): void {
    this.#chunks.push(chunk);
    this.#unread += chunk.length;
    if (this.#chunks.length >= MAX_CHUNKS || this.#unread >= MAX_UNREAD) controller.pause();
    this.#wakeReader();
  }

  onResponseEnd(): void {
    this.#end(undefined);
  }

  onResponseError(_: ResponseController, error: Error): void {
    this.#end(error);
  }

  /** Cancels the response. */
  destroy(reason?: Error): void {
    if (this.#isOver) return;
    const error = reason ?? new Error('the response was cancelled');
    this.#end(error);
    this.#controller?.abort(error);
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<Uint8Array, void, undefined> {
    try {
      for (;;) {
        this.#unread = 0;
        yield* this.#chunks.splice(0);
        if (this.#controller?.paused === true) this.#controller.resume();
        if (this.#chunks.length > 0) continue;
        if (this.#error !== undefined) throw this.#error;
        if (this.#isOver) return;
        await new Promise<void>((resolve) => (this.#wakeReader = resolve));
      }
    } finally {
      this.destroy();
    }
  }

  #end(error: Error | undefined): void {
    if (this.#isOver) return;
    this.#isOver = true;
    this.#error = error;
    this.#signal?.removeEventListener('abort', this.#onAbort);
    if (error !== undefined) this.#head.reject(error);
    this.#wakeReader();
  }
}

export interface UndiciTransportOptions extends ExchangeOptions {
  /** Maximum number of connections for requests; each stream has its own connection. */
  connections?: number;
  connectTimeoutMs?: number;
  /** How long to wait for a response before the request is repeated on a new connection; default: 15 s. */
  patienceMs?: number;
  /** Limits where an untrusted configuration can lead; default: everywhere. */
  networks?: AllowedNetworks;
}

/**
 * The API server closes idle connections after 90 s. Close them earlier, so that no request uses a connection
 * the server is closing.
 */
const KEEP_ALIVE_MS = 60_000;
/**
 * A connection can break without notice (a proxy hangs, a router drops its state), so do not wait for the
 * full time limit.
 */
const PATIENCE_MS = 15_000;

/**
 * HTTP/1.1 transport with undici: a limited pool of kept-alive connections for
 * requests, and one connection for each stream. (HTTP/2 was not faster in measurements.) If a connection
 * stops responding, all connections are replaced, because the others are usually broken too, and the request
 * is repeated once. A create that had succeeded is then rejected with AlreadyExists. Connects on first use.
 * @throws TypeError if the server is not a valid URL, RefusedAddressError if the server is outside
 * `networks`
 */
export class UndiciTransport extends HttpExchange {
  constructor(config: ConnectionConfig, options: UndiciTransportOptions) {
    super(new UndiciWire(config, options), config, options);
  }
}

class UndiciWire implements Wire {
  readonly #origin: string;
  readonly #open: () => Pools;
  readonly #patienceMs: number;
  readonly #hasNewCertificate: () => boolean;
  #pools: Pools;
  /** Replaced pools whose running requests have not finished. */
  readonly #retired = new Set<Pools>();

  constructor(
    config: ConnectionConfig,
    {
      connections = 32,
      connectTimeoutMs = 10_000,
      patienceMs = PATIENCE_MS,
      networks,
    }: UndiciTransportOptions,
  ) {
    networks?.checkUrl(config.server);
    this.#patienceMs = patienceMs;
    this.#hasNewCertificate = certificateChanges(config);
    this.#origin = new URL(config.server).origin;
    const limits = { connectTimeoutMs, networks };
    this.#open = () => ({
      requests: dispatcher(config, this.#origin, connections, limits),
      streams: dispatcher(config, this.#origin, null, limits),
    });
    this.#pools = this.#open();
  }

  async send(message: WireMessage): Promise<WireAnswer> {
    const { isStream, timeoutMs } = message;
    // A connection keeps the certificate with which it was opened.
    if (this.#hasNewCertificate()) this.#giveUp(this.#pools);
    const pools = this.#pools;
    if (isStream) {
      message.signal?.addEventListener('abort', () => this.#abortedStream(message, pools), { once: true });
      return await this.#send(message, pools);
    }
    if (timeoutMs <= this.#patienceMs) return await this.#send(message, pools);
    try {
      return await this.#send({ ...message, timeoutMs: this.#patienceMs }, pools);
    } catch (error) {
      if (!(error instanceof errors.HeadersTimeoutError)) throw error;
      this.#giveUp(pools);
      return await this.#send(message, this.#pools);
    }
  }

  async close(): Promise<void> {
    await Promise.all(
      [this.#pools, ...this.#retired].flatMap(({ requests, streams }) => [
        requests.destroy(),
        streams.destroy(),
      ]),
    );
  }

  /** If a stream is silent, its connection is broken, and probably the others are as well. */
  #abortedStream({ signal }: WireMessage, pools: Pools): void {
    if (signal?.reason instanceof IdleTimeoutError) this.#giveUp(pools);
  }

  async #send(message: WireMessage, pools: Pools): Promise<WireAnswer> {
    const { signal, checkBeforeSend, isStream } = message;
    signal?.throwIfAborted();
    const answer = new UndiciAnswer(signal, checkBeforeSend);
    pools[isStream ? 'streams' : 'requests'].dispatch(this.#requestOf(message), answer);
    return await answer.head;
  }

  #requestOf({ method, path, headers, body, timeoutMs, isStream }: WireMessage) {
    return {
      origin: this.#origin,
      path,
      method,
      headers,
      body: body ?? null,
      headersTimeout: timeoutMs,
      bodyTimeout: isStream ? 0 : timeoutMs,
      // By default undici closes the connection after a DELETE with a body.
      reset: false,
    };
  }

  /**
   * Replaces the pools; running requests may finish. Does nothing if another request has already replaced
   * them.
   */
  #giveUp(pools: Pools): void {
    if (pools !== this.#pools) return;
    this.#pools = this.#open();
    this.#retired.add(pools);
    void Promise.allSettled([pools.requests.close(), pools.streams.close()]).then(() =>
      this.#retired.delete(pools),
    );
  }
}

/** Streams have their own pool, so that they do not block requests. */
interface Pools {
  requests: Dispatcher;
  streams: Dispatcher;
}

function dispatcher(
  config: ConnectionConfig,
  origin: string,
  connections: number | null,
  { connectTimeoutMs, networks }: { connectTimeoutMs: number; networks: AllowedNetworks | undefined },
): Dispatcher {
  const connect = connector({
    tls: () => tlsOf(config),
    proxyOf: () => proxyOf(config),
    networks,
    timeoutMs: connectTimeoutMs,
  });
  return new Pool(origin, {
    connections,
    connect,
    allowH2: false,
    keepAliveTimeout: KEEP_ALIVE_MS,
    keepAliveMaxTimeout: KEEP_ALIVE_MS,
    factory: promptClient,
  });
}

/**
 * A client that sends each request as soon as `checkBeforeSend` has allowed it. Node holds back what is written
 * to a new TLS connection until the event loop runs its `setImmediate` callbacks. A process that was suspended
 * in that time sent the write when it resumed, although another process led by then. So a new connection is
 * only used after that.
 */
function promptClient(origin: URL, options: object): Client {
  const { connect } = options as { connect: buildConnector.connector };
  return new Client(origin, {
    ...options,
    connect: (to, callback) => connect(to, (...result) => void setImmediate(() => callback(...result))),
  });
}
