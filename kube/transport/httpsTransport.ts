import {
  type ClientRequest,
  Agent as HttpAgent,
  request as httpRequest,
  type IncomingMessage,
} from 'node:http';
import { Agent as HttpsAgent, request as httpsRequest } from 'node:https';
import { TLSSocket } from 'node:tls';
import { withContext } from '../../runtime/web/trust.ts';
import type { ConnectionConfig } from './connection.ts';
import { Http2Wire } from './http2Wire.ts';
import {
  type ExchangeOptions,
  HttpExchange,
  type Wire,
  type WireAnswer,
  type WireMessage,
} from './httpExchange.ts';
import type { Transport } from './transport.ts';
import { certificateChanges, proxyOf, tlsOf } from './route.ts';

export interface HttpsTransportOptions extends ExchangeOptions {
  /** Maximum number of connections for requests; each stream has its own connection. */
  connections?: number;
  connectTimeoutMs?: number;
  /** Use HTTP/2 if the server offers it. That pays if many requests and watches run at once. */
  multiplex?: boolean | undefined;
}

/**
 * The API server closes idle connections after 90 s. Close them earlier, so that no request uses a connection
 * the server is closing.
 */
const KEEP_ALIVE_MS = 60_000;

/**
 * A transport that uses Node's HTTP client, for short-lived commands: it loads in a few milliseconds, undici
 * takes tens. It does not support proxies.
 * @throws TypeError if the server is not a valid URL, RangeError if the connection needs a proxy
 */
export function httpsTransport(config: ConnectionConfig, options: HttpsTransportOptions): Transport {
  if (proxyOf(config) !== undefined) throw new RangeError('this transport does not support proxies');
  const { connections = 32, connectTimeoutMs = 10_000, multiplex } = options;
  const plain = new HttpsWire(config, connections, connectTimeoutMs);
  const mayMultiplex = multiplex === true && new URL(config.server).protocol === 'https:';
  return new HttpExchange(
    mayMultiplex ? new Http2Wire(config, { connectTimeoutMs }, plain) : plain,
    config,
    options,
  );
}

interface Agents {
  requests: HttpAgent;
  streams: HttpAgent;
}

class HttpsWire implements Wire {
  readonly #server: URL;
  readonly #open: () => Agents;
  readonly #hasNewCertificate: () => boolean;
  /** Opened by the first request, which then reports an invalid certificate. */
  #agents: Agents | undefined;
  /** Also those with an earlier client certificate, whose requests may still run. */
  readonly #opened: Agents[] = [];
  readonly #connectTimeoutMs: number;
  #isClosed = false;

  constructor(config: ConnectionConfig, connections: number, connectTimeoutMs: number) {
    this.#server = new URL(config.server);
    this.#open = () => agentsOf(config, connections);
    this.#hasNewCertificate = certificateChanges(config);
    this.#connectTimeoutMs = connectTimeoutMs;
  }

  send(message: WireMessage): Promise<WireAnswer> {
    if (this.#isClosed) return Promise.reject(new Error('the transport is closed'));
    message.checkBeforeSend?.();
    if (this.#hasNewCertificate() || this.#agents === undefined) {
      this.#agents = this.#open();
      this.#opened.push(this.#agents);
    }
    const isSecure = this.#server.protocol === 'https:';
    const request = (isSecure ? httpsRequest : httpRequest)({
      agent: this.#agents[message.isStream ? 'streams' : 'requests'],
      hostname: this.#server.hostname.replace(/^\[|\]$/g, ''),
      port: this.#server.port === '' ? (isSecure ? 443 : 80) : this.#server.port,
      path: message.path,
      method: message.method,
      // Node does not send the length of the body of a DELETE request, so that the server would take it for the next request.
      headers:
        message.body === undefined
          ? message.headers
          : { ...message.headers, 'content-length': Buffer.byteLength(message.body) },
      ...(message.signal === undefined ? {} : { signal: message.signal }),
    });
    const answer = answerOf(request, message, this.#connectTimeoutMs);
    // Together with a string, Node would encode the headers as UTF-8 again.
    request.end(message.body === undefined ? undefined : Buffer.from(message.body));
    return answer;
  }

  close(): Promise<void> {
    this.#isClosed = true;
    for (const { requests, streams } of this.#opened) {
      requests.destroy();
      streams.destroy();
    }
    return Promise.resolve();
  }
}

function agentsOf(config: ConnectionConfig, connections: number): Agents {
  const isSecure = new URL(config.server).protocol !== 'http:';
  const Agent = isSecure ? HttpsAgent : HttpAgent;
  const common = { keepAlive: true, timeout: KEEP_ALIVE_MS, ...(isSecure && withContext(tlsOf(config))) };
  return { requests: new Agent({ ...common, maxSockets: connections }), streams: new Agent(common) };
}

/** Waits for the start of the response, with separate time limits for connecting and for the response. */
function answerOf(
  request: ClientRequest,
  { timeoutMs }: WireMessage,
  connectTimeoutMs: number,
): Promise<WireAnswer> {
  let timer: NodeJS.Timeout | undefined;
  const limit = (ms: number, what: string): void => {
    clearTimeout(timer);
    timer = setTimeout(() => request.destroy(new Error(`${what} within ${ms} ms`)), ms);
  };
  const awaitAnswer = (): void => limit(timeoutMs, 'no answer');
  request.once('socket', (socket) => {
    if (!socket.connecting) {
      awaitAnswer();
      return;
    }
    limit(connectTimeoutMs, 'no connection');
    socket.once(socket instanceof TLSSocket ? 'secureConnect' : 'connect', awaitAnswer);
  });
  return new Promise((resolve, reject) => {
    request.once('response', (response: IncomingMessage) => {
      clearTimeout(timer);
      resolve({ status: response.statusCode ?? 0, headers: response.headers, body: response });
    });
    request.on('error', (error) => {
      clearTimeout(timer);
      reject(error);
    });
  });
}
