import type { HealthState } from '../../api/healthRules.ts';
import { type Assessment, progressing } from './assessment.ts';
import { explain, isStale, type ObjectCondition, staleness } from './conditions.ts';
import { deniesFailure, namesFailure, reportedBy } from './failure.ts';
import { saidByFields, SUMMARIES } from './saidByFields.ts';
import type { Fields, Subject } from './subject.ts';
import { isBegun, isPartial, isWaiting, meaningOf, tellsFailure } from './words.ts';

/** These count although another condition summarizes the object. */
const INDEPENDENT = new Set([
  ...SUMMARIES,
  'Synced',
  'Reconciled',
  'Accepted',
  'Programmed',
  'ResolvedRefs',
  'Applied',
  'Configured',
]);

/** So do these if they are False. Unknown only means that a check was not possible. */
const VERDICTS = new Set(['Valid', 'Admitted', 'ReconcileSuccess', 'Installed']);

/** An autoscaler that keeps to its limits works as it should. If a failed test of a HelmRelease matters, Flux says so in Ready. */
const NEUTRAL = new Set(['ScalingLimited', 'TestSuccess']);

/** What conditions say, by their types, statuses and reasons. @param owner the status, or the part of it that contains them */
export function saidByConditions(
  subject: Subject,
  owner: Fields,
  given: readonly ObjectCondition[],
): Assessment[] {
  const conditions = withoutPastStates(owner, given);
  const stale = conditions.filter((condition) => isStale(condition, subject));
  const outdated =
    stale.find(({ type }) => SUMMARIES.has(type)) ??
    (stale.length === conditions.length ? stale[0] : undefined);
  if (outdated !== undefined) return [...setbacksIn(subject, conditions), staleness(outdated)];
  const current = conditions.filter(
    (condition) => !stale.includes(condition) && counts(condition, conditions),
  );
  if (lacksAcceptance(owner, current))
    return [{ ...progressing('condition Accepted is not set yet'), by: 'condition Accepted' }];
  const isSummarized = current.some(({ type, status }) => status === 'True' && SUMMARIES.has(type));
  const said = current.flatMap((condition) => {
    const state = stateOf(condition, isSummarized, subject.kindEnds);
    return state === undefined ? [] : [finding(condition, state)];
  });
  if (said.length > 0) return said;
  // The conditions of a run never change after its end, so its phase knows better.
  const hasPhase = subject.kindEnds && saidByFields(subject, owner, conditions).length > 0;
  return hasPhase ? [] : notUnderstood(current);
}

const STATE_AS_TYPE = /^[a-z]+$/;

/** The operators of Percona add a True condition for each value that `state` takes, and keep the earlier ones. */
function withoutPastStates(
  owner: Fields,
  conditions: readonly ObjectCondition[],
): readonly ObjectCondition[] {
  const present = conditions.findLast(
    ({ type }) => STATE_AS_TYPE.test(type) && type === owner.value('state'),
  );
  if (present === undefined) return conditions;
  return conditions.filter(
    (one) => one === present || one.status !== 'True' || !STATE_AS_TYPE.test(one.type),
  );
}

/** A part that has done its work is not ready any more. */
const ENDED = /(Completed|Succeeded|Finished)$/;

/** What the conditions of a part say although the status above it has decided: failures, partial results, and that it is not ready. */
export function setbacksIn(subject: Subject, conditions: readonly ObjectCondition[]): Assessment[] {
  return conditions
    .filter((condition) => !isStale(condition, subject) && counts(condition, conditions))
    .flatMap((condition) => {
      const { type, status, reason } = condition;
      const state = stateOf(condition, true, false);
      const isExpected = subject.kindEnds || subject.isSuspended || ENDED.test(reason);
      const isUnmet =
        (status === 'False' && standsAlone(condition) && !isExpected) || isPartial(type) || isPartial(reason);
      return state === 'Degraded' || (state === 'Progressing' && isUnmet) ? [finding(condition, state)] : [];
    });
}

function finding(condition: ObjectCondition, state: HealthState): Assessment {
  return { state, message: explain(condition), by: `condition ${condition.type}` };
}

/** Operators built on operator-utils keep ReconcileError after a later success, and the other way round. */
const ALTERNATIVES: Readonly<Record<string, string>> = {
  ReconcileError: 'ReconcileSuccess',
  ReconcileSuccess: 'ReconcileError',
};

function counts({ type, since = 0 }: ObjectCondition, all: readonly ObjectCondition[]): boolean {
  if (NEUTRAL.has(type)) return false;
  const other = all.find((condition) => condition.type === ALTERNATIVES[type]);
  return other === undefined || (other.since ?? 0) <= since;
}

/** Whether a parent of a route, or an ancestor of a policy, has not accepted it (Gateway API). */
function lacksAcceptance(owner: Fields, conditions: readonly ObjectCondition[]): boolean {
  const isAttached = owner.has('parentRef') || owner.has('ancestorRef');
  return isAttached && conditions.length > 0 && !conditions.some(({ type }) => type === 'Accepted');
}

/** As in kstatus, a condition of an unknown type says nothing by being False. It only counts if its message tells of a failure. */
function notUnderstood(conditions: readonly ObjectCondition[]): Assessment[] {
  const found = conditions.find(
    ({ type, status, message }) =>
      status === 'False' && meaningOf(type) === undefined && tellsFailure(message),
  );
  return found === undefined ? [] : [finding(found, 'Unknown')];
}

const PLAIN = new Set(['True', 'False', 'Unknown']);

function stateOf(
  condition: ObjectCondition,
  isSummarized: boolean,
  kindEnds: boolean,
): HealthState | undefined {
  const { type, status } = condition;
  if (status === '') return undefined;
  // Some operators write the state itself.
  const word = PLAIN.has(status) ? undefined : meaningOf(status);
  if (word === 'Healthy' || word === 'Progressing') return word;
  const isAtWork = kindEnds && (isBegun(type) || type.endsWith('Running'));
  // A run that has ended is not running either.
  if (status === 'False' && isAtWork && !isBegun(type)) return reportedBy(condition);
  if (status !== 'True') return whenNotTrue(condition, isSummarized);
  if (isAtWork) return reportedBy(condition) ?? (isSummarized ? undefined : 'Progressing');
  return whenTrue(condition, isSummarized);
}

/** A condition of type Scheduled is fulfilled, while an object in the phase Scheduled has yet to start. */
function meaningOfType(type: string): HealthState | undefined {
  // KEDA falls back to a fixed number of pods when a trigger fails.
  if (namesFailure(type) || type === 'Fallback') return 'Degraded';
  return type.endsWith('Scheduled') ? 'Healthy' : meaningOf(type);
}

/** Reasons of Deployments that are not complete: NewReplicaSetCreated, ReplicaSetUpdated. */
const STEP = /(Created|Updated)$/;

/** Deployments keep Progressing True when they are complete, with the reason NewReplicaSetAvailable. */
function whenTrue(condition: ObjectCondition, isSummarized: boolean): HealthState | undefined {
  const { type, reason } = condition;
  // The operators of the Ansible Operator SDK run a playbook.
  if (type === 'Running' && reason === 'Running') return 'Progressing';
  const state = meaningOfType(type);
  const cause = meaningOf(reason);
  if (state === 'Degraded' || (state !== undefined && cause === 'Degraded')) return 'Degraded';
  const reported = reportedBy(condition);
  if (reported !== undefined) return reported;
  // What is running may be the work itself, as in MigrationJobRunning.
  const isOver = cause === 'Healthy' && !STEP.test(reason) && (isSummarized || !reason.endsWith('Running'));
  return isOver && state === 'Progressing' && !isPartial(type) ? undefined : state;
}

function whenNotTrue(condition: ObjectCondition, isSummarized: boolean): HealthState | undefined {
  const { type, status, reason, severity } = condition;
  const state = meaningOfType(type);
  if (deniesFailure(type)) return status === 'False' ? 'Degraded' : undefined;
  if (state === 'Healthy' && (!isSummarized || standsAlone(condition))) return unfulfilled(condition);
  if (state === 'Degraded' || isPartial(type)) return undefined;
  const reported = reportedBy(condition);
  if (status === 'Unknown') return reported === 'Degraded' ? 'Unknown' : reported;
  const isFailed = (!isSummarized || state === 'Progressing') && meaningOf(reason) === 'Degraded';
  if (isFailed || severity === 'Error') return 'Degraded';
  if (reported !== undefined || state !== undefined || isSummarized) return reported;
  return isWaiting(reason) ? 'Progressing' : undefined;
}

function standsAlone({ type, status }: ObjectCondition): boolean {
  return INDEPENDENT.has(type) || (status === 'False' && VERDICTS.has(type));
}

/** Conditions that are a decision: False is a refusal. */
const DECISION = /(Accepted|Admitted|Adopted|Approved|Valid)$/;

/** The Prometheus Operator writes Degraded while some pods are not available. */
const NOT_TRUE = ['False', 'Unknown', 'Degraded'];

/** The state if a condition that should be True is not. */
function unfulfilled({ type, status, reason, message, severity }: ObjectCondition): HealthState {
  if (!NOT_TRUE.includes(status)) return 'Degraded';
  const cause = meaningOf(reason);
  if (status === 'Unknown') return cause === 'Degraded' ? 'Unknown' : 'Progressing';
  if (severity !== '') return severity === 'Error' ? 'Degraded' : 'Progressing';
  if (cause === 'Degraded' || cause === 'Unknown') return cause;
  if (isWaiting(reason)) return 'Progressing';
  return DECISION.test(type) || tellsFailure(message) ? 'Degraded' : 'Progressing';
}
