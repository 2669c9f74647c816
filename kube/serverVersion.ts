import { isRecord, textOf } from './transport/errors.ts';
import type { Transport, ApiResponse } from './transport/transport.ts';

/** With the suffixes of distributions, such as `v1.30.0+k3s1`. */
const VERSION = /^v\d{1,4}\.\d{1,4}\.\d{1,4}[\w.+-]{0,100}$/;

/** Returns the version in an answer to `/version`, or `unknown` if the answer does not contain one. */
export function serverVersionOf(body: unknown): string {
  const version = isRecord(body) ? textOf(body['gitVersion']) : '';
  return VERSION.test(version) ? version : 'unknown';
}

const KNOWN_MS = 10 * 60_000;
const known = new WeakMap<Transport, { answer: Promise<ApiResponse>; atMs: number }>();

/** The version of an API server, which is asked at most every ten minutes; undefined if it does not say. @throws ApiError, ConnectionError */
export async function serverVersion(transport: Transport): Promise<string | undefined> {
  let found = known.get(transport);
  if (found === undefined || performance.now() - found.atMs > KNOWN_MS) {
    found = { answer: transport.request({ method: 'GET', path: '/version' }), atMs: performance.now() };
    known.set(transport, found);
    found.answer.catch(() => known.delete(transport));
  }
  const version = serverVersionOf((await found.answer).body);
  return version === 'unknown' ? undefined : version;
}

/** The minor version of the oldest Kubernetes on which Convoy runs. */
export const OLDEST = 30;

export function isTooOld(version: string): boolean {
  return Number(/^v1\.(\d+)/.exec(version)?.[1] ?? OLDEST) < OLDEST;
}
