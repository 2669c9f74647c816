import pMap from 'p-map';
import { RESOURCES } from '../../../api/group.ts';
import type { InventoryEntry } from '../../../api/inventory.ts';
import { describe, type ObjectKey, storeKey } from '../../../api/object.ts';
import type { ReleaseSet } from '../../../api/set.ts';
import { firstLines } from '../../../api/text.ts';
import { CONCURRENCY, partition } from '../../../apply/cluster.ts';
import { LiveObjects } from '../../../apply/liveObjects.ts';
import { isSet, undecidedOf } from '../../../engine/status/children.ts';
import { isRelease } from '../../../engine/plan/deletion.ts';
import { objectsOfPlan } from '../../../engine/plan/plan.ts';
import { unlessGone } from '../../../kube/transport/errors.ts';
import { isOlderVersion } from '../../../kube/watch/watchTimes.ts';
import { Halt } from '../../base/halt.ts';
import type { CurrentRender, ReleaseRun } from '../../run/run.ts';

/** The Releases and sets of a render that this controller sees, without the Release itself. */
export function childrenOf({ services, release }: ReleaseRun, { plan }: CurrentRender): ObjectKey[] {
  const { target, home, command } = services;
  if (!target.isHome || command !== undefined) return [];
  return objectsOfPlan(plan)
    .map(({ key }) => key)
    .filter((key) => isSet(key) || (isRelease(key) && storeKey(key) !== storeKey(release)))
    .filter(({ namespace }) => namespace === (home.onlyNamespace ?? namespace));
}

/** @returns why the objects are not pruned yet: a Release of the render may want them */
export async function waitForChildren(
  run: ReleaseRun,
  current: CurrentRender,
  entries: readonly InventoryEntry[],
): Promise<Halt | undefined> {
  const { services, release, signal } = run;
  const observed = services.observer.of(release);
  const wanted = childrenOf(run, current).filter((key) => current.inventory.get(key)?.purged !== true);
  if (wanted.length === 0) return undefined;
  const [setKeys, keys] = partition(wanted, isSet);
  const read = async (key: ObjectKey): Promise<ReleaseSet | []> =>
    (await services.home.client.get<ReleaseSet>(RESOURCES.ReleaseSet, key, { signal }).catch(unlessGone)) ??
    [];
  const sets = (await pMap(setKeys, read, { concurrency: CONCURRENCY })).flat();
  const { releases } = services.heirs;
  const [behind, known] = partition(keys, (key) => {
    const child = releases.get(storeKey(key));
    const { resourceVersion, deletionTimestamp } = child?.metadata ?? {};
    // One that an earlier prune is still deleting comes back.
    if (resourceVersion === undefined || deletionTimestamp !== undefined) return true;
    if (child !== undefined && services.neighbours.unread.has(child)) return true;
    return isOlderVersion(resourceVersion, observed.get(key)?.appliedVersion);
  });
  const children = known.flatMap((key) => releases.get(storeKey(key)) ?? []);
  const family = { parent: run.stored.release, children, sets, all: releases.list(), leaving: entries };
  const undecided = [...behind, ...undecidedOf(family)];
  const first = undecided.length === 0 ? undefined : await firstExisting(run, entries);
  if (first === undefined) return undefined;
  const names = firstLines(undecided, 5, (key) => describe({ ...key, group: '' })).join(', ');
  const message = `${describe(first)} has left the source, and nothing is pruned until it is known whether ${names} takes it over – check that one, or delete the old object yourself`;
  return new Halt(message, { reason: 'WaitingForStage', resume: 'retry' });
}

async function firstExisting(
  { services, signal }: ReleaseRun,
  entries: readonly InventoryEntry[],
): Promise<InventoryEntry | undefined> {
  const objects = new LiveObjects(services.target, signal);
  for (const entry of entries) if ((await objects.find(entry)) !== undefined) return entry;
  return undefined;
}
