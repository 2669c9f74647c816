import { ADOPTION_POLICY } from '../../api/annotations.ts';
import { keyOf, keyString, type KubeObject } from '../../api/object.ts';
import { isRelease, isSet } from '../plan/deletion.ts';
import { objectsNamedBy } from '../plan/successors.ts';

/** What the source of a Release has. */
export interface WantedObjects {
  renderRef: string;
  /** The keys of its objects. */
  keys: ReadonlySet<string>;
  /** The keys of the Secrets, ConfigMaps, ServiceAccounts and claims that its objects name. */
  names: ReadonlySet<string>;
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
  return {
    renderRef,
    keys: new Set(wanted.map((object) => keyString(keyOf(object)))),
    names: new Set(objects.flatMap(objectsNamedBy).map(keyString)),
    children: objects.filter((object) => isRelease(keyOf(object)) || isSet(keyOf(object))),
  };
}
