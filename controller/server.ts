import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { type Address, listenAt } from '../runtime/web/listen.ts';
import type { Registry } from 'prom-client';
import { PROMETHEUS_CHECK_PATH } from '../api/prometheusCheck.ts';
import type { PrometheusCheck } from './prometheus/check.ts';
import type { SyncEndpoint } from './sync/endpoint.ts';

/** What an address serves. A path without its entry does not exist there. */
export interface Pages {
  /** For `/readyz`: why the process is not ready; undefined if it is. */
  notReady?: () => string | undefined;
  /** For `/metrics`. */
  registry?: Registry;
  /** For `/sync`. */
  sync?: SyncEndpoint;
  /** For `/prometheus`. */
  prometheus?: PrometheusCheck;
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
  const { notReady, registry, prometheus } = pages;
  if (path === '/healthz') return { status: 200, body: 'ok' };
  if (path === '/readyz' && notReady !== undefined) {
    const trouble = notReady();
    return trouble === undefined ? { status: 200, body: 'ok' } : { status: 503, body: trouble };
  }
  if (path === '/metrics' && registry !== undefined)
    return { status: 200, body: await registry.metrics(), type: registry.contentType };
  if (path === PROMETHEUS_CHECK_PATH && prometheus !== undefined)
    return { status: 200, body: JSON.stringify(await prometheus.answer()), type: 'application/json' };
  return { status: 404, body: `not found; valid paths: ${pathsOf(pages).join(', ')}` };
}

function pathsOf({ notReady, registry, sync, prometheus }: Pages): string[] {
  return [
    '/healthz',
    ...(notReady === undefined ? [] : ['/readyz']),
    ...(registry === undefined ? [] : ['/metrics']),
    ...(sync === undefined ? [] : ['/sync/NAMESPACE/NAME']),
    ...(prometheus === undefined ? [] : [PROMETHEUS_CHECK_PATH]),
  ];
}
