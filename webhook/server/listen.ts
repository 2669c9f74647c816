import type { RequestListener } from 'node:http';
import { createServer, type Server } from 'node:https';
import type { KeyPair } from '../certificates/material.ts';
import { type Address, listenAt } from '../../runtime/web/listen.ts';

/**
 * Longer than the API server keeps idle connections (90 s), so that it never uses a connection the webhook is
 * closing.
 */
const KEEP_ALIVE_MS = 120_000;
/** Longer than any API server waits for an answer. */
const REQUEST_MS = 30_000;

/** An HTTPS server whose certificate can be replaced without a restart. */
export class SecureServer {
  readonly #server: Server;
  #draining = false;

  constructor(app: RequestListener, { cert, key }: KeyPair) {
    this.#server = createServer({ cert, key, requestTimeout: REQUEST_MS, keepAliveTimeout: KEEP_ALIVE_MS });
    this.#server.on('request', (request, response) => {
      // Close the connection after this response, so that the next request goes to another replica.
      if (this.#draining) response.setHeader('connection', 'close');
      app(request, response);
    });
  }

  /** @returns the URL of the server; port 0 selects a free port */
  async listen(address: Address): Promise<string> {
    return `https://${await listenAt(this.#server, address)}`;
  }

  /** Uses a new certificate for new connections; existing ones stay open. */
  use({ cert, key }: KeyPair): void {
    this.#server.setSecureContext({ cert, key });
  }

  /**
   * Stops accepting connections, finishes the open requests, and closes those that take longer than
   * `limitMs`.
   */
  async drain(limitMs: number): Promise<void> {
    this.#draining = true;
    const closed = Promise.withResolvers<undefined>();
    this.#server.close(() => closed.resolve(undefined));
    const limit = setTimeout(() => this.#server.closeAllConnections(), limitMs);
    await closed.promise;
    clearTimeout(limit);
  }
}
