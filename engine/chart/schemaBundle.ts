import { posix } from 'node:path';
import { escapedKey } from '../objects/pointer.ts';
import { isMap } from '../objects/value.ts';
import type { SourceFile } from '../source/files.ts';
import { textOf } from './chart.ts';
import { jsonIn } from '../../api/json.ts';

type Schema = Record<string, unknown>;

const REFERENCES = ['$ref', '$dynamicRef', '$recursiveRef'];
/** The drafts, which helm has built in. */
const DRAFT = /^https?:\/\/json-schema\.org\/(?:draft-0[467]\/|draft\/20(?:19-09|20-12)\/|)schema(?:#.*)?$/s;

/** Whether helm would load what a keyword names. */
export function isLoaded(keyword: string, target: string): boolean {
  return !DRAFT.test(target) && (keyword === '$schema' || !(target === '' || target.startsWith('#')));
}

/** All that a document names with a keyword that can make helm load it. */
export function* namesIn(document: unknown): Generator<{ keyword: string; target: string }> {
  const open = [document];
  for (const node of open) {
    if (typeof node !== 'object' || node === null) continue;
    for (const [keyword, value] of Object.entries(node) as [string, unknown][])
      if (typeof value !== 'string') open.push(value);
      else if (keyword === '$schema' || REFERENCES.includes(keyword)) yield { keyword, target: value };
  }
}

/** @returns undefined if the text is not JSON */
export function parsedSchema(text: string): unknown {
  return jsonIn(text.replace(/^\uFEFF/, ''));
}

/** Keywords whose value is a map of schemas by name. */
const BY_NAME = new Set([
  'properties',
  'patternProperties',
  'definitions',
  '$defs',
  'dependentSchemas',
  'dependencies',
]);
/** Keywords that are compared with the values. */
const COMPARED = new Set(['const', 'enum']);
/** The keyword of the bundle under which the other files are. */
const FILES = 'x-convoy-files';
const MAX_DEPTH = 200;

/** A schema, and what its references are relative to. */
interface Place {
  schema: Schema;
  /** The address of its file, and the one that `$id` gives it. */
  bases: readonly [file: string, id: string];
}

/**
 * One document in which each reference to a file of the chart, or to a part with an `$id`, is a pointer. Other references stay.
 * It changes the given schema.
 */
export function bundled(root: Schema, path: string, files: readonly SourceFile[]): Schema {
  const pointers = new Map<string, string>();
  const places: Place[] = [];
  const added: Schema[] = [];
  const visit = (node: unknown, pointer: string, [file, base]: Place['bases'], depth: number): void => {
    if (typeof node !== 'object' || node === null || depth > MAX_DEPTH) return;
    const schema = node as Schema;
    const { $id: id } = schema;
    const own = typeof id === 'string' && !id.startsWith('#') ? addressOf(id, base) : undefined;
    if (own !== undefined) pointers.set(own, pointer);
    if (own !== undefined) delete schema['$id'];
    // They check nothing, and may look like references.
    if (namesAny(schema['default'])) delete schema['default'];
    if (namesAny(schema['examples'])) delete schema['examples'];
    const bases = [file, own ?? base] as const;
    places.push({ schema, bases });
    for (const [keyword, value] of Object.entries(schema).filter(([name]) => !COMPARED.has(name))) {
      const named = BY_NAME.has(keyword) && isMap(value) ? Object.entries(value) : undefined;
      const below = `${pointer}/${escaped(keyword)}`;
      if (named === undefined) visit(value, below, bases, depth + 1);
      else for (const [name, inner] of named) visit(inner, `${below}/${escaped(name)}`, bases, depth + 1);
    }
  };
  const byAddress = new Map(files.map((file) => [fileAddress(file.path), file]));
  const add = (address: string, schema: Schema, pointer: string): string => {
    pointers.set(address, pointer);
    visit(schema, pointer, [address, address], 0);
    return pointer;
  };
  const ofFile = (address = ''): string | undefined => {
    const file = pointers.has(address) ? undefined : byAddress.get(address);
    const schema = file && parsedSchema(textOf(file));
    if (!isMap(schema)) return pointers.get(address);
    // One document has one draft, and a schema may be invalid in another.
    if (draftOf(schema['$schema'] ?? root['$schema']) !== draftOf(root['$schema'])) return undefined;
    delete schema['$schema'];
    return add(address, schema, `/${FILES}/${added.push(schema) - 1}`);
  };
  add(fileAddress(path), root, '');
  // The loop also reaches the places of the files that it adds.
  for (const { schema, bases } of places) {
    const { $ref: target } = schema;
    const [, name, fragment = ''] =
      typeof target === 'string' ? (/^([^#]*)(?:#(\/.*|))?$/s.exec(target) ?? []) : [];
    if (name === undefined) continue;
    const pointer = pointers.get(addressOf(name, bases[1]) ?? '') ?? ofFile(addressOf(name, bases[0]));
    if (pointer !== undefined) schema['$ref'] = `#${pointer}${fragment}`;
  }
  return { ...root, [FILES]: added };
}

function namesAny(value: unknown): boolean {
  return namesIn(value).next().done !== true;
}

function draftOf(address: unknown): string {
  return (typeof address === 'string' ? /draft[-/]([\d-]+)/.exec(address)?.[1] : undefined) ?? '2020-12';
}

function fileAddress(path: string): string {
  return addressOf(posix.join('/', path).split('/').map(encodeURIComponent).join('/'), 'chart:/') ?? '';
}

function addressOf(reference: string, base: string): string | undefined {
  return (reference === '' ? base : URL.parse(reference, base)?.href)?.replace(/#.*/s, '');
}

function escaped(name: string): string {
  return encodeURIComponent(escapedKey(name.toWellFormed()));
}
