import type { V1StatusCause, Wire } from '../api/wire.ts';
import { messageOf } from '../runtime/web/errors.ts';
import { ApiError, isForbidden, isInvalid } from './transport/errors.ts';

/**
 * Messages with which API servers of different versions reject a change of an immutable field. There is no
 * error code for this: each built-in kind has its own message, and custom resources use the message of their
 * CRD.
 */
const IMMUTABLE_MESSAGES: readonly RegExp[] = [
  /(?:\S+ is )?\bimmutable\b[^\n]*/i,
  /may not change once set/,
  /may not be changed in an update/,
  /updates to statefulset spec for fields other than [^\n]* are forbidden/,
  /pod updates may not change fields other than [^\n]*/,
  /updates to \S+ are forbidden/,
  /cannot change roleRef/,
  /primary ipFamily can not be changed/,
  /failed rule: [^\n]*\boldSelf\b[^\n]*/,
];

/** Admission webhooks that protect fields also use the word "immutable". */
const DENIED_BY_WEBHOOK = /denied the request: .*\bimmutable\b/s;

/** An immutable field and the message of the server without the values. */
export interface ImmutableField {
  /** For example `spec.selector`; empty if the server does not name the field. */
  field: string;
  words: string;
}

/**
 * Returns the immutable fields because of which an apply was rejected.
 * @returns [] if it was rejected for another reason
 */
export function immutableFields(error: unknown): ImmutableField[] {
  if (!(error instanceof ApiError)) return [];
  const { serverMessage, details } = error;
  if (DENIED_BY_WEBHOOK.test(serverMessage)) return [{ field: '', words: serverMessage }];
  if (!isInvalid(error)) return [];
  return causesOf(details?.causes, serverMessage).flatMap(({ field = '', message = '' }) => {
    const words = IMMUTABLE_MESSAGES.map((pattern) => pattern.exec(message)?.[0]).find(
      (found) => found !== undefined,
    );
    return words === undefined ? [] : [{ field, words }];
  });
}

/**
 * Whether immutable fields are the only reason for the rejection. Otherwise recreating the object would fail
 * too.
 */
function isOnlyImmutable(error: ApiError): boolean {
  const found = immutableFields(error).length;
  return found > 0 && found >= (error.details?.causes?.length ?? 0);
}

function causesOf(causes: Wire<V1StatusCause>[] | undefined, message: string): Wire<V1StatusCause>[] {
  return causes === undefined || causes.length === 0 ? [{ message }] : causes;
}

const NAMESPACE_TERMINATING = /because it is being terminated/;

/**
 * Whether the request failed because the Namespace is being deleted, which prevents the creation of objects.
 */
export function isOfEndingNamespace(error: unknown): boolean {
  return isForbidden(error) && NAMESPACE_TERMINATING.test(error.serverMessage);
}

/** The user whose identity a request should have does not exist, so that it has no rights. */
export class UnknownUser extends ApiError {
  override name = 'UnknownUser';

  constructor(serverMessage: string) {
    super({ status: 403, reason: 'Forbidden', serverMessage, request: 'impersonation' });
  }
}

/**
 * Whether RBAC rights are missing. The server also answers 403 for quotas, terminating namespaces, Pod
 * Security and webhooks.
 */
export function isAccessDenied(error: unknown): error is ApiError {
  if (error instanceof UnknownUser) return true;
  return isForbidden(error) && /cannot \S+ resource|attempting to grant/.test(error.serverMessage);
}

/** Advice for `isAccessDenied` errors that are caused by a missing right to impersonate. */
export const MAY_IMPERSONATE =
  'grant the identity that Convoy uses on that cluster the right to impersonate this ServiceAccount';

/**
 * Whether the right to impersonate is missing. Newer API servers can check it per verb
 * (`impersonate-on:VERB`).
 */
export function lacksImpersonation({ serverMessage }: ApiError): boolean {
  return /cannot impersonate(-on:\S+)? resource/.test(serverMessage);
}

/** What the user can do about an `isAccessDenied` error. */
export function adviceOnRights(error: ApiError): string {
  if (error instanceof UnknownUser) return 'create it, or name another one in spec.serviceAccountName';
  return lacksImpersonation(error)
    ? MAY_IMPERSONATE
    : `grant this user the right with a ${bindingFor(error)}`;
}

function bindingFor({ serverMessage }: ApiError): string {
  return serverMessage.includes('at the cluster scope') ? 'ClusterRoleBinding' : 'RoleBinding';
}

/** Prefix that only repeats the name of the object. */
const TYPED_PATCH = /^failed to create typed patch object \([^)]*\): (?:errors:)?/;

/** Describes an error with one object for users, in one line even if the server lists several fields. */
export function refusalWords(error: unknown): string {
  if (!(error instanceof ApiError)) return messageOf(error);
  if (isOnlyImmutable(error)) return immutableWords(error);
  if (!TYPED_PATCH.test(error.serverMessage)) return error.serverMessage;
  const fields = error.serverMessage.replace(TYPED_PATCH, '').split('\n');
  return fields
    .map((field) => field.trim())
    .filter((field) => field !== '')
    .join('; ');
}

/** Omits the values, because the server prints them in full: for a Job, the whole pod template. */
function immutableWords(error: ApiError): string {
  return immutableFields(error)
    .map(({ field, words }) => (field === '' ? words : `${field}: ${words}`))
    .join('; ');
}
