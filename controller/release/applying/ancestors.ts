// Finds the Releases that apply this one, directly or through a set. They are only healthy when it is, so it must never wait for them.
//
// Example: the parent `apps` applies the set `shops`, which makes `shop-eu`. If `shop-eu` depends on `apps`, that dependency is ignored.
import { SET_LABEL } from '../../../api/annotations.ts';
import { RESOURCES } from '../../../api/group.ts';
import { type KubeObject, storeKey } from '../../../api/object.ts';
import { labelledOwner, labelsOf } from '../../../api/ownership.ts';
import { findLive } from '../../../kube/find.ts';
import type { ReleaseRun } from '../../run/run.ts';

/** @returns their keys */
export async function ancestorsOf(run: ReleaseRun): Promise<Set<string>> {
  const keys = new Set<string>();
  let parent = await parentOf(run, run.release);
  while (parent !== undefined && !keys.has(storeKey(parent))) {
    keys.add(storeKey(parent));
    parent = await parentOf(run, parent);
  }
  return keys;
}

/** The Release that applies a Release, or else the set of that Release. */
async function parentOf(
  { services, signal }: ReleaseRun,
  child: KubeObject,
): Promise<KubeObject | undefined> {
  const { namespace = '', labels } = child.metadata;
  const set = labels?.[SET_LABEL];
  const applied =
    set === undefined
      ? child
      : await findLive(services.home.client, RESOURCES.ReleaseSet, { namespace, name: set }, { signal });
  const owner = applied === undefined ? '' : labelledOwner(applied);
  if (owner === '') return undefined;
  // A label has a long name only in a shortened form, which the lookup by key misses.
  const { releases } = services.nextOwners;
  return releases.get(owner) ?? releases.list().find((one) => labelsOf(storeKey(one)) === owner);
}
