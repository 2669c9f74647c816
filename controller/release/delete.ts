import { firstLines } from '../../api/text.ts';
import { FINALIZER, FORCE_FINALIZE, RELEASE_LABEL } from '../../api/annotations.ts';
import { RESOURCES } from '../../api/group.ts';
import type { InventoryEntry } from '../../api/inventory.ts';
import { describe, keyString, storeKey } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { RenderUnreadable } from '../../api/storedRender.ts';
import { entryKey, Inventory } from '../../apply/stored/inventory.ts';
import { isAdoptedInVain, takenBackBy } from '../../engine/plan/deletion.ts';
import { isClaim } from '../../engine/plan/successors.ts';
import { rendersToKeep } from '../../engine/rollout/renders.ts';
import { Redaction } from '../../engine/source/redaction.ts';
import { conditionOf } from '../../engine/status/conditions.ts';
import { statusOf } from '../../engine/status/statusOf.ts';
import { DiscoveryIncomplete } from '../../kube/discovery/discovery.ts';
import { adviceOnRights, isAccessDenied } from '../../kube/refusal.ts';
import { NAMESPACES } from '../../kube/resource.ts';
import { ApiError, isConflict, isForbidden, unless, unlessGone } from '../../kube/transport/errors.ts';
import { Halt } from '../base/halt.ts';
import { isTypeEnding, releaseFinalizer } from '../base/own.ts';
import { ClusterGone, type Clusters } from '../clusters/clusters.ts';
import { endHooks } from '../hooks/hookJob.ts';
import { report } from '../run/report.ts';
import { StoredRelease } from '../run/run.ts';
import type { Services } from '../run/services.ts';
import { InventoryStore } from '../store/inventory.ts';
import { deleteObjects, obstacleOfWaits } from '../waves/deleteObjects.ts';
import type { Obstacle } from '../waves/deleter.ts';
import type { DeletionRun, Removed } from '../waves/deletionScope.ts';
import type { Decision } from '../../engine/prune/verdict.ts';
import { deciderFor, markLeaving, nextQuestionAt } from './asking/verdicts.ts';
import { announce } from './outcome/events.ts';
import { listBeforeApply } from './rendering/listing.ts';
import { planRender } from './rendering/render.ts';
import type { Result } from './outcome/result.ts';
import pMap from 'p-map';
import { isOwnedByAnother } from '../../api/ownership.ts';
import { CONCURRENCY } from '../../apply/cluster/cluster.ts';
import { LiveObjects } from '../../apply/live/liveObjects.ts';
import { hasDeleteHooks, withDeleteHooks } from '../hooks/deleteHooks.ts';
import { wantsDeleteHooks } from '../../engine/hooks/hook.ts';

/** Maximum number of objects that an event names. */
const NAMED = 10;
/** Short, because a user who deletes a Release wants to see what blocks (ms). */
const WAIT_MS = 1_500;
const CASCADE_ORPHAN = 'the Release was deleted with --cascade=orphan';

/**
 * Deletes everything that the Release has applied, then its inventory, then removes its finalizer (docs/reference/deletion.md, "Prune and deletion").
 * The status says what blocks. `spec.suspend` does not stop a deletion. With deletionPolicy Orphan, `--cascade=orphan`
 * or the annotation `force-finalize`, the Release is deleted without its objects.
 *
 * The objects are deleted as the ServiceAccount of the Release. If it lacks a right, the deletion waits, except if the namespace of the
 * Release is being deleted, too: its objects in other namespaces are then left behind, since nobody could grant the right any more.
 */
export async function removeRelease(
  home: Services,
  clusters: Clusters,
  read: Release,
  signal: AbortSignal,
): Promise<Result> {
  // A command has no finalizer, so it deletes the Release itself last.
  const { startedAt = '' } = home.command ?? {};
  const release = { ...read, metadata: { deletionTimestamp: startedAt, ...read.metadata } };
  const key = storeKey(release);
  home.sources.forget(key);
  home.metrics.drifted(key, 0);
  const isHeld = (release.metadata.finalizers ?? []).includes(FINALIZER);
  if (!isHeld && read.metadata.deletionTimestamp !== undefined) return { retry: false };

  const store = new InventoryStore(home.home.client, release, home.inventories);
  const stored = new StoredRelease(home, release);
  const reached = reachCluster(clusters, release);
  const { services = home } = reached;
  services.observer.forget(key);
  const whyKept = await reasonToKeep(home, release, store);
  const removal = { services, release, store, stored, whyKept, signal };
  const obstacle =
    release.status?.finalizing === true ? undefined : await removeFromCluster(reached, removal);
  const isOver = isForced(release) || reached.isGone === true || obstacle?.isForGood === true;
  if (obstacle !== undefined && !isOver) return await reportObstacle(removal, obstacle);

  const left = (await store.read()).entries();
  if (left.length > 0) reportLeftBehind(removal, left, obstacle && (await textOf(removal, obstacle)));
  // The records that are removed next are what says that the objects stay, and which hooks there are.
  if (whyKept === CASCADE_ORPHAN || wantsDeleteHooks(release.spec))
    await stored.write({ ...stored.release.status, finalizing: true });
  const refusal = await removeOwnObjects(services, stored.release, store).catch(obstacleIn);
  if (refusal !== undefined) return await reportObstacle(removal, refusal);
  services.heirs.wakeFor(release);
  services.log.info(
    { release: key },
    left.length > 0 ? 'deleted' : 'deleted with everything that it had applied',
  );
  return { retry: false };
}

/**
 * Why the objects stay; undefined if they are deleted. For `--cascade=orphan`, Kubernetes adds a finalizer, and removes it when the
 * inventory has lost its owner. So one of the two shows it, whenever the controller looks.
 */
async function reasonToKeep(
  { home, command }: Services,
  { metadata, spec }: Release,
  store: InventoryStore,
): Promise<string | undefined> {
  if (spec.syncPolicy?.deletionPolicy === 'Orphan') return 'spec.syncPolicy.deletionPolicy is Orphan';
  const isOrphaned = metadata.finalizers?.includes('orphan') === true || (await store.isOrphaned());
  if (isOrphaned) return CASCADE_ORPHAN;
  const isEnding = command === undefined && (await isTypeEnding(home.client, RESOURCES.Release));
  return isEnding ? 'the CustomResourceDefinition of Releases is being deleted' : undefined;
}

function isForced({ metadata }: Release): boolean {
  return metadata.annotations?.[FORCE_FINALIZE] === 'true';
}

interface ReachedCluster {
  services?: Services;
  /** Why the cluster cannot be reached. */
  obstacle?: Obstacle;
  /** The Cluster does not exist any more, so the Release is deleted without its objects. */
  isGone?: true;
}

function reachCluster(clusters: Clusters, release: Release): ReachedCluster {
  try {
    return { services: clusters.of(release) };
  } catch (error) {
    if (!(error instanceof Halt)) throw error;
    const obstacle: Obstacle = { message: error.message, resume: 'event' };
    return { obstacle, ...(error instanceof ClusterGone ? { isGone: true } : {}) };
  }
}

interface Removal extends DeletionRun {
  store: InventoryStore;
  /** Set if the objects stay. */
  whyKept: string | undefined;
}

async function removeFromCluster(
  { services, obstacle }: ReachedCluster,
  removal: Removal,
): Promise<Obstacle | undefined> {
  const { release, whyKept, signal } = removal;
  if (services === undefined) return whyKept === undefined ? obstacle : undefined;
  return await unlessAnswered(signal, async () => {
    const found = await unlessAnswered(signal, () => removeHooksAndObjects(removal));
    if (found?.isDenied !== true || !(await isNamespaceEnding(services, release))) return found;
    return whyKept === undefined ? await removeElsewhere(removal) : undefined;
  });
}

/** @returns the result of the work, or the error of the cluster as an obstacle */
async function unlessAnswered(
  signal: AbortSignal,
  work: () => Promise<Obstacle | undefined>,
): Promise<Obstacle | undefined> {
  try {
    return await work();
  } catch (error) {
    signal.throwIfAborted();
    return obstacleIn(error);
  }
}

/** Hooks end first, since they work on the objects. */
async function removeHooksAndObjects(removal: Removal): Promise<Obstacle | undefined> {
  const { services, release, whyKept } = removal;
  const hasHooks = whyKept === undefined && (await runsDeleteHooks(removal));
  if (typeof hasHooks === 'object') return hasHooks;
  if (!hasHooks || !hasDeleteHooks(release)) {
    await endHooks(services, release, release.status?.hooks ?? [], 'the Release is deleted');
    services.hookJobs.forget(storeKey(release));
  }
  if (whyKept !== undefined) return undefined;
  if (!hasHooks) return await removeObjects(removal);
  return await withDeleteHooks({ ...removal, redaction: new Redaction() }, () => removeObjects(removal));
}

/** Delete hooks can destroy data, so they need consent, and never run if another Release goes on with the objects. */
async function runsDeleteHooks(removal: Removal): Promise<boolean | Obstacle> {
  const { services, release, store, signal } = removal;
  if (!wantsDeleteHooks(release.spec) || isForced(release)) return false;
  if (await isNamespaceEnding(services, release)) return false;
  if (hasDeleteHooks(release)) return true;
  const inventory = await store.read();
  const entries = markLeaving(removal, inventory, inventory.entries(), undefined);
  const { verdicts } = (await deciderOf(removal, { inventory, entries, goingBack: takenBackBy(release) }))();
  if ([...verdicts.values()].some((one) => one.is === 'leave' && one.isWanted === true)) return false;
  // Whether a Secret or ConfigMap stays for a workload says nothing about the data.
  const waits = entries.flatMap((entry) => {
    const verdict = verdicts.get(keyString(entry));
    if (verdict?.is !== 'wait') return [];
    return verdict.wait.for !== 'Claim' && (verdict.wait.for !== 'Workload' || isClaim(entry))
      ? { entry, ...verdict }
      : [];
  });
  for (const { entry, wait } of waits) inventory.waits(entry, wait);
  if (waits.length > 0) {
    await store.write(inventory, services.now().getTime());
    return obstacleOfWaits(removal, inventory) ?? false;
  }
  const objects = new LiveObjects(services.target, signal);
  const found = await pMap(entries, (entry) => objects.find(entry), {
    concurrency: CONCURRENCY,
  });
  return !found.some(
    (one) => one !== undefined && (isOwnedByAnother(one.live, release) || isAdoptedInVain(one.live, release)),
  );
}

/** Nothing waits if the deletion has to end now. The Namespace is read only if something would. */
async function deciderOf(removal: Removal, removed: Removed): Promise<() => Decision> {
  const { services, release } = removal;
  const mustEnd = async (): Promise<boolean> =>
    isForced(release) ||
    services.command !== undefined ||
    (await isTerminating(services, release).catch(unless(isForbidden))) === true;
  return await deciderFor({ ...removal, redaction: new Redaction() }, removed, {
    current: undefined,
    mustEnd,
  });
}

/**
 * The rights of a ServiceAccount may be gone before its Release if their Namespace is deleted. Objects in that Namespace need no
 * deletion then.
 */
async function isNamespaceEnding(services: Services, release: Release): Promise<boolean> {
  const { actsAs, home, target } = services;
  return actsAs !== undefined && target.name === home.name && (await isTerminating(services, release));
}

async function isTerminating({ home }: Services, release: Release): Promise<boolean> {
  const { metadata } = await home.client.get(NAMESPACES, { name: release.metadata.namespace ?? '' });
  return metadata.deletionTimestamp !== undefined;
}

/**
 * Deletes the objects outside the ending Namespace in their order. If only rights are missing, nobody can grant them any more: it then
 * goes on namespace by namespace, so that they neither affect the others nor block the deletion of the Namespace.
 */
async function removeElsewhere(given: Removal): Promise<Obstacle | undefined> {
  const removal = { ...given, services: afterAccount(given.services) };
  const { release, store, signal } = removal;
  const { namespace: ending = '' } = release.metadata;
  const whole = await unlessAnswered(signal, () => removeObjects(removal, { ending }));
  if (whole?.isOnlyDenied !== true) return whole;
  const namespaces = new Set((await store.read()).entries().map(({ namespace }) => namespace));
  const obstacles: Obstacle[] = [];
  for (const namespace of namespaces) {
    const found = await unlessAnswered(signal, () => removeObjects(removal, { ending, namespace }));
    if (found !== undefined) obstacles.push(found);
  }
  const [first] = obstacles;
  const other = obstacles.find(({ isOnlyDenied }) => isOnlyDenied !== true);
  return other ?? (first && { ...first, isForGood: true });
}

/** The ServiceAccount may be deleted with its Namespace before the Release is. What it has applied elsewhere can still be deleted. */
function afterAccount(services: Services): Services {
  const { actsAs, target } = services;
  if (actsAs === undefined) return services;
  return { ...services, target: { ...target, client: target.client.as({ user: actsAs.user }) } };
}

/** @param part `ending`: a Namespace that takes its objects along; `namespace`: the only one to delete objects in */
async function removeObjects(
  removal: Removal,
  { ending, namespace: only }: { ending?: string; namespace?: string } = {},
): Promise<Obstacle | undefined> {
  const { services, release, store, signal } = removal;
  const inventory = await store.read();
  await restoreInventory(services, release, { store, inventory });
  for (const entry of inventory.entries()) if (entry.namespace === ending) inventory.drop(entryKey(entry));
  const due = inventory.entries().filter(({ namespace }) => only === undefined || namespace === only);
  const entries = markLeaving(removal, inventory, due, undefined);
  const removed = { inventory, entries, goingBack: takenBackBy(release) };
  try {
    const decide = await deciderOf(removal, removed);
    return await deleteObjects(removal, { ...removed, cause: 'Delete', decide, waitMs: WAIT_MS });
  } finally {
    if (!signal.aborted) await store.write(inventory, services.now().getTime());
  }
}

/** Deletes the inventory and the stored renders, then removes the finalizer. */
async function removeOwnObjects(
  services: Services,
  release: Release,
  store: InventoryStore,
): Promise<undefined> {
  const rest = await services.renders.clear(release);
  if (rest !== undefined) {
    // A registry that does not answer must not block a deletion.
    const message = `renders of the Release are left in the store: ${rest}`;
    report(services, release, { type: 'Warning', reason: 'RendersNotCollected', action: 'Store', message });
  }
  await store.clear();
  const { client } = services.home;
  await releaseFinalizer(client, RESOURCES.Release, release);
  if (services.command?.deletes !== true) return;
  const { uid = '' } = release.metadata;
  await client.delete(RESOURCES.Release, release.metadata, { uid }).catch(unlessGone);
}

/** Reports the objects that stay on the cluster: without the inventory, nothing else lists them. */
function reportLeftBehind(
  { services, release, whyKept = '' }: Removal,
  entries: readonly InventoryEntry[],
  obstacle: string | undefined,
): void {
  const names = firstLines(entries, NAMED, (entry) => describe(entryKey(entry))).join(', ');
  const why = obstacle ?? whyKept;
  if (obstacle !== undefined) services.metrics.leftBehind.inc(entries.length);
  const type = obstacle === undefined ? 'Normal' : 'Warning';
  const message = `left behind: ${names}: ${why}`;
  report(
    services,
    release,
    { type, reason: 'LeftBehind', action: 'Delete', message },
    { objects: entries.length },
  );
}

/**
 * Converts an error of the cluster into an obstacle for the status.
 * @throws all other errors, and conflicts, since the Release or its inventory then has to be read again
 */
function obstacleIn(error: unknown): Obstacle {
  const isAnswer = error instanceof ApiError || error instanceof DiscoveryIncomplete;
  if (!isAnswer || isConflict(error)) throw error;
  const advice = isForbidden(error) ? ` – ${adviceOnRights(error)}` : '';
  const isDenied = isAccessDenied(error);
  return { message: `${error.message}${advice}`, resume: 'retry', isDenied, isOnlyDenied: isDenied };
}

/** Without the values of Secrets: a denial may quote the object. */
async function textOf({ services, release }: Removal, { message }: Obstacle): Promise<string> {
  const hidden = await services.renders.hidden(release, rendersToKeep(release, release.status ?? {}));
  return new Redaction(hidden).apply(message);
}

async function reportObstacle(removal: Removal, obstacle: Obstacle): Promise<Result> {
  const { services, release, stored } = removal;
  const stop = new Halt(await textOf(removal, obstacle), { reason: 'Deleting', resume: obstacle.resume });
  const waiting = (await removal.store.read()).waiting();
  const status = statusOf(stored.release, { stop, waiting }, services.now());
  await stored.write(status);
  if (stored.release !== release) announce(services, release, status);
  if (stored.release !== release) services.heirs.wakeFor(release);
  const { resume, dueAt = nextQuestionAt(waiting, services.now().getTime()) ?? Infinity } = obstacle;
  const due = dueAt === Infinity ? {} : { requeueAfterMs: Math.max(0, dueAt - services.now().getTime()) };
  return { retry: resume !== 'event', ...due, release: stored.release };
}

/**
 * If a user has deleted a part of the inventory of a suspended Release, nothing has restored it. Before the deletion relies on the
 * inventory, this lists the objects of the last renders again, as the store has them. They have no UID, so that only objects are deleted
 * whose labels and field managers prove that the Release has applied them.
 */
async function restoreInventory(
  services: Services,
  release: Release,
  { store, inventory }: { store: InventoryStore; inventory: Inventory },
): Promise<void> {
  const { status = {} } = release;
  // Once the deletion is under way, parts are missing because it has deleted them.
  const isUnderWay = conditionOf(status.conditions, 'Applied')?.reason === 'Deleting';
  if (isUnderWay || !store.isIncomplete) return;
  const renders = new Set([status.lastAttempted?.renderRef, status.lastSuccessful?.renderRef]);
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
  // A render that was rejected before it was applied is in no store.
  const [error] = unreadable;
  if (error !== undefined && inventory.size === 0) warnOfLostInventory(services, release, error);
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
