/** A request to a registry failed. The message says which registry, what failed and what to do. */
export class RegistryError extends Error {
  override name = 'RegistryError';
  /** HTTP status of the response; undefined if there was none. */
  readonly status: number | undefined;
  /** How long the registry asks to wait. */
  readonly retryAfterMs: number | undefined;

  constructor(
    message: string,
    options: { status?: number; cause?: unknown; retryAfterMs?: number | undefined } = {},
  ) {
    super(message, { cause: options.cause });
    this.status = options.status;
    this.retryAfterMs = options.retryAfterMs;
  }
}

/** What to do, by HTTP status. */
const REMEDIES: Readonly<Record<number, string>> = {
  400: 'check that the address belongs to an OCI registry',
  401: 'check the user name and password',
  403: 'use credentials that may pull from the repository',
  404: 'check the address, and create the repository if the registry does not create it automatically',
  405: 'the registry does not allow this',
  413: 'raise the limit of the registry, or of the proxy before it',
  429: 'Convoy retries automatically',
  507: 'free space in the registry, or raise its quota; Convoy retries automatically',
};

export const NO_LOGIN =
  'no login was sent: check the address; a private repository needs a Secret (secretRef, --secret-ref) or credentials file with an entry for this host under "auths"';

/** Registries report a full quota with different statuses. */
const FULL = /\bquota\b|no space left/i;
const FULL_STATUS = 507;

/**
 * Returns what to do about an unexpected HTTP status.
 * @param text what the registry says about it
 */
export function remedyFor(status: number, text = '', { isWrite = false, isAnonymous = false } = {}): string {
  if (isAnonymous && (status === 401 || status === 403)) return NO_LOGIN;
  // A limit on requests may be called a quota too.
  if (status !== FULL_STATUS && status !== 429 && FULL.test(text)) return remedyFor(FULL_STATUS);
  if (status === 403 && isWrite) return 'grant these credentials the rights to pull, push and delete';
  return REMEDIES[status] ?? (status >= 500 ? 'Convoy retries automatically' : 'see the log of the registry');
}

/** Statuses that registries use, together with the code `UNSUPPORTED`, if deletion is disabled. */
const UNSUPPORTED = new Set([400, 403, 404, 405, 501]);

/** True if deletion is disabled in the registry, which is often the default. */
export function refusesDeletion(error: unknown): error is RegistryError {
  return (
    error instanceof RegistryError &&
    (error.status === 405 || (UNSUPPORTED.has(error.status ?? 0) && /\bUNSUPPORTED\b/.test(error.message)))
  );
}
