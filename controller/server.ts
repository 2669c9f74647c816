import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { type Address, listenAt } from '../runtime/web/listen.ts';
import type { Registry } from 'prom-client';
import type { SyncEndpoint } from './sync/endpoint.ts';

/** What an address serves. A path without its entry does not exist there. */
export interface Pages {
  /** For `/readyz`: why the process is not ready; undefined if it is. */
  notReady?: () => string | undefined;
  /** For `/metrics`. */
  registry?: Registry;
  /** For `/sync`. */
  sync?: SyncEndpoint;
}

/**
 * Serves `/healthz` and the paths of these pages.
 * @param address port 0 selects a free port
 * @returns the server and the URL that it listens on
 */
export async function serve(address: Address, pages: Pages): Promise<{ server: Server; url: string }> {
  const server = createServer((request, response) => {
    void answer(request, pages, response);
  });
  return { server, url: `http://${await listenAt(server, address)}` };
}

async function answer(request: IncomingMessage, pages: Pages, response: ServerResponse): Promise<void> {
  // No request needs a body; without this, an unread one would block the connection.
  request.resume();
  const [path = ''] = (request.url ?? '/').split('?');
  if (pages.sync !== undefined && path.startsWith('/sync/')) {
    const { status, body, headers = {} } = await pages.sync.answer(request);
    response.writeHead(status, { 'content-type': 'application/json', ...headers });
    response.end(`${JSON.stringify(body)}\n`);
    return;
  }
  const { status, body, type = 'text/plain; charset=utf-8' } = await pageFor(path, pages);
  response.writeHead(status, { 'content-type': type });
  response.end(`${body}\n`);
}

interface Page {
  status: number;
  body: string;
  type?: string;
}

async function pageFor(path: string, pages: Pages): Promise<Page> {
  const { notReady, registry } = pages;
  if (path === '/healthz') return { status: 200, body: 'ok' };
  if (path === '/readyz' && notReady !== undefined) {
    const trouble = notReady();
    return trouble === undefined ? { status: 200, body: 'ok' } : { status: 503, body: trouble };
  }
  if (path === '/metrics' && registry !== undefined)
    return { status: 200, body: await registry.metrics(), type: registry.contentType };
  return { status: 404, body: `not found; valid paths: ${pathsOf(pages).join(', ')}` };
}

function pathsOf({ notReady, registry, sync }: Pages): string[] {
  return [
    '/healthz',
    ...(notReady === undefined ? [] : ['/readyz']),
    ...(registry === undefined ? [] : ['/metrics']),
    ...(sync === undefined ? [] : ['/sync/NAMESPACE/NAME']),
  ];
}
