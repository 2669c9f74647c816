// Finds the other Release that owns a live object. The labels of the object only say which inventories to read, and the inventory decides.
//
// Example: a Service has the labels of the Release `old`. If the inventory of `old` lists the Service, `old` owns it. If `old` is gone, or
// has given the Service up, it has no owner, and another Release may adopt it.
import { RESOURCES } from '../../api/group.ts';
import { keyString, type KubeObject, type ObjectKey, storeKey } from '../../api/object.ts';
import { labelledRelease, labelValue, mayBeShortened, type Owner } from '../../api/ownership.ts';
import type { Release } from '../../api/release.ts';
import { isOffered } from '../../engine/prune/pendingPrune.ts';
import type { KubeClient } from '../../kube/client.ts';
import { isForbidden, isNotFound, unless } from '../../kube/transport/errors.ts';
import type { TargetCluster } from '../cluster/cluster.ts';
import { inventoriesOf } from './lineage.ts';

export interface OwnerSearch {
  /** The cluster that Releases and their inventories are on. */
  home: KubeClient;
  target: TargetCluster;
  release: Release;
}

/** The owners of the objects that have the same labels, by the keys of the objects. */
type Owners = ReadonlyMap<string, Owner>;

/** The key for an owner of all objects with those labels. */
const EVERY_OBJECT = '';

/** A search lasts for one check of all objects, of which thousands may have the same labels. */
const ownersByLabels = new WeakMap<OwnerSearch, Map<string, Promise<Owners>>>();

/** @returns undefined if no other Release owns the object */
export async function otherOwner(
  search: OwnerSearch,
  { key, live }: { key: ObjectKey; live: Pick<KubeObject, 'metadata'> },
): Promise<Owner | undefined> {
  const labelled = labelledRelease(live);
  if (labelled === undefined) return undefined;
  // If the inventory may not be read, the labels decide alone.
  if (!mayLookUp(search, labelled)) return labelled;
  const cache = ownersByLabels.getOrInsertComputed(search, () => new Map());
  const owners = await cache.getOrInsertComputed(storeKey(labelled), () => readOtherOwners(search, labelled));
  return owners.get(keyString(key)) ?? owners.get(EVERY_OBJECT);
}

/** The cluster of a tenant could send any labels. It must not learn in that way what the Releases of other namespaces own. */
export function mayLookUp({ target, release }: OwnerSearch, owner: Owner): boolean {
  return (
    target.isHome ||
    owner.namespace === release.metadata.namespace ||
    target.isNeighbor?.(release, owner) === true
  );
}

/** Two long names can have the same label value, so the labels may lead to the inventories of several Releases. */
async function readOtherOwners({ home, release }: OwnerSearch, { namespace, name }: Owner): Promise<Owners> {
  const shards = await inventoriesOf(home, { namespace, name });
  const isOwnNamespace = namespace === release.metadata.namespace;
  const isOwnLabel = isOwnNamespace && name === labelValue(release.metadata.name);
  if (shards.length === 0 && !isOwnLabel) {
    const labelled = await findLabelled(home, { namespace, name }).catch(unless(isNotFound, isForbidden));
    if (labelled !== undefined && hasLostInventory(labelled))
      return new Map([[EVERY_OBJECT, { namespace, name: labelled.metadata.name }]]);
  }

  const owners = new Map<string, Owner>();
  for (const { metadata, spec } of shards) {
    const other = metadata.ownerReferences?.find(
      (owner) => !isOwnNamespace || owner.name !== release.metadata.name,
    );
    if (other === undefined) continue;
    for (const entry of spec.entries)
      if (!isOffered(entry)) owners.set(keyString(entry), { namespace, name: other.name });
  }
  return owners;
}

/** A Release restores a deleted inventory at once, unless it is suspended. Then it still owns all objects with its labels. */
function hasLostInventory({ metadata, spec, status }: Release): boolean {
  return (
    spec.suspend === true && metadata.deletionTimestamp === undefined && (status?.inventory?.entries ?? 0) > 0
  );
}

/** The Release that labels name. A shortened name cannot be read back, so it is searched among the Releases of the namespace. */
async function findLabelled(home: KubeClient, { namespace, name }: Owner): Promise<Release | undefined> {
  if (!mayBeShortened(name)) return await home.get<Release>(RESOURCES.Release, { namespace, name });
  const { items } = await home.listAll(RESOURCES.Release, { namespace, metadataOnly: true });
  const found = items.find(({ metadata }) => labelValue(metadata.name) === name);
  return found && (await home.get<Release>(RESOURCES.Release, { namespace, name: found.metadata.name }));
}
