import { FIELD_MANAGER } from '../../api/group.ts';
import type { KubeObject } from '../../api/object.ts';
import { valueAt, escapedKey } from '../objects/pointer.ts';
import { isMap, omit } from '../objects/value.ts';
import { union, without } from './fieldSet.ts';
import { ownersOf } from './yielded.ts';

// If an apply takes the last entry from a map of a custom resource, the API server makes it null, which most schemas reject. A list
// disappears.

/**
 * A JSON patch that does all that such an apply should, so that no mix of two versions is ever stored.
 * @param merged the result of applying the manifest as another manager. What only Convoy owns in it is what the manifest has dropped.
 */
export function patchLikeApply(merged: KubeObject): object[] {
  const { own, others } = ownersOf(merged, FIELD_MANAGER);
  const pruned = without(merged, own.reduce(union, {}), others.reduce(union, {}));
  const fields = Object.keys(omit(merged, 'metadata', 'status')).map((field) => `/${escapedKey(field)}`);
  return [...fields, '/metadata/labels', '/metadata/annotations', '/metadata/resourceVersion'].map(
    (path) => ({
      op: 'add',
      path,
      value: valueAt(pruned, path) ?? null,
    }),
  );
}

/** Whether the answer to an apply lacks an empty map or list of the manifest. A second apply adds it. */
export function lacksEmpty(answer: KubeObject, manifest: KubeObject): boolean {
  return lacks(answer, omit(manifest, 'metadata', 'status'));
}

function lacks(answer: unknown, wanted: unknown): boolean {
  if (!isMap(wanted) && !Array.isArray(wanted)) return false;
  const parts = Object.entries(wanted);
  if (parts.length === 0) return (answer ?? null) === null;
  return parts.some(([name, part]) => lacks((answer as Record<string, unknown> | undefined)?.[name], part));
}
