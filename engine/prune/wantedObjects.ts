import { ADOPTION_POLICY } from '../../api/annotations.ts';
import { keyOf, keyString, type KubeObject, type ObjectKey } from '../../api/object.ts';
import { isRelease, isSet } from '../plan/deletion.ts';
import { isClaim, objectsNamedBy } from '../plan/successors.ts';

/** What the source of a Release has. */
export interface WantedObjects {
  renderRef: string;
  /** The keys of its objects. */
  keys: ReadonlySet<string>;
  /** The keys of the Secrets, ConfigMaps, ServiceAccounts and claims that its objects name. */
  names: ReadonlySet<string>;
  /** The claims that its objects mount. Jobs and CronJobs, such as backups, are left out. */
  mounts: readonly ObjectKey[];
  /** The manifests of its Releases and sets. */
  children: readonly KubeObject[];
}

export function wantedObjectsOf({
  renderRef,
  objects,
}: {
  renderRef: string;
  objects: readonly KubeObject[];
}): WantedObjects {
  // Such a manifest asks for a new object, and waits until the old one is gone.
  const wanted = objects.filter(({ metadata }) => metadata.annotations?.[ADOPTION_POLICY] !== 'Never');
  const named = objects.map(objectsNamedBy);
  return {
    renderRef,
    keys: new Set(wanted.map((object) => keyString(keyOf(object)))),
    names: new Set(named.flat().map(keyString)),
    mounts: objects.flatMap(({ apiVersion }, at) =>
      apiVersion.startsWith('batch/') ? [] : (named[at] ?? []).filter(isClaim),
    ),
    children: objects.filter((object) => isRelease(keyOf(object)) || isSet(keyOf(object))),
  };
}
