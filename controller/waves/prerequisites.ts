import { describe, keyOf, keyString, type KubeObject, type ObjectKey } from '../../api/object.ts';
import type { TargetCluster } from '../../apply/cluster/cluster.ts';
import { BeingRecreated, NamesTaken } from '../../apply/cluster/errors.ts';
import { conflictOfNames, existence } from '../../engine/plan/existence.ts';
import { crdResources } from '../../kube/discovery/crdResources.ts';
import { unlessAborted } from '../../runtime/time/clock.ts';
import { followObjects } from '../../kube/watch/followObjects.ts';

interface Tracked {
  key: ObjectKey;
  /** The last state seen; undefined if the object was not seen yet. */
  object: KubeObject | undefined;
  usable: boolean;
  becomesUsable: PromiseWithResolvers<undefined>;
}

/**
 * Tracks the objects that others need in order to exist: Namespaces, CRDs and APIServices. Most are usable when their apply is
 * answered, which costs no further request. The others are watched until they are.
 */
export class Prerequisites {
  readonly #cluster: TargetCluster;
  readonly #tracked = new Map<string, Tracked>();
  readonly #following = new Set<string>();
  readonly #stop = new AbortController();
  #failure: Error | undefined;

  /** @param needed the objects that others in the render need; only these are tracked */
  constructor(cluster: TargetCluster, needed: Iterable<ObjectKey>) {
    this.#cluster = cluster;
    for (const key of needed) this.#track(key);
  }

  /** Stops the watches. */
  close(): void {
    this.#stop.abort();
  }

  /** Updates the state of an object, and watches it if it is not usable yet. */
  observe(object: KubeObject): void {
    const tracked = this.#tracked.get(keyString(keyOf(object)));
    const state = existence(object);
    if (tracked === undefined || state === undefined) return;
    tracked.object = object;
    if (state.usable) {
      this.#learn(object);
      this.assume(tracked.key);
    } else {
      tracked.usable = false;
      const conflict = conflictOfNames(object);
      if (conflict !== undefined) tracked.becomesUsable.reject(namesTaken(tracked.key, conflict));
      this.#follow(tracked.key, object.metadata.resourceVersion);
    }
  }

  /** Marks an object as usable without its state, if the caller knows that it is. */
  assume(key: ObjectKey): void {
    const tracked = this.#tracked.get(keyString(key));
    if (tracked === undefined) return;
    tracked.usable = true;
    tracked.becomesUsable.resolve(undefined);
  }

  /** True if other objects of the render need this one. */
  isNeeded(key: ObjectKey): boolean {
    return this.#tracked.has(keyString(key));
  }

  isUsable(key: ObjectKey): boolean {
    return this.#track(key).usable;
  }

  /** Resolves when all keys are usable. Rejects when the signal aborts or a watch fails. */
  async usable(keys: readonly ObjectKey[], signal: AbortSignal): Promise<void> {
    if (this.#failure !== undefined) throw this.#failure;
    const usable = Promise.all(keys.map((key) => this.#track(key).becomesUsable.promise));
    await unlessAborted(usable, signal);
  }

  /** Explains for each key why it is not usable yet. */
  explain(keys: Iterable<ObjectKey>): string[] {
    const waiting = Array.from(keys, (key) => this.#track(key)).filter(({ usable }) => !usable);
    return waiting.map(({ key, object }) => {
      const why =
        object === undefined ? 'it is not applied' : (existence(object)?.message ?? 'its state is unknown');
      return `${describe(key)} is not usable yet: ${why}`;
    });
  }

  #track(key: ObjectKey): Tracked {
    return this.#tracked.getOrInsertComputed(keyString(key), () => {
      const becomesUsable = Promise.withResolvers<undefined>();
      // Prevents an unhandled rejection if nothing waits for this object.
      becomesUsable.promise.catch(() => undefined);
      return { key, object: undefined, usable: false, becomesUsable };
    });
  }

  /** Starts one watch for all awaited objects of a type. It also covers objects that are applied later. */
  #follow({ group, kind }: ObjectKey, resourceVersion: string | undefined): void {
    const type = `${group}/${kind}`;
    if (this.#following.has(type)) return;
    this.#following.add(type);
    const waiting = (): Tracked[] =>
      [...this.#tracked.values()].filter(
        ({ key, object, usable }) =>
          key.group === group && key.kind === kind && object !== undefined && !usable,
      );
    void this.#followType(group, kind, waiting, resourceVersion)
      .catch((error: unknown) => {
        this.#failure = error instanceof Error ? error : new Error(String(error));
        for (const tracked of waiting()) tracked.becomesUsable.reject(error);
      })
      .finally(() => this.#following.delete(type));
  }

  async #followType(
    group: string,
    kind: string,
    waiting: () => Tracked[],
    resourceVersion: string | undefined,
  ): Promise<void> {
    const resource = await this.#cluster.discovery.resourceFor(group, kind);
    if (resource === undefined) throw new Error(`the cluster does not serve ${group}/${kind}`);
    await followObjects({
      client: this.#cluster.watcher,
      resource,
      names: () => waiting().map(({ key }) => key.name),
      seen: (name, object) => {
        if (object === undefined) this.#gone({ group, kind, namespace: '', name });
        else this.observe(object);
      },
      ...(resourceVersion === undefined ? {} : { resourceVersion }),
      signal: this.#stop.signal,
    });
  }

  /** It was still being deleted when it was applied. Only another apply brings it back, so waiting is in vain. */
  #gone(key: ObjectKey): void {
    const tracked = this.#track(key);
    tracked.object = undefined;
    tracked.becomesUsable.reject(new BeingRecreated(`${describe(key)} is gone, and is created again`));
  }

  /** Registers the types of a CRD, which saves a discovery request. */
  #learn(object: KubeObject): void {
    if (object.kind !== 'CustomResourceDefinition') return;
    for (const resource of crdResources(object)) this.#cluster.discovery.register(resource);
  }
}

function namesTaken({ name }: ObjectKey, conflict: string): NamesTaken {
  return new NamesTaken(
    `${name} is not served: ${conflict} by another CustomResourceDefinition – give it other names, or delete that one, which deletes its objects`,
  );
}
