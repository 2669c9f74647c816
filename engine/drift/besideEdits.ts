import { PREFIX } from '../../api/annotations.ts';
import { FIELD_MANAGER } from '../../api/group.ts';
import type { KubeObject } from '../../api/object.ts';
import { keysOf } from '../objects/pointer.ts';
import { isMap } from '../objects/value.ts';
import { isLeaf } from './fieldSet.ts';
import { managedFieldsOf } from './mark.ts';
import { type Owners, ownersOf, withParts } from './yielded.ts';

// What Convoy applies to an object while emergency edits are allowed (docs/reference/drift.md, "Emergency edits").

/** The path that stands for all fields. */
export const ALL_FIELDS = '';

/**
 * The manifest without the fields at these paths that somebody has changed or removed. Both end Convoy's ownership.
 * @param isApplied this manifest was applied before. Otherwise a field that Convoy does not own may be new, and only counts as
 * removed below a path that names it.
 */
export function besideEdits(
  manifest: KubeObject,
  live: KubeObject,
  { paths, isApplied }: { paths: readonly string[]; isApplied: boolean },
): KubeObject {
  const isKnown = managedFieldsOf(live).some(({ manager }) => manager === FIELD_MANAGER);
  const owners = ownersOf(live, FIELD_MANAGER);
  const left = paths.reduce<unknown>(
    (value, path) => unedited(value, keysOf(path), owners, isKnown && (isApplied || path !== ALL_FIELDS)),
    manifest,
  );
  return withIdentity(left, manifest);
}

/** @returns undefined if nothing is left of the value */
function unedited(value: unknown, steps: readonly string[], owners: Owners, keepsRemoved: boolean): unknown {
  const { own, others } = owners;
  // A list or a map that has one owner as a whole is edited as a whole, whichever part of it is named. A map that Convoy has sent
  // empty looks the same, but others own its parts.
  const isAtomic = own.some(isLeaf) && others.every(isLeaf);
  if (isAtomic || (others.length === 0 && !keepsRemoved)) return value;
  if (own.length === 0 && (others.some(isLeaf) || (steps.length === 0 && keepsRemoved))) return undefined;
  return withParts(value, { steps, owners }, (part, rest, ofPart, isItem) => {
    const left = unedited(part, rest, ofPart, keepsRemoved);
    if (isItem) return left === undefined ? left : withKeys(left, part, [...own, ...others]);
    // Convoy would come to own a map that it sends empty.
    return isEmptyMap(left) && !isEmptyMap(part) ? undefined : left;
  });
}

function isEmptyMap(value: unknown): boolean {
  return isMap(value) && Object.keys(value).length === 0;
}

/** An item of a list cannot be sent without the fields that identify it. */
function withKeys(left: unknown, item: unknown, sets: readonly object[]): unknown {
  const element = sets.flatMap((set) => Object.keys(set)).find((one) => one.startsWith('k:'));
  if (element === undefined || !isMap(left) || !isMap(item)) return left;
  const keys = Object.keys(JSON.parse(element.slice(2)) as object).filter((key) => key in item);
  return { ...left, ...Object.fromEntries(keys.map((key) => [key, item[key]])) };
}

/** Convoy finds its objects by its labels, so these cannot be edited. */
function withIdentity(left: unknown, { apiVersion, kind, metadata: given }: KubeObject): KubeObject {
  const { name, namespace, labels = {} } = given;
  const rest: Partial<KubeObject> = isMap(left) ? left : {};
  const own = Object.entries(labels).filter(([label]) => label.startsWith(PREFIX));
  const metadata = {
    ...rest.metadata,
    name,
    ...(namespace !== undefined && { namespace }),
    labels: { ...rest.metadata?.labels, ...Object.fromEntries(own) },
  };
  return { ...rest, apiVersion, kind, metadata };
}
