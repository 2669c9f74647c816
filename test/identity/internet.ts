// A proxy on loopback that leads the names of clouds to one local HTTPS server, and connects to nothing else.
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { createServer, type IncomingMessage, request as plainRequest, type ServerResponse } from 'node:http';
import { createServer as createTlsServer, request as tlsRequest } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Duplex } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { CertificateAuthority } from '../controlplane/certificates.ts';

export interface Call {
  url: URL;
  method: string;
  headers: IncomingMessage['headers'];
  body: Buffer;
  /** Those of a form or of JSON. */
  fields: Record<string, unknown>;
  response: ServerResponse;
}

export type Host = (call: Call) => unknown;

export class Internet {
  readonly calls: Call[] = [];
  /** What was asked for, and is not imitated. */
  readonly strangers: string[] = [];
  readonly #proxy = createServer();
  readonly #sockets = new Set<Duplex>();
  #folder = '';
  ca = '';

  /** @param hosts `127.0.0.1` gets the requests that come without a tunnel */
  async start(hosts: Readonly<Record<string, Host>>): Promise<void> {
    this.#folder = await mkdtemp(join(tmpdir(), 'convoy-clouds-'));
    const authority = await CertificateAuthority.create(this.#folder);
    this.ca = authority.pem;
    const answer = async (request: IncomingMessage, response: ServerResponse) => {
      const { method = '', headers } = request;
      const [url, body] = [new URL(request.url ?? '', `https://${headers.host}`), await buffer(request)];
      const isJson = headers['content-type']?.includes('json') === true && body.length > 0;
      const fields = isJson
        ? (JSON.parse(body.toString()) as Call['fields'])
        : Object.fromEntries(new URLSearchParams(body.toString()));
      const call = { url, method, headers, body, fields, response };
      this.calls.push(call);
      const json = await hosts[url.hostname]?.(call);
      if (json !== undefined)
        response.setHeader('content-type', 'application/json').end(JSON.stringify(json));
    };
    const listener = (request: IncomingMessage, response: ServerResponse) =>
      void answer(request, response).catch(() => response.destroy());
    const server = createTlsServer(await authority.issueServer(Object.keys(hosts), []), listener);
    this.#proxy.on('request', listener).on('connection', (socket: Duplex) => this.#sockets.add(socket));
    this.#proxy.on('connect', ({ url = '' }, socket: Duplex) => {
      socket.on('error', () => socket.destroy());
      if (!Object.hasOwn(hosts, url.replace(/:443$/, ''))) {
        this.strangers.push(url);
        return void socket.end('HTTP/1.1 403 Forbidden\r\n\r\n');
      }
      socket.write('HTTP/1.1 200 OK\r\n\r\n');
      server.emit('connection', socket);
    });
    await once(this.#proxy.listen(0, '127.0.0.1'), 'listening');
  }

  get url(): string {
    return `http://127.0.0.1:${(this.#proxy.address() as AddressInfo).port}`;
  }

  /** For a program that is to use it. */
  get env(): Record<string, string> {
    const ca = join(this.#folder, 'ca.crt');
    return {
      HTTPS_PROXY: this.url,
      https_proxy: this.url,
      NO_PROXY: '',
      no_proxy: '',
      NODE_EXTRA_CA_CERTS: ca,
      SSL_CERT_FILE: ca,
    };
  }

  async stop(): Promise<void> {
    this.#proxy.close();
    for (const socket of this.#sockets) socket.destroy();
    await rm(this.#folder, { recursive: true, force: true });
  }
}

/** Sends a call on to a real program on loopback. @returns its answer, which has not been read */
export async function forwarded(
  { url, method, headers, body }: Call,
  to: string,
  ca?: string,
): Promise<IncomingMessage> {
  const send = to.startsWith('https:') ? tlsRequest : plainRequest;
  const sent = send(to + url.pathname + url.search, {
    method,
    headers,
    ...(ca !== undefined && { ca, servername: 'localhost' }),
  });
  const [answer] = (await once(sent.end(body), 'response')) as [IncomingMessage];
  return answer;
}

export async function forward(call: Call, to: string, ca?: string): Promise<undefined> {
  const answer = await forwarded(call, to, ca);
  call.response.writeHead(answer.statusCode ?? 502, answer.headers).flushHeaders();
  answer.on('error', () => call.response.destroy()).pipe(call.response.on('close', () => answer.destroy()));
}

export function refusal<Body>({ response }: Call, status: number, body: Body, challenge?: string): Body {
  response.statusCode = status;
  if (challenge !== undefined) response.setHeader('www-authenticate', challenge);
  return body;
}
