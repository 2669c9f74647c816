import type { KubeObject } from '../../api/object.ts';
import type { Reflector } from '../../kube/watch/reflector.ts';

/** The objects of one kind: from one watch for the cluster, or from a watch for each namespace. */
export class Mirror<T extends KubeObject> {
  readonly #parts: ReadonlyMap<string | undefined, Reflector<T>>;

  /** @param parts by namespace; undefined stands for all */
  constructor(parts: Iterable<[string | undefined, Reflector<T>]>) {
    this.#parts = new Map(parts);
  }

  list(): T[] {
    return this.#parts.get(undefined)?.list() ?? [...this.#parts.values()].flatMap((part) => part.list());
  }

  get(key: string): T | undefined {
    return this.#partFor(key.split('/')[0])?.get(key);
  }

  follows(namespace: string): boolean {
    return this.#partFor(namespace)?.isFollowing === true;
  }

  async synced(): Promise<void> {
    await Promise.all([...this.#parts.values()].map((part) => part.synced));
  }

  #partFor(namespace: string | undefined): Reflector<T> | undefined {
    return this.#parts.get(undefined) ?? this.#parts.get(namespace);
  }
}
