import { describe, groupOf, keyOf, type KubeObject } from '../../api/object.ts';
import type { Problems } from '../objects/errors.ts';
import { type ScopeLookup, withTypesOf } from '../objects/types.ts';
import type { SourceObject } from '../objects/kubeObject.ts';
import { builtInScope } from '../objects/builtIn.ts';

export interface NamespaceOptions {
  /** Namespace for namespaced objects that do not set one. */
  targetNamespace: string;
  scopeOf: ScopeLookup;
  /**
   * How to handle a kind that neither the cluster nor the render knows: `refuse` it (the default), `keep` the object
   * unchanged, or `assume` that it is namespaced, for callers that can wait until its type is installed.
   */
  unknownKinds?: 'refuse' | 'keep' | 'assume';
}

/**
 * Sets the namespace in which each object is applied. It is removed from cluster-scoped objects, and defaults to
 * targetNamespace for all others. Modifies the objects.
 * @returns the objects of unknown kinds, unless they are rejected
 */
export function placeInNamespaces(
  sources: readonly SourceObject[],
  options: NamespaceOptions,
  problems: Problems,
  warnings: string[] = [],
): KubeObject[] {
  const scopeOf = withTypesOf(
    sources.map(({ object }) => object),
    options.scopeOf,
  );
  const unknown: KubeObject[] = [];
  for (const { object, where } of sources) {
    const { metadata } = object;
    if (!metadata.namespace) delete metadata.namespace;
    const scope = scopeOf(groupOf(object.apiVersion), object.kind);
    if (scope === 'Namespaced') {
      metadata.namespace ??= options.targetNamespace;
    } else if (scope === 'Cluster') {
      if (metadata.namespace !== undefined) warnings.push(dropped(object, where));
      delete metadata.namespace;
    } else if (options.unknownKinds === 'keep' || options.unknownKinds === 'assume') {
      if (options.unknownKinds === 'assume') metadata.namespace ??= options.targetNamespace;
      unknown.push(object);
    } else {
      problems.add(unknownKind(object, where));
    }
  }
  return unknown;
}

function dropped(object: KubeObject, where: string): string {
  return `${where}: ${describe(keyOf(object))}: the kind is cluster-scoped, so metadata.namespace is ignored`;
}

function unknownKind(object: KubeObject, where: string): { where: string; what: string; remedy: string } {
  return {
    where: `${where}: ${describe(keyOf(object))}`,
    what: `the cluster does not know the kind ${object.kind} in ${object.apiVersion}`,
    remedy: 'correct apiVersion and kind, or add its CustomResourceDefinition to the source',
  };
}

/** Kinds whose scope was assumed, as `group/kind`. */
export type Guessed = Set<string>;

/** Returns a lookup that assumes unknown kinds to be namespaced, and adds each of them to `guessed`. */
export function guessingScopes(guessed: Guessed): ScopeLookup {
  return (group, kind) => {
    const known = builtInScope(group, kind);
    if (known !== undefined) return known;
    guessed.add(group === '' ? kind : `${group}/${kind}`);
    return 'Namespaced';
  };
}
