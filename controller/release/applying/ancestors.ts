import { SET_LABEL } from '../../../api/annotations.ts';
import { RESOURCES } from '../../../api/group.ts';
import { type KubeObject, storeKey } from '../../../api/object.ts';
import { labelledOwner, labelsOf } from '../../../api/ownership.ts';
import { findLive } from '../../../kube/find.ts';
import type { ReleaseRun } from '../../run/run.ts';

/** The keys of the Releases that apply this one, also through sets. They are only healthy when it is, so it must not wait for that. */
export async function ancestorsOf({ services, release, signal }: ReleaseRun): Promise<Set<string>> {
  const creatorOf = async ({ metadata }: KubeObject): Promise<KubeObject | undefined> => {
    const name = metadata.labels?.[SET_LABEL];
    const { namespace = '' } = metadata;
    const made =
      name === undefined
        ? { metadata }
        : await findLive(services.home.client, RESOURCES.ReleaseSet, { namespace, name }, { signal });
    const owner = made === undefined ? '' : labelledOwner(made);
    if (owner === '') return undefined;
    // A label has a long name in a shortened form.
    const { releases } = services.nextOwners;
    return releases.get(owner) ?? releases.list().find((one) => labelsOf(storeKey(one)) === owner);
  };
  const keys = new Set<string>();
  let parent = await creatorOf(release);
  for (; parent !== undefined && !keys.has(storeKey(parent)); parent = await creatorOf(parent))
    keys.add(storeKey(parent));
  return keys;
}
