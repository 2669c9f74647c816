import { spawn } from 'node:child_process';
import { once } from 'node:events';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { createServer, type Server, type ServerOptions } from 'node:https';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { onTestFinished } from 'vitest';
import type { CertificateAuthority } from '../controlplane/certificates.ts';
import { endInput } from '../support/input.ts';
import { PROXIED_HOST } from '../support/loginProxy.ts';

export interface GitServerOptions {
  ca: CertificateAuthority;
  /** `user:password`, or a bearer token; without them, everyone can read. */
  login?: string;
  /** Another IP address for its certificate. */
  address?: string;
  /** `v0` is the protocol before 2018, and `dumb` only serves files. */
  protocol?: 'v0' | 'dumb';
  /** For benchmarks, which run outside of a test. */
  atEnd?: (stop: () => Promise<void>) => void;
  /** Sees each request first. @returns true if it has answered */
  before?: (request: IncomingMessage, response: ServerResponse) => boolean;
  /** Further options of TLS. */
  tls?: ServerOptions;
}

/** Serves the repositories in a folder over HTTPS by `git http-backend`. */
export class GitServer {
  /** `METHOD path?query` of each request. */
  readonly received: string[] = [];
  readonly #server: Server;

  private constructor(server: Server) {
    this.#server = server;
  }

  static async start(
    root: string,
    { ca, login, address = PROXIED_HOST, protocol, tls, before, atEnd = onTestFinished }: GitServerOptions,
  ): Promise<GitServer> {
    const server = createServer({ ...(await ca.issueServer(['localhost'], ['127.0.0.1', address])), ...tls });
    const started = new GitServer(server);
    server.on('request', (request, response) => {
      started.received.push(`${request.method ?? ''} ${request.url ?? ''}`);
      if (before?.(request, response) === true) return;
      const isAllowed =
        login === undefined ||
        request.headers.authorization === `Bearer ${login}` ||
        request.headers.authorization === `Basic ${Buffer.from(login).toString('base64')}`;
      if (protocol !== undefined) delete request.headers['git-protocol'];
      if (protocol === 'dumb') request.url = request.url?.split('?')[0];
      if (isAllowed) void answer(root, request, response);
      else response.writeHead(401, { 'www-authenticate': 'Basic realm="git"' }).end();
    });
    server.listen(0, '127.0.0.1');
    await once(server, 'listening');
    atEnd(() => started.stop());
    return started;
  }

  get url(): string {
    return `https://localhost:${(this.#server.address() as AddressInfo).port}`;
  }

  async stop(): Promise<void> {
    if (!this.#server.listening) return;
    this.#server.closeAllConnections();
    this.#server.close();
    await once(this.#server, 'close');
  }
}

/** Runs the CGI program of git for one request. */
async function answer(root: string, request: IncomingMessage, response: ServerResponse): Promise<void> {
  const url = new URL(request.url ?? '/', 'https://localhost');
  const {
    'content-type': type = '',
    'content-encoding': encoding = '',
    'git-protocol': protocol = '',
  } = request.headers;
  const child = spawn('git', ['http-backend'], {
    env: {
      PATH: process.env['PATH'],
      GIT_PROJECT_ROOT: root,
      GIT_HTTP_EXPORT_ALL: '1',
      GIT_CONFIG_COUNT: '1',
      GIT_CONFIG_KEY_0: 'safe.directory',
      GIT_CONFIG_VALUE_0: '*',
      GIT_PROTOCOL: String(protocol),
      REQUEST_METHOD: request.method,
      PATH_INFO: url.pathname,
      QUERY_STRING: url.search.slice(1),
      CONTENT_TYPE: type,
      HTTP_CONTENT_ENCODING: encoding,
      REMOTE_ADDR: '127.0.0.1',
    },
  });
  // Node discards output that nobody reads when the program ends.
  const [output, errors] = await Promise.all([
    buffer(child.stdout),
    buffer(child.stderr),
    buffer(request).then((body) => endInput(child, body)),
  ]);
  const end = output.indexOf('\r\n\r\n');
  if (end < 0) {
    // As a web server does if its program fails, for example because the test has removed the repository meanwhile.
    console.log(`git http-backend sent no headers for ${url.pathname}: ${errors.toString()}`);
    response.writeHead(502).end();
    return;
  }
  const headers = output
    .subarray(0, end)
    .toString()
    .split('\r\n')
    .map((line): [string, string] => [
      line.slice(0, line.indexOf(':')).toLowerCase(),
      line.slice(line.indexOf(':') + 1).trim(),
    ]);
  const status = Number(headers.find(([name]) => name === 'status')?.[1].slice(0, 3) ?? '200');
  response.writeHead(status, Object.fromEntries(headers)).end(output.subarray(end + 4));
}
