import { hash } from 'node:crypto';
import type { KubeObject } from '../../api/object.ts';
import type { V1ManagedFieldsEntry, Wire } from '../../api/wire.ts';
import { listAt, podSpecPath } from '../objects/podSpec.ts';
import { textAt } from '../objects/pointer.ts';
import { omit } from '../objects/value.ts';
import { fieldPaths, type FieldSet, isLeaf, union } from './fieldSet.ts';

/** An entry of an object's managedFields. */
export interface ManagedFields extends Wire<V1ManagedFieldsEntry> {
  fieldsV1?: FieldSet;
}

export function managedFieldsOf(object: KubeObject): readonly ManagedFields[] {
  return (object.metadata.managedFields ?? []) as ManagedFields[];
}

/**
 * Returns a hash of the fields that a manager owns through server-side apply. Changing or removing such a field also
 * changes the manager's entry, so a different hash means that the applied fields have drifted. Changes to other
 * fields do not affect it.
 * @param object object from the API server, including managedFields
 * @returns `''` if the manager owns no fields
 */
export function appliedMark(object: KubeObject, manager: string): string {
  const own = appliedBy(object, manager);
  if (own === undefined) return '';
  const fields = withoutOpenMaps(object, own.fieldsV1 ?? {});
  const text = JSON.stringify([own.time, fields, orderIn(object, fields)]);
  return hash('sha256', text, 'base64').slice(0, 24);
}

const OPEN_IN_METADATA = ['annotations', 'labels', 'finalizers'];
const OPEN_IN_KIND: Readonly<Record<string, readonly string[]>> = {
  ConfigMap: ['data', 'binaryData'],
  Secret: ['data', 'stringData'],
};

/**
 * The API server does not store an empty map such as `annotations: {}`. So whoever adds the first key takes the map from the manager
 * that has applied it, although no applied value has changed.
 */
function withoutOpenMaps(object: KubeObject, own: FieldSet): FieldSet {
  const type = `${object.apiVersion} ${object.kind}`;
  const paths = openMaps.getOrInsertComputed(type, () => openMapsOf(object));
  return paths.reduce((set, path) => withoutLeaf(set, path) ?? {}, own);
}

/** By type. Each answer and each event of a watch needs them. */
const openMaps = new Map<string, string[][]>();

/** As elements of a field set. */
function openMapsOf(object: KubeObject): string[][] {
  const template = podSpecPath(object).slice(0, -1);
  return [
    ...OPEN_IN_METADATA.flatMap((field) => [
      ['metadata', field],
      [...template, 'metadata', field],
    ]),
    ...(object.apiVersion === 'v1' ? (OPEN_IN_KIND[object.kind] ?? []) : []).map((field) => [field]),
  ].map((path) => path.map((field) => `f:${field}`));
}

/** @returns undefined if nothing is left */
function withoutLeaf(set: FieldSet, path: readonly string[], at = 0): FieldSet | undefined {
  const element = path[at];
  if (element === undefined) return isLeaf(set) ? undefined : set;
  const below = set[element];
  const left = below && withoutLeaf(below, path, at + 1);
  if (left === below) return set;
  const changed = left === undefined ? omit(set, element) : { ...set, [element]: left };
  return isLeaf(changed) ? undefined : changed;
}

/** The names of the own containers and their variables. Their order has a meaning, but no owner. */
function orderIn(object: KubeObject, own: FieldSet): unknown[] {
  const namesAt = (value: unknown, set: FieldSet, path: readonly string[]): unknown[] => {
    const items = path.reduce<FieldSet | undefined>((above, field) => above?.[`f:${field}`], set);
    return (items === undefined ? [] : listAt(value, path)).flatMap((item) => {
      const name = textAt(item, '/name');
      const fields = items?.[`k:${JSON.stringify({ name })}`];
      return fields === undefined ? [] : [name, ...namesAt(item, fields, ['env'])];
    });
  };
  return ['initContainers', 'containers'].flatMap((list) =>
    namesAt(object, own, [...podSpecPath(object), list]),
  );
}

/** When an apply of a manager last changed the object, in epoch milliseconds; 0 if none has. */
export function appliedAt(object: KubeObject, manager: string): number {
  return Date.parse(appliedBy(object, manager)?.time ?? '') || 0;
}

export function appliedBy(object: KubeObject, manager: string): ManagedFields | undefined {
  return managedFieldsOf(object).find((entry) => isOwn(entry, manager));
}

export function isOwn(entry: ManagedFields, manager: string): boolean {
  return entry.manager === manager && entry.operation === 'Apply' && !entry.subresource;
}

export function fieldsOf(entries: readonly ManagedFields[]): FieldSet {
  return entries.map(({ fieldsV1 = {} }) => fieldsV1).reduce(union, {});
}

/**
 * Returns the other field manager that changed the object last, ignoring changes to the status.
 * @returns `''` if no other manager owns a field
 */
export function lastOtherManager(object: KubeObject, manager: string): string {
  return lastOther(object, manager)?.manager ?? '';
}

/** Returns up to `most` fields of that manager as readable paths, such as `spec.replicas`. */
export function lastOtherFields(object: KubeObject, manager: string, most: number): string[] {
  const { fieldsV1 = {} } = lastOther(object, manager) ?? {};
  return fieldPaths(fieldsV1, most);
}

function lastOther(object: KubeObject, manager: string): ManagedFields | undefined {
  return managedFieldsOf(object)
    .filter((entry) => entry.manager !== manager && entry.subresource !== 'status')
    .reduce<ManagedFields | undefined>(
      (last, entry) => ((entry.time ?? '') >= (last?.time ?? '') ? entry : last),
      undefined,
    );
}
