import { groupOf, type KubeObject } from '../../api/object.ts';
import { isMap } from './value.ts';

export type Scope = 'Namespaced' | 'Cluster';

/** Returns undefined if the cluster does not know the kind. */
export type ScopeLookup = (group: string, kind: string) => Scope | undefined;

/** A type that is defined by a CustomResourceDefinition. */
export interface CustomType {
  group: string;
  kind: string;
  scope: Scope;
  /** The CustomResourceDefinition that defines the type. */
  definition: KubeObject;
}

export function isDefinition(object: KubeObject): boolean {
  return object.kind === 'CustomResourceDefinition' && groupOf(object.apiVersion) === 'apiextensions.k8s.io';
}

/** Returns the types that the CustomResourceDefinitions in a render define; malformed definitions are skipped. */
export function typesOf(objects: Iterable<KubeObject>): CustomType[] {
  const types: CustomType[] = [];
  for (const object of objects) {
    const type = isDefinition(object) ? typeOf(object) : undefined;
    if (type !== undefined) types.push(type);
  }
  return types;
}

function typeOf(definition: KubeObject): CustomType | undefined {
  const { spec } = definition;
  if (!isMap(spec) || !isMap(spec['names'])) return undefined;
  const { group, scope } = spec;
  const { kind, plural } = spec['names'];
  if (typeof group !== 'string' || typeof kind !== 'string' || typeof plural !== 'string') return undefined;
  if (scope !== 'Namespaced' && scope !== 'Cluster') return undefined;
  return { group, kind, scope, definition };
}

/** Extends a lookup with the types that the render itself defines. */
export function withTypesOf(objects: Iterable<KubeObject>, known: ScopeLookup): ScopeLookup {
  const own = new Map(typesOf(objects).map(({ group, kind, scope }) => [`${group}/${kind}`, scope]));
  // The render has priority over the cluster. Scopes are immutable, so if they differ, applying the CRD fails anyway.
  return (group, kind) => own.get(`${group}/${kind}`) ?? known(group, kind);
}
