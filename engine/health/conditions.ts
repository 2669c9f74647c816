import { type Assessment, degradedAfter, phrases, progressing } from './assessment.ts';
import { type Fields, ShapeError, type Subject } from './subject.ts';
import { isWaiting } from './words.ts';

const STATUSES = ['True', 'False', 'Unknown'];

export interface ObjectCondition {
  type: string;
  status: string;
  reason: string;
  message: string;
  /** `Error`, `Warning` or `Info` in Cluster API and the Azure Service Operator; otherwise `''`. */
  severity: string;
  /** Time of the last transition in epoch milliseconds, if it is known. */
  since: number | undefined;
  observedGeneration: number | undefined;
}

/**
 * @param owner the map that contains `conditions`: a status, or an entry of a list in it
 * @throws ShapeError if the list is malformed or contains the type twice
 */
export function findCondition(owner: Fields, type: string): ObjectCondition | undefined {
  const [found, second] = owner.list('conditions').filter((fields) => fields.text('type') === type);
  if (second !== undefined) throw new ShapeError(second.path, `the only condition ${type}`);
  return found && readStrictly(found);
}

/** @throws ShapeError if the list is malformed */
export function conditionsOf(owner: Fields): ObjectCondition[] {
  return owner.list('conditions').map(readStrictly);
}

/**
 * Returns all conditions of a status, or of a part of it. Unlike conditionsOf, it accepts what some operators write: any text as
 * `status`, booleans, and times without a zone. A status that is missing is `''`.
 * @throws ShapeError if the list is malformed
 */
export function readConditions(owner: Fields): ObjectCondition[] {
  return owner.list('conditions').map((fields) => {
    const status = fields.value('status');
    const text = typeof status === 'boolean' ? String(status) : fields.text('status');
    const since = Date.parse(fields.text('lastTransitionTime'));
    const known = STATUSES.find((one) => one.toLowerCase() === text.toLowerCase());
    return readCondition(fields, known ?? text, Number.isNaN(since) ? undefined : since);
  });
}

function readStrictly(fields: Fields): ObjectCondition {
  const condition = readCondition(fields, fields.text('status'), fields.time('lastTransitionTime'));
  if (!STATUSES.includes(condition.status))
    throw new ShapeError(`${fields.path}.status`, STATUSES.join(', '));
  return condition;
}

function readCondition(fields: Fields, status: string, since: number | undefined): ObjectCondition {
  return {
    type: fields.text('type'),
    status,
    reason: fields.text('reason'),
    message: fields.text('message'),
    severity: fields.text('severity'),
    since,
    observedGeneration: fields.generation('observedGeneration'),
  };
}

export function isTrue(
  condition: ObjectCondition | undefined,
): condition is ObjectCondition & { status: 'True' } {
  return condition?.status === 'True';
}

/** Whether the condition was written for an earlier generation of the object. */
export function isStale({ observedGeneration }: ObjectCondition, { generation = 0 }: Subject): boolean {
  return observedGeneration !== undefined && observedGeneration < generation;
}

export function staleness({ type }: ObjectCondition): Assessment {
  return progressing(`condition ${type} describes an earlier generation`);
}

/** Returns `Reason: message`, or the type and status if the condition has neither. */
export function explain({ type, status, reason, message }: ObjectCondition): string {
  return phrases(reason, message) || `condition ${type} is ${status}`;
}

/**
 * Checks a condition that is True if everything is fine, as in the Gateway API.
 * @param prefix name of the condition's owner for the message
 * @returns undefined if the condition is True. Missing, outdated and Unknown conditions are Progressing, as are those with a reason such as `Pending`;
 * False is Degraded after a minute.
 */
export function unmet(subject: Subject, owner: Fields, type: string, prefix = ''): Assessment | undefined {
  const condition = findCondition(owner, type);
  if (condition === undefined) return progressing(phrases(prefix, `condition ${type} is not set yet`));
  if (isStale(condition, subject)) return staleness(condition);
  if (isTrue(condition)) return undefined;
  const message = phrases(prefix, explain(condition));
  if (condition.status === 'Unknown' || isWaiting(condition.reason)) return progressing(message);
  return degradedAfter(message, condition.since, subject.now);
}
