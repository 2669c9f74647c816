import pMap from 'p-map';
import { digestOf } from '../../../api/digest.ts';
import type { InventoryEntry } from '../../../api/inventory.ts';
import { type KubeObject, type ObjectKey, storeKey } from '../../../api/object.ts';
import type { Release, ReleaseStatus } from '../../../api/release.ts';
import { CONCURRENCY } from '../../../apply/cluster/cluster.ts';
import type { Inventory } from '../../../apply/stored/inventory.ts';
import { readLive } from '../../../apply/live/ownership.ts';
import { isJob } from '../../../engine/health/workloads.ts';
import { mayShowInstallation, showsInstallation, witnessesAmong } from '../../../engine/objects/installed.ts';
import { omit } from '../../../engine/objects/value.ts';
import { withoutInstallation } from '../../../engine/status/installation.ts';
import { KubeClient } from '../../../kube/client.ts';
import { findLive } from '../../../kube/find.ts';
import { NAMESPACES } from '../../../kube/resource.ts';
import { isForbidden } from '../../../kube/transport/errors.ts';
import { Halt } from '../../base/halt.ts';
import { report } from '../../run/report.ts';
import type { ReleaseRun } from '../../run/run.ts';
import { InventoryStore } from '../../store/inventory.ts';
import { isRestoredByVelero } from '../../base/restore.ts';

// Tells a target that was rebuilt from objects that were merely deleted (docs/operation/backup.md, "A rebuilt target").

type Target = NonNullable<ReleaseStatus['target']>;

/**
 * Forgets what was installed if the target is another one and has none of the objects. Costs no request while watches see all of them.
 * @throws Halt `Retrying` while the Namespace is being deleted
 */
export async function checkTarget(run: ReleaseRun): Promise<void> {
  const { services, stored } = run;
  const { release } = stored;
  const { status = {} } = release;
  if (status.target?.id === undefined) return;
  const store = new InventoryStore(services.home.client, release, services.inventories);
  const inventory = await store.read();
  const applied = appliedIn(inventory);
  if (areSeen(run, applied)) return;

  const { namespace, id, of = namespace } = status.target;
  const live = await readNamespace(run, of);
  if (live === 'unreadable') return;
  // A change of the Release may move it elsewhere.
  const isUnchanged =
    status.observedGeneration === release.metadata.generation && status.attempt === undefined;
  if (live?.metadata.deletionTimestamp !== undefined && isUnchanged)
    throw new Halt(
      `the Namespace ${of} is being deleted – when it exists again, the Release is installed again`,
      {
        reason: 'Retrying',
        stage: 'Apply',
        resume: 'retry',
        namespaces: [of],
      },
    );
  if (live !== undefined && idOf(live) === id) return;
  // A chart may also have a few objects elsewhere, such as a Role in kube-system.
  const there = applied.filter(
    (one) => mayShowInstallation(one) && (status.chart === undefined || one.namespace === namespace),
  );
  // A restored Namespace has its data, although Jobs and kept objects cannot show that.
  const isRestored =
    live !== undefined && isRestoredByVelero(live) && there.every((one) => isJob(one) || one.kept === true);
  if (!isRestored && !(await isAnyInstalled(run, witnessesAmong(there))))
    await forgetInstallation(run, { store, inventory }, namespace);
  else if (live === undefined) await stored.write(omit(status, 'target'));
  // In one write: without a target, a rebuild before the next checkpoint would pass for drift.
  else await stored.write({ ...status, target: { ...status.target, id: idOf(live) } });
}

/**
 * Looks at the target again before objects are sent, since a render or a dry run can take longer than a rebuild. One object in the new
 * Namespace would make it count as installed.
 * @throws Halt `Retrying` if it was replaced after checkTarget
 */
export async function confirmTarget(run: ReleaseRun, inventory: Inventory): Promise<void> {
  const { namespace = '', id, of = namespace } = run.stored.release.status?.target ?? {};
  if (id === undefined || areSeen(run, appliedIn(inventory))) return;
  const live = await readNamespace(run, of);
  if (live === 'unreadable' || (live !== undefined && idOf(live) === id)) return;
  const message = `the Namespace ${of} was deleted during the sync – the sync starts again`;
  throw new Halt(message, { reason: 'Retrying', stage: 'Apply', resume: 'retry' });
}

function appliedIn(inventory: Inventory): InventoryEntry[] {
  return inventory.entries().filter(({ uid }) => uid !== undefined);
}

function areSeen({ services, release }: ReleaseRun, entries: readonly InventoryEntry[]): boolean {
  const observed = services.observer.of(release);
  const states = entries.flatMap((entry) => {
    const tracked = isJob(entry) ? undefined : observed.get(entry);
    return tracked === undefined ? [] : tracked.exists && tracked.uid === entry.uid;
  });
  return states.length > 0 && !states.includes(false);
}

async function forgetInstallation(
  { services, stored, release }: ReleaseRun,
  { store, inventory }: { store: InventoryStore; inventory: Inventory },
  namespace: string,
): Promise<void> {
  // A recorded health says that the render has applied the object, and a Job that was applied does not run again.
  for (const entry of inventory.entries())
    if (isJob(entry) || entry.purged === true) inventory.set(omit(entry, 'uid', 'purged', 'health'));
  await store.write(inventory, services.now().getTime());
  services.observer.forget(storeKey(release));
  await stored.write(withoutInstallation(stored.release.status ?? {}));
  const message = `the Namespace ${namespace} was replaced, and has none of the objects: the Release is installed again, with its hooks`;
  report(services, release, { type: 'Warning', reason: 'TargetReplaced', action: 'Reconcile', message });
}

export async function isAnyInstalled({ services }: ReleaseRun, keys: readonly ObjectKey[]): Promise<boolean> {
  const found = await pMap(keys, (key) => readLive(services.target, key), { concurrency: CONCURRENCY });
  return found.some((live) => live !== undefined && showsInstallation(live));
}

/** `status.target`, which is read once. Only charts, hooks and Jobs make an install differ from a correction of drift. */
export async function targetOf(
  run: ReleaseRun,
  { target, chart, hooks, jobs }: ReleaseStatus,
  inventory: Inventory,
): Promise<Target | undefined> {
  if ((chart ?? hooks ?? jobs) === undefined) return undefined;
  const namespace = namespaceOf(run.release, inventory.entries().filter(mayShowInstallation));
  if (target?.namespace === namespace) return target;
  for (const name of [namespace, 'kube-system']) {
    const live = await readNamespace(run, name);
    if (live !== 'unreadable')
      return live && { namespace, id: idOf(live), ...(name !== namespace && { of: name }) };
  }
  return { namespace };
}

/** Manifests may name their own namespaces. */
function namespaceOf({ metadata, spec }: Release, objects: readonly ObjectKey[]): string {
  const usual = spec.targetNamespace ?? metadata.namespace ?? '';
  const used = objects.map(({ namespace }) => namespace).sort();
  return used.includes(usual) ? usual : (used[0] ?? usual);
}

/** As the controller first: the rights of a ServiceAccount go with the Namespace. */
async function readNamespace(
  { services, signal }: ReleaseRun,
  name: string,
): Promise<KubeObject | 'unreadable' | undefined> {
  for (const client of [new KubeClient(services.transport), services.target.client]) {
    try {
      return await findLive(client, NAMESPACES, { name }, { signal });
    } catch (error) {
      if (!isForbidden(error)) throw error;
    }
  }
  return 'unreadable';
}

/** A digest, since the team of the Release may not be allowed to read the UID. */
function idOf({ metadata }: KubeObject): string {
  return digestOf(metadata.uid ?? '');
}
