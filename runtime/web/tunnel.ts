import { once } from 'node:events';
import {
  createServer,
  type IncomingMessage,
  request as send,
  type Server,
  type ServerResponse,
} from 'node:http';
import { type AddressInfo, type Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { webProxyFor } from './agent.ts';
import type { AllowedNetworks } from './allowedNetworks.ts';
import { endpointOf } from './proxy.ts';
import { openSocket } from './socket.ts';

const CONNECT_MS = 20_000;

/**
 * An HTTP proxy on this machine through which a program reaches other servers. So every connection is checked, also after a redirect,
 * and if a name resolves to another address than before. It connects through the proxy of the environment, whose login the program
 * never sees.
 */
export class Tunnel {
  readonly #server: Server;
  readonly #networks: AllowedNetworks;
  readonly #only: string | undefined;
  readonly #sockets = new Set<Duplex>();
  readonly #closed = new AbortController();
  #plainOrigins: readonly string[] = [];
  /** Why the last connection failed. */
  problem: string | undefined;

  private constructor(networks: AllowedNetworks, only: string | undefined) {
    this.#networks = networks;
    this.#only = only;
    this.#server = createServer((request, response) => void this.#forward(request, response));
    this.#server.on('connect', (request, socket, head) => void this.#join(request, socket, head));
  }

  /** @param only `host:port` of the one server that may be reached, since the program sends credentials to it */
  static async open(networks: AllowedNetworks, only?: string): Promise<Tunnel> {
    const tunnel = new Tunnel(networks, only);
    tunnel.#server.listen(0, '127.0.0.1');
    await once(tunnel.#server, 'listening');
    return tunnel;
  }

  get url(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  /** Lets the program also send requests without TLS, to these origins alone. */
  allowPlain(origins: readonly string[]): void {
    this.#plainOrigins = origins;
  }

  close(): void {
    this.#closed.abort();
    this.#server.close();
    this.#server.closeAllConnections();
    for (const socket of this.#sockets) socket.destroy();
  }

  async #forward(incoming: IncomingMessage, response: ServerResponse): Promise<void> {
    const url = URL.parse(incoming.url ?? '');
    if (url?.protocol !== 'http:' || !this.#plainOrigins.includes(url.origin))
      return void response.writeHead(405).end();
    try {
      const socket = await this.#connect(`${url.hostname}:${url.port || '80'}`);
      const sent = send(url, {
        method: incoming.method,
        headers: incoming.headers,
        createConnection: () => socket,
      });
      const [[answer]] = await Promise.all([
        once(sent, 'response') as Promise<[IncomingMessage]>,
        pipeline(incoming, sent),
      ]);
      await pipeline(answer, response.writeHead(answer.statusCode ?? 502, answer.headers));
    } catch (error) {
      this.problem = error instanceof Error ? error.message : String(error);
      response.destroy();
    }
  }

  async #join({ url = '' }: IncomingMessage, client: Duplex, head: Buffer): Promise<void> {
    this.#sockets.add(client);
    // The program can end before the server is connected.
    client.on('error', () => client.destroy());
    try {
      const server = await this.#connect(url);
      client.write('HTTP/1.1 200 Connection established\r\n\r\n');
      server.write(head);
      // Ends when either side does, which is not an error.
      await pipeline(client, server, client).catch(() => undefined);
    } catch (error) {
      this.problem = error instanceof Error ? error.message : String(error);
      client.destroy();
    }
  }

  async #connect(authority: string): Promise<Socket> {
    if (this.#only !== undefined && authority.toLowerCase() !== this.#only)
      throw new Error(`it redirects to ${authority}, which must not get the credentials`);
    const url = new URL(`https://${authority}`);
    const signal = AbortSignal.any([this.#closed.signal, AbortSignal.timeout(CONNECT_MS)]);
    const server = await openSocket(endpointOf(url), {
      proxy: webProxyFor(url),
      networks: this.#networks,
      signal,
    });
    this.#sockets.add(server);
    return server;
  }
}
