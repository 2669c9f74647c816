import { type ObjectKey, storeKey } from '../../../api/object.ts';
import { isRelease, isSet } from '../../../engine/plan/deletion.ts';
import { objectsOfPlan } from '../../../engine/plan/plan.ts';
import type { CurrentRender, ReleaseRun } from '../../run/run.ts';
import { unpruned } from '../../deletion/pruning/prune.ts';

/** The Releases and sets of a render that this controller sees, without the Release itself. */
export function childrenOf({ services, release }: ReleaseRun, { plan }: CurrentRender): ObjectKey[] {
  const { target, home, command } = services;
  if (!target.isHome || command !== undefined) return [];
  return objectsOfPlan(plan)
    .map(({ key }) => key)
    .filter((key) => isSet(key) || (isRelease(key) && storeKey(key) !== storeKey(release)))
    .filter(({ namespace }) => namespace === (home.onlyNamespace ?? namespace));
}

/** UIDs of the Releases that the prune of a render has yet to delete. */
export function removedChildren(run: ReleaseRun, current: CurrentRender): string[] {
  return unpruned(run, current)
    .filter(isRelease)
    .flatMap(({ uid }) => uid ?? []);
}
