// Deletes old stored renders if a quota refuses another Secret (docs/operation/controller.md, "Renders").
//
// Example: a namespace allows 10 Secrets, and all are taken. To store v8, the controller deletes the render of v3, which only the history
// names. It never deletes the running version or the fallback, unless a user forces the sync.
import type { Release } from '../../../api/release.ts';
import { rendersByWorth } from '../../../engine/rollout/renders.ts';
import type { ReconcileError } from '../../base/reconcileError.ts';
import type { PreparedRender } from '../../render/rendered.ts';
import { report } from '../../run/report.ts';
import type { ReleaseRun } from '../../run/run.ts';
import { exceedsSecretQuota, withinQuota } from '../../store/quota.ts';

/** Stores a render, in place of older ones if a quota is full. @throws RenderTooLarge, or errors of the store */
export async function storeRender(
  run: ReleaseRun,
  rendered: Pick<PreparedRender, 'renderRef' | 'packed'>,
): Promise<void> {
  await withinQuota(
    () => run.services.renders.keep(run.release, rendered),
    () => dropOldestRender(run),
  );
}

/**
 * Deletes the stored render that is needed least.
 * @param isForced a forced sync needs the room, so even the last healthy and the running render may go
 * @returns false if none may go
 */
export async function dropOldestRender(
  { services, stored }: ReleaseRun,
  { isForced = false } = {},
): Promise<boolean> {
  const { renders } = services;
  const release: Release = stored.release;
  if (renders.registry !== undefined) return false;
  const held = await renders.held(release);
  const { spare, needed } = rendersByWorth(release, held);
  const [oldest] = isForced ? [...spare, ...needed] : spare;
  if (oldest === undefined) return false;
  await renders.drop(release, oldest);
  const message = `a quota allows no more Secrets, so the stored render ${oldest} is deleted – to keep more versions, raise the ResourceQuota`;
  report(services, release, { type: 'Warning', reason: 'RenderDropped', action: 'Store', message });
  return true;
}

/** The version may be the one that raises the quota, so the advice has a way that needs no room. */
export function quotaAdvice(release: Release): string {
  return `raise the ResourceQuota with kubectl, or delete a Secret. ${withoutWayBack(release)}`;
}

export function withoutWayBack({ metadata: { name, namespace = '' }, status }: Release): string {
  const command =
    status?.local === undefined
      ? `kubectl convoy release sync ${name} -n ${namespace} --force`
      : 'repeat kubectl convoy apply with --retry';
  return `To apply this version without a way back: ${command}`;
}

/** Makes room for a Secret of the render, which the next try applies. */
export async function freeQuotaFor(run: ReleaseRun, { cause }: ReconcileError): Promise<void> {
  const { metadata, spec } = run.release;
  const isBeside =
    run.services.target.isHome && (spec.targetNamespace ?? metadata.namespace) === metadata.namespace;
  if (isBeside && cause instanceof AggregateError && cause.errors.some(exceedsSecretQuota))
    await dropOldestRender(run);
}
