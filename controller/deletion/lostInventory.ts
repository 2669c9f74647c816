// Rebuilds an incomplete inventory before the deletion of a Release relies on it.
//
// Example: a user deletes a part of the inventory of a suspended Release, so no reconcile restores it. Then the Release is deleted. The objects
// of its last renders are listed again. They have no UID, so they are deleted only if their labels and field managers prove who applied them.
import { FINALIZER, RELEASE_LABEL } from '../../api/annotations.ts';
import { RESOURCES } from '../../api/group.ts';
import type { Release } from '../../api/release.ts';
import { RenderUnreadable } from '../../api/storedRender.ts';
import { appliedVersion, wantedVersion } from '../../api/version.ts';
import { entryKey, Inventory } from '../../apply/stored/inventory.ts';
import { conditionOf } from '../../engine/status/conditions.ts';
import { isNotFound, unless } from '../../kube/transport/errors.ts';
import { report } from '../run/report.ts';
import type { Services } from '../run/services.ts';
import type { InventoryStore } from '../store/inventory.ts';
import { listBeforeApply } from '../release/rendering/listing.ts';
import { planRender } from '../release/rendering/render.ts';

export async function restoreInventory(
  services: Services,
  release: Release,
  { store, inventory }: { store: InventoryStore; inventory: Inventory },
): Promise<void> {
  const { status = {} } = release;
  // Once the deletion is under way, parts are missing because it has deleted them.
  const isUnderWay = conditionOf(status.conditions, 'Applied')?.reason === 'Deleting';
  if (isUnderWay || !store.isIncomplete || (await hasEnded(services, release))) return;
  const renders = new Set([wantedVersion(status)?.renderRef, appliedVersion(status)?.renderRef]);
  const unreadable: RenderUnreadable[] = [];
  for (const renderRef of renders) {
    if (renderRef === undefined) continue;
    try {
      for (const entry of (await entriesOf(services, release, renderRef)).entries())
        if (inventory.get(entryKey(entry)) === undefined) inventory.set(entry);
    } catch (error) {
      if (!(error instanceof RenderUnreadable)) throw error;
      unreadable.push(error);
    }
  }
  // A render that was rejected before it was applied is in no store. So an unreadable one is only a problem if nothing else is known.
  const [error] = unreadable;
  if (error !== undefined && inventory.size === 0) warnOfLostInventory(services, release, error);
}

/**
 * The watch may still show a Release whose deletion is complete, and has removed the inventory. Deciding again could delete what was
 * left on purpose, since the parent no longer says that it has pruned the Release.
 */
async function hasEnded({ home, command }: Services, { metadata }: Release): Promise<boolean> {
  // `delete --local` reads the Release itself, and needs no watch.
  if (command !== undefined) return false;
  const live = await home.client.get<Release>(RESOURCES.Release, metadata).catch(unless(isNotFound));
  return (
    live === undefined ||
    live.metadata.uid !== metadata.uid ||
    !(live.metadata.finalizers ?? []).includes(FINALIZER)
  );
}

async function entriesOf(services: Services, release: Release, renderRef: string): Promise<Inventory> {
  const rendered = await services.renders.load(services.target, release, renderRef);
  const listed = new Inventory();
  // It is unknown whether the Release has created a Namespace, so Namespaces stay.
  listBeforeApply(listed, planRender(rendered, release), renderRef, () => true);
  return listed;
}

function warnOfLostInventory(services: Services, release: Release, error: RenderUnreadable): void {
  const message =
    `a part of the inventory was deleted, and its entries cannot be restored: ${error.message} – ` +
    `objects that are left behind have the label ${RELEASE_LABEL}=${release.metadata.name}: delete them manually`;
  const event = { type: 'Warning', reason: 'LeftBehind', action: 'Delete', message } as const;
  report(services, release, event, { err: error });
}
