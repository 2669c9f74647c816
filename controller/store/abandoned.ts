import { RELEASE_LABEL } from '../../api/annotations.ts';
import { RESOURCES } from '../../api/group.ts';
import type { KubeObject } from '../../api/object.ts';
import { uidOfShard } from '../../apply/stored/inventory.ts';
import type { KubeClient } from '../../kube/client.ts';
import { removeOwn } from '../base/own.ts';
import { clearRenders } from './secrets.ts';

/** The Release that an inventory belongs to. It may not exist any more. */
export interface InventoryOwner {
  namespace: string;
  name: string;
  uid: string;
}

/**
 * Finds Releases that were deleted without cleanup, because a user removed their finalizer. The finalizer of their inventory would
 * block the deletion of the inventory, and of its namespace, forever.
 * @param exists true if a Release with this UID is known; a very new one may not be
 */
export async function findAbandoned(
  client: KubeClient,
  exists: (uid: string) => boolean,
): Promise<InventoryOwner[]> {
  const { items } = await client.listAll(RESOURCES.ReleaseInventory, { metadataOnly: true });
  const owners = items
    .filter((shard) => !isRestored(shard))
    .flatMap((shard) => ownerOf(shard) ?? [])
    .filter(({ uid }) => !exists(uid));
  return [...new Map(owners.map((owner) => [owner.uid, owner])).values()];
}

/**
 * Deletes the inventory and the renders of a deleted Release. Does nothing if the Release still exists.
 * @returns the number of inventory shards
 */
export async function removeAbandoned(
  client: KubeClient,
  { namespace, name, uid }: InventoryOwner,
): Promise<number> {
  const options = { namespace, metadataOnly: true };
  const { items } = await client.listAll(RESOURCES.ReleaseInventory, options);
  const shards = items.filter((shard) => ownerOf(shard)?.uid === uid && !isRestored(shard));
  if (shards.length === 0) return 0;
  const releases = await client.listAll(RESOURCES.Release, options);
  if (releases.items.some(({ metadata }) => metadata.uid === uid)) return 0;
  // Before the inventory, which is how they are found.
  await clearRenders(client, { metadata: { name, namespace, uid } });
  for (const { metadata } of shards)
    await removeOwn(client, RESOURCES.ReleaseInventory, { namespace, name: metadata.name });
  return shards.length;
}

/** What a backup has restored has no owner, and waits for its Release. It can come before the cleanup after a deleted one. */
function isRestored({ metadata }: KubeObject): boolean {
  return metadata.ownerReferences === undefined && metadata.deletionTimestamp === undefined;
}

/** The Release of an inventory, even if a deletion with `--cascade=orphan` has removed the owner reference. */
export function ownerOf({ metadata }: KubeObject): InventoryOwner | undefined {
  const namespace = metadata.namespace ?? '';
  const owner = metadata.ownerReferences?.find(({ kind }) => kind === 'Release');
  if (owner !== undefined) return { namespace, name: owner.name, uid: owner.uid };
  const name = metadata.labels?.[RELEASE_LABEL];
  const uid = uidOfShard(metadata.name);
  return name === undefined || uid === undefined ? undefined : { namespace, name, uid };
}
