import { once } from 'node:events';
import { createServer, request as send } from 'node:http';
import {
  type AddressInfo,
  connect,
  createServer as createTcpServer,
  type Server,
  type Socket,
} from 'node:net';
import type { Duplex } from 'node:stream';
import { onTestFinished } from 'vitest';

/** Leads to this machine, but is no loopback address, for which no proxy is used. */
export const PROXIED_HOST = '0.0.0.0';

export const PROXY_PASSWORD = 'p@ss of the proxy';
const LOGIN = `Basic ${Buffer.from(`ana:${PROXY_PASSWORD}`).toString('base64')}`;

/** A proxy that connects every host to 127.0.0.1. */
export interface TestProxy {
  /** With the login. */
  url: string;
  /** `host:port` of each request that had the login. */
  asked: string[];
}

/** An HTTP proxy that requires a login. */
export async function loginProxy(): Promise<TestProxy> {
  const asked: string[] = [];
  const server = createServer((request, response) => {
    const { 'proxy-authorization': login, ...headers } = request.headers;
    if (login !== LOGIN) return void response.writeHead(407).end();
    const { host, port, pathname, search } = new URL(request.url ?? '');
    asked.push(host);
    const onward = send(
      { host: '127.0.0.1', port, path: pathname + search, method: request.method, headers },
      (answer) => {
        answer.pipe(response.writeHead(answer.statusCode ?? 502, answer.headers));
      },
    );
    request.pipe(onward.on('error', () => response.destroy()));
  });
  server.on('connect', ({ url = '', headers }, client: Duplex) => {
    if (headers['proxy-authorization'] !== LOGIN) return void client.end('HTTP/1.1 407 Login\r\n\r\n');
    asked.push(url);
    join(client, Number(url.split(':').at(-1)), Buffer.from('HTTP/1.1 200 OK\r\n\r\n'));
  });
  return {
    url: `http://ana:${encodeURIComponent(PROXY_PASSWORD)}@127.0.0.1:${await listening(server)}`,
    asked,
  };
}

/** A SOCKS5 proxy without a login, like that of `ssh -D`. */
export async function socksProxy(): Promise<TestProxy> {
  const asked: string[] = [];
  const server = createTcpServer((client) => {
    client.once('data', () => {
      client.write(Buffer.from([5, 0]));
      client.once('data', (request: Buffer) => {
        const port = request.readUInt16BE(request.length - 2);
        const host = request[3] === 1 ? request.subarray(4, 8).join('.') : request.subarray(5, -2).toString();
        asked.push(`${host}:${port}`);
        join(client, port, Buffer.from([5, 0, 0, 1, 0, 0, 0, 0, 0, 0]));
      });
    });
  });
  return { url: `socks5://127.0.0.1:${await listening(server)}`, asked };
}

function join(client: Duplex, port: number, greeting: Buffer): void {
  const server = connect(port, '127.0.0.1', () => {
    client.write(greeting);
    client.pipe(server).pipe(client);
  });
  server.on('error', () => client.destroy());
  client.on('error', () => server.destroy()).on('close', () => server.destroy());
}

/** Listens on loopback for the rest of the test. @returns the port */
export async function listening(server: Server): Promise<number> {
  const sockets = new Set<Socket>();
  server.on('connection', (socket) => sockets.add(socket));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => {
    server.close();
    for (const socket of sockets) socket.destroy();
  });
  return (server.address() as AddressInfo).port;
}
