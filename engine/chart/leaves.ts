import { isMap } from '../objects/value.ts';

/** A value of an object, and what other versions of the object have in its place. */
export interface Leaf {
  path: string;
  own: unknown;
  /** In a second render of the same input. If it differs, the value is random. */
  twin: unknown;
  /** In the object that it is compared with. None if that lacks the value, and several if its place in a list is not clear. */
  others: unknown[];
}

/** A copy of `own` with each value changed. */
export function mapLeaves(at: Leaf, change: (leaf: Leaf) => unknown): unknown {
  const { path, own, twin, others } = at;
  if (Array.isArray(own))
    return own.map((item: unknown, index) => {
      const found = others.flatMap((list) =>
        Array.isArray(list) ? itemsLike(item, list, own.length, index) : [],
      );
      const other: unknown = Array.isArray(twin) ? twin[index] : undefined;
      return mapLeaves({ path: `${path}[${index}]`, own: item, twin: other ?? item, others: found }, change);
    });
  if (!isMap(own)) return change(at);
  const fields = Object.entries(own).map(([name, field]) => {
    const found = others.flatMap((map) => (isMap(map) && Object.hasOwn(map, name) ? [map[name]] : []));
    const other = (isMap(twin) ? twin[name] : undefined) ?? field;
    return [name, mapLeaves({ path: `${path}.${name}`, own: field, twin: other, others: found }, change)];
  });
  return Object.fromEntries(fields);
}

/** A post-renderer or a new version may have moved the items of a list. */
function itemsLike(
  item: unknown,
  list: readonly unknown[],
  length: number,
  index: number,
): readonly unknown[] {
  if (isMap(item) && typeof item['name'] === 'string')
    return list.filter((one) => isMap(one) && one['name'] === item['name']);
  if (list.length === length) return [list[index]];
  // Only an item with a name before its value can be recognized, as in `--token=…`.
  const [start] = typeof item === 'string' ? (/^[^=:]+[=:]/.exec(item) ?? []) : [];
  return start === undefined ? [] : list.filter((one) => typeof one === 'string' && one.startsWith(start));
}
