import pMap from 'p-map';
import type { KubeObject } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import type { TargetCluster } from '../../apply/cluster/cluster.ts';
import { watchedFor } from '../../source/read/kinds.ts';
import type { WatchScope } from '../../kube/client.ts';
import { type ApiResource, CONFIG_MAPS, SECRETS } from '../../kube/resource.ts';
import { unlessAborted } from '../../runtime/time/clock.ts';
import type { Reflector } from '../../kube/watch/reflector.ts';
import { versionReflector } from '../../kube/watch/versionWatch.ts';
import { catchUpWhileOpen } from '../base/catchUp.ts';
import { ReconcileError } from '../base/reconcileError.ts';
import { Uses } from '../base/uses.ts';
import { isUnserved } from '../../kube/transport/errors.ts';
import type { ReleaseCallbacks } from '../base/wakeups.ts';

const RESOURCES = { ConfigMap: CONFIG_MAPS, Secret: SECRETS } as const;

/** Selects the objects of one type in one namespace that a source is read from. */
interface WatchedSource extends WatchScope {
  type: ApiResource;
}

/** More watches than this are checked with one list for each type. */
const CHECKED_SINGLY = 8;

interface Watch {
  place: WatchedSource;
  reflector: Reflector<KubeObject>;
  stop: AbortController;
}

/**
 * Watches the ConfigMaps and Secrets that Releases read from, so that a change is reconciled at once. Only the resourceVersion of
 * each is kept in memory. Releases that read the same objects share a watch.
 */
export class SourceWatches {
  readonly #home: TargetCluster;
  readonly #on: ReleaseCallbacks;
  readonly #watches = new Map<string, Watch>();
  readonly #readers = new Uses();

  constructor(home: TargetCluster, on: ReleaseCallbacks) {
    this.#home = home;
    this.#on = on;
  }

  /**
   * Resolves once the sources of a Release are watched, so that no change after a later fetch is missed.
   * @throws ReconcileError `SourceFailed` if they cannot be watched; the Release is woken when they can
   */
  async follow(key: string, release: Pick<Release, 'metadata' | 'spec'>, signal: AbortSignal): Promise<void> {
    const places = await Promise.all(placesOf(release).map((place) => this.#served(place)));
    const wanted = new Map(places.map((place) => [JSON.stringify(place), place]));
    for (const id of this.#readers.usedBy(key)) if (!wanted.has(id)) this.#leave(key, id);
    const watches = [...wanted].map(([id, place]) => this.#join(key, id, place));
    try {
      await unlessAborted(Promise.all(watches.map(({ reflector }) => reflector.first)), signal);
    } catch (error) {
      signal.throwIfAborted();
      throw watchFailed(error);
    }
  }

  /**
   * Resolves once the Releases are woken for each change of their sources so far, even if a watch has fallen silent.
   * @throws ApiError, ConnectionError
   */
  async catchUp(keys: readonly string[], signal: AbortSignal): Promise<void> {
    const ids = new Set(keys.flatMap((key) => [...this.#readers.usedBy(key)]));
    const watches = [...ids]
      .flatMap((id) => this.#watches.get(id) ?? [])
      .filter(({ reflector }) => reflector.isFollowing);
    const lists = new Map<string, Promise<Map<string, KubeObject>>>();
    const listed = async (place: WatchedSource): Promise<KubeObject[]> => {
      const { fieldSelector, ...whole } = place;
      const asked = watches.length > CHECKED_SINGLY ? whole : place;
      const list = lists.get(JSON.stringify(asked)) ?? this.#list(asked, signal);
      lists.set(JSON.stringify(asked), list);
      const found = await list;
      return fieldSelector === undefined ? [...found.values()] : [found.get(fieldSelector) ?? []].flat();
    };
    const check = async ({ place, reflector, stop }: Watch): Promise<void> => {
      if (versionsOf(await listed(place)) === versionsOf(reflector.list())) return;
      await catchUpWhileOpen(reflector, place.type.plural, { signal, closed: stop.signal });
    };
    await pMap(watches, check, { concurrency: CHECKED_SINGLY });
  }

  /** The metadata of objects, by the field selector of each. */
  async #list({ type, ...scope }: WatchedSource, signal: AbortSignal): Promise<Map<string, KubeObject>> {
    const { items } = await this.#home.client.listAll(type, { ...scope, metadataOnly: true, signal });
    return new Map(items.map((object) => [named(object.metadata.name), object]));
  }

  forget(key: string): void {
    for (const id of this.#readers.usedBy(key)) this.#leave(key, id);
  }

  /** The version of a custom resource depends on that of its operator. */
  async #served(place: WatchedSource): Promise<WatchedSource> {
    const { group, kind } = place.type;
    return group === ''
      ? place
      : { ...place, type: (await this.#home.discovery.resourceFor(group, kind)) ?? place.type };
  }

  #join(key: string, id: string, place: WatchedSource): Watch {
    this.#readers.add(key, id);
    return this.#watches.get(id) ?? this.#open(id, place);
  }

  #leave(key: string, id: string): void {
    this.#readers.remove(key, id);
    if (this.#readers.usersOf(id).size > 0) return;
    this.#watches.get(id)?.stop.abort();
    this.#watches.delete(id);
  }

  stop(): void {
    for (const key of this.#readers.releases()) this.forget(key);
  }

  #open(id: string, place: WatchedSource): Watch {
    const { type, ...scope } = place;
    const reflector = versionReflector(this.#home.client, type, scope, {
      onFault: this.#on.fault,
      crowd: () => this.#watches.size,
    });
    const watch: Watch = { place, reflector, stop: new AbortController() };
    const wakeReaders = (): void => {
      for (const key of this.#readers.usersOf(id)) this.#on.wake(key);
    };
    const changed = (): void => {
      // Objects of the first list need no event: the Release is about to fetch them.
      if (reflector.hasSynced) wakeReaders();
    };
    reflector.onChange(changed);
    this.#watches.set(id, watch);
    const stopped = (): void => undefined;
    // After a fault the Releases do not wait for the first list, so they are woken when it is complete.
    reflector.first.catch(() => reflector.synced.then(wakeReaders, stopped));
    void reflector.run(watch.stop.signal);
    return watch;
  }
}

function named(name: string): string {
  return `metadata.name=${name}`;
}

function versionsOf(objects: readonly KubeObject[]): string {
  return objects
    .map(({ metadata }) => metadata.resourceVersion ?? '')
    .sort()
    .join();
}

function watchFailed(error: unknown): ReconcileError {
  const said = error instanceof Error ? error.message : String(error);
  const reason = isUnserved(error)
    ? 'the cluster does not serve its kind: install the source-controller of Flux, or use another kind of source'
    : said;
  return new ReconcileError(`watching the source failed: ${reason}`, {
    reason: 'SourceFailed',
    stage: 'Source',
    resume: 'retry',
    cause: error,
  });
}

/** The objects that a Release reads its source, the credentials for it, and its variables from. */
function placesOf({ metadata, spec }: Pick<Release, 'metadata' | 'spec'>): WatchedSource[] {
  const { namespace = '' } = metadata;
  const references = [...(spec.content?.variablesFrom ?? []), ...(spec.content?.helm?.valuesFrom ?? [])];
  const live = references.filter(({ kind, pinned }) => kind === 'Secret' || pinned === undefined);
  const all = [...live.map(({ kind, name }) => ({ type: RESOURCES[kind], name })), ...watchedFor(spec)];
  return all.map(({ type, ...which }) => ({
    type,
    namespace,
    ...('name' in which ? { fieldSelector: named(which.name) } : which),
  }));
}
