import type { KubeObject } from '../../api/object.ts';
import { canonicalJson } from './canonical.ts';
import { containersOfAnyKind, podSpecOf } from './podSpec.ts';
import { textAt } from './pointer.ts';

/** Removes the entries that make no difference to a pod, but that an apply rejects as duplicates. Modifies the manifest. */
export function removeRepeats(manifest: KubeObject): void {
  const keep = (
    holder: Record<string, unknown>,
    field: string,
    chosen: (list: unknown[]) => unknown[],
  ): void => {
    const list = holder[field];
    if (Array.isArray(list)) holder[field] = chosen(list);
  };
  keep(podSpecOf(manifest), 'imagePullSecrets', distinct);
  for (const container of containersOfAnyKind(manifest)) {
    keep(container, 'ports', distinct);
    keep(container, 'env', withoutOverridden);
  }
}

function distinct(list: unknown[]): unknown[] {
  return [...new Map(list.map((entry) => [canonicalJson(entry), entry])).values()];
}

/** The last variable of a name counts. An earlier one still matters to a `$(NAME)` before that. */
function withoutOverridden(env: unknown[]): unknown[] {
  const overridden = new Set<string | undefined>();
  const kept = env.toReversed().filter((entry) => {
    const name = textAt(entry, '/name');
    if (overridden.has(name)) return false;
    overridden.add(name);
    for (const [, used] of (textAt(entry, '/value') ?? '').matchAll(/\$\(([^()]*)\)/g))
      overridden.delete(used);
    return true;
  });
  return kept.reverse();
}
