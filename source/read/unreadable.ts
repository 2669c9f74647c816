import { SourceError } from '../../engine/source/fetched.ts';
import { adviceOnRights, isAccessDenied } from '../../kube/refusal.ts';
import { isRetryable } from '../../kube/transport/errors.ts';

/** The error for an object that a source or its variables are read from. */
export function unreadable(error: unknown, what: string): SourceError {
  const reason = error instanceof Error ? error.message : String(error);
  const isDenied = isAccessDenied(error);
  const advice = isDenied ? ` – ${adviceOnRights(error)}` : '';
  return new SourceError(`${what} cannot be read: ${reason}${advice}`, {
    // No event reports when a right is granted.
    retryable: isRetryable(error) || isDenied,
    cause: error,
  });
}
