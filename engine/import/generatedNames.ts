// The hash in a name that kustomize has generated changes with the content, so a Release must not have it.
import { keyOf } from '../../api/object.ts';
import { mapTexts } from '../objects/value.ts';
import { withoutHash } from '../render/otherTools.ts';
import { inventoryOf } from './contained.ts';
import type { Foreign, Imported, Made } from './imported.ts';

/** The names of the generated ConfigMaps and Secrets that builds and inventories show. */
export function generatedAmong(input: readonly Foreign[]): Set<string> {
  const keys = input.flatMap(({ object }) => [keyOf(object), ...(inventoryOf(object) ?? [])]);
  return new Set(
    keys.flatMap(({ kind, name }) =>
      ['ConfigMap', 'Secret'].includes(kind) && withoutHash(name) !== undefined ? name : [],
    ),
  );
}

/** Removes the hashes, and lets the parent apply those names. Modifies both. @returns whether the Release needs such an object */
export function withStableNames(
  one: Made,
  parent: Imported | undefined,
  generated: ReadonlySet<string>,
): boolean {
  const { content = {} } = one.release.spec;
  const { namespace = '' } = one.release.metadata;
  const creator = parent?.release?.spec.content;
  const stable = new Set<string>();
  const stabilize = (hashed: string, field: string): string => {
    const name = withoutHash(hashed);
    if (name === undefined) return hashed;
    if (creator === undefined) {
      const why =
        'its name has the hash of a generator, which changes with its content: import it together with the Kustomization that makes it';
      one.findings.push({ field, fate: 'edit', why });
      return hashed;
    }
    stable.add(name);
    if (creator.stableNames?.includes(name) === true) return name;
    creator.stableNames = [...(creator.stableNames ?? []), name];
    const why = `it applies ${name} without the hash of its generator, because another Release reads it`;
    parent?.findings.push({ field: 'its content', fate: 'note', why });
    return name;
  };
  for (const reference of [...(content.helm?.valuesFrom ?? []), ...(content.variablesFrom ?? [])]) {
    const { kind, name: hashed } = reference;
    const name = stabilize(hashed, `${kind} ${hashed}`);
    if (name === hashed) continue;
    one.standIns = [...(one.standIns ?? []), { kind, name, copyOf: { namespace, name: hashed } }];
    reference.name = name;
  }
  if (content.helm?.values !== undefined)
    content.helm.values = mapTexts(content.helm.values, (text) => {
      const name = generated.has(text) ? stabilize(text, `${text} in spec.values`) : text;
      const why = `the generated name ${text} becomes ${name}. Pods that use it restart at the handover, and no longer when its content changes`;
      if (name !== text) one.findings.push({ field: 'spec.values', fate: 'differs', why });
      return name;
    });
  return stable.size > 0;
}
