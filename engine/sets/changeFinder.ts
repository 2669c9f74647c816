import type { Release } from '../../api/release.ts';
import { nameOf } from './content.ts';
import { type Change, namesIn, type Phase } from './state.ts';

/** If an application has several changes, the most restrictive one decides. */
const ORDER: Record<Phase['is'], number> = { Reverting: 0, Failed: 1, Stopped: 1, Queued: 2, RollingOut: 2 };

/**
 * Returns the changes of an application, the held ones first. They are found by its Releases too, because the name of an application can
 * change while its Releases stay, as with a new `spec.application`.
 */
export function changeFinder(
  changes: readonly Change[],
): (name: string, releases: readonly Release[]) => Change[] {
  const byName = Map.groupBy(changes, ({ name }) => name);
  const byRelease = new Map(
    changes.flatMap((change) => namesIn(change).map((name) => [name, change] as const)),
  );
  return (name, releases) => {
    const found = new Set([
      ...(byName.get(name) ?? []),
      ...releases.flatMap((release) => byRelease.get(nameOf(release)) ?? []),
    ]);
    return [...found].sort((a, b) => ORDER[a.phase.is] - ORDER[b.phase.is]);
  };
}
