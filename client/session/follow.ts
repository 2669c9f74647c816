import { RELEASE_LABEL } from '../../api/annotations.ts';
import { RESOURCES } from '../../api/group.ts';
import type { ReleaseInventory } from '../../api/inventory.ts';
import type { KubeObject } from '../../api/object.ts';
import { labelValue } from '../../api/ownership.ts';
import type { Release } from '../../api/release.ts';
import type { ApiResource } from '../../kube/resource.ts';
import { ApiError } from '../../kube/transport/errors.ts';
import { listWatchOf, type WatchScope } from '../../kube/watch/listWatch.ts';
import { Reflector } from '../../kube/watch/reflector.ts';
import { ControllerWatch, type ControllerWatchOptions } from './controllerWatch.ts';
import { byRelease, type InventoryView } from './inventory.ts';
import type { Session } from './session.ts';

/** The last known state of Releases and their inventories. */
export interface Followed {
  /** Sorted by namespace and name. */
  releases(): Release[];
  inventoryOf(release: Release): InventoryView;
}

export interface FollowScope {
  /** Undefined for all namespaces. */
  namespace: string | undefined;
  /** Undefined for all Releases in the scope. */
  name: string | undefined;
  /** The caller runs the controller itself, so nobody has to ask whether one runs. */
  isAsStored?: boolean;
}

interface FollowOptions {
  /** Called after each change. */
  changed: () => void;
  signal: AbortSignal;
}

/**
 * Watches Releases and their inventories while `use` runs, and reconnects if a watch is interrupted. `use` starts when the
 * first state is known. If inventories cannot be read, `inventoryOf` returns the reason.
 * @throws the errors of the first list and of `use`, and the reason of the signal
 */
export async function followReleases<T>(
  session: Session,
  { namespace, name, isAsStored = false }: FollowScope,
  { changed, signal, warn }: ControllerWatchOptions,
  use: (followed: Followed) => Promise<T>,
): Promise<T> {
  const end = new AbortController();
  const until = AbortSignal.any([signal, end.signal]);
  const where = namespace === undefined ? {} : { namespace };
  const named = name === undefined ? {} : { fieldSelector: `metadata.name=${name}` };
  const ofNamed = name === undefined ? {} : { labelSelector: `${RELEASE_LABEL}=${labelValue(name)}` };
  const mirror = { client: session.client, changed, signal: until };
  const controllers = new ControllerWatch(session, { ...mirror, warn });
  const releases = startMirror<Release>(RESOURCES.Release, { ...where, ...named }, mirror);
  const shards = startMirror<ReleaseInventory>(RESOURCES.ReleaseInventory, { ...where, ...ofNamed }, mirror);
  try {
    await releases.first;
    if (!isAsStored) await controllers.learn(releases.list());
    const refusal = await refusalOf(shards.first);
    return await use({
      releases: () =>
        releases
          .list()
          .map((release) => (isAsStored ? release : controllers.shown(release)))
          .sort(byName),
      inventoryOf: (release) => refusal ?? byRelease(shards.list())(release),
    });
  } finally {
    end.abort();
    await Promise.all([releases.ended, shards.ended, controllers.ended()]);
  }
}

/** A local copy of the objects of a kind. */
export interface Mirror<T> {
  list(): T[];
  /** Resolves when the first state is known; rejects if an error occurs before that. */
  first: Promise<unknown>;
  ended: Promise<void>;
}

/** Reports only errors before the first state: the reflector recovers from later ones. */
export function startMirror<T extends KubeObject>(
  resource: ApiResource,
  scope: WatchScope,
  { client, changed, signal }: Pick<Session, 'client'> & FollowOptions,
): Mirror<T> {
  const first = Promise.withResolvers<unknown>();
  const reflector = new Reflector<T>(listWatchOf<T>(client, resource, scope), {
    onFault: ({ error }) => first.reject(error),
  });
  reflector.synced.then(first.resolve, first.reject);
  reflector.onChange(changed);
  // Avoids an unhandled rejection while the caller still waits for the other mirror.
  first.promise.catch(() => undefined);
  return { list: () => reflector.list(), first: first.promise, ended: reflector.run(signal) };
}

async function refusalOf(first: Promise<unknown>): Promise<{ unreadable: string } | undefined> {
  try {
    await first;
    return undefined;
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    return { unreadable: error.serverMessage };
  }
}

function byName({ metadata: a }: Release, { metadata: b }: Release): number {
  return compare(a.namespace ?? '', b.namespace ?? '') || compare(a.name, b.name);
}

function compare(a: string, b: string): number {
  return a < b ? -1 : Number(a > b);
}
