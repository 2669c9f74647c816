import pLimit from 'p-limit';
import { RELEASE_LABEL } from '../../api/annotations.ts';
import { keyString, type KubeObject, type ObjectKey } from '../../api/object.ts';
import { KindFactsCache } from '../../apply/cluster/kindFacts.ts';
import type { PlannedObject } from '../../engine/plan/plan.ts';
import type { KubeClient, WatchScope } from '../../kube/client.ts';
import type { Discovery } from '../../kube/discovery/discovery.ts';
import { type ApiResource, resourceApiVersion, selectorOfName } from '../../kube/resource.ts';
import type { ReflectorFault } from '../../kube/watch/reflector.ts';
import type { Observed } from './observed.ts';
import { TypeWatch, type TypeWatchHooks } from './typeWatch.ts';

/** Checks for missed events that run in parallel. */
const CONCURRENT_CHECKS = 2;

export interface WatchesOptions {
  client: KubeClient;
  discovery: Discovery;
  /** Has watches of its own. */
  mainNamespace?: string | undefined;
  now: () => Date;
  onFault: (fault: ReflectorFault) => void;
  /** Called if a watch has missed changes of so many objects. They are listed again. */
  onMissed: (type: string, objects: number) => void;
}

type Listener = Pick<TypeWatchHooks, 'seen' | 'gone' | 'judges'>;

/** An object, and the Release that needs its watch. */
interface Use {
  key: ObjectKey;
  release: string;
}

/** The watches on one cluster. Each is open for as long as a Release has objects in it. */
export class Watches {
  readonly facts: KindFactsCache;
  readonly #options: WatchesOptions;
  readonly #listener: Listener;
  readonly #ofTypes = new Map<string, TypeWatch>();
  /** Watches of single objects without Convoy's label, which Releases only create and never update (`Once`). */
  readonly #single = new Map<string, TypeWatch>();
  /** Limits the checks for missed events, which are not urgent and may be due for many types at once. */
  readonly #lists = pLimit(CONCURRENT_CHECKS);

  constructor(options: WatchesOptions, listener: Listener) {
    this.#options = options;
    this.#listener = listener;
    this.facts = new KindFactsCache(options.client);
  }

  /** The watch of the type of an object. */
  of(key: ObjectKey, apiVersion: string): TypeWatch | undefined {
    return this.#ofTypes.get(this.#idOf(key, apiVersion));
  }

  /** Whether changes of the object arrive. */
  isLive(key: ObjectKey, apiVersion: string): boolean {
    return (this.#single.get(keyString(key)) ?? this.of(key, apiVersion))?.isLive === true;
  }

  /** Waits until those types of the objects are watched that the cluster serves. */
  async openFor(release: string, objects: readonly PlannedObject[], signal: AbortSignal): Promise<void> {
    const { resources } = await this.#options.discovery.all();
    const watches = [...this.#typesOf(objects).values()].flatMap(({ key, object }) => {
      const resource = resources.find(
        (one) => one.kind === key.kind && resourceApiVersion(one) === object.apiVersion,
      );
      return resource === undefined ? [] : [this.#use(resource, { key, release })];
    });
    await Promise.all(watches.map((watch) => watch.ready(signal)));
  }

  /** Assesses an object that a request has returned, and watches it from now on. */
  async judge(use: Use, resource: ApiResource, object: KubeObject): Promise<Observed> {
    const observed = await this.#use(resource, use).judge(object);
    this.#watchSingle(keyString(use.key), resource, object);
    return observed;
  }

  /** The watches that may not have reported all changes to the Release yet. */
  staleReasonsOf(release: string): Map<TypeWatch, { end: () => void }> {
    const staleReasons = this.#ofTypes.values().flatMap((watch) => {
      const markStale = watch.staleReasonOf(release);
      return markStale === undefined ? [] : [[watch, markStale] as const];
    });
    return new Map(staleReasons);
  }

  /** Checks the watches of a Release for missed events, in the background. */
  check(release: string, everyMs: number): void {
    for (const watch of this.#ofTypes.values())
      if (watch.releases.has(release)) void this.#lists(() => watch.check(everyMs));
  }

  /** @param objects all that the Release still has */
  closeUnused(release: string, objects: readonly PlannedObject[]): void {
    const used = this.#typesOf(objects);
    for (const [type, watch] of this.#ofTypes) {
      if (used.has(type) || !watch.releases.delete(release) || watch.releases.size > 0) continue;
      watch.stop();
      this.#ofTypes.delete(type);
    }
  }

  /** @param id the key of the object as a string */
  closeSingle(id: string): void {
    this.#single.get(id)?.stop();
    this.#single.delete(id);
  }

  stop(): void {
    for (const watch of [...this.#ofTypes.values(), ...this.#single.values()]) watch.stop();
    this.#ofTypes.clear();
    this.#single.clear();
  }

  /** One of the objects for each watch. */
  #typesOf(objects: readonly PlannedObject[]): Map<string, PlannedObject> {
    return new Map(objects.map((planned) => [this.#idOf(planned.key, planned.object.apiVersion), planned]));
  }

  #idOf({ kind, namespace }: ObjectKey, apiVersion: string): string {
    return `${apiVersion}/${kind}${namespace === this.#options.mainNamespace ? '/main' : ''}`;
  }

  #use(resource: ApiResource, { key, release }: Use): TypeWatch {
    const { mainNamespace: namespace } = this.#options;
    const id = this.#idOf(key, resourceApiVersion(resource));
    const part =
      namespace !== undefined &&
      resource.namespaced &&
      (key.namespace === namespace ? { namespace } : { fieldSelector: `metadata.namespace!=${namespace}` });
    const scope = { labelSelector: RELEASE_LABEL, ...part };
    const watch = this.#ofTypes.getOrInsertComputed(id, () => this.#open(resource, scope));
    watch.releases.add(release);
    return watch;
  }

  #open(resource: ApiResource, scope: WatchScope): TypeWatch {
    const { client, now, onFault, onMissed } = this.#options;
    const hooks = {
      ...this.#listener,
      fault: onFault,
      missed: (objects: number) => onMissed(resource.kind, objects),
      facts: () => this.facts.of(resource),
      now,
    };
    return new TypeWatch(client, resource, hooks, scope);
  }

  /** Watches an object without Convoy's label on its own, since the watch of its type does not include it. */
  #watchSingle(id: string, resource: ApiResource, { metadata }: KubeObject): void {
    const isLabelled = metadata.labels?.[RELEASE_LABEL] !== undefined;
    if (isLabelled) this.closeSingle(id);
    if (isLabelled || this.#single.has(id)) return;
    const { name, namespace } = metadata;
    const scope = {
      fieldSelector: selectorOfName(name),
      ...(namespace === undefined ? {} : { namespace }),
    };
    this.#single.set(id, this.#open(resource, scope));
  }
}
