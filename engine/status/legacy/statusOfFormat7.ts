// Before format 8, health was only assessed with `spec.healthAssessment`, and a version stopped when the next one could not start
// (docs/operation/compatibility.md, "Stored data").
import type { Release, ReleaseStatus } from '../../../api/release.ts';
import { defined, omit } from '../../objects/value.ts';
import { assessedHistory } from '../../health/passed.ts';
import { policyOf } from '../../objects/policy.ts';
import { MAX_WARNINGS } from '../../../api/limits.ts';
import { describe, storeKey } from '../../../api/object.ts';
import { conditionOf } from '../conditions.ts';

export const STATUS_FORMAT = 8;

/** Converts a status, so that the new rules neither trust nor move what an earlier release has left. */
export function withVerdicts({ spec, status = {} }: Release): ReleaseStatus {
  if (status.format !== undefined) return status;
  const { history, hookSync, hooks = [] } = status;
  const hasFailedTest = hooks.some(({ phase, state }) => phase === 'postSync' && state === 'Failed');
  const { postSync, stranded } = policyOf({ spec });
  // A failed hook that had counted would have ended the rollout.
  const isOpen = status.rollout?.state === 'Progressing' || status.rollout?.state === 'Failed';
  const isAdvisory = hasFailedTest && isOpen && postSync === undefined;
  const sync = hookSync && isAdvisory ? { ...hookSync, isAdvisory } : hookSync;
  const marked = defined({
    ...status,
    ...saidInMessages(status),
    history: history && [...assessedHistory(status)],
    hookSync: sync,
  });
  return stranded === 'RollBack' ? goingOn(marked) : atRest(marked);
}

/** Only messages said these things. The health of objects is assessed again anyway. */
function saidInMessages({ rollout, conditions, jobs = [] }: ReleaseStatus): ReleaseStatus {
  const messageOf = (type: 'Applied' | 'Healthy'): string => conditionOf(conditions, type)?.message ?? '';
  const isRollbackAhead = rollout?.message?.includes('it will be rolled back if it is not healthy') === true;
  const degraded = jobs.filter(({ namespace, name }) =>
    messageOf('Healthy').includes(`${describe({ group: 'batch', kind: 'Job', namespace, name })} (Degraded`),
  );
  return defined({
    rollout: isRollbackAhead ? { ...rollout, isRollbackAhead } : undefined,
    drift: /^Drifted: .*/m.exec(messageOf('Applied'))?.[0],
    degradedJobs: degraded.length === 0 ? undefined : degraded.slice(0, MAX_WARNINGS).map(storeKey),
  });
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
