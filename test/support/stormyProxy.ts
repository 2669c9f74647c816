import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { Agent, request } from 'node:https';
import type { AddressInfo } from 'node:net';
import { dirname, join } from 'node:path';
import { type Credentials, readCredentials } from '../controlplane/kubeconfig.ts';

/** What the clients get in turn; undefined lets a request pass. */
const STORM = [429, 500, 503, undefined, 429, 504, 502] as const;

/** A request as the client sent it. */
type Received = Pick<IncomingMessage, 'method' | 'url'>;

/** An HTTP proxy in front of an API server that can be overloaded: it then rejects most requests, also reads and watches. */
export class StormyProxy {
  /** Most requests are rejected as long as this is true. */
  isStorming = false;
  /** The storm begins with the first request for which this is true. */
  stormsFrom: (request: Received) => boolean = () => false;
  /** How long a request is held back (ms). */
  delayOf: (request: Received) => number = () => 0;
  readonly rejected: Received[] = [];
  readonly #server: Server = createServer((incoming, response) => this.#answer(incoming, response));
  readonly #credentials: Credentials;
  readonly #agent: Agent;
  /** The answers to open watches, with their URLs. */
  readonly #watches = new Map<IncomingMessage, string>();
  #received = 0;

  private constructor(credentials: Credentials) {
    const { ca, cert, key } = credentials;
    this.#credentials = credentials;
    this.#agent = new Agent({ keepAlive: true, ca, cert, key });
  }

  /** @returns the proxy, and the path of a kubeconfig that leads through it with the same rights */
  static async start(kubeconfig: string): Promise<{ proxy: StormyProxy; kubeconfig: string }> {
    const proxy = new StormyProxy(await readCredentials(kubeconfig));
    proxy.#server.listen(0, '127.0.0.1');
    await once(proxy.#server, 'listening');
    const { port } = proxy.#server.address() as AddressInfo;
    const through = join(dirname(kubeconfig), `through-${port}.kubeconfig`);
    const config = {
      'current-context': 'storm',
      clusters: [{ name: 'storm', cluster: { server: `http://127.0.0.1:${port}` } }],
      users: [{ name: 'storm', user: {} }],
      contexts: [{ name: 'storm', context: { cluster: 'storm', user: 'storm' } }],
    };
    await writeFile(through, JSON.stringify(config), { mode: 0o600 });
    return { proxy, kubeconfig: through };
  }

  storm(): void {
    this.isStorming = true;
  }

  /** Ends the storm. */
  calm(): void {
    this.isStorming = false;
    this.stormsFrom = () => false;
  }

  /** The open watches of a type stay open, and send nothing more, as behind a load balancer that has lost them. @returns their number */
  silence(plural: string): number {
    const chosen = [...this.#watches].filter(([, url]) => url.includes(`/${plural}?`));
    for (const [answer] of chosen) answer.unpipe();
    return chosen.length;
  }

  close(): void {
    this.#server.close();
    this.#server.closeAllConnections();
    this.#agent.destroy();
  }

  #answer(incoming: IncomingMessage, response: ServerResponse): void {
    if (this.stormsFrom(incoming)) this.storm();
    const status = this.isStorming ? STORM[this.#received++ % STORM.length] : undefined;
    if (status === undefined) {
      const delayMs = this.delayOf(incoming);
      if (delayMs === 0) this.#forward(incoming, response);
      else setTimeout(() => this.#forward(incoming, response), delayMs);
      return;
    }
    this.rejected.push({ method: incoming.method, url: incoming.url });
    incoming.resume();
    const body = { kind: 'Status', apiVersion: 'v1', status: 'Failure', message: 'overloaded', code: status };
    response.writeHead(status, {
      'content-type': 'application/json',
      ...(status === 429 ? { 'retry-after': '1' } : {}),
    });
    response.end(JSON.stringify(body));
  }

  #forward(incoming: IncomingMessage, response: ServerResponse): void {
    const { url, token } = this.#credentials;
    const { host: _, ...headers } = incoming.headers;
    const outgoing = request(new URL(incoming.url ?? '/', url), {
      agent: this.#agent,
      method: incoming.method,
      headers: { ...headers, ...(token === undefined ? {} : { authorization: `Bearer ${token}` }) },
    });
    outgoing.on('response', (answer) => {
      response.writeHead(answer.statusCode ?? 502, answer.headers);
      response.flushHeaders();
      answer.on('error', () => response.destroy());
      answer.pipe(response);
      if (incoming.url?.includes('watch=') === true) this.#watches.set(answer, incoming.url);
      response.on('close', () => this.#watches.delete(answer));
    });
    // The client sees that its connection is closed.
    outgoing.on('error', () => response.destroy());
    response.on('close', () => outgoing.destroy());
    incoming.pipe(outgoing);
  }
}
