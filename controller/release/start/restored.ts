// Lets a Release continue from the records that were stored under its name, although its UID is new or its status is gone
// (docs/operation/backup.md, "What Convoy remembers"). The records are its renders, and its inventory with the checkpoint of the status. An
// inventory is stored in *shards*, which are named after the UID of their Release.
//
// Example: Velero restores a Release and its inventory into a new cluster. The Release gets a new UID, and has no status. It moves the
// renders and the entries of the old inventory to its own UID, and rebuilds its status from the checkpoint. So its install hooks do not run.
import { FINALIZER, RELEASE_LABEL, ROLLBACK_PIN, SET_LABEL } from '../../../api/annotations.ts';
import { RESOURCES } from '../../../api/group.ts';
import type { ReleaseInventory } from '../../../api/inventory.ts';
import { storeKey } from '../../../api/object.ts';
import { labelledOwner, labelsOf, labelValue } from '../../../api/ownership.ts';
import type { Release, ReleaseStatus } from '../../../api/release.ts';
import { appliedVersion } from '../../../api/version.ts';
import { entryKey, uidOfShard } from '../../../apply/stored/inventory.ts';
import { entriesOf } from '../../../apply/stored/inventoryShards.ts';
import { defined, omit } from '../../../engine/objects/value.ts';
import {
  type Checkpoint,
  knowsNoVersion,
  readCheckpoint,
  withOutputs,
} from '../../../engine/status/checkpoint.ts';
import { outputsToKeep } from '../../../engine/status/chartStatus.ts';
import { removeOwn } from '../../base/own.ts';
import { report } from '../../run/report.ts';
import { StoredRelease } from '../../run/run.ts';
import type { Services } from '../../run/services.ts';
import { InventoryStore } from '../../store/inventory.ts';
import { moveRenders } from './restoredRenders.ts';
import { isRestoredByVelero } from '../../../engine/objects/installed.ts';
import { hasBegun } from '../../../engine/status/arrival.ts';
import { homeOfCheckpoint, migratedStatus, refuseNewer } from '../../../engine/migrate/migrate.ts';

export function isRestored({ inventories }: Pick<Services, 'inventories'>, release: Release): boolean {
  const shards = inventories.labelled(labelsOf(storeKey(release)));
  return (
    isRestoredByVelero(release) ||
    shards.some((shard) => shard.isRestored && shard.uid !== release.metadata.uid)
  );
}

/** Whether a parent or a set creates the Release again if it is deleted. */
export function isGenerated(release: Release): boolean {
  return labelledOwner(release) !== '' || release.metadata.labels?.[SET_LABEL] !== undefined;
}

/**
 * Whether the Release may also take shards that still name a deleted Release as their owner. A Release that a user has written again by hand
 * may not, because it would prune the objects of its namesake.
 */
export function mayInherit(release: Release): boolean {
  return release.status === undefined && (isCopy(release) || isGenerated(release));
}

/** Whether the Release was made from an export or a backup. Those have the finalizer, and a manifest does not. */
function isCopy({ metadata }: Release): boolean {
  return metadata.finalizers?.includes(FINALIZER) === true;
}

/**
 * Gives a Release the renders, the inventory, the pin and the status that were stored for its name. The old shards are removed last, so
 * that an interruption loses nothing.
 * @returns the Release as it is now
 */
export async function adoptRestored(services: Services, read: Release): Promise<Release> {
  await services.inventories.synced;
  const late = lateShard(services, read);
  const given = await withLateShard(services, read, late);
  if (late !== undefined) return given;

  const shards = await shardsFor(services, given);
  const ofEarlierUids = shards.filter(({ metadata }) => uidOfShard(metadata.name) !== given.metadata.uid);
  const checkpoint = checkpointToUse(given, shards, ofEarlierUids);
  await moveRecords(services, given, ofEarlierUids, checkpoint);

  let release: Release;
  if (checkpoint === undefined) {
    release = await withArrival(services, given, ofEarlierUids.some(isOwnerless));
  } else if (ofEarlierUids.length === 0) {
    // The Release is the same, and has only lost its status.
    release = await withStatus(services, given, checkpoint.status);
  } else {
    // A copy has its pin and its suspension in its own spec.
    const held = isCopy(given) ? given : await withHolds(services, given, checkpoint);
    release = await withStatus(services, held, asArrived(held, checkpoint));
  }

  for (const { metadata } of ofEarlierUids)
    await removeOwn(services.home.client, RESOURCES.ReleaseInventory, metadata);
  return release;
}

/** A checkpoint replaces the status only if the Release has changed nothing on its target yet. */
function checkpointToUse(
  { status }: Release,
  all: readonly ReleaseInventory[],
  ofEarlierUids: readonly ReleaseInventory[],
): Checkpoint | undefined {
  if (knowsNoVersion(status)) return latestCheckpoint(all);
  // The Release has a render that still waits, and the restore has brought the old shards meanwhile.
  return hasBegun(status) ? undefined : latestCheckpoint(ofEarlierUids);
}

/** Moves the renders and the entries of the inventory from earlier UIDs to the present one. */
async function moveRecords(
  services: Services,
  release: Release,
  shards: readonly ReleaseInventory[],
  checkpoint: Checkpoint | undefined,
): Promise<void> {
  for (const [uid = '', ofUid] of Map.groupBy(shards, ({ metadata }) => uidOfShard(metadata.name))) {
    await moveRenders(services, { ...release, status: checkpoint?.status ?? release.status ?? {} }, uid);
    const store = new InventoryStore(services.home.client, release, services.inventories);
    const inventory = await store.read();
    for (const entry of entriesOf(ofUid.map(({ spec }) => spec)))
      if (inventory.get(entryKey(entry)) === undefined) inventory.set(entry);
    await store.write(inventory, services.now().getTime(), checkpoint && JSON.stringify(checkpoint));
  }
}

/** The UID of restored records that have come after the Release has applied something. Using them would undo that, or prune by them. */
function lateShard({ inventories }: Services, release: Release): string | undefined {
  const { metadata, status } = release;
  const shards = inventories.labelled(labelsOf(storeKey(release)));
  // A Release without shards of its own, or one in the middle of its restore, can still use them.
  const isTakingOver =
    status?.arrival?.state === 'Checkpoint' || !shards.some(({ uid }) => uid === metadata.uid);
  if (isTakingOver || !hasBegun(status)) return undefined;
  const restored = shards.filter((shard) => shard.isRestored && shard.uid !== metadata.uid);
  return restored.map(({ uid }) => uid).sort()[0];
}

/** Records such shards in the status, and warns of them once. */
async function withLateShard(
  services: Services,
  release: Release,
  uid: string | undefined,
): Promise<Release> {
  const { metadata, status = {} } = release;
  const unusedCheckpoint = uid && `${uid}-0`;
  if (status.unusedCheckpoint === unusedCheckpoint) return release;
  const stored = new StoredRelease(services, release);
  await stored.write(defined({ ...status, unusedCheckpoint }));
  const message =
    `the ReleaseInventory ${unusedCheckpoint} was restored after the Release ${metadata.name} had applied a version, so its checkpoint is not used: ` +
    'the passwords and the pin may not be those of the backup. To use it: suspend the Release, delete the Secrets of its application, delete ' +
    'the Release with deletionPolicy Orphan, and create it again (docs/operation/backup.md, "A checkpoint that comes too late"). ' +
    `To drop it: kubectl -n ${metadata.namespace ?? ''} delete releaseinventory ${unusedCheckpoint}`;
  if (uid !== undefined)
    report(services, release, { type: 'Warning', reason: 'RestoreIgnored', action: 'Reconcile', message });
  return stored.release;
}

/** The status of a checkpoint that was made for another UID. */
function asArrived(release: Release, checkpoint: Checkpoint): ReleaseStatus {
  const [{ metadata }, { status }] = [release, checkpoint];
  const namespace = homeOfCheckpoint(checkpoint, release);
  const isElsewhere = namespace !== undefined && namespace !== metadata.namespace;
  return {
    ...status,
    arrival: { state: 'Checkpoint' },
    ...(isElsewhere && { copiedFrom: { namespace, lastVersion: status.history?.[0]?.number ?? 0 } }),
  };
}

/**
 * Notes a restore without a usable checkpoint in `status.arrival`, so that the next sync looks at what the target has.
 * @param hasRecords the restore has brought an inventory
 */
async function withArrival(services: Services, release: Release, hasRecords: boolean): Promise<Release> {
  // Only the Release itself was restored. If it lacks the finalizer, it had never been installed, and is simply new.
  const isBare = release.status === undefined && isRestoredByVelero(release) && isCopy(release);
  if (!hasRecords && !isBare) return release;
  const stored = new StoredRelease(services, release);
  await stored.write({
    ...release.status,
    arrival: { state: hasBegun(release.status) ? 'Checkpoint' : 'Restored' },
  });
  return stored.release;
}

/** The shards of the Release, and those that it takes over. A Release that has lost nothing costs no request. */
async function shardsFor({ home, inventories }: Services, release: Release): Promise<ReleaseInventory[]> {
  const { namespace = '', name, uid: own } = release.metadata;
  const hasLostStatus = knowsNoVersion(release.status);
  const isSeen = inventories
    .labelled(labelsOf(storeKey(release)))
    .some((shard) => hasLostStatus || (shard.isRestored && shard.uid !== own));
  // The watch may not have seen an inventory that was created a moment before the copy.
  if (!isSeen && !(mayInherit(release) && isCopy(release))) return [];
  const scope = { namespace, labelSelector: `${RELEASE_LABEL}=${labelValue(name)}` };
  const { items } = await home.client.listAll<ReleaseInventory>(RESOURCES.ReleaseInventory, scope);
  return items.filter(({ metadata: { ownerReferences = [], deletionTimestamp } }) => {
    // A restore removes the owners of a shard.
    if (ownerReferences.length === 0) return deletionTimestamp === undefined;
    return ownerReferences.some((owner) => owner.uid === own || (owner.name === name && mayInherit(release)));
  });
}

function isOwnerless({ metadata }: ReleaseInventory): boolean {
  return (metadata.ownerReferences ?? []).length === 0;
}

function latestCheckpoint(shards: readonly ReleaseInventory[]): Checkpoint | undefined {
  const timeOf = ({ status }: Checkpoint): number => Date.parse(appliedVersion(status)?.at ?? '') || 0;
  const all = shards.flatMap(({ spec }) => readCheckpoint(spec.checkpoint ?? '') ?? []);
  for (const { status } of all) refuseNewer(status, 'its checkpoint');
  return all.sort((a, b) => timeOf(b) - timeOf(a))[0];
}

/** Pins or suspends a Release again that was made from its manifest, as the command of the user had. */
async function withHolds(
  { home }: Services,
  release: Release,
  { spec, pinMark }: Checkpoint,
): Promise<Release> {
  const pin = release.spec.pin === undefined ? spec.pin : undefined;
  const suspends = spec.suspend === true && release.spec.suspend === undefined;
  if (pin === undefined && !suspends) return release;
  const { metadata } = release;
  const annotations = defined({ [ROLLBACK_PIN]: pin && pinMark });
  const patch = {
    metadata: { resourceVersion: metadata.resourceVersion, annotations },
    spec: defined({ pin, ...(suspends && { suspend: true, suspendReason: spec.suspendReason }) }),
  };
  const options = { fieldManager: 'kubectl-convoy' };
  return await home.client.patch<Release>(RESOURCES.Release, metadata, { type: 'merge', patch }, options);
}

/** Writes the status of a checkpoint. What a render that still waits has recorded is dropped, and is found again. */
async function withStatus(services: Services, release: Release, status: ReleaseStatus): Promise<Release> {
  const outputs = outputsToKeep(status).size === 0 ? [] : await services.outputs.held(release);
  const stored = new StoredRelease(services, release);
  const waiting = omit(
    release.status ?? {},
    'attempt',
    'hooks',
    'hookSync',
    'lastAttempted',
    'rollout',
    'arrival',
  );
  await stored.write({ ...waiting, ...withOutputs(migratedStatus({ spec: release.spec, status }), outputs) });
  const message = 'the status was rebuilt from the inventory';
  if (stored.release !== release)
    report(services, release, { type: 'Normal', reason: 'StatusRestored', action: 'Reconcile', message });
  return stored.release;
}
