import type { Release, ReleaseStatus, Stranded } from '../../api/release.ts';
import { isRollbackPhase } from '../hooks/hook.ts';
import { isRollingBack } from './attempt.ts';
import type { Progress } from './progress.ts';
import { policyOf } from '../objects/policy.ts';

// `status.rollout` follows the source, even if its render never reaches the cluster. `status.stranded` remembers the rollout of the
// version that runs meanwhile (docs/reference/rollout.md, "States").

/**
 * `status.stranded`. It ends when any render is applied in the usual way, or when the version has passed its probation.
 * @param after the rest of the next status
 */
export function strandedOf(
  release: Release,
  after: ReleaseStatus,
  progress: Progress,
  now: Date,
): Stranded | undefined {
  const { spec, status: before = {} } = release;
  if (!policyOf({ spec }).rollsBack || (spec.pin ?? before.pin) !== undefined) return undefined;
  const stranded =
    progress.stranded ??
    (isApplying(progress) ? undefined : (before.stranded ?? cutOff(release, progress, now)));
  if (stranded === undefined) return undefined;
  const { renderRef, state } = stranded;
  const { probation, lastHealthy } = after;
  if (state !== 'Succeeded' && lastHealthy?.renderRef !== renderRef) return stranded;
  if (probation?.renderRef !== renderRef) return undefined;
  return probation.hasFailed === true
    ? { ...stranded, state: 'Progressing', message: 'its pods keep crashing' }
    : { ...stranded, state: 'Succeeded' };
}

export function isApplying({ applied, attempt }: Progress): boolean {
  return applied !== undefined || attempt?.kind === 'Rollback' || attempt?.waves !== undefined;
}

/** The stored rollout, if it has changed objects and this reconcile does not continue it. */
function cutOff(release: Release, progress: Progress, now: Date): Stranded | undefined {
  const { rollout, attempt, lastSuccessful, lastAttempted, hookSync, hooks = [] } = release.status ?? {};
  if (rollout === undefined) return undefined;
  const { renderRef } = rollout;
  const { render, stop } = progress;
  const isLeft =
    render === undefined
      ? stop?.stage !== undefined && stop.stage !== 'Cluster' && stop.reason !== 'Deleting'
      : render.renderRef !== renderRef;
  if (!isLeft) return undefined;
  // Only hooks can complete this rollback, and they need a pin or the source.
  if (rollout.state === 'RolledBack' && hooks.some(({ phase }) => isRollbackPhase(phase))) return undefined;
  const hasPassedHooks = hookSync?.renderRef === renderRef && hookSync.passed?.includes('postSync') === true;
  const { hasDefaultRules: _, ...stranded } = {
    ...rollout,
    revision: lastAttempted?.revision ?? '',
    since: now.toISOString(),
    ...(hasPassedHooks && { hasPassedHooks }),
  };
  if (isRollingBack(release, renderRef)) return { ...stranded, state: 'RollingBack' };
  const isBegun = attempt?.renderRef === renderRef && attempt.waves !== undefined;
  return isBegun || lastSuccessful?.renderRef === renderRef ? stranded : undefined;
}

/** Whether a stranded version is judged at its deadline. */
export function judgesStranded({ spec }: Pick<Release, 'spec'>): boolean {
  return policyOf({ spec }).rollsBackStranded;
}

export function isTakenBack(stranded: Stranded | undefined): boolean {
  return stranded?.state === 'RollingBack' || stranded?.state === 'RolledBack';
}

export function hasStrandedFailure(release: Release): boolean {
  const { state = 'Progressing' } = release.status?.stranded ?? {};
  return judgesStranded(release) && state !== 'Progressing' && state !== 'Succeeded';
}

/** Lines for the condition Ready, whose reason is about the version that is not applied. */
export function strandedLines(release: Release, isHealthy: boolean): string[] {
  const { stranded, lastHealthy, probation } = release.status ?? {};
  if (stranded === undefined || stranded.state === 'Succeeded' || lastHealthy === undefined) return [];
  const { renderRef, state, message = '' } = stranded;
  const which = `the version before (render ${renderRef})`;
  if (judgesStranded(release) || state === 'RolledBack') return [`${which}: ${message}`];
  if (isHealthy && probation?.renderRef !== renderRef) return [];
  return [
    `${which} has not passed its rollout, and is not rolled back meanwhile: to go back, pin an earlier one, or set spec.failurePolicy.stranded: RollBack`,
  ];
}
