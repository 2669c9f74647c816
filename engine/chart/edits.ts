import type { KubeObject } from '../../api/object.ts';
import { helmPhasesOf, isLookedUp } from '../objects/helmAnnotations.ts';
import { sameJson } from '../objects/value.ts';
import type { TextFile } from '../source/files.ts';
import { mapLeaves } from './leaves.ts';
import type { Lookup } from './lookups.ts';
import {
  fileWith,
  idOf,
  isConfig,
  lookupOf,
  objectsAmong,
  type ParsedFile,
  readable,
  written,
} from './output.ts';
import type { RandomValues } from './randomValues.ts';

// An edit of a live object stays if `helm upgrade` would keep it (docs/reference/content-helm.md, "Rotate a password").

/** An object of a stored output, and the live values that differ from it, by their paths. */
export interface Edited {
  document: KubeObject;
  values: ReadonlyMap<string, unknown>;
}

/** The objects of an output that its chart may look up. Hooks are left out, since their drift is not corrected. */
export function lookedUpAmong(
  objects: readonly KubeObject[],
  kinds: readonly string[],
  namespace: string,
): Lookup[] {
  return objects
    .filter((object) => isLookedUp(object, kinds) && helmPhasesOf(object).length === 0)
    .map((object) => lookupOf(object, namespace));
}

/** A value that is removed is no edit: it is restored. Nor is a filled placeholder, which stays anyway. */
export function editsOf(
  objects: readonly KubeObject[],
  running: readonly KubeObject[],
  namespace: string,
): Edited[] {
  const live = new Map(running.map((object) => [idOf(object, namespace), object]));
  return objects.flatMap((document) => {
    const found = live.get(idOf(document, namespace));
    const values = found === undefined ? new Map<string, unknown>() : differing(document, readable(found));
    return values.size === 0 ? [] : { document, values };
  });
}

/**
 * The edited objects with the values that an upgrade makes of the edits.
 * @returns only those in which it does not write the stored value or a random one, by their documents
 */
export function keptEdits(
  edits: readonly Edited[],
  { rendered, namespace }: RandomValues,
): Map<unknown, KubeObject> {
  const kept = new Map<unknown, KubeObject>();
  for (const { document, values } of edits) {
    const upgraded = rendered.findLast(({ object }) => idOf(object, namespace) === idOf(document, namespace));
    // Some charts keep a Secret by leaving it out once it exists.
    if (upgraded === undefined && !isConfig(document)) continue;
    const [first, second] =
      upgraded === undefined
        ? [values, values]
        : [differing(document, upgraded.object), differing(document, upgraded.twin)];
    const own = readable(document);
    const made = mapLeaves({ path: '', own, twin: own, others: [] }, (leaf) => {
      const value = values.has(leaf.path) ? first.get(leaf.path) : undefined;
      return value !== undefined && sameJson(value, second.get(leaf.path)) ? value : leaf.own;
    });
    if (!sameJson(made, own)) kept.set(document, written(made as KubeObject, document));
  }
  return kept;
}

function differing(document: KubeObject, other: unknown): Map<string, unknown> {
  const values = new Map<string, unknown>();
  const object = readable(document);
  mapLeaves({ path: '', own: object, twin: object, others: [other] }, ({ path, own, others }) => {
    if (own !== '' && own !== null && others.length === 1 && !sameJson(own, others[0]))
      values.set(path, others[0]);
  });
  return values;
}

/** The objects of a stored output that a new render lacks. An edit must not prune what a chart only renders while it does not exist. */
export function leftOut(
  stored: readonly ParsedFile[],
  {
    ids,
    kept,
    namespace,
  }: { ids: ReadonlySet<string>; kept: ReadonlyMap<unknown, KubeObject>; namespace: string },
): TextFile[] {
  return stored.flatMap(({ file, documents }) => {
    const missing = objectsAmong(documents).filter((object) => !ids.has(idOf(object, namespace)));
    return missing.length === 0
      ? []
      : fileWith(
          file,
          missing.map((object) => kept.get(object) ?? object),
        );
  });
}
