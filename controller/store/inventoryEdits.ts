import { FIELD_MANAGER, RESOURCES } from '../../api/group.ts';
import { type KubeObject, metadataWith } from '../../api/object.ts';
import { type ManagedFields, managedFieldsOf } from '../../engine/drift/mark.ts';
import type { KubeClient, WatchScope } from '../../kube/client.ts';
import { reflectorOf, type ReflectorFault, type Reflector } from '../../kube/watch/reflector.ts';
import { type InventoryOwner, ownerOf } from './abandoned.ts';
import { labelsOf } from '../../api/ownership.ts';

/** The parts of a shard that are kept in memory. */
interface SeenShard extends KubeObject {
  owner: InventoryOwner | undefined;
  isEdited: boolean;
  isOwnerless: boolean;
}

/** `namespace/name` of the Release of a watched shard, as label values. */
export function releaseOfShard(shard: KubeObject): string | undefined {
  const { owner } = shard as SeenShard;
  return owner && labelsOf(`${owner.namespace}/${owner.name}`);
}

export function isRestoredShard(shard: KubeObject): boolean {
  return (shard as SeenShard).isOwnerless && shard.metadata.deletionTimestamp === undefined;
}

/**
 * Watches for inventories that users edit or delete. The Release is then reconciled at once, which lists all objects of its render again
 * (`listObjects` in controller/release/rendering/listing.ts, called before each apply). A Release that is suspended, or whose source fails, does not come that far: its
 * inventory is restored when it is applied again, or before it is deleted.
 * @param onEdit may also be called for Convoy's own deletions
 */
export function watchInventoryEdits(
  client: KubeClient,
  onEdit: (owner: InventoryOwner, state: { isEnding: boolean }) => void,
  { scope, onFault }: { scope: WatchScope; onFault: (fault: ReflectorFault) => void },
): Reflector<KubeObject> {
  const transform: (shard: KubeObject) => KubeObject = seen;
  const watch = reflectorOf(client, RESOURCES.ReleaseInventory, { scope, onFault, transform });
  const report = (shard: KubeObject): void => {
    const { owner } = shard as SeenShard;
    if (owner !== undefined) onEdit(owner, { isEnding: shard.metadata.deletionTimestamp !== undefined });
  };
  const reportIfEdited = (shard: KubeObject): void => {
    const { isEdited, isOwnerless, metadata } = shard as SeenShard;
    if (isEdited || isOwnerless || metadata.deletionTimestamp !== undefined) report(shard);
  };
  watch.addHandler({ onAdd: reportIfEdited, onUpdate: reportIfEdited, onDelete: report });
  return watch;
}

function seen(shard: KubeObject): SeenShard {
  const { apiVersion, kind, metadata } = shard;

  return {
    apiVersion,
    kind,
    metadata: metadataWith(metadata, ['namespace', 'uid', 'resourceVersion', 'deletionTimestamp']),
    isOwnerless: (metadata.ownerReferences ?? []).length === 0,
    owner: ownerOf(shard),
    isEdited: !managedFieldsOf(shard).some(wroteEntries),
  };
}

/** True if Convoy owns the list of entries. It is one field, so any other writer takes over its ownership. */
function wroteEntries({ manager, fieldsV1 = {} }: ManagedFields): boolean {
  return manager === FIELD_MANAGER && 'f:entries' in (fieldsV1['f:spec'] ?? {});
}
