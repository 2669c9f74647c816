import { type KubeObject, storeKey } from '../../api/object.ts';

/**
 * Callbacks for changes, called in order after the store was updated. They block the watch, so they should
 * only put a key into a queue. A returned promise is not awaited, but its error is reported.
 */
export interface ChangeHandler<T> {
  onAdd?(object: T): void;
  onUpdate?(object: T, previous: T): void;
  /** `finalStateKnown` is false if the deletion event was missed; `object` is then the last known state. */
  onDelete?(object: T, finalStateKnown: boolean): void;
}

/**
 * Stores objects of one kind and derives the changes from new states: each uid is added once, updated any
 * number of times, and deleted once. An error in one handler affects neither the others nor the store.
 */
export class ObjectStore<T extends KubeObject> {
  readonly #objects = new Map<string, T>();
  readonly #onError: (error: unknown) => void;
  /** Copied on each change, so that a handler can add another one. */
  #handlers: readonly ChangeHandler<T>[] = [];

  /** `onError` receives the errors of handlers; it must not throw. */
  constructor(onError: (error: unknown) => void) {
    this.#onError = onError;
  }

  /** Adds a handler and calls it for the existing objects. */
  addHandler(handler: ChangeHandler<T>): void {
    for (const object of this.list()) this.#emit((one) => one.onAdd?.(object), [handler]);
    this.#handlers = [...this.#handlers, handler];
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
      this.#emit((handler) => handler.onUpdate?.(object, known));
      return;
    }
    if (known !== undefined) this.#drop(key, known, false);
    this.#objects.set(key, object);
    this.#emit((handler) => handler.onAdd?.(object));
  }

  #drop(key: string, object: T, finalStateKnown: boolean): void {
    this.#objects.delete(key);
    this.#emit((handler) => handler.onDelete?.(object, finalStateKnown));
  }

  #emit(call: (handler: ChangeHandler<T>) => unknown, handlers = this.#handlers): void {
    for (const handler of handlers) {
      try {
        const outcome = call(handler);
        if (outcome instanceof Promise) outcome.catch(this.#onError);
      } catch (error) {
        this.#onError(error);
      }
    }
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
