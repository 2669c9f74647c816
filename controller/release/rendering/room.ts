import type { Release } from '../../../api/release.ts';
import { rendersByWorth } from '../../../engine/rollout/renders.ts';
import type { Halt } from '../../base/halt.ts';
import { report } from '../../run/report.ts';
import type { ReleaseRun } from '../../run/run.ts';
import { exceedsSecretQuota } from '../../store/quota.ts';

// Stored versions give way if a quota refuses a Secret (docs/operation/controller.md, "Renders").

/**
 * Deletes the stored render that is needed least.
 * @param isForced nothing can be applied without room, so even the last healthy and the running render may go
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

/** Makes room for a Secret of the render, which the next try applies. */
export async function makeRoomFor(run: ReleaseRun, { cause }: Halt): Promise<void> {
  const { metadata, spec } = run.release;
  const isBeside =
    run.services.target.isHome && (spec.targetNamespace ?? metadata.namespace) === metadata.namespace;
  if (isBeside && cause instanceof AggregateError && cause.errors.some(exceedsSecretQuota))
    await dropOldestRender(run);
}
