import type { KubeObject } from '../../api/object.ts';
import { valueAt } from '../objects/pointer.ts';
import { listAt } from '../objects/podSpec.ts';
import { type Assessment, progressing } from './assessment.ts';
import type { Fields, Subject } from './subject.ts';

/**
 * Checks whether the controller has processed the latest generation of the object, like kstatus.
 * @param required whether controllers of this kind always set observedGeneration
 * @returns Progressing if the status is outdated, otherwise undefined
 */
export function unobserved(subject: Subject, required: boolean): Assessment | undefined {
  const { generation, status } = subject;
  const observed = status.generation('observedGeneration');
  if (observed === undefined)
    return required ? progressing('its controller has not processed it yet') : undefined;
  return outdated(generation, observed);
}

/** @returns Progressing if `observed` is an earlier generation */
function outdated(generation: number | undefined, observed: number): Assessment | undefined {
  return generation !== undefined && observed < generation
    ? progressing(
        `its controller has not processed the latest change yet (generation ${generation}, observed ${observed})`,
      )
    : undefined;
}

/**
 * Whether the status contains an observed generation: directly, in its conditions, or in the conditions of its
 * parents (routes).
 */
export function namesGeneration(status: Fields): boolean {
  return (
    status.has('observedGeneration') ||
    owners(status).some((owner) => owner.list('conditions').some((entry) => entry.has('observedGeneration')))
  );
}

function owners(status: Fields): Fields[] {
  return [status, ...['parents', 'ancestors'].flatMap((list) => (status.has(list) ? status.list(list) : []))];
}

/**
 * Same as unobserved, for kinds whose status may not follow the conventions: without a rule, or with a user rule. If the status has no
 * observedGeneration (or -1, the default of some types), the latest one in its conditions is used.
 * @param required whether controllers of this kind always set observedGeneration
 */
export function unobservedByOwn(
  subject: Subject,
  object: KubeObject,
  required: boolean,
): Assessment | undefined {
  if (required) return unobserved(subject, required);
  if (lagsBehindWorkload(object))
    return progressing('its controller has not processed the change of its workloadRef yet');
  const own = ownGeneration(subject);
  if (own !== undefined) return outdated(subject.generation, own);
  const observed = conditionGenerations(object);
  return observed.length === 0 ? undefined : outdated(subject.generation, Math.max(...observed));
}

/** A Rollout of Argo can take its pods from a Deployment, whose generation it tracks too. */
function lagsBehindWorkload(object: KubeObject): boolean {
  const wanted = valueAt(object, '/metadata/annotations/rollout.argoproj.io~1workload-generation');
  const observed = valueAt(object, '/status/workloadObservedGeneration');
  return typeof wanted === 'string' && typeof observed === 'string' && wanted !== observed;
}

/** Whether the status or one of its conditions contains an observed generation. */
export function saysGeneration(subject: Subject, object: KubeObject): boolean {
  return ownGeneration(subject) !== undefined || conditionGenerations(object).length > 0;
}

/** Some policies of Open Cluster Management use the second name. */
const OBSERVED = ['observedGeneration', 'lastEvaluatedGeneration'];

/** Ignores other texts than numbers: early versions of Argo Rollouts wrote a hash. */
function ownGeneration({ status }: Subject): number | undefined {
  const name = OBSERVED.find((field) => status.has(field)) ?? '';
  const value = typeof status.value(name) === 'string' ? Number(status.text(name)) : status.integer(name);
  return value !== undefined && Number.isSafeInteger(value) && value >= 0 ? value : undefined;
}

/** Ignores malformed conditions, because only the user rule knows their format. */
function conditionGenerations(object: KubeObject): number[] {
  const generations = listAt(object, ['status', 'conditions']).map((one) =>
    valueAt(one, '/observedGeneration'),
  );
  return generations.filter((generation) => typeof generation === 'number');
}
