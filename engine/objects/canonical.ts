import { keyOf, type KubeObject, type ObjectKey } from '../../api/object.ts';
import { isRawNumber } from './value.ts';

/** Compares by code unit instead of locale, so that digests are the same everywhere. */
export function compareText(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

/** Defines the order of the objects in a render: group, kind, namespace, name. */
export function compareKeys(a: ObjectKey, b: ObjectKey): number {
  return (
    compareText(a.group, b.group) ||
    compareText(a.kind, b.kind) ||
    compareText(a.namespace, b.namespace) ||
    compareText(a.name, b.name)
  );
}

/** Sorts objects with compareKeys. */
export function sortObjects<T extends KubeObject>(objects: readonly T[]): T[] {
  return objects
    .map((object) => ({ object, key: keyOf(object) }))
    .sort((a, b) => compareKeys(a.key, b.key))
    .map(({ object }) => object);
}

/**
 * Serializes a value to canonical JSON: sorted keys, no white space, numbers as written.
 * @param value plain JSON, which may contain RawJson; undefined fields are omitted
 */
export function canonicalJson(value: unknown): string {
  if (value === undefined) return 'null';
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  // JSON.stringify supports raw JSON only in newer versions of Node than the plugin requires.
  if (isRawNumber(value)) return value.rawJSON;
  if (Array.isArray(value)) return `[${value.map(canonicalJson).join(',')}]`;
  let text = '';
  for (const key of Object.keys(value).sort()) {
    const field = (value as Record<string, unknown>)[key];
    if (field !== undefined)
      text += `${text === '' ? '' : ','}${JSON.stringify(key)}:${canonicalJson(field)}`;
  }
  return `{${text}}`;
}

/**
 * Canonical JSON for a reader of YAML 1.1, which rejects some characters, and drops the spaces around those that it takes for line breaks.
 * Nothing else is escaped: the text is part of the digest of a chart's input.
 */
export function jsonAsYaml(value: unknown): string {
  return canonicalJson(value).replaceAll(
    /[\u007f-\u009f\ufffe\uffff]|(?<= )[\u2028\u2029]|[\u2028\u2029](?= )/g,
    (sign) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}
