import { escapedKey } from '../../engine/objects/pointer.ts';

/** A JSON Patch operation (RFC 6902). */
export type PatchOperation =
  | { op: 'add' | 'replace'; path: string; value: unknown }
  | { op: 'remove'; path: string };

/** The annotations to set, by name; undefined removes one. Other annotations are kept. */
export type WantedAnnotations = Readonly<Record<string, string | undefined>>;

const ANNOTATIONS = '/metadata/annotations';

/**
 * Returns the patch that sets the wanted annotations; [] if nothing changes.
 * @param present undefined if the object has no annotations
 */
export function annotationPatch(
  present: Readonly<Record<string, string>> | undefined,
  wanted: WantedAnnotations,
): PatchOperation[] {
  const before = new Map(Object.entries(present ?? {}));
  const changes = Object.entries(wanted).filter(([name, value]) => before.get(name) !== value);
  if (changes.length === 0) return [];
  // A JSON patch can add a member only to an existing map.
  if (present === undefined) return [{ op: 'add', path: ANNOTATIONS, value: Object.fromEntries(changes) }];
  return changes.map(([name, value]) => {
    const path = `${ANNOTATIONS}/${escapedKey(name)}`;
    return value === undefined ? { op: 'remove', path } : { op: 'add', path, value };
  });
}
