// Lists the objects of a render in the inventory before they are applied, and answers from the inventory how much of a render is applied.
//
// Example: v2 adds a Service, and the controller is killed right after it has created it. The inventory has its entry already, only without a
// UID. So if v3 has no such Service, the prune still finds it.
import pMap from 'p-map';
import { DEFAULT_DELETE_ORDER, DEFAULT_SYNC_STRATEGY, EXISTED_BEFORE } from '../../../api/annotations.ts';
import { formatDuration } from '../../../api/duration.ts';
import type { InventoryEntry } from '../../../api/inventory.ts';
import {
  describe,
  isNamespace,
  keyString,
  type KubeObject,
  type ObjectKey,
  versionOf,
} from '../../../api/object.ts';
import { isOwnedBy } from '../../../api/ownership.ts';
import type { Release } from '../../../api/release.ts';
import { fallbackVersion, isAppliedVersion } from '../../../api/version.ts';
import { CONCURRENCY } from '../../../apply/cluster/cluster.ts';
import type { Inventory } from '../../../apply/stored/inventory.ts';
import { markExistedBefore } from '../../../apply/delete/marks.ts';
import { readLive } from '../../../apply/live/ownership.ts';
import { mayHoldData } from '../../../engine/plan/deletion.ts';
import { objectsOfPlan, type Plan, type PlannedObject } from '../../../engine/plan/plan.ts';
import { isClaim, isVolume } from '../../../engine/plan/successors.ts';
import { needsMark } from '../../../engine/prune/unmanaged.ts';
import { isFromBefore } from '../../../engine/status/attempt.ts';
import { NAMESPACES } from '../../../kube/resource.ts';
import { isForbidden, isNotFound, KubeError } from '../../../kube/transport/errors.ts';
import { report } from '../../run/report.ts';
import type { CurrentRender, ReleaseRun } from '../../run/run.ts';
import { keptBy } from '../../../engine/objects/helmAnnotations.ts';

/**
 * Lists every object of the render, and writes the inventory. That also restores an inventory that a user has edited or deleted.
 * @param isAhead the objects are created ahead of the waves, for a hook
 */
export async function listObjects(
  run: ReleaseRun,
  current: CurrentRender,
  { isAhead = false } = {},
): Promise<void> {
  const { plan, rendered, inventory, store } = current;
  inventory.confirmAdoptions(run.release.status, rendered.renderRef);
  const adopted = await inspectExistingData(run, current);
  inventory.keep(rendered.skipped);
  listBeforeApply(inventory, plan, rendered.renderRef, await existingNamespaces(run, current));
  for (const key of adopted) inventory.adopted(key);
  if (isAhead)
    for (const entry of objectsOfPlan(plan).flatMap(({ key }) => inventory.get(key) ?? []))
      inventory.set({ ...entry, ahead: true });
  // Objects with a purge-order have done their work for this render before.
  if (current.purpose === 'Rollback')
    for (const { key, purgeOrder } of objectsOfPlan(plan))
      if (purgeOrder !== undefined) inventory.purging(key);
  run.signal.throwIfAborted();
  await store.write(inventory, run.services.now().getTime());
}

/**
 * Adds the objects of the plan to the inventory, without a UID until they are applied.
 * @param hasExisted whether a Namespace that was not applied yet existed before the Release
 */
export function listBeforeApply(
  inventory: Inventory,
  plan: Plan,
  renderRef: string,
  hasExisted: (key: ObjectKey) => boolean,
): void {
  for (const planned of objectsOfPlan(plan)) {
    const { group, kind, namespace, name } = planned.key;
    const known = inventory.get(planned.key);
    const { wave, stage, strategy, deleteOrder } = planned;
    const version = versionOf(planned.object.apiVersion);
    const entry: InventoryEntry = { group, kind, namespace, name, version, wave, stage, renderRef };
    // Defaults are left out: nearly all entries have them.
    if (strategy !== DEFAULT_SYNC_STRATEGY) entry.strategy = strategy;
    if (strategy === 'waitForHealthyWithTimeout') entry.timeout = formatDuration(planned.timeoutMs);
    if (deleteOrder !== DEFAULT_DELETE_ORDER) entry.deleteOrder = deleteOrder;
    // The live object may not get the annotation, as behind a gate or with update-policy Once.
    if (keptBy(planned.object) !== undefined) entry.kept = true;
    // What was learned about the live object stays.
    if (known?.uid !== undefined) entry.uid = known.uid;
    if (known?.health !== undefined) entry.health = known.health;
    if (known?.existedBefore !== undefined) entry.existedBefore = known.existedBefore;
    if (known?.unproven !== undefined) entry.unproven = known.unproven;
    // An object that was purged for another render is applied again for this one.
    if (known?.purged === true && known.renderRef === renderRef && planned.purgeOrder !== undefined)
      entry.purged = true;
    if (known?.uid === undefined && isNamespace(planned.key) && hasExisted(planned.key))
      entry.existedBefore = true;
    inventory.set(entry);
  }
}

/**
 * Finds Namespaces of the plan that exist although the Release has not applied them: it must never delete them. If the inventory lists
 * one already, an interrupted reconcile may have created it, which its labels tell. A Namespace that the Release may not read counts as
 * existing.
 */
export async function existingNamespaces(
  { services, release, signal }: ReleaseRun,
  { plan, inventory }: Pick<CurrentRender, 'plan' | 'inventory'>,
): Promise<(key: ObjectKey) => boolean> {
  const unapplied = objectsOfPlan(plan).filter(
    ({ key }) => isNamespace(key) && inventory.get(key)?.uid === undefined,
  );
  const existing = new Set<string>();
  const look = async ({ key }: { key: ObjectKey }): Promise<void> => {
    try {
      const live = await services.target.client.get(NAMESPACES, { name: key.name }, { signal });
      if (inventory.get(key) !== undefined && isOwnedBy(live, release)) return;
    } catch (error) {
      if (isNotFound(error)) return;
      if (!isForbidden(error)) throw error;
    }
    existing.add(keyString(key));
  };
  await Promise.all(unapplied.map(look));
  return (key) => existing.has(keyString(key));
}

/**
 * Reads the objects with data that the Release has not applied yet. After their apply, they would look like its own.
 * @returns those that a later version is about to adopt, which a rollback must not delete
 */
async function inspectExistingData(run: ReleaseRun, current: CurrentRender): Promise<ObjectKey[]> {
  const {
    services,
    stored: { release },
    signal,
  } = run;
  const { plan, inventory, purpose } = current;
  const isLaterVersion =
    fallbackVersion(release.status) !== undefined &&
    release.status?.attempt !== undefined &&
    purpose !== 'Rollback';
  const mayBeAdopted = ({ key }: PlannedObject): boolean =>
    isLaterVersion && mayHoldData(key) && !isNamespace(key) && inventory.get(key) === undefined;
  const mayBeUnmanaged = ({ key, updatePolicy }: PlannedObject): boolean =>
    (isClaim(key) || isVolume(key)) && updatePolicy !== 'Once' && inventory.get(key)?.uid === undefined;

  const inspect = async (planned: PlannedObject): Promise<ObjectKey[]> => {
    // The mark of a claim must not be skipped after a passing error. But a Release that may not read a claim cannot delete it either.
    const isTolerated = mayBeUnmanaged(planned)
      ? isForbidden
      : (error: unknown) => error instanceof KubeError;
    const live = await readLive(services.target, planned.key).catch((error: unknown) => {
      if (!isTolerated(error)) throw error;
      return 'unreadable' as const;
    });
    if (live === undefined) return [];
    // An unreadable object counts as existing, until an apply creates it.
    if (live === 'unreadable') return mayBeAdopted(planned) ? [planned.key] : [];
    if (mayBeUnmanaged(planned) && needsMark(live)) await markAsUnmanaged(run, planned.key, live);
    return mayBeAdopted(planned) && isFromBefore(live, release) ? [planned.key] : [];
  };
  const candidates = objectsOfPlan(plan).filter(
    (planned) => mayBeAdopted(planned) || mayBeUnmanaged(planned),
  );
  return (await pMap(candidates, inspect, { concurrency: CONCURRENCY, signal })).flat();
}

/** Marks a claim or volume that a user has made by hand, so that no Release ever deletes it. */
async function markAsUnmanaged(
  { services, stored }: ReleaseRun,
  key: ObjectKey,
  live: KubeObject,
): Promise<void> {
  await markExistedBefore(services.target, live);
  const message = `${describe(key)} existed before, so Convoy never deletes it – to allow that, remove its annotation ${EXISTED_BEFORE}`;
  report(services, stored.release, { type: 'Normal', reason: 'Adopted', action: 'Apply', message });
}

/** Whether all objects of the render were applied, and nothing else since. */
export function isWhollyApplied({ status }: Release, current: CurrentRender): boolean {
  return isAppliedVersion(status, current.rendered.renderRef) && !isReplaced(current);
}

/** The objects that the render has applied. None if another render has followed it, although some may not be pruned. */
export function appliedObjects(release: Release, current: CurrentRender): readonly PlannedObject[] {
  const { plan, rendered, inventory } = current;
  if (isWhollyApplied(release, current)) return objectsOfPlan(plan);
  if (isReplaced(current)) return [];
  return objectsOfPlan(plan).filter(
    ({ key }) => inventory.get(key)?.health?.renderRef === rendered.renderRef,
  );
}

/** Whether a later render has listed one of its objects since. */
function isReplaced({ plan, rendered: { renderRef }, inventory }: CurrentRender): boolean {
  return objectsOfPlan(plan).some(({ key }) => (inventory.get(key)?.renderRef ?? renderRef) !== renderRef);
}
