// Before format 8, health was only assessed with `spec.healthAssessment`, and a version stopped when the next one could not start
// (docs/operation/compatibility.md, "Stored data").
import type { HistoryEntry, Release, ReleaseStatus } from '../../../api/release.ts';
import { defined, omit } from '../../objects/value.ts';
import { conditionOf } from '../conditions.ts';

export const STATUS_FORMAT = 8;

/** The history, in which a version that an earlier release has never assessed is `unproven`. */
export function assessedHistory(
  { format, history = [], conditions }: ReleaseStatus,
  wasAssessed = conditionOf(conditions, 'Healthy')?.reason !== 'NotAssessed',
): readonly HistoryEntry[] {
  return format !== undefined || wasAssessed
    ? history
    : history.map((entry) => ({ ...entry, unproven: true }));
}

/** Converts a status, so that the new rules neither trust nor move what an earlier release has left. */
export function withVerdicts({ spec, status = {} }: Release): ReleaseStatus {
  if (status.format !== undefined) return status;
  const { history, hookSync, hooks = [] } = status;
  const hasFailedTest = hooks.some(({ phase, state }) => phase === 'postSync' && state === 'Failed');
  const isAdvisory = hasFailedTest && isOpenWithHooksIgnored(status, spec.failurePolicy);
  const sync = hookSync && isAdvisory ? { ...hookSync, isAdvisory } : hookSync;
  const marked = defined({ ...status, history: history && [...assessedHistory(status)], hookSync: sync });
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
