import { isDeepStrictEqual } from 'node:util';
import { isMap, omit } from '../objects/value.ts';

/**
 * A set of fields in the format of managedFields (FieldsV1): `f:` is followed by a field name, `k:` by the keys of a
 * list item, `v:` by the value of a list item. An empty object is a member of the set. An object with children is a
 * member only if it contains `.`.
 */
export interface FieldSet {
  [element: string]: FieldSet;
}

/** Returns up to `most` members as readable paths, such as `spec.template.spec.containers[name=main].image`. */
export function fieldPaths(set: FieldSet, most: number, path = ''): string[] {
  const paths: string[] = [];
  for (const [element, below] of Object.entries(set)) {
    if (paths.length >= most) break;
    if (element === '.') continue;
    const at = `${path}${stepOf(element, path === '')}`;
    paths.push(...(isLeaf(below) ? [at] : fieldPaths(below, most - paths.length, at)));
  }
  return paths;
}

function stepOf(element: string, isFirst: boolean): string {
  const rest = element.slice(2);
  if (element.startsWith('f:')) return isFirst ? rest : `.${rest}`;
  if (!element.startsWith('k:')) return `[${rest}]`;
  const keys = Object.entries(JSON.parse(rest) as Record<string, unknown>);
  return `[${keys.map(([key, value]) => `${key}=${String(value)}`).join(',')}]`;
}

/**
 * Removes the members of another set. A manager that has applied an empty map owns only the map, and not the keys that others put into it.
 * @returns undefined if the result is empty
 */
export function minus(set: FieldSet, other: FieldSet): FieldSet | undefined {
  const members: FieldSet = isLeaf(other) ? { '.': {} } : other;
  if (isLeaf(set)) return Object.hasOwn(members, '.') ? undefined : set;
  const rest = Object.entries(set).flatMap(([element, below]) => {
    const same = members[element];
    const left = same === undefined ? below : minus(below, same);
    return left === undefined ? [] : [[element, left] as const];
  });
  return rest.length === 0 ? undefined : Object.fromEntries(rest);
}

/** Returns the members of both sets. */
export function union(a: FieldSet, b: FieldSet): FieldSet {
  if (isLeaf(a) && isLeaf(b)) return {};
  const elements = new Set([...Object.keys(a), ...Object.keys(b)]);
  if (isLeaf(a) || isLeaf(b)) elements.add('.');
  return Object.fromEntries([...elements].sort().map((element) => [element, both(a[element], b[element])]));
}

function both(a: FieldSet | undefined, b: FieldSet | undefined): FieldSet {
  return a === undefined || b === undefined ? (a ?? b ?? {}) : union(a, b);
}

/**
 * Returns the members of a set that exist in a document.
 * @param value the document as JSON
 * @returns undefined if there are none
 */
export function within(set: FieldSet, value: unknown): FieldSet | undefined {
  if (isLeaf(set)) return set;
  const parts = Object.entries(set).flatMap(([element, below]) => {
    if (element === '.') return [[element, below] as const];
    const found = itemOf(value, element);
    const part = found === undefined ? undefined : within(below, found);
    return part === undefined ? [] : [[element, part] as const];
  });
  return parts.length === 0 ? undefined : Object.fromEntries(parts);
}

/**
 * Returns the members of a set that are the same in two documents. An item of a list that the set has created counts only as a whole.
 * @returns undefined if there are none
 */
export function sameIn(set: FieldSet, a: unknown, b: unknown): FieldSet | undefined {
  if (isDeepStrictEqual(a, b)) return set;
  const parts = Object.entries(set).flatMap(([element, below]) => {
    if (element === '.') return [];
    const [ours, theirs] = [itemOf(a, element), itemOf(b, element)];
    const isWhole = element.startsWith('k:') && Object.hasOwn(below, '.');
    const part = isWhole && !isDeepStrictEqual(ours, theirs) ? undefined : sameIn(below, ours, theirs);
    return part === undefined ? [] : [[element, part] as const];
  });
  return parts.length === 0 ? undefined : Object.fromEntries(parts);
}

/**
 * Removes the fields in `set` from a document, except those that are also in `kept`.
 * @param value the document as JSON; it is not modified
 */
export function without(value: unknown, set: FieldSet, kept: FieldSet): unknown {
  return Object.entries(set).reduce((rest, [element, below]) => {
    const found = element === '.' ? undefined : itemOf(rest, element);
    if (found === undefined) return rest;
    const keptBelow = kept[element];
    if (keptBelow === undefined) return replaced(rest, element, found, undefined);
    return isLeaf(below) ? rest : replaced(rest, element, found, without(found, below, keptBelow));
  }, value);
}

/** Returns the fields of a document that are in a set. The items of a list keep their order and their keys. */
export function only(value: unknown, set: FieldSet): unknown {
  const parts = Object.entries(set).filter(([element]) => element !== '.');
  if (parts.length === 0) return value;
  const found = parts.map(([element, below]) => ({ element, below, item: itemOf(value, element) }));
  if (Array.isArray(value))
    return value.flatMap((one: unknown) => {
      const { element = '', below } = found.find(({ item }) => item === one) ?? {};
      if (below === undefined) return [];
      return element.startsWith('k:')
        ? { ...(JSON.parse(element.slice(2)) as object), ...(only(one, below) as object) }
        : [one];
    });
  if (!isMap(value)) return value;
  return Object.fromEntries(
    found.flatMap(({ element, below, item }) =>
      item === undefined ? [] : [[element.slice(2), only(item, below)]],
    ),
  );
}

/** Returns a copy of a document with an item replaced, or removed if `other` is undefined. */
function replaced(value: unknown, element: string, item: unknown, other: unknown): unknown {
  if (Array.isArray(value))
    return value.flatMap((one: unknown) => (one !== item ? [one] : other === undefined ? [] : [other]));
  if (!isMap(value)) return value;
  const field = element.slice(2);
  return other === undefined ? omit(value, field) : { ...value, [field]: other };
}

export function isLeaf(set: FieldSet): boolean {
  return Object.keys(set).length === 0;
}

function itemOf(value: unknown, element: string): unknown {
  const rest = element.slice(2);
  if (element.startsWith('f:')) return isMap(value) && Object.hasOwn(value, rest) ? value[rest] : undefined;
  if (!Array.isArray(value)) return undefined;
  const wanted: unknown = JSON.parse(rest);
  if (element.startsWith('v:')) return value.find((item) => JSON.stringify(item) === JSON.stringify(wanted));
  return value.find((item) => isMap(item) && isMap(wanted) && hasKeys(item, wanted));
}

/** A missing key matches, because it has its default value. */
function hasKeys(item: Record<string, unknown>, keys: Record<string, unknown>): boolean {
  return Object.entries(keys).every(([key, value]) => item[key] === undefined || item[key] === value);
}
