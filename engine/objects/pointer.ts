import { isMap } from './value.ts';

/** The keys of a JSON Pointer: `/spec/a~1b` → `spec`, `a/b`. */
export function keysOf(pointer: string): string[] {
  return pointer
    .split('/')
    .slice(1)
    .map((key) => key.replaceAll('~1', '/').replaceAll('~0', '~'));
}

/** Returns the value at a JSON Pointer; undefined if there is none. */
export function valueAt(object: unknown, pointer: string): unknown {
  return keysOf(pointer).reduce<unknown>((at, key) => {
    if (Array.isArray(at)) return at[Number(key)];
    return isMap(at) && Object.hasOwn(at, key) ? at[key] : undefined;
  }, object);
}

/** Returns the text at a JSON Pointer; undefined if there is none. */
export function textAt(object: unknown, pointer: string): string | undefined {
  const found = valueAt(object, pointer);
  return typeof found === 'string' ? found : undefined;
}

/** Returns a merge patch that sets the text at a JSON Pointer without list indices. */
export function patchAt(pointer: string, text: string): Record<string, unknown> {
  return keysOf(pointer).reduceRight<unknown>((value, key) => ({ [key]: value }), text) as Record<
    string,
    unknown
  >;
}

/** A key as a part of a JSON Pointer. */
export function escapedKey(key: string): string {
  return key.replaceAll('~', '~0').replaceAll('/', '~1');
}
