import type { KubeObject } from '../../api/object.ts';
import { valueAt } from '../objects/pointer.ts';
import { sameJson } from '../objects/value.ts';
import { type FieldSet, isLeaf, minus, without } from './fieldSet.ts';
import { fieldsOf, isOwn, type ManagedFields, managedFieldsOf } from './mark.ts';
import { isByHand, withEditsTaken } from './takeOver.ts';

/**
 * Moves the fields of a template that `kubectl rollout undo` has brought back to the manager, whose own would be mixed with them.
 * Items that others have added, such as a sidecar, stay whole. @returns undefined if there are none
 */
export function withUndoTaken(live: KubeObject, manager: string): ManagedFields[] | undefined {
  const entries = managedFieldsOf(live);
  const own = fieldsOf(entries.filter((entry) => isOwn(entry, manager)));
  const others = fieldsOf(entries.filter((entry) => !isOwn(entry, manager) && !isOfUndo(entry)));
  return withEditsTaken(live, manager, [['spec', 'template']], (entry) =>
    isOfUndo(entry) ? withoutItemsOf(others, entry.fieldsV1 ?? {}, own) : undefined,
  );
}

/** Removes the list items that only `others` have, and not `own`. */
function withoutItemsOf(others: FieldSet, set: FieldSet, own: FieldSet): FieldSet | undefined {
  const rest = Object.entries(set).flatMap(([element, below]) => {
    const theirs = others[element];
    if (theirs !== undefined && element.startsWith('k:') && own[element] === undefined) return [];
    const left =
      theirs === undefined || isLeaf(below) ? below : withoutItemsOf(theirs, below, own[element] ?? {});
    return left === undefined ? [] : [[element, left] as const];
  });
  return rest.length === 0 ? undefined : Object.fromEntries(rest);
}

/** Every other command that edits a template has a name of its own. */
export function isOfUndo(entry: ManagedFields): boolean {
  return entry.manager === 'kubectl' && isByHand(entry);
}

/** Whether `kubectl rollout undo` has fields of the pod template. */
export function hasUndoneFields(live: KubeObject): boolean {
  return managedFieldsOf(live).some(
    (entry) => isOfUndo(entry) && entry.fieldsV1?.['f:spec']?.['f:template'] !== undefined,
  );
}

/**
 * Whether an apply has ended a `kubectl rollout undo`. One that has only taken back an edit by hand lasts.
 * @param isCorrection the template can only have changed because it had drifted
 */
export function endsUndo(
  { before, after }: Record<'before' | 'after', KubeObject>,
  isCorrection: boolean,
): boolean {
  if (sameJson(valueAt(before, '/spec/template'), valueAt(after, '/spec/template'))) return false;
  const ofUndo = (live: KubeObject): FieldSet => fieldsOf(managedFieldsOf(live).filter(isOfUndo));
  return hasUndoneFields(after) && (isCorrection || minus(ofUndo(before), ofUndo(after)) !== undefined);
}

/** Predicts the object after withUndoTaken and the next apply, without the defaults of the API server. */
export function withoutUndone(live: KubeObject, manager: string): KubeObject {
  const isMine = (entry: ManagedFields): boolean => isOwn(entry, manager);
  const owners = withUndoTaken(live, manager) ?? [];
  const kept = [...managedFieldsOf(live).filter(isMine), ...owners.filter((entry) => !isMine(entry))];
  return without(live, fieldsOf(owners.filter(isMine)), fieldsOf(kept)) as KubeObject;
}
