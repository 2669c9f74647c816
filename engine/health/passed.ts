// Which versions of a Release have passed (docs/reference/rollout.md, "What happens when it fails").
import type { Release, ReleaseStatus, RenderRecord } from '../../api/release.ts';

/** Whether it is ready without any look at its objects, which only an earlier Convoy allows. */
export function wasNeverAssessed({ conditions = [] }: ReleaseStatus = {}): boolean {
  return conditions.some(({ type, reason }) => type === 'Healthy' && reason === 'NotAssessed');
}

/** Whether the render is `lastHealthy` because it has passed. Without `spec.healthAssessment`, each render is `lastHealthy`. */
export function isProven({ spec, status = {} }: Release, renderRef: string | undefined): boolean {
  if (renderRef === undefined || status.lastHealthy?.renderRef !== renderRef) return false;
  const entries = (status.history ?? []).filter((entry) => entry.renderRef === renderRef);
  // Many bad versions in a row push it out of the history.
  if (entries.length === 0) return spec.healthAssessment !== undefined;
  return entries.some(({ unproven }) => unproven !== true);
}

/** The last version that has passed; undefined if none is known. */
export function lastPassed(release: Release): RenderRecord | undefined {
  const { status = {} } = release;
  if (isProven(release, status.lastHealthy?.renderRef)) return status.lastHealthy;
  const entry = status.lastHealthy && status.history?.find(({ unproven }) => unproven !== true);
  return entry && { renderRef: entry.renderRef, revision: entry.revision, at: entry.appliedAt };
}
