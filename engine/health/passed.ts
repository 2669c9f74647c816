// Which versions of a Release have passed (docs/reference/rollout.md, "Hooks after the sync").
import type { HistoryEntry, Release, ReleaseStatus, RenderRecord } from '../../api/release.ts';

/** Before format 8, health was only assessed with `spec.healthAssessment`. */
export function wasNeverAssessed({ conditions = [] }: ReleaseStatus = {}): boolean {
  return conditions.some(({ type, reason }) => type === 'Healthy' && reason === 'NotAssessed');
}

/** The history, in which a version that an earlier release has never assessed is `unproven`. */
export function assessedHistory(
  status: ReleaseStatus,
  wasAssessed = !wasNeverAssessed(status),
): readonly HistoryEntry[] {
  const { format, history = [] } = status;
  return format !== undefined || wasAssessed
    ? history
    : history.map((entry) => ({ ...entry, unproven: true }));
}

/** Entries from before format 7 lack `unproven`. Those that came after `lastHealthy` would have replaced it if they had been healthy. */
export function markedHistory(status: ReleaseStatus): readonly HistoryEntry[] {
  const [history, { lastHealthy }] = [assessedHistory(status), status];
  if (lastHealthy === undefined) return history;
  const healthy = history.findIndex(({ renderRef }) => renderRef === lastHealthy.renderRef);
  return history.map((entry, index) =>
    (healthy === -1 ? entry.appliedAt > lastHealthy.at : index < healthy)
      ? { ...entry, unproven: true }
      : entry,
  );
}

/** Whether the render is `lastHealthy` because it has passed. Without `spec.healthAssessment`, each render is `lastHealthy`. */
export function isProven({ spec, status = {} }: Release, renderRef: string | undefined): boolean {
  if (renderRef === undefined || status.lastHealthy?.renderRef !== renderRef) return false;
  const entries = markedHistory(status).filter((entry) => entry.renderRef === renderRef);
  // Many bad versions in a row push it out of the history.
  if (entries.length === 0) return spec.healthAssessment !== undefined;
  return entries.some(({ unproven }) => unproven !== true);
}

/** The last version that has passed; undefined if none is known. */
export function lastPassed(release: Release): RenderRecord | undefined {
  const { status = {} } = release;
  if (isProven(release, status.lastHealthy?.renderRef)) return status.lastHealthy;
  const entry = status.lastHealthy && markedHistory(status).find(({ unproven }) => unproven !== true);
  return entry && { renderRef: entry.renderRef, revision: entry.revision, at: entry.appliedAt };
}
