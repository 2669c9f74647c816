import { randomBytes, timingSafeEqual } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import { TOKEN_HEADER } from '../../client/dashboard/protocol.ts';

/** Decides which requests are answered. The page carries your rights, so listening on loopback is not enough protection. */
export class Access {
  /** New at each start. It is in the fragment of the printed address, which browsers do not send. */
  readonly token = randomBytes(24).toString('base64url');
  readonly #codes = new Set<string>();

  /** A code that is exchanged for the token once. Other users of this machine can read command lines, such as that of a browser. */
  code(): string {
    const code = randomBytes(24).toString('base64url');
    this.#codes.add(code);
    return code;
  }

  /** @returns the token; undefined if the code is wrong or was used before */
  exchange(code: string): string | undefined {
    return this.#codes.delete(code) ? this.token : undefined;
  }

  /** Whether a request comes from the page itself. Pages of other sites have another origin, or another name for this address. */
  isFromPage({ headers }: IncomingMessage, port: number): boolean {
    const hosts = [`127.0.0.1:${port}`, `localhost:${port}`];
    const { host = '', origin } = headers;
    return hosts.includes(host) && (origin === undefined || origin === `http://${host}`);
  }

  hasToken({ headers }: IncomingMessage): boolean {
    const [given, own] = [Buffer.from([headers[TOKEN_HEADER]].flat()[0] ?? ''), Buffer.from(this.token)];
    return given.length === own.length && timingSafeEqual(given, own);
  }
}
