import { KEPT_KEYS } from '../../api/annotations.ts';
import { FIELD_MANAGER } from '../../api/group.ts';
import type { KubeObject } from '../../api/object.ts';
import { listAt } from '../objects/podSpec.ts';
import { escapedKey, keysOf, textAt } from '../objects/pointer.ts';
import { isMap, sameJson } from '../objects/value.ts';
import { isLeaf } from './fieldSet.ts';
import { childrenOf, isKeyOf, type Owners, ownersOf } from './yielded.ts';

// Parts of a selector or a list of routes cannot have an owner of their own. So Convoy sends those that others set as they are live.

/**
 * The manifest with the live values at these paths. Where the live object has none, the rendered one stays.
 * @param paths JSON pointers, in which items of lists are `*` or their names; `a|b` only matches in a list that has both
 */
export function withExternallyManaged(manifest: unknown, live: unknown, paths: readonly string[]): unknown {
  return paths.reduce((value, path) => copy(value, live, keysOf(path)), manifest);
}

/**
 * The manifest with the ignored keys that others have set in a map with one owner, such as a selector. An annotation names them, since
 * Convoy owns the whole map again once it changes another key. A dry run must not show that annotation as a change.
 */
export function withIgnoredKeys(
  manifest: KubeObject,
  live: KubeObject,
  ignored: readonly string[],
  isDryRun = false,
): unknown {
  const had = live.metadata.annotations?.[KEPT_KEYS];
  const owners = ownersOf(live, FIELD_MANAGER);
  const kept = ignored
    .flatMap((path) => placesOf(live, keysOf(path), { path: '', owners, isInMapOfOthers: false }))
    .filter(({ path, isInMapOfOthers }) => isInMapOfOthers || had?.split(' ').includes(path) === true)
    .map(({ path }) => path)
    .filter((path) => !sameJson(withExternallyManaged(manifest, live, [path]), manifest));
  const mark = isDryRun ? (had ?? '') : kept.join(' ');
  const metadata = {
    ...manifest.metadata,
    annotations: { ...manifest.metadata.annotations, [KEPT_KEYS]: mark },
  };
  return withExternallyManaged(mark === '' ? manifest : { ...manifest, metadata }, live, kept);
}

interface Place {
  /** As withExternallyManaged takes it. */
  path: string;
  owners: Owners;
  isInMapOfOthers: boolean;
}

/** The fields of a live object that the steps of an ignored path lead to. */
function placesOf(live: unknown, [step, ...rest]: readonly string[], at: Place): Place[] {
  if (step === undefined) return [at];
  const { own, others } = at.owners;
  const isList = Array.isArray(live);
  const isInMapOfOthers =
    !isList && (at.isInMapOfOthers || (others.length > 0 && [...own, ...others].every(isLeaf)));
  const parts: [string, unknown][] = isList || isMap(live) ? Object.entries(live) : [];
  return parts
    .filter(([name]) => step === '*' || step === name)
    .flatMap(([name, part]) => {
      const isIt = (element: string): boolean => (isList ? isKeyOf(part, element) : element === `f:${name}`);
      const owners = { own: childrenOf(own, isIt), others: childrenOf(others, isIt) };
      const path = `${at.path}/${escapedKey(isList ? nameOf(part) : name)}`;
      return placesOf(part, rest, { path, owners, isInMapOfOthers });
    });
}

function copy(value: unknown, live: unknown, [step, ...rest]: readonly string[]): unknown {
  if (step === undefined) return live ?? value;
  if (Array.isArray(value) && Array.isArray(live)) return copyItems(value, live, step, rest);
  const fields = value ?? {};
  if (!isMap(live) || !isMap(fields) || !Object.hasOwn(live, step)) return value;
  const field = copy(fields[step], live[step], rest);
  return field === undefined ? value : { ...fields, [step]: field };
}

function copyItems(
  items: readonly unknown[],
  live: readonly unknown[],
  step: string,
  rest: readonly string[],
): unknown[] {
  const names = step.split('|');
  const isNamed = (item: unknown): boolean => step === '*' || names.includes(nameOf(item));
  if (names.length > 1 && items.filter(isNamed).length < 2) return [...items];
  // A route that only the live object has must match before the others.
  if (rest.length === 0) return [...live.filter(isNamed), ...items.filter((item) => !isNamed(item))];
  const twins = Map.groupBy(live, nameOf);
  return items.map((item) => (isNamed(item) ? copy(item, twins.get(nameOf(item))?.shift(), rest) : item));
}

/** A destination of Istio is named by its subset or its Service, and a route without a name by its destinations. */
function nameOf(item: unknown): string {
  const name =
    textAt(item, '/name') ??
    textAt(item, '/destination/subset') ??
    textAt(item, '/destination/host')?.split('.')[0];
  return name ?? [...listAt(item, ['route']), ...listAt(item, ['backendRefs'])].map(nameOf).sort().join();
}
