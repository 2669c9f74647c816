import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { usageProblem } from '../../client/base/problem.ts';
import { listenAt } from '../../runtime/web/listen.ts';
import type { Access } from './access.ts';
import { type Route, type Routes, HEADERS, bodyOf, InvalidRequest } from '../../client/dashboard/http.ts';

const FIRST_PORT = 8900;
/** Listens on 127.0.0.1 only. @param wanted exactly this port; by default 8900 or the next free one */
export async function serve(routes: Routes, access: Access, wanted: number | undefined): Promise<Server> {
  const server = createServer((request, response) => {
    void answer(request, response, { routes, access, server }).catch((error: unknown) => {
      if (!response.headersSent) response.writeHead(error instanceof InvalidRequest ? 400 : 500, HEADERS);
      response.end(error instanceof Error ? error.message : String(error));
    });
  });
  for (let port = wanted ?? FIRST_PORT; ; port++) {
    try {
      await listenAt(server, { host: '127.0.0.1', port });
      return server;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EADDRINUSE') throw error;
      if (wanted !== undefined)
        throw usageProblem(`port ${wanted} is in use`, 'choose another one, or omit --port');
    }
  }
}

export function portOf(server: Server): number {
  return (server.address() as AddressInfo).port;
}

interface Context {
  routes: Routes;
  access: Access;
  server: Server;
}

async function answer(request: IncomingMessage, response: ServerResponse, context: Context): Promise<void> {
  const url = new URL(request.url ?? '/', 'http://127.0.0.1');
  const found = await withoutToken(request, url, context);
  if (typeof found === 'function') {
    for (const [name, value] of Object.entries(HEADERS)) response.setHeader(name, value);
    await found(request, response, url);
    return;
  }
  const { status, type = 'text/plain', content } = found;
  response.writeHead(status, { ...HEADERS, 'content-type': `${type}; charset=utf-8` });
  response.end(content);
}

interface Answer {
  status: number;
  type?: string;
  content: string;
}

/** @returns the answer to a request that needs no token or has a wrong one, or else the route for it */
async function withoutToken(
  request: IncomingMessage,
  { pathname }: URL,
  { routes, access, server }: Context,
): Promise<Answer | Route> {
  const { method = 'GET' } = request;
  if (!access.isFromPage(request, portOf(server)))
    return { status: 403, content: 'only the page itself may ask' };
  if (!pathname.startsWith('/api/')) {
    const file = routes.files[pathname] ?? routes.files['/'];
    return method === 'GET' && file !== undefined
      ? { status: 200, ...file }
      : { status: 405, content: 'only GET' };
  }
  if (method === 'POST' && pathname === '/api/login') {
    const token = access.exchange(await bodyOf(request));
    return token === undefined
      ? { status: 401, content: 'the code is not valid' }
      : { status: 200, content: token };
  }
  if (!access.hasToken(request)) return { status: 401, content: 'the token is missing or not valid' };
  return routes.data[`${method} ${pathname}`] ?? { status: 404, content: 'not found' };
}
