// What has become of the version of a Release. Commands, pages and notifications take these answers from here.
import type { Release, ReleaseStatus } from '../../api/release.ts';
import { policyOf } from './policy.ts';

/** Whether its rollback has begun. With a pin, a person has chosen what runs. */
export function isRolledBack({ spec, status = {} }: Release): boolean {
  return (
    spec.pin === undefined && (status.attempt?.kind === 'Rollback' || status.rollout?.state === 'RolledBack')
  );
}

/** Whether an automatic rollback has applied all of the last healthy render. */
export function hasGoneBack({ spec, status = {} }: Release): boolean {
  return spec.pin === undefined && status.rollout?.state === 'RolledBack';
}

/** Whether a rollback has applied all objects of the last healthy render. */
export function runsLastHealthy({ conditions }: ReleaseStatus = {}): boolean {
  return conditions?.find(({ type }) => type === 'Applied')?.reason === 'RolledBack';
}

/** Whether its rollout has failed, with or without a rollback. */
export function hasRolloutFailed({ rollout }: ReleaseStatus = {}): boolean {
  return rollout?.state === 'Failed' || rollout?.state === 'RolledBack';
}

/** Whether a rollback comes unless it is healthy by its deadline. */
export function isRollbackAhead(release: Release): boolean {
  const { rollout, lastHealthy, lastSuccessful, attempt } = release.status ?? {};
  if (rollout === undefined || release.spec.pin !== undefined) return false;
  if (rollout.state === 'Failed') return rollout.isRollbackAhead === true;
  const hasApplied = attempt?.waves !== undefined || lastSuccessful?.renderRef === rollout.renderRef;
  const canGoBack = lastHealthy !== undefined && lastHealthy.renderRef !== rollout.renderRef;
  return rollout.state === 'Progressing' && hasApplied && canGoBack && policyOf(release).rollsBack;
}
