import { FIELD_MANAGER } from '../../api/group.ts';
import type { KubeObject } from '../../api/object.ts';
import { escapedKey, valueAt } from '../objects/pointer.ts';
import { isMap, omit } from '../objects/value.ts';
import { without } from './fieldSet.ts';
import { fieldsOf, type ManagedFields, managedFieldsOf } from './mark.ts';

// Server-side apply fails at blanks in custom resources. A map that loses its last entry becomes null, which most schemas reject, a list
// disappears, and a null does not remove a map that has defaults.

export const MERGE_MANAGER = 'convoy-merge';

/**
 * A JSON patch that does all that such an apply should, so that no mix of two versions is stored, and the owners after it.
 * @param merged the result of applying the manifest as MERGE_MANAGER. What only Convoy owns in it is what the manifest has dropped.
 */
export function likeApply(
  merged: KubeObject,
  manifest: KubeObject,
): { patch: object[]; owners: ManagedFields[] } {
  // An interrupted patch has left an entry, too. The status of a Release has the same manager, who must go on owning it.
  const isFormer = ({ manager, operation, subresource }: ManagedFields): boolean =>
    subresource === undefined && manager === (operation === 'Apply' ? FIELD_MANAGER : MERGE_MANAGER);
  const entries = managedFieldsOf(merged);
  const owners = entries
    .filter((entry) => !isFormer(entry))
    .map((entry) => (entry.manager === MERGE_MANAGER ? { ...entry, manager: FIELD_MANAGER } : entry));
  const result = withBlanks(without(merged, fieldsOf(entries.filter(isFormer)), fieldsOf(owners)), manifest);
  const fields = Object.keys(omit(merged, 'metadata', 'status')).map((field) => `/${escapedKey(field)}`);
  const patch = [...fields, '/metadata/labels', '/metadata/annotations', '/metadata/resourceVersion'].map(
    (path) => {
      const value = valueAt(result, path);
      return value === undefined && fields.includes(path)
        ? { op: 'remove', path }
        : { op: 'add', path, value: value ?? {} };
    },
  );
  return { patch, owners };
}

/** Adds the empty lists and nulls of the manifest, which have no owner. */
function withBlanks(value: unknown, wanted: unknown): unknown {
  if (Array.isArray(value) && Array.isArray(wanted))
    return value.length === wanted.length
      ? value.map((item, index) => withBlanks(item, wanted[index]))
      : value;
  if (!isMap(value) || !isMap(wanted)) return value ?? wanted;
  const fields = Object.entries(wanted).map(([name, part]) => [name, withBlanks(value[name], part)] as const);
  return { ...value, ...Object.fromEntries(fields) };
}

/** Whether the answer to an apply lacks an empty map or list of the manifest, or has one in the place of a null. */
export function differsInBlanks(answer: KubeObject, manifest: KubeObject): boolean {
  return differs(answer, omit(manifest, 'metadata', 'status'));
}

function differs(answer: unknown, wanted: unknown): boolean {
  if (wanted === null) return isMap(answer) || Array.isArray(answer);
  if (!isMap(wanted) && !Array.isArray(wanted)) return false;
  if (typeof answer !== 'object' || answer === null) return true;
  return Object.entries(wanted).some(([name, part]) => differs(Reflect.get(answer, name), part));
}
