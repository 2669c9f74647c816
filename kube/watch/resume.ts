import { ApiError, ConnectionError, ProtocolError } from '../transport/errors.ts';

/** Errors that have nothing to do with the resourceVersion, so the watch can resume from it. */
const RESUMABLE_STATUS: ReadonlySet<number> = new Set([401, 403, 408, 429, 500, 502, 503, 504]);
/** Upper limit for the delay that a server can request. */
const MAX_RETRY_AFTER_MS = 300_000;

/**
 * Whether a watch cannot resume from its resourceVersion: it has expired (410), is newer than the server
 * (which was restored from a backup), was rejected for a reason that may depend on it, or led to invalid
 * events.
 */
export function mustRelist(error: unknown): boolean {
  if (error instanceof ProtocolError) return true;
  return error instanceof ApiError && (!RESUMABLE_STATUS.has(error.status) || isVersionTooLarge(error));
}

/**
 * Whether the resourceVersion may be the hidden cause of the failure. An outage does not count, because
 * otherwise all clients would list everything when the server returns.
 */
export function mayBlameVersion(error: unknown): boolean {
  return error instanceof ApiError && error.status === 500;
}

function isVersionTooLarge({ details }: ApiError): boolean {
  return details?.causes?.some(({ reason }) => reason === 'ResourceVersionTooLarge') ?? false;
}

const NEVER_CONNECTED: ReadonlySet<string> = new Set([
  'ECONNREFUSED',
  'EHOSTUNREACH',
  'ENETUNREACH',
  'ENOTFOUND',
  'ETIMEDOUT',
  'EAI_AGAIN',
  'UND_ERR_CONNECT_TIMEOUT',
]);

/** Whether a connection had been established before the failure. */
export function wasConnected(error: unknown): boolean {
  return !(error instanceof ConnectionError && NEVER_CONNECTED.has(error.code));
}

/** Returns the delay that the server requested, in milliseconds; at most five minutes. */
export function retryAfterMs(error: unknown): number {
  return error instanceof ApiError ? Math.min(error.retryAfterMs ?? 0, MAX_RETRY_AFTER_MS) : 0;
}
