import type { AppliedReason } from '../../api/conditions.ts';
import { type ApplyError, applyErrorLines, DryRunRefused } from '../../apply/object/applyError.ts';
import { BeingRecreated, NotServed, OwnershipConflict, RecreateRefused } from '../../apply/cluster/errors.ts';
import { SourceError } from '../../engine/source/fetched.ts';
import { DiscoveryIncomplete } from '../../kube/discovery/discovery.ts';
import { adviceOnRights } from '../../kube/refusal.ts';
import {
  ApiError,
  ConnectionError,
  isForbidden,
  isUnauthorized,
  ProtocolError,
} from '../../kube/transport/errors.ts';
import { RegistryError } from '../../source/registry/errors.ts';
import { ReconcileError, type ReconcileErrorOptions } from './reconcileError.ts';

/**
 * Translates an error into the ReconcileError that sets the status of the Release. Most errors are translated here.
 * @throws the error itself if no step expects it: it ends the reconcile, and is reported as `UnexpectedError`
 */
export function toReconcileError(error: unknown): ReconcileError {
  if (error instanceof ReconcileError) return error;
  const options = optionsOf(error);
  if (options === undefined) throw error;
  return new ReconcileError(options.message ?? (error instanceof Error ? error.message : ''), {
    cause: error,
    ...options,
  });
}

/** @returns why the work stopped early; undefined if it completed. @throws like toReconcileError */
export async function stopOf(work: Promise<void>, signal: AbortSignal): Promise<ReconcileError | undefined> {
  try {
    await work;
    return undefined;
  } catch (error) {
    signal.throwIfAborted();
    return toReconcileError(error);
  }
}

/** That says nothing about the objects. */
const REJECTED = {
  message: 'the API server rejects the credentials',
  reason: 'ClusterUnavailable',
  stage: 'Cluster',
  resume: 'retry',
} as const;

function optionsOf(error: unknown): (ReconcileErrorOptions & { message?: string }) | undefined {
  if (error instanceof SourceError)
    return { reason: 'SourceFailed', stage: 'Source', resume: error.retryable ? 'retry' : 'change' };
  if (isUnauthorized(error)) return REJECTED;
  if (error instanceof DryRunRefused) return dryRunOptions(error.errors);
  if (error instanceof OwnershipConflict)
    return { reason: 'OwnershipConflict', stage: 'DryRun', resume: 'retry', awaited: error.awaited };
  if (error instanceof NotServed) return { reason: 'ApplyFailed', stage: 'Apply', resume: 'retry' };
  if (error instanceof RecreateRefused) return { reason: 'ApplyFailed', stage: 'Apply', resume: 'change' };
  if (error instanceof BeingRecreated) return { reason: 'Retrying', stage: 'Apply', resume: 'retry' };
  if (error instanceof DiscoveryIncomplete || error instanceof ProtocolError)
    return { reason: 'ClusterUnavailable', stage: 'Cluster', resume: 'retry' };
  if (isForbidden(error)) {
    const message = `${error.serverMessage} – ${adviceOnRights(error)}`;
    return { message, reason: 'AccessDenied', stage: 'Apply', resume: 'retry' };
  }
  // From the render store: a render that cannot be read now may be readable later.
  if (error instanceof RegistryError) return { reason: 'RenderFailed', stage: 'Render', resume: 'retry' };
  return undefined;
}

/** Combines the errors of all objects that could not be applied into one ReconcileError. */
export function applyFailure(errors: readonly ApplyError[]): ReconcileError {
  const outcome = outcomeOf(errors, 'ApplyFailed');
  const again = outcome.reason === 'Retrying' ? '\nConvoy retries automatically, at least every 2m' : '';
  return new ReconcileError(`${applyErrorLines(errors)}${again}`, {
    ...outcome,
    stage: 'Apply',
    refused: errors.map(({ key }) => key),
  });
}

function dryRunOptions(errors: readonly ApplyError[]): ReconcileErrorOptions & { message?: string } {
  if (errors.some(({ cause }) => isUnauthorized(cause))) return REJECTED;
  const isSilent = errors.every(({ retryable, cause }) => retryable && !(cause instanceof ApiError));
  if (!isSilent) return { ...outcomeOf(errors, 'DryRunFailed'), stage: 'DryRun' };
  // No answer from the API server says nothing about the objects.
  return {
    message: `the cluster does not answer: ${errors[0]?.message ?? ''}`,
    reason: 'ClusterUnavailable',
    stage: 'Cluster',
    resume: 'retry',
    isUnanswered: true,
  };
}

/**
 * Retries if at least one error may be temporary. If all may be, the outcome is not a failure.
 * @param failed the reason if a user has to change something
 */
function outcomeOf(errors: readonly ApplyError[], failed: AppliedReason): ReconcileErrorOptions {
  const retryAfterMs = Math.max(0, ...errors.map((error) => error.retryAfterMs ?? 0));
  const mayPass = errors.some(({ retryable, cause }) => retryable || cause instanceof NotServed);
  return {
    reason: reasonOf(errors, failed),
    resume: mayPass ? 'retry' : 'change',
    ...(retryAfterMs > 0 ? { retryAfterMs } : {}),
    isUnanswered: errors.some(({ cause }) => cause instanceof ConnectionError),
    namespaces: errors.flatMap(({ namespace }) => namespace ?? []),
    cause: new AggregateError(errors.map(({ cause }) => cause)),
  };
}

function reasonOf(errors: readonly ApplyError[], failed: AppliedReason): AppliedReason {
  if (errors.every(({ forbidden }) => forbidden)) return 'AccessDenied';
  return errors.every(({ retryable }) => retryable) ? 'Retrying' : failed;
}
