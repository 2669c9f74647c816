import type { Mutation } from '../../api/release.ts';
import { keysOf } from '../objects/pointer.ts';
import { FORBIDDEN_KEY } from '../objects/syntax.ts';
import { isMap, sameJson } from '../objects/value.ts';
import { type Change, Refusal, type Writer } from './change.ts';

type JsonPatchOperation = NonNullable<Mutation['jsonPatch']>[number];

/** Wraps the object in a field, so that a pointer to the whole object has a parent like any other pointer. */
type Document = Record<'object', unknown>;
type Apply = (document: Document, operation: JsonPatchOperation, writer: Writer) => void;

const OPERATIONS: Readonly<Record<JsonPatchOperation['op'], Apply>> = {
  add: (document, operation, writer) => {
    put(document, operation.path, writer.write(valueOf(operation)));
  },
  remove: (document, { path }) => {
    take(document, path);
  },
  replace: (document, operation, writer) => {
    take(document, operation.path);
    put(document, operation.path, writer.write(valueOf(operation)));
  },
  move: (document, operation) => {
    const { path } = operation;
    const from = fromOf(operation);
    if (path.startsWith(`${from}/`)) throw new Refusal('a value cannot be moved into itself', 'use copy');
    put(document, path, take(document, from));
  },
  copy: (document, operation, writer) => {
    put(document, operation.path, writer.write(find(document, fromOf(operation))));
  },
  test: (document, operation) => {
    if (sameJson(find(document, operation.path), valueOf(operation))) return;
    // The message does not contain the value, which may be secret.
    throw new Refusal('the current value is different', 'correct the patch, or target other objects');
  },
};

/**
 * Applies all operations of a JSON patch (RFC 6902) in order.
 * @throws Refusal for the first operation that fails
 */
export const applyJsonPatch: Change = (object, { jsonPatch = [] }, writer) => {
  const document: Document = { object };
  for (const [index, operation] of jsonPatch.entries()) {
    try {
      OPERATIONS[operation.op](document, operation, writer);
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      const what = `${operation.op} ${shown(operation.path)}: ${error.message}`;
      throw new Refusal(what, error.remedy, `.jsonPatch[${index}]`);
    }
  }
  return document.object;
};

function find(document: Document, pointer: string): unknown {
  const found = read(placeOf(document, pointer));
  if (found === undefined) throw missing(pointer);
  return found;
}

function take(document: Document, pointer: string): unknown {
  const found = find(document, pointer);
  remove(placeOf(document, pointer));
  return found;
}

function put(document: Document, pointer: string, value: unknown): void {
  if (!insert(placeOf(document, pointer), value)) throw missing(pointer);
}

function placeOf(document: Document, pointer: string): PointerTarget {
  const tokens = keysOf(pointer);
  if (tokens.includes(FORBIDDEN_KEY))
    throw new Refusal(`the key ${FORBIDDEN_KEY} is not allowed`, 'rename it');
  const place = placeAt(document, ['object', ...tokens]);
  if (place === undefined) throw missing(pointer);
  return place;
}

function missing(pointer: string): Refusal {
  return new Refusal(`${shown(pointer)} does not exist`, 'correct the path, or target objects that have it');
}

function valueOf({ value }: JsonPatchOperation): unknown {
  if (value === undefined) throw new Refusal('it has no `value`', 'add it');
  return value;
}

function fromOf({ from }: JsonPatchOperation): string {
  if (from === undefined) throw new Refusal('it has no `from`', 'add it');
  return from;
}

/** Makes the empty pointer, which refers to the whole object, visible in messages. */
function shown(pointer: string): string {
  return pointer === '' ? '""' : pointer;
}

/** A value with children that a JSON Pointer can refer to. */
type Container = Record<string, unknown> | unknown[];

/** A field of a map or an item of a list (RFC 6901); it may not exist yet. */
export interface PointerTarget {
  container: Container;
  token: string;
}

const INDEX = /^(?:0|[1-9][0-9]*)$/;
/** Refers to the position after the last item of a list. */
const END = '-';

/** @returns undefined if a parent does not exist or is not a map or list */
function placeAt(root: Container, tokens: readonly string[]): PointerTarget | undefined {
  const token = tokens.at(-1);
  if (token === undefined) return undefined;
  const container = tokens
    .slice(0, -1)
    .reduce<unknown>(
      (at, step) => (isContainer(at) ? read({ container: at, token: step }) : undefined),
      root,
    );
  return isContainer(container) ? { container, token } : undefined;
}

/** @returns undefined if nothing exists there, since JSON has no undefined values */
function read({ container, token }: PointerTarget): unknown {
  if (Array.isArray(container)) return INDEX.test(token) ? container[Number(token)] : undefined;
  return Object.hasOwn(container, token) ? container[token] : undefined;
}

/** Sets a field of a map, or inserts an item into a list. @returns false if the index is out of range */
function insert({ container, token }: PointerTarget, value: unknown): boolean {
  if (!Array.isArray(container)) {
    container[token] = value;
    return true;
  }
  const index = token === END ? container.length : INDEX.test(token) ? Number(token) : Infinity;
  if (index > container.length) return false;
  container.splice(index, 0, value);
  return true;
}

/** Removes an existing field or item. */
function remove({ container, token }: PointerTarget): void {
  if (Array.isArray(container)) container.splice(Number(token), 1);
  else Reflect.deleteProperty(container, token);
}

function isContainer(value: unknown): value is Container {
  return Array.isArray(value) || isMap(value);
}

/**
 * Applies a JSON merge patch (RFC 7386): null removes a field, maps are merged, and everything else, including lists,
 * is replaced.
 */
export const applyMergePatch: Change = (object, { mergePatch = {} }, writer) =>
  merge(object, mergePatch, writer);

function merge(target: unknown, patch: unknown, writer: Writer): unknown {
  if (!isMap(patch)) return writer.write(patch);
  const merged: Record<string, unknown> = isMap(target) ? target : {};
  for (const [key, value] of Object.entries(patch)) {
    if (value === null) Reflect.deleteProperty(merged, key);
    else
      merged[writer.write(key)] = merge(Object.hasOwn(merged, key) ? merged[key] : undefined, value, writer);
  }
  return merged;
}
