import { textAt, valueAt } from '../objects/pointer.ts';

// A path of an emergency edit counts the items of lists, and a new version can move them. So their names are recorded once.

/** For each path that leads through named items, the name at each step; null for other steps. */
type Anchors = Readonly<Record<string, unknown>>;

/**
 * @param recorded what an earlier call has returned; anybody can have edited it
 * @returns the paths that lead to the same items in this manifest, without those whose item it lacks
 */
export function anchored(
  manifest: unknown,
  paths: readonly string[],
  recorded: Anchors = {},
): { paths: string[]; anchors: Anchors } {
  const named = paths.map((path): [string, unknown[]] => {
    const names = recorded[path];
    return [path, Array.isArray(names) ? names : namesOn(manifest, path)];
  });
  return {
    paths: named.flatMap(([path, names]) => pathTo(manifest, path, names) ?? []),
    anchors: Object.fromEntries(named.filter(([, names]) => names.some((name) => name !== null))),
  };
}

function namesOn(manifest: unknown, path: string): (string | null)[] {
  const steps = path.split('/');
  return steps.map((step, index) => {
    const list = valueAt(manifest, steps.slice(0, index).join('/'));
    if (!Array.isArray(list)) return null;
    const name = textAt(list[Number(step)], '/name') ?? null;
    return list.filter((item) => textAt(item, '/name') === name).length === 1 ? name : null;
  });
}

function pathTo(manifest: unknown, path: string, names: readonly unknown[]): string | undefined {
  const steps = path.split('/');
  for (const [index, name] of names.slice(0, steps.length).entries()) {
    if (name === null) continue;
    const list = valueAt(manifest, steps.slice(0, index).join('/'));
    const place = Array.isArray(list) ? list.findIndex((item) => textAt(item, '/name') === name) : -1;
    if (place < 0) return undefined;
    steps[index] = String(place);
  }
  return steps.join('/');
}
