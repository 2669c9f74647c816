import { FINALIZER, RELEASE_LABEL, ROLLBACK_PIN, SET_LABEL } from '../../../api/annotations.ts';
import { RESOURCES } from '../../../api/group.ts';
import type { ReleaseInventory } from '../../../api/inventory.ts';
import { storeKey } from '../../../api/object.ts';
import { labelledOwner, labelsOf, labelValue } from '../../../api/ownership.ts';
import type { Release, ReleaseStatus } from '../../../api/release.ts';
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

// A Release continues from the records of its name, although its UID is new or its status is gone
// (docs/operation/backup.md, "What Convoy remembers").

export function isRestored({ inventories }: Pick<Services, 'inventories'>, release: Release): boolean {
  const shards = inventories.labelled(labelsOf(storeKey(release)));
  return (
    isRestoredByVelero(release) ||
    shards.some(({ uid, isRestored: is }) => is && uid !== release.metadata.uid)
  );
}

/** Whether a parent or a set creates the Release again if it is deleted. */
export function isGenerated(release: Release): boolean {
  return labelledOwner(release) !== '' || release.metadata.labels?.[SET_LABEL] !== undefined;
}

/** Whether the Release also takes records that still name a deleted owner. One that a user has written again must not prune by them. */
export function mayInherit(release: Release): boolean {
  return release.status === undefined && (isCopy(release) || isGenerated(release));
}

/** An export has the finalizer, and a manifest does not. */
function isCopy({ metadata }: Release): boolean {
  return metadata.finalizers?.includes(FINALIZER) === true;
}

/**
 * Gives a Release the renders, the inventory, the pin and the status that were stored for its name. The old inventory is removed last, so
 * that an interruption loses nothing.
 * @returns the Release as it is now
 */
export async function adoptRestored(services: Services, read: Release): Promise<Release> {
  await services.inventories.synced;
  const late = lateShard(services, read);
  const given = await withLateShard(services, read, late);
  if (late !== undefined) return given;
  const shards = await shardsFor(services, given);
  const earlier = shards.filter(({ metadata }) => uidOfShard(metadata.name) !== given.metadata.uid);
  const isOpen = knowsNoVersion(given.status) || (earlier.length > 0 && !hasBegun(given.status));
  const checkpoint = isOpen
    ? latestCheckpoint(earlier.length > 0 && !knowsNoVersion(given.status) ? earlier : shards)
    : undefined;
  for (const [uid = '', own] of Map.groupBy(earlier, ({ metadata }) => uidOfShard(metadata.name))) {
    await moveRenders(services, { ...given, status: checkpoint?.status ?? given.status ?? {} }, uid);
    const store = new InventoryStore(services.home.client, given, services.inventories);
    const inventory = await store.read();
    for (const entry of entriesOf(own.map(({ spec }) => spec)))
      if (inventory.get(entryKey(entry)) === undefined) inventory.set(entry);
    await store.write(inventory, services.now().getTime(), checkpoint && JSON.stringify(checkpoint));
  }
  let release = given;
  if (checkpoint !== undefined) {
    if (earlier.length > 0 && !isCopy(given)) release = await withHolds(services, release, checkpoint);
    release = await withStatus(
      services,
      release,
      earlier.length > 0 ? asArrived(release, checkpoint) : checkpoint.status,
    );
  } else release = await withArrival(services, release, earlier.some(isOwnerless));
  for (const { metadata } of earlier)
    await removeOwn(services.home.client, RESOURCES.ReleaseInventory, metadata);
  return release;
}

/** The UID of restored records that have come after the Release has applied something. Using them would undo that, or prune by them. */
function lateShard({ inventories }: Services, release: Release): string | undefined {
  const { metadata, status } = release;
  const shards = inventories.labelled(labelsOf(storeKey(release)));
  const isTakingOver =
    status?.arrival?.state === 'Checkpoint' || !shards.some(({ uid }) => uid === metadata.uid);
  if (isTakingOver || !hasBegun(status)) return undefined;
  return shards.flatMap(({ uid, isRestored: is }) => (is && uid !== metadata.uid ? uid : [])).sort()[0];
}

/** Warns once of each. */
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

/** Notes a restore that has brought the status itself, or no checkpoint. A Release without the finalizer had never been installed. */
async function withArrival(services: Services, release: Release, hasRecords: boolean): Promise<Release> {
  const isBare = release.status === undefined && isRestoredByVelero(release) && isCopy(release);
  if (!hasRecords && !isBare) return release;
  const stored = new StoredRelease(services, release);
  await stored.write({
    ...release.status,
    arrival: { state: hasBegun(release.status) ? 'Checkpoint' : 'Restored' },
  });
  return stored.release;
}

/** Its own shards, and those that it takes over. A Release that has lost nothing costs no request. */
async function shardsFor({ home, inventories }: Services, release: Release): Promise<ReleaseInventory[]> {
  const { namespace = '', name, uid: own } = release.metadata;
  const isLost = knowsNoVersion(release.status);
  const isSeen = inventories
    .labelled(labelsOf(storeKey(release)))
    .some((shard) => isLost || (shard.isRestored && shard.uid !== own));
  // The watch may not have seen an inventory that was created a moment before the copy.
  if (!isSeen && !(mayInherit(release) && isCopy(release))) return [];
  const scope = { namespace, labelSelector: `${RELEASE_LABEL}=${labelValue(name)}` };
  const { items } = await home.client.listAll<ReleaseInventory>(RESOURCES.ReleaseInventory, scope);
  return items.filter(({ metadata: { ownerReferences = [], deletionTimestamp } }) =>
    ownerReferences.length === 0
      ? deletionTimestamp === undefined
      : ownerReferences.some((owner) => owner.uid === own || (owner.name === name && mayInherit(release))),
  );
}

function isOwnerless({ metadata }: ReleaseInventory): boolean {
  return (metadata.ownerReferences ?? []).length === 0;
}

function latestCheckpoint(shards: readonly ReleaseInventory[]): Checkpoint | undefined {
  const timeOf = ({ status }: Checkpoint): number => Date.parse(status.lastSuccessful?.at ?? '') || 0;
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
