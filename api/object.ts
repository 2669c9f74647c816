import type { V1ObjectMeta, Wire } from './wire.ts';

export interface ObjectMeta extends Wire<V1ObjectMeta> {
  name: string;
}

/** Any Kubernetes object as plain JSON. */
export interface KubeObject {
  apiVersion: string;
  kind: string;
  metadata: ObjectMeta;
  [field: string]: unknown;
}

/** Identifies an object for its whole life. It has no API version, because an object can be read in several. */
export interface ObjectKey {
  /** `''` for the core group. */
  group: string;
  kind: string;
  /** `''` for cluster-scoped objects. */
  namespace: string;
  name: string;
}

/** `apps/v1` → `apps`, `v1` → ``. */
export function groupOf(apiVersion: string): string {
  const slash = apiVersion.indexOf('/');
  return slash < 0 ? '' : apiVersion.slice(0, slash);
}

/** `apps/v1` → `v1`. */
export function versionOf(apiVersion: string): string {
  return apiVersion.slice(apiVersion.indexOf('/') + 1);
}

/** `apps` + `v1` → `apps/v1`, `` + `v1` → `v1`. */
export function apiVersionOf(group: string, version: string): string {
  return group === '' ? version : `${group}/${version}`;
}

export function keyOf(object: KubeObject): ObjectKey {
  const { name, namespace = '' } = object.metadata;
  return { group: groupOf(object.apiVersion), kind: object.kind, namespace, name };
}

export function isNamespace({ group, kind }: Pick<ObjectKey, 'group' | 'kind'>): boolean {
  return group === '' && kind === 'Namespace';
}

/** A key is often looked up in several maps in a row, and each new string would be hashed again. */
let last = { group: '', kind: '', namespace: '', name: '', text: '|||' };

/** Serializes a key for use in maps and sets; `|` is not allowed in any part of it. */
export function keyString({ group, kind, namespace, name }: ObjectKey): string {
  if (name !== last.name || kind !== last.kind || namespace !== last.namespace || group !== last.group)
    last = { group, kind, namespace, name, text: `${group}|${kind}|${namespace}|${name}` };
  return last.text;
}

/** Formats a key for messages: `apps/Deployment web in shop`, `Namespace shop`. */
export function describe({ group, kind, namespace, name }: ObjectKey): string {
  const type = group === '' ? kind : `${group}/${kind}`;
  return namespace === '' ? `${type} ${name}` : `${type} ${name} in ${namespace}`;
}

type Named = Pick<ObjectMeta, 'name' | 'namespace'>;

/** The key in caches and work queues: `shop/web`, or `web` for a cluster-scoped object, like MetaNamespaceKeyFunc of client-go. */
export function storeKey(object: Named | { metadata: Named }): string {
  const { namespace = '', name } = 'metadata' in object ? object.metadata : object;
  return namespace === '' ? name : `${namespace}/${name}`;
}

/** Only these fields of the metadata, besides the name, for a cache that has to stay small. */
export function metadataWith(metadata: ObjectMeta, fields: readonly (keyof ObjectMeta)[]): ObjectMeta {
  const kept: Partial<Record<keyof ObjectMeta, unknown>> = { name: metadata.name };
  for (const field of fields) if (metadata[field] !== undefined) kept[field] = metadata[field];
  return kept as ObjectMeta;
}

export function withoutManagedFields<T extends KubeObject>(object: T): T {
  const { managedFields: _, ...metadata } = object.metadata;
  return { ...object, metadata };
}

/** The objects by the `keyString` of their keys. */
export function byKey<T extends KubeObject>(objects: readonly T[] = []): Map<string, T> {
  return new Map(objects.map((object) => [keyString(keyOf(object)), object]));
}

/** Such as `apps/Deployment` or `/Pod`, as a key in tables of kinds. */
export function groupKindOf({ apiVersion, kind }: Pick<KubeObject, 'apiVersion' | 'kind'>): string {
  return `${groupOf(apiVersion)}/${kind}`;
}
