import { once } from 'node:events';
import { type ClientHttp2Session, type ClientHttp2Stream, connect, constants } from 'node:http2';
import { isIP } from 'node:net';
import tls, { type TLSSocket } from 'node:tls';
import { unlessAborted } from '../../runtime/time/clock.ts';
import type { ConnectionConfig } from './connection.ts';
import type { Wire, WireAnswer, WireMessage } from './httpExchange.ts';
import { certificateChanges, tlsOf } from './route.ts';

/** The default of 64 KiB would let a distant server send only so much in each round trip. */
const WINDOW_BYTES = 4 * 1024 * 1024;
const SILENT_PINGS = 4;

export interface Http2Limits {
  connectTimeoutMs: number;
  /** A connection that is silent for several times as long counts as dead. */
  pingMs?: number | undefined;
}

interface Connection {
  session: ClientHttp2Session;
  /** Requests and watches that have not ended. */
  open: number;
}

/** Sends all requests and watches over one connection, which saves a TLS handshake for each that runs beside another. */
export class Http2Wire implements Wire {
  readonly #config: ConnectionConfig;
  readonly #limits: Http2Limits;
  readonly #fallback: Wire;
  readonly #hasNewCertificate: () => boolean;
  readonly #sockets = new Set<TLSSocket>();
  /** Resolves with undefined if the server does not speak HTTP/2. */
  #connection: Promise<Connection | undefined> | undefined;

  /** @param fallback for a server without HTTP/2, and for requests that the connection cannot take */
  constructor(config: ConnectionConfig, limits: Http2Limits, fallback: Wire) {
    this.#config = config;
    this.#limits = limits;
    this.#fallback = fallback;
    this.#hasNewCertificate = certificateChanges(config);
  }

  async send(message: WireMessage): Promise<WireAnswer> {
    const { method, path, headers, body, signal } = message;
    if (this.#hasNewCertificate()) this.#connection = undefined;
    const connecting = (this.#connection ??= this.#reconnect());
    const connection = await (signal === undefined ? connecting : unlessAborted(connecting, signal));
    if (connection === undefined || !hasRoom(connection)) return await this.#fallback.send(message);
    message.checkBeforeSend?.();
    const stream = connection.session.request(
      { ':method': method, ':path': path, ...headers },
      { endStream: body === undefined, ...(signal && { signal }) },
    );
    connection.open += 1;
    stream.once('close', () => (connection.open -= 1));
    if (body !== undefined) stream.end(body);
    try {
      return await answerOf(stream, message.timeoutMs);
    } catch (error) {
      // A server that closes the connection in order has not read the later requests.
      if (stream.rstCode === constants.NGHTTP2_REFUSED_STREAM) return await this.#fallback.send(message);
      throw error;
    }
  }

  async close(): Promise<void> {
    this.#connection = Promise.resolve(undefined);
    for (const socket of this.#sockets) socket.destroy(lost('the transport is closed'));
    await this.#fallback.close();
  }

  #reconnect(): Promise<Connection | undefined> {
    const forget = (): void => {
      if (this.#connection === connection) this.#connection = undefined;
    };
    const connection = this.#connect(forget);
    connection.catch(forget);
    return connection;
  }

  async #connect(onEnd: () => void): Promise<Connection | undefined> {
    const { connectTimeoutMs, pingMs = 2_000 } = this.#limits;
    const { origin, hostname, port } = new URL(this.#config.server);
    const host = hostname.replace(/^\[|\]$/g, '');
    const socket = tls.connect({
      host,
      port: Number(port || 443),
      ...(isIP(host) === 0 && { servername: host }),
      ...tlsOf(this.#config),
      ALPNProtocols: ['h2', 'http/1.1'],
    });
    this.#sockets.add(socket.once('close', () => this.#sockets.delete(socket)));
    const late = new Error(`no connection within ${connectTimeoutMs} ms`);
    const timer = setTimeout(() => socket.destroy(late), connectTimeoutMs);
    await once(socket, 'secureConnect').finally(() => clearTimeout(timer));
    if (socket.alpnProtocol !== 'h2') return void socket.destroy();
    const settings = { enablePush: false, initialWindowSize: WINDOW_BYTES };
    const session = connect(origin, { createConnection: () => socket, settings });
    session.setLocalWindowSize(WINDOW_BYTES);
    // Each stream gets the error as well.
    session.on('error', onEnd).once('goaway', onEnd).once('close', onEnd);
    whenSilent(session, socket, pingMs, () => {
      onEnd();
      session.destroy(lost('the server does not answer a ping'));
    });
    return { session, open: 0 };
  }
}

/** Beyond the limit of the server, a request would wait for the end of a watch. */
function hasRoom({ session, open }: Connection): boolean {
  return !session.closed && !session.destroyed && open < (session.remoteSettings.maxConcurrentStreams ?? 0);
}

/** A connection that a firewall has dropped looks open, and would get every retry too. */
function whenSilent(session: ClientHttp2Session, socket: TLSSocket, pingMs: number, end: () => void): void {
  let [read, pings] = [0, 0];
  const timer = setInterval(() => {
    pings = socket.bytesRead === read ? pings + 1 : 0;
    read = socket.bytesRead;
    if (pings > SILENT_PINGS) end();
    else if (pings > 0 && !session.destroyed) session.ping(() => undefined);
  }, pingMs).unref();
  socket.once('close', () => clearInterval(timer));
}

function answerOf(stream: ClientHttp2Stream, timeoutMs: number): Promise<WireAnswer> {
  const timer = setTimeout(() => stream.destroy(new Error(`no answer within ${timeoutMs} ms`)), timeoutMs);
  return new Promise<WireAnswer>((resolve, reject) => {
    const closed = (): void => reject(lost('the server has closed the connection'));
    stream.on('error', reject).once('close', closed);
    stream.once('response', (headers) => {
      stream.off('close', closed);
      const body = { [Symbol.asyncIterator]: () => whole(stream), destroy: stream.destroy.bind(stream) };
      resolve({ status: headers[':status'] ?? 0, headers, body });
    });
  }).finally(() => clearTimeout(timer));
}

/** Node ends a stream without an error if it was cancelled, or if its connection was closed. */
async function* whole(stream: ClientHttp2Stream): AsyncGenerator<Uint8Array, void, undefined> {
  yield* stream;
  if (stream.rstCode !== constants.NGHTTP2_NO_ERROR) throw lost('the answer is incomplete');
}

/** The code is the one that HTTP/1.1 has for it, with which a read is repeated. */
function lost(message: string): Error {
  return Object.assign(new Error(message), { code: 'ECONNRESET' });
}
