import type { Fleet } from '../../../api/fleet/fleet.ts';
import type { KubeObject } from '../../../api/object.ts';
import { selects } from '../../mutations/target.ts';
import { conditionOf, hasUnexpectedError } from '../../status/conditions.ts';
import { isOfKind } from '../../../api/fleet/memberKind.ts';

/** Returns the labels of a Namespace, which always has at least one; undefined if it is not known. */
export type LabelsOf = (namespace: string) => Readonly<Record<string, string>> | undefined;

/** The Fleet to which an object belongs: the oldest one that selects it. */
export function owningFleetOf(
  object: KubeObject,
  fleets: readonly Fleet[],
  labelsOf: LabelsOf,
): Fleet | undefined {
  return fleets.filter((fleet) => isSelected(fleet, object, labelsOf)).sort(byAge)[0];
}

/** False if the Fleet may not have the members that it selects, as the controller has found out. */
export function hasRights({ metadata, status = {} }: Fleet): boolean {
  const { conditions, members } = status;
  const ready = conditionOf(conditions, 'Ready');
  // Without rights, a tick counts no members. With them, AccessDenied is about single updates that were refused.
  const hasMembers = (members?.total ?? 0) > 0;
  if (!hasUnexpectedError(conditions))
    return ready !== undefined && (ready.reason !== 'AccessDenied' || hasMembers);
  // The error has replaced the verdict, so only a count for this spec tells.
  return hasMembers && conditionOf(conditions, 'Converged')?.observedGeneration === metadata.generation;
}

/** True if the Fleet selects the object, whoever keeps it. */
export function isSelected({ metadata, spec }: Fleet, object: KubeObject, labelsOf: LabelsOf): boolean {
  const { selector, namespaceSelector } = spec.members;
  const { namespace = '', labels = {} } = object.metadata;
  if (!isOfKind(spec.members, object)) return false;
  if (namespace === '') return selects(selector, labels);
  if (namespaceSelector === undefined) return namespace === metadata.namespace && selects(selector, labels);
  // A namespace that is not known yet may have a label that excludes it.
  const ofNamespace = labelsOf(namespace);
  return ofNamespace !== undefined && selects(namespaceSelector, ofNamespace) && selects(selector, labels);
}

/** The oldest first. */
export function byAge(a: KubeObject, b: KubeObject): number {
  const ageOf = ({ metadata: { creationTimestamp = '', uid = '' } }: KubeObject) =>
    `${creationTimestamp} ${uid}`;
  return ageOf(a) < ageOf(b) ? -1 : 1;
}

/** True while a Fleet takes its members to this version. A pod that is not ready must not stop that. */
export function wantsPodsReplaced({ status = {} }: Fleet, version: string | undefined): boolean {
  const { reason } = conditionOf(status.conditions, 'Converged') ?? {};
  const isActive = reason === 'Running' || reason === 'Paused';
  return isActive && status.version === version;
}
