// What both servers of the page share: that of the plugin, and that of the shared dashboard.
import type { IncomingMessage, ServerResponse } from 'node:http';

/** Answers one request. */
export type Route = (request: IncomingMessage, response: ServerResponse, url: URL) => Promise<void> | void;

export interface Routes {
  /** The page and its files, by path. Every other path of a page gets `/`, which finds its way itself. */
  files: Readonly<Record<string, { type: string; content: string }>>;
  /** Need the token or a login. By method and path, such as `POST /api/action`. */
  data: Readonly<Record<string, Route>>;
}

export const HEADERS = {
  'content-security-policy':
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; " +
    "base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
  'x-content-type-options': 'nosniff',
  'referrer-policy': 'no-referrer',
  'cache-control': 'no-store',
};

/** Characters of a request. */
const MAX_BODY = 64 * 1024;

/** No page would send this. */
export class InvalidRequest extends Error {}

/** @throws InvalidRequest if it is too long */
export async function bodyOf(request: IncomingMessage): Promise<string> {
  let body = '';
  // The connection stays open for the answer.
  for await (const part of request.setEncoding('utf8').iterator({ destroyOnReturn: false })) {
    body += String(part);
    if (body.length > MAX_BODY) throw new InvalidRequest('the request is too long');
  }
  return body;
}

export function sendJson(response: ServerResponse, value: unknown): void {
  response.writeHead(200, { 'content-type': 'application/json; charset=utf-8' });
  response.end(JSON.stringify(value));
}
