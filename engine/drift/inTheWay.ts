import { valueAt } from '../objects/pointer.ts';
import { isMap, sameJson, omit } from '../objects/value.ts';

/** A field that the API server rejects, such as `spec.ports[1].name`. */
export interface Cause {
  field?: string | undefined;
  reason?: string | undefined;
}

/**
 * A live object without what makes its merge with a valid manifest invalid: a field that excludes one of the manifest, or an item of a
 * list with the same name as one of the manifest. The manifest replaces what is removed, so that the result is valid.
 * @returns undefined if nothing of the kind is found
 */
export function withoutBlockers(live: object, manifest: object, causes: readonly Cause[]): unknown {
  const cleared = causes.reduce<unknown>((object, { field = '', reason }) => {
    const path = field.split(/[.[\]]/).filter((step) => step !== '');
    if (path.length < 2 || path[0] === 'metadata' || path[0] === 'status') return object;
    return clear(object, manifest, path, { isDuplicate: reason === 'FieldValueDuplicate', depth: 0 });
  }, live);
  return sameJson(cleared, live) ? undefined : cleared;
}

/** For each rejected field, the path of the smallest list or map in which another field may contradict it. */
export function enclosingPathsOf(manifest: object, causes: readonly Cause[]): string[][] {
  return causes
    .map(({ field = '' }) => {
      const path = field.replace(/\[.*/s, '').split('.');
      const isWhole = field.includes('[') || isMap(valueAt(manifest, `/${path.join('/')}`));
      return isWhole ? path : path.slice(0, -1);
    })
    .filter(([first = 'metadata']) => first !== 'metadata' && first !== 'status');
}

interface Descent {
  isDuplicate: boolean;
  depth: number;
}

function clear(
  live: unknown,
  wanted: unknown,
  [step = '', ...rest]: readonly string[],
  how: Descent,
): unknown {
  const below = { ...how, depth: how.depth + 1 };
  if (Array.isArray(live) && Array.isArray(wanted)) {
    if (how.isDuplicate && rest.length <= 1) return withoutDuplicates(live, wanted, rest[0] ?? 'name');
    // The index is that in the merged list, so each item that both have is looked at.
    return live.map((item: unknown) => {
      const same: unknown = wanted.find((other) => isSame(item, other, 'name'));
      return same === undefined || rest.length === 0 ? item : clear(item, same, rest, below);
    });
  }
  if (!isMap(live) || !isMap(wanted)) return live;
  if (rest.length > 0 && step in wanted)
    return step in live ? { ...live, [step]: clear(live[step], wanted[step], rest, below) } : live;
  if (step in live && !(step in wanted)) return { ...omit(live, step), ...scalarsOrNew(wanted, live) };
  // The manifest brings the rejected field, so its rival is beside it. Too much else is beside those of a spec or a container.
  const isChoice = how.depth > 1 && !('containers' in live) && !('image' in live);
  return isChoice && step in wanted && !(step in live) ? wanted : live;
}

function withoutDuplicates(live: readonly unknown[], wanted: readonly unknown[], key: string): unknown[] {
  const others = live.filter((item) => !wanted.some((other) => isSame(item, other, key)));
  const own = wanted.map((item) => {
    const old = live.find((other) => isSame(item, other, key));
    // Such as the nodePort that Kubernetes has given to a port.
    return isMap(old) && isMap(item) && 'nodePort' in old ? { nodePort: old['nodePort'], ...item } : item;
  });
  const isTaken = (item: unknown): boolean =>
    wanted.some((other) => ['port', 'containerPort', 'mountPath'].some((name) => isSame(item, other, name)));
  return [...own, ...others.filter((item) => !isTaken(item))];
}

function isSame(a: unknown, b: unknown, key: string): boolean {
  return isMap(a) && isMap(b) && a[key] !== undefined && a[key] === b[key];
}

/** What can be set without dropping fields of others below it. */
function scalarsOrNew(wanted: Record<string, unknown>, live: object): object {
  const kept = Object.entries(wanted).filter(([name, value]) => typeof value !== 'object' || !(name in live));
  return Object.fromEntries(kept);
}
