import { keyOf, keyString, byKey, type KubeObject } from '../../api/object.ts';
import { isMap, sameJson } from '../../engine/objects/value.ts';

export const RANDOM = '(random)';
/** After a character that neither base64 nor a time has. */
const WORDS = /(?<=[\s"',;@-])/;

/** The objects without what differs between two renders of the same files. */
export function steadyObjects(objects: readonly KubeObject[], again: readonly KubeObject[]): KubeObject[] {
  const idOf = (object: KubeObject): string => keyString(keyOf(object));
  const [first, second] = [byKey(objects), byKey(again)];
  // Those with a random name are paired in their order.
  const renamed = Map.groupBy(
    again.filter((one) => !first.has(idOf(one))),
    ({ kind }) => kind,
  );
  return objects.map(
    (object) =>
      steady(object, second.get(idOf(object)) ?? renamed.get(object.kind)?.shift() ?? object) as KubeObject,
  );
}

function steady(one: unknown, other: unknown): unknown {
  if (isMap(one) && isMap(other))
    return Object.fromEntries(Object.entries(one).map(([key, value]) => [key, steady(value, other[key])]));
  if (Array.isArray(one) && Array.isArray(other))
    return one.map((value, index) => steady(value, other[index]));
  if (typeof one !== 'string' || typeof other !== 'string') return sameJson(one, other) ? one : RANDOM;
  const lines = other.split('\n');
  return one
    .split('\n')
    .map((line, index) => steadyLine(line, lines[index] ?? ''))
    .join('\n');
}

/** The words before and after the random ones still count. */
function steadyLine(line: string, other: string): string {
  if (line === other) return line;
  const [words, others] = [line.split(WORDS), other.split(WORDS)];
  const start = words.findIndex((word, index) => word !== others[index]);
  const end = words.findLastIndex((word, index) => word !== others.at(index - words.length));
  return [...words.slice(0, Math.max(start, 0)), RANDOM, ...words.slice(Math.max(start, end) + 1)].join('');
}
