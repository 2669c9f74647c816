// A version begins only when it and its way back are stored (docs/operation/controller.md, "Renders").
// For example, a quota allows no further Secret. Version 2 then waits, the status names the quota, and version 1 keeps running. A forced
// sync, a pin and a rollback never come here.
import type { Release } from '../../../api/release.ts';
import { RENDER_SECRET_TYPE, RenderUnreadable } from '../../../api/storedRender.ts';
import { appliedVersion, fallbackVersion } from '../../../api/version.ts';
import { policyOf } from '../../../engine/objects/policy.ts';
import { adviceOnRights, isAccessDenied } from '../../../kube/refusal.ts';
import { ApiError, isRetryable, KubeError } from '../../../kube/transport/errors.ts';
import { RegistryError } from '../../../source/registry/errors.ts';
import { ReconcileError } from '../../base/reconcileError.ts';
import type { PreparedRender } from '../../render/rendered.ts';
import type { CurrentRender, ReleaseRun } from '../../run/run.ts';
import { exceedsSecretQuota } from '../../store/quota.ts';
import { RenderTooLarge } from '../../store/renderStore.ts';
import { quotaAdvice, storeRender, withoutWayBack } from './quota.ts';

/** @throws ReconcileError if the store refuses a render, or has lost the one that a rollback would need */
export async function storeWithWayBack(run: ReleaseRun, { rendered }: CurrentRender): Promise<void> {
  const { services, release } = run;
  const applied = appliedVersion(release.status);
  if (!services.renders.hasStore || rendered.renderRef === applied?.renderRef) return;
  // The running version may have been forced while the store refused it.
  const unstored = applied && services.renders.unstored(release, applied.renderRef);
  if (unstored !== undefined) await storeOrThrow(run, unstored);
  await requireWayBack(run);
  await storeOrThrow(run, rendered);
}

/** @throws ReconcileError that names the refusal */
export async function storeOrThrow(
  run: ReleaseRun,
  rendered: Pick<PreparedRender, 'renderRef' | 'packed'>,
): Promise<void> {
  try {
    await storeRender(run, rendered);
  } catch (error) {
    run.signal.throwIfAborted();
    throw errorFor(run, error);
  }
}

/**
 * No waiting brings a lost render back. So that holds a version only if the Release has asked for rollbacks, and if the version that it
 * would go back to still runs.
 */
async function requireWayBack(run: ReleaseRun): Promise<void> {
  const { services, release, signal } = run;
  const fallback = fallbackVersion(release.status);
  const applied = appliedVersion(release.status);
  if (!policyOf(release).rollsBack || fallback === undefined) return;
  if (fallback.renderRef !== applied?.renderRef) return;
  try {
    await services.renders.load(services.target, release, fallback.renderRef);
  } catch (error) {
    signal.throwIfAborted();
    throw errorFor(run, error);
  }
}

/** @throws the error itself unless it is one of the store */
function errorFor({ release }: ReleaseRun, error: unknown): ReconcileError {
  const { reason, message } = refusalOf(release, error);
  const summary = 'The new version has not begun, since it would have no way back.';
  return new ReconcileError(message, { reason, summary, stage: 'Store', resume: 'retry', cause: error });
}

/** As in a dry run, the reason is `Retrying` if the refusal may end by itself. */
function refusalOf(
  release: Release,
  error: unknown,
): { reason: 'Retrying' | 'DryRunFailed'; message: string } {
  const refused = 'a render cannot be stored for rollbacks';
  const anyway = withoutWayBack(release);
  if (error instanceof RenderUnreadable) {
    const message = `a rollback could not restore the running version: ${error.why}. ${anyway}`;
    return { reason: 'DryRunFailed', message };
  }
  if (error instanceof RenderTooLarge)
    return { reason: 'DryRunFailed', message: `${refused}: ${error.message}. ${anyway}` };
  if (error instanceof RegistryError)
    return { reason: 'Retrying', message: `${refused}: ${error.message}. ${anyway}` };
  if (!(error instanceof KubeError)) throw error;
  if (!(error instanceof ApiError)) return { reason: 'Retrying', message: `${refused}: ${error.message}` };

  const rejection = `${refused}: ${error.serverMessage}`;
  if (exceedsSecretQuota(error))
    return { reason: 'Retrying', message: `${rejection} – ${quotaAdvice(release)}` };
  if (isRetryable(error)) return { reason: 'Retrying', message: rejection };
  const advice = isAccessDenied(error)
    ? adviceOnRights(error)
    : `let the policy allow Secrets of the type ${RENDER_SECRET_TYPE}`;
  return { reason: 'DryRunFailed', message: `${rejection} – ${advice}. ${anyway}` };
}
