// Before format 8, health was only assessed with `spec.healthAssessment`, and a version stopped when the next one could not start
// (docs/operation/compatibility.md, "Stored data").
import type { HistoryEntry, Release, ReleaseStatus } from '../../../api/release.ts';
import { defined, omit } from '../../objects/value.ts';
import { conditionOf } from '../conditions.ts';

export const STATUS_FORMAT = 8;

/** The history, with `unproven` on each version that is not known to have passed. */
export function markedHistory(
  { format, history = [], lastHealthy, conditions }: ReleaseStatus,
  wasAssessed = conditionOf(conditions, 'Healthy')?.reason !== 'NotAssessed',
): readonly HistoryEntry[] {
  if (format !== undefined || lastHealthy === undefined) return history;
  // Before format 7, no entry had the field. Those after `lastHealthy` would have replaced it if they had been healthy.
  const healthy = history.findIndex(({ renderRef }) => renderRef === lastHealthy.renderRef);
  const isLater = ({ appliedAt }: HistoryEntry, index: number): boolean =>
    healthy === -1 ? appliedAt > lastHealthy.at : index < healthy;
  return history.map((entry, index) =>
    !wasAssessed || isLater(entry, index) ? { ...entry, unproven: true } : entry,
  );
}

/** Converts a status, so that the new rules neither trust nor move what an earlier release has left. */
export function withVerdicts({ spec, status = {} }: Release): ReleaseStatus {
  if (status.format !== undefined) return status;
  const { history, hookSync, hooks = [] } = status;
  const hasFailedTest = hooks.some(({ phase, state }) => phase === 'postSync' && state === 'Failed');
  const isAdvisory = hasFailedTest && isOpenWithHooksIgnored(status, spec.failurePolicy);
  const sync = hookSync && isAdvisory ? { ...hookSync, isAdvisory } : hookSync;
  const marked = defined({ ...status, history: history && [...markedHistory(status)], hookSync: sync });
  return spec.failurePolicy?.stranded === 'RollBack' ? goingOn(marked) : atRest(marked);
}

/** A failed hook that had counted would have ended the rollout. */
function isOpenWithHooksIgnored(
  { rollout }: ReleaseStatus,
  policy: Release['spec']['failurePolicy'],
): boolean {
  return policy?.postSync === undefined && (rollout?.state === 'Progressing' || rollout?.state === 'Failed');
}

/** A version that was being judged or taken back goes on, and takes its hooks along. */
function goingOn(status: ReleaseStatus): ReleaseStatus {
  const { stranded, hookSync, hooks } = status;
  if (stranded === undefined || stranded.state === 'Failed') return atRest(status);
  const own = omit(stranded, 'since', 'hasPassedHooks');
  return hookSync?.renderRef === stranded.renderRef
    ? { ...omit(status, 'hookSync', 'hooks'), stranded: defined({ ...own, hookSync, hooks }) }
    : { ...status, stranded: own };
}

/** `since` keeps a version at rest. Without a rollback policy, a version that had lost its source had no such record. */
function atRest(status: ReleaseStatus): ReleaseStatus {
  const { renderRef, revision = '', at = '', failure } = status.lastAttempted ?? {};
  const hasNoRender = failure?.stage === 'Source' || failure?.stage === 'Render';
  if (renderRef === undefined || !hasNoRender || (status.stranded ?? status.pin) !== undefined) return status;
  return { ...status, stranded: { state: 'Progressing', renderRef, revision, startedAt: at, since: at } };
}
