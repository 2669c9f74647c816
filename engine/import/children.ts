import { sameJson } from '../objects/value.ts';
import type { Foreign } from './imported.ts';

/**
 * Adds the objects that renders have made to the input. One from the cluster is better than a rendered one, and that is better than its
 * file, which an overlay may change.
 * @returns the same list if nothing is new
 */
export function withChildren(input: readonly Foreign[], children: readonly Foreign[]): readonly Foreign[] {
  const nameOf = ({ object: { kind, metadata } }: Foreign): string => `${kind}/${metadata.name}`;
  const known = Map.groupBy(input, nameOf);
  const [added, replaced] = [[] as Foreign[], new Set<Foreign>()];
  for (const [name, made] of Map.groupBy(children, nameOf)) {
    const before = known.get(name) ?? [];
    const all = [...before];
    for (const child of made) if (!all.some((one) => standsFor(one, child))) all.push(child);
    if (all.length === before.length) continue;
    added.push(...all.slice(before.length));
    for (const one of before) {
      const isFile = one.isRendered !== true && one.object.metadata.uid === undefined;
      if (
        isFile &&
        made.some((child) => isAtSamePlace(one, child)) &&
        !made.some((child) => standsFor(one, child))
      )
        replaced.add(one);
    }
  }
  return added.length === 0 ? input : [...input.filter((one) => !replaced.has(one)), ...added];
}

function standsFor(one: Foreign, child: Foreign): boolean {
  const { metadata, spec } = one.object;
  return isAtSamePlace(one, child) && (metadata.uid !== undefined || sameJson(spec, child.object['spec']));
}

function isAtSamePlace(one: Foreign, child: Foreign): boolean {
  return one.hasOwnNamespace !== true || one.object.metadata.namespace === child.object.metadata.namespace;
}
