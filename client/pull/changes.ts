import { describe, keyOf, keyString, type KubeObject } from '../../api/object.ts';
import { type Effect, effectOf } from './effects.ts';
import { isMap, sameJson } from '../../engine/objects/value.ts';
import { type FieldChange, fieldChanges } from '../compare/compare.ts';
import type { Pair } from '../compare/mask.ts';
import { Secrecy } from '../compare/secrecy.ts';
import type { Rendered } from './render.ts';

/** How an object differs. Values of Secrets are hidden. */
export interface ObjectChange {
  effect: Effect;
  /** Such as `Deployment web in shop`. */
  object: string;
  kind: string;
  fields: FieldChange[];
  pair: Pair;
}

const RANDOM = '(random)';

export function changesBetween(base: Rendered | undefined, head: Rendered | undefined): ObjectChange[] {
  const [before, after] = [steadyObjects(base), steadyObjects(head)];
  const secrecy = new Secrecy({ secrets: [], blind: undefined });
  return [...new Set([...before.keys(), ...after.keys()])].flatMap((id) => {
    const [was, would] = [before.get(id), after.get(id)];
    const object = would ?? was;
    if (object === undefined || sameJson(was, would)) return [];
    const pair = secrecy.mask(id, { before: was, after: would }, object);
    const paths = fieldChanges(was, would).map(({ path }) => path);
    const fields = fieldChanges(pair.before, pair.after);
    return {
      effect: effectOf(was, would, paths),
      object: describe(keyOf(object)),
      kind: object.kind,
      fields,
      pair,
    };
  });
}

/** Without what differs between two renders of the same files. */
function steadyObjects({ objects, again }: Partial<Rendered> = {}): Map<string, KubeObject> {
  const byId = (all: readonly KubeObject[] = []): Map<string, KubeObject> =>
    new Map(all.map((object) => [keyString(keyOf(object)), object]));
  if (again === undefined) return byId(objects);
  const second = byId(again);
  const both = byId(objects)
    .entries()
    .filter(([id]) => second.has(id));
  return new Map(both.map(([id, object]) => [id, steady(object, second.get(id)) as KubeObject]));
}

function steady(one: unknown, other: unknown): unknown {
  if (isMap(one) && isMap(other))
    return Object.fromEntries(Object.entries(one).map(([key, value]) => [key, steady(value, other[key])]));
  if (Array.isArray(one) && Array.isArray(other))
    return one.map((value, index) => steady(value, other[index]));
  if (typeof one !== 'string' || typeof other !== 'string') return sameJson(one, other) ? one : RANDOM;
  // The other lines of a file still count.
  const lines = other.split('\n');
  return one
    .split('\n')
    .map((line, index) => (line === lines[index] ? line : RANDOM))
    .join('\n');
}
