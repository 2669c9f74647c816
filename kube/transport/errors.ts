import type { V1StatusDetails, Wire } from '../../api/wire.ts';
import { codeOf, whyNoResponse } from '../../runtime/web/errors.ts';
import type { ResponseHeaders } from './transport.ts';
import { retryAfterMs as pauseMs } from '../../runtime/web/retryAfter.ts';

/**
 * Base class for all errors in the communication with an API server. The message is one line that users can
 * act on.
 */
export class KubeError extends Error {
  override name = 'KubeError';
}

export type StatusDetails = Wire<V1StatusDetails>;

export interface ApiErrorInit {
  /** HTTP status code, or metav1.Status.code for an error from a watch. */
  status: number;
  /** metav1.Status.reason; empty if the server (or a proxy) sent none. */
  reason: string;
  /** The message of the server without our prefix. */
  serverMessage: string;
  details?: StatusDetails;
  retryAfterMs?: number;
  /** For example `PATCH /api/v1/namespaces/shop/configmaps/web`. */
  request: string;
}

/** The API server answered with an error (metav1.Status). */
export class ApiError extends KubeError {
  override name = 'ApiError';
  readonly status: number;
  readonly reason: string;
  readonly serverMessage: string;
  readonly details: StatusDetails | undefined;
  readonly retryAfterMs: number | undefined;
  readonly request: string;

  constructor(init: ApiErrorInit) {
    const code = init.reason === '' ? String(init.status) : `${init.status} ${init.reason}`;
    super(`${init.request}: ${init.serverMessage} (${code})`);
    this.status = init.status;
    this.reason = init.reason;
    this.serverMessage = init.serverMessage;
    this.details = init.details;
    this.retryAfterMs = init.retryAfterMs;
    this.request = init.request;
  }
}

export const WITHHELD = 'the credentials were not sent, because the address of the server is without TLS';

/** A 401 or 403 from a server that did not get the credentials of the user, because it has no TLS. */
export class CredentialsWithheld extends ApiError {
  constructor({ status, reason, serverMessage, details, request }: ApiError) {
    super({ status, reason, serverMessage, request, ...(details && { details }) });
    this.message += `; ${WITHHELD}`;
  }
}

/**
 * No complete response: connection refused, reset or timed out, host name not found, certificate not trusted.
 */
export class ConnectionError extends KubeError {
  override name = 'ConnectionError';
  /**
   * Error code of Node, undici or OpenSSL (`ECONNREFUSED`, `UND_ERR_HEADERS_TIMEOUT`); empty if there is
   * none.
   */
  readonly code: string;

  constructor(request: string, cause: unknown) {
    super(`${request}: ${whyNoResponse(cause)}`, { cause });
    this.code = codeOf(cause);
  }
}

/** The response is invalid for an API server: not JSON, or larger than the limit. Retrying does not help. */
export class ProtocolError extends KubeError {
  override name = 'ProtocolError';
}

/** The response would take too much memory. A list can be read in smaller pages. */
export class TooLargeError extends ProtocolError {
  override name = 'TooLargeError';
}

const hasStatus =
  (status: number) =>
  (error: unknown): error is ApiError =>
    error instanceof ApiError && error.status === status;

/** An admission webhook can answer with this code too, but about another object. */
export function isNotFound(error: unknown): error is ApiError {
  return hasStatus(404)(error) && !error.serverMessage.startsWith('admission webhook ');
}

/**
 * Whether the API server does not serve the type. It answers 404 as for a missing object, but without the
 * name of an object.
 */
export function isUnserved(error: unknown): error is ApiError {
  return isNotFound(error) && error.details?.name === undefined;
}

export const isForbidden = hasStatus(403);

/** Matches the codes of a ConnectionError for a certificate that is not trusted. */
export const UNTRUSTED = /CERT|SIGNATURE|SELF_SIGNED|VERIFY/;
export const isGone = hasStatus(410);
export const isInvalid = hasStatus(422);

/**
 * Whether a resourceVersion, UID precondition or field manager conflicts (409). A name that is taken is also
 * a 409, but not a conflict.
 */
export function isConflict(error: unknown): error is ApiError {
  return error instanceof ApiError && error.status === 409 && error.reason !== 'AlreadyExists';
}

/** Whether the credentials are rejected. An admission webhook can answer with this code too, but with another message. */
export function isUnauthorized(error: unknown): boolean {
  return error instanceof ApiError && error.status === 401 && error.serverMessage === 'Unauthorized';
}

export function isAlreadyExists(error: unknown): error is ApiError {
  return error instanceof ApiError && error.status === 409 && error.reason === 'AlreadyExists';
}

/** The second message is for a value that cannot be decoded, such as plain text in `data` of a Secret. */
const TYPED_PATCH_MESSAGES = /failed to create typed patch object|failed to convert new object/;

/**
 * Whether a server-side apply failed because of an unknown field or a wrong type. The API server answers 500
 * InternalError, although a retry cannot succeed (managedfields in apimachinery).
 */
export function isTypedPatchError(error: unknown): boolean {
  return error instanceof ApiError && TYPED_PATCH_MESSAGES.test(error.serverMessage);
}

/** Whether a server-side apply failed because the stored object does not fit the schema of its type any more. */
export function isTypedLiveError(error: unknown): boolean {
  return error instanceof ApiError && error.serverMessage.includes('failed to create typed live object');
}

/** 5xx errors that are not retried: not implemented, HTTP version not supported. */
const PERMANENT_SERVER_ERRORS: ReadonlySet<number> = new Set([501, 505]);

/**
 * Whether the same request may succeed later without a change: 408, 429, 5xx, no connection. Pass `conflict:
 * true` if the caller reads the object again or forces the change, so that a retry can resolve a conflict.
 */
export function isRetryable(error: unknown, options: { conflict?: boolean } = {}): boolean {
  if (error instanceof ConnectionError) return true;
  if (!(error instanceof ApiError) || isTypedPatchError(error) || isTypedLiveError(error)) return false;
  if (error.status === 409) return error.reason !== 'AlreadyExists' && (options.conflict ?? false);
  if (error.status === 408 || error.status === 429) return true;
  return error.status >= 500 && !PERMANENT_SERVER_ERRORS.has(error.status);
}

/** Whether the value is a JSON object, not an array, null or a scalar. */
export function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Returns the value if it is a string, otherwise ``. */
export function textOf(value: unknown): string {
  return typeof value === 'string' ? value : '';
}

/** Returns the value if it is an array, otherwise []. */
export function listOf(value: unknown): unknown[] {
  return Array.isArray(value) ? value : [];
}

/** Limits messages of the server, which can contain the whole rejected object. */
const MAX_MESSAGE = 8192;

/**
 * Creates the error for a response of 400 or above, or for the object of an ERROR event of a watch. Only a
 * metav1.Status is quoted: any other answer comes from a server that is no API server, and users who may
 * write a kubeconfig must not read such answers in a status. The `Retry-After` header takes precedence over
 * the delay in the Status.
 */
export function statusError(
  request: string,
  httpStatus: number,
  body: unknown,
  headers: ResponseHeaders = {},
): ApiError {
  const isStatus = isRecord(body) && body['kind'] === 'Status' && body['apiVersion'] === 'v1';
  const status = isStatus ? body : {};
  const details = detailsOf(status['details']);
  const retryAfterMs = pauseMs(headers['retry-after']) ?? secondsToMs(details?.retryAfterSeconds);
  return new ApiError({
    status: typeof status['code'] === 'number' && httpStatus < 400 ? status['code'] : httpStatus,
    reason: clip(textOf(status['reason'])),
    serverMessage: isStatus ? messageIn(status) : withoutStatus(httpStatus),
    ...(details === undefined ? {} : { details }),
    ...(retryAfterMs === undefined ? {} : { retryAfterMs }),
    request,
  });
}

function detailsOf(value: unknown): StatusDetails | undefined {
  if (!isRecord(value)) return undefined;
  const details: StatusDetails = textsIn(value, ['name', 'group', 'kind', 'uid']);
  if (typeof value['retryAfterSeconds'] === 'number') details.retryAfterSeconds = value['retryAfterSeconds'];
  const causes = listOf(value['causes']).filter(isRecord);
  if (causes.length > 0) details.causes = causes.map((one) => textsIn(one, ['reason', 'message', 'field']));
  return details;
}

function textsIn(value: Record<string, unknown>, fields: readonly string[]): Record<string, string> {
  const texts = fields.filter((field) => typeof value[field] === 'string');
  return Object.fromEntries(texts.map((field) => [field, clip(withoutObject(textOf(value[field])))]));
}

/** Parses `Retry-After` in seconds; the API server never sends a date. */
function secondsToMs(seconds: number | undefined): number | undefined {
  return seconds !== undefined && seconds > 0 ? seconds * 1000 : undefined;
}

function messageIn(status: Record<string, unknown>): string {
  return clip(withoutObject(textOf(status['message']))) || 'the server sent no message';
}

/** If the result of a patch cannot be decoded, the API server quotes the whole object, with any secret in it. */
function withoutObject(message: string): string {
  return message.replace(/(?<=(?:^|patch: )Invalid value): "(?:\{\\"|map\[)[^"\\]*(?:\\.[^"\\]*)*"/s, '');
}

export function withoutStatus(httpStatus: number): string {
  const what = httpStatus === 0 ? 'with an error' : String(httpStatus);
  return `the server answered ${what} without a Kubernetes status`;
}

function clip(text: string): string {
  return text.length > MAX_MESSAGE ? `${text.slice(0, MAX_MESSAGE)}…` : text;
}

/** For `catch`: the errors that one of the tests recognises become undefined. */
export function unless(...tests: ((error: unknown) => boolean)[]): (error: unknown) => undefined {
  return (error) => {
    if (!tests.some((isExpected) => isExpected(error))) throw error;
  };
}

export const unlessGone = unless(isNotFound);

/** The status of a Release is written often, and each time can cause a conflict. */
const MAX_TRIES = 20;

/** Repeats a write until nobody else has changed its object meanwhile. */
export async function despiteConflicts<T>(
  write: (isFirst: boolean) => Promise<T>,
  maxTries = MAX_TRIES,
): Promise<T> {
  for (let tries = 1; ; tries++) {
    try {
      return await write(tries === 1);
    } catch (error) {
      if (!isConflict(error) || tries >= maxTries) throw error;
    }
  }
}
