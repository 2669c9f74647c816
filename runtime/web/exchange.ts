import { createHash } from 'node:crypto';
import { open } from 'node:fs/promises';
import type { WebAgent } from './agent.ts';
import { NoResponse } from './errors.ts';

/** An HTTP request. */
export interface Message {
  method: 'GET' | 'HEAD' | 'POST' | 'PUT' | 'DELETE';
  url: URL;
  headers?: Record<string, string>;
  body?: Uint8Array;
  signal: AbortSignal;
  /** Stop reading the response after this size, in bytes. */
  maxBytes: number;
  /** Path of a new file for the body of a successful response, which is then not kept in memory. */
  into?: string;
}

/** An HTTP response with any status. */
export interface Answer {
  /** Where it is from, after any redirect. */
  url: URL;
  status: number;
  headers: Readonly<Record<string, string | string[] | undefined>>;
  /** Empty if it was written to a file. */
  body: Buffer;
  /** Digest of the body: `sha256:<hex>`. */
  digest: string;
  /** True if the body was longer than `maxBytes`. */
  isCut: boolean;
}

/** Limit for the time until the headers, and between two parts of the body, in milliseconds. */
const IDLE_MS = 30_000;

/** Size of the text of an error instead of a file, in bytes. */
const MAX_ERROR = 64 * 1024;

/**
 * Sends one request and reads the response.
 * @throws NoResponse if there is no response
 */
export async function exchange(agent: WebAgent, message: Message): Promise<Answer> {
  const { method, url, headers = {}, body, signal, maxBytes, into } = message;
  try {
    const answer = await agent.request(url, {
      method,
      headers,
      body: body ?? null,
      signal,
      headersTimeout: IDLE_MS,
      bodyTimeout: IDLE_MS,
    });
    const { statusCode: status } = answer;
    const parts: Buffer[] = [];
    const file = into !== undefined && status === 200 ? await open(into, 'w') : undefined;
    const limit = into !== undefined && status !== 200 ? Math.min(maxBytes, MAX_ERROR) : maxBytes;
    const keep = async (part: Buffer): Promise<unknown> =>
      file === undefined ? parts.push(part) : await file.writeFile(part);
    try {
      const read = await readBody(answer.body as AsyncIterable<Buffer>, limit, keep);
      return { url, status, headers: answer.headers, body: Buffer.concat(parts), ...read };
    } finally {
      await file?.close();
    }
  } catch (error) {
    signal.throwIfAborted();
    // Without the query, which may contain the signature of a download.
    throw new NoResponse(`${method} ${url.origin}${url.pathname}`, error);
  }
}

async function readBody(
  body: AsyncIterable<Buffer>,
  maxBytes: number,
  keep: (part: Buffer) => Promise<unknown>,
): Promise<Pick<Answer, 'digest' | 'isCut'>> {
  const hash = createHash('sha256');
  let size = 0;
  for await (const part of body) {
    size += part.length;
    // Leaving the loop closes the connection.
    if (size > maxBytes) break;
    hash.update(part);
    await keep(part);
  }
  return { digest: `sha256:${hash.digest('hex')}`, isCut: size > maxBytes };
}

const MAX_REDIRECTS = 10;

/** Who gets the credentials of a request, since a redirect may lead anywhere. */
interface Recipient {
  origin: string;
  /** Headers for the server of `origin` only. */
  authorization: Record<string, string>;
  /** Addresses that get none even on that server, and the agent for them. */
  outside?: { has: (url: URL) => boolean; agent: WebAgent } | undefined;
}

/**
 * Sends a request, and follows redirects. A body, which may contain credentials, is sent to no other server.
 * @throws NoResponse if there is no response; InsecureRedirect
 */
export async function follow(
  agent: WebAgent,
  message: Message,
  { origin, authorization, outside }: Recipient,
): Promise<Answer> {
  let { url } = message;
  for (let redirects = 0; ; redirects++) {
    const stranger = outside?.has(url) === true ? outside.agent : undefined;
    const own = isServer(url, origin) && stranger === undefined ? authorization : {};
    const answer = await exchange(stranger ?? agent, {
      ...message,
      url,
      headers: { ...message.headers, ...own },
    });
    const location = headerOf(answer, 'location');
    const isRedirect = answer.status >= 301 && answer.status <= 308 && answer.status !== 304;
    if (!isRedirect || location === undefined || redirects === MAX_REDIRECTS) return answer;
    url = next(location, url);
    if (message.body !== undefined && url.origin !== origin) return answer;
  }
}

/** Whether a URL has this origin, or is its address with HTTPS, to which many servers redirect. */
export function isServer(url: URL, origin: string): boolean {
  return url.origin === origin || (url.port === '' && url.origin === origin.replace(/^http:/, 'https:'));
}

/** A server redirects to an address without HTTPS. */
export class InsecureRedirect extends Error {
  override name = 'InsecureRedirect';
}

function next(location: string, from: URL): URL {
  const url = URL.parse(location, from.href);
  const isSafe = url?.protocol === 'https:' || (url?.protocol === 'http:' && from.protocol === 'http:');
  if (url !== null && isSafe) return url;
  throw new InsecureRedirect(`${from.host} redirects to an address without HTTPS, which is not secure`);
}

/** The first value of a header. */
export function headerOf({ headers }: Pick<Answer, 'headers'>, name: string): string | undefined {
  const value = headers[name];
  return Array.isArray(value) ? value[0] : value;
}
