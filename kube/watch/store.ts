import { type KubeObject, storeKey } from '../../api/object.ts';

/** A change of one object in a store. */
export type StoreChange<T> =
  | { type: 'add'; object: T }
  | { type: 'update'; object: T; previous: T }
  /** `finalStateKnown` is false if the deletion event was missed; `object` is then the last known state. */
  | { type: 'delete'; object: T; finalStateKnown: boolean };

/**
 * Stores objects of one kind and derives the changes from new states: each uid is added once, updated any
 * number of times, and deleted once. A change is emitted after the store was updated.
 */
export class ObjectStore<T extends KubeObject> {
  readonly #objects = new Map<string, T>();
  readonly #emit: (change: StoreChange<T>) => void;

  /** `emit` must not throw. */
  constructor(emit: (change: StoreChange<T>) => void) {
    this.#emit = emit;
  }

  /** `key` is a `storeKey`. */
  get(key: string): T | undefined {
    return this.#objects.get(key);
  }

  /** Returns all objects in the order in which they were added. */
  list(): T[] {
    return [...this.#objects.values()];
  }

  /** Replaces the whole content. Objects that are missing in `objects` were deleted without an event. */
  replace(objects: Iterable<T>): void {
    const next = new Map<string, T>();
    for (const object of objects) next.set(storeKey(object.metadata), object);
    for (const [key, known] of [...this.#objects]) {
      if (!next.has(key)) this.#drop(key, known, false);
    }
    for (const [key, object] of next) this.#set(key, object);
  }

  /** Stores an object from an ADDED or MODIFIED event. A state that is already known is ignored. */
  put(object: T): void {
    this.#set(storeKey(object.metadata), object);
  }

  /** Removes an object after a DELETED event, which contains its final state. */
  remove(object: T): void {
    const key = storeKey(object.metadata);
    const known = this.#objects.get(key);
    if (known === undefined) return;
    if (isSame(object, known)) this.#drop(key, object, true);
    else this.#drop(key, known, false);
  }

  #set(key: string, object: T): void {
    const known = this.#objects.get(key);
    if (known !== undefined && isSame(object, known)) {
      if (hasSameVersion(object, known)) return;
      this.#objects.set(key, object);
      this.#emit({ type: 'update', object, previous: known });
      return;
    }
    if (known !== undefined) this.#drop(key, known, false);
    this.#objects.set(key, object);
    this.#emit({ type: 'add', object });
  }

  #drop(key: string, object: T, finalStateKnown: boolean): void {
    this.#objects.delete(key);
    this.#emit({ type: 'delete', object, finalStateKnown });
  }
}

/** Compares the uid, because a recreated object has the same name but another uid. */
function isSame(a: KubeObject, b: KubeObject): boolean {
  return a.metadata.uid === b.metadata.uid;
}

function hasSameVersion(a: KubeObject, b: KubeObject): boolean {
  return (
    a.metadata.resourceVersion !== undefined && a.metadata.resourceVersion === b.metadata.resourceVersion
  );
}
