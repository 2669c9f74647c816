import { type KubeObject, storeKey } from '../../api/object.ts';
import { isOlderVersion } from './watchTimes.ts';

/** A list of which only the metadata is used. */
interface Listed {
  items: readonly KubeObject[];
  resourceVersion: string;
}

/**
 * Compares a list with the objects known from a watch, to detect events that the watch has missed. The watch
 * may lag behind the list or be ahead of it, so a difference is only a suspicion: any event of the object
 * clears it, and what remains when the watch has caught up with the list was missed.
 */
export class ListCheck {
  /** Resolves when the watch has reached the resourceVersion of the list. */
  readonly caughtUp = Promise.withResolvers<undefined>();
  readonly #version: string;
  readonly #suspects: Set<string>;

  /** @param known the objects known from the watch when the list arrived */
  constructor({ items, resourceVersion }: Listed, known: readonly KubeObject[]) {
    this.#version = resourceVersion;
    const listed = new Map(items.map((item) => [storeKey(item.metadata), item]));
    const mirrored = new Map(known.map((object) => [storeKey(object.metadata), object]));
    const keys = new Set([...listed.keys(), ...mirrored.keys()]);
    this.#suspects = new Set([...keys].filter((key) => this.#differs(mirrored.get(key), listed.get(key))));
  }

  /** Keys of objects that differ and had no event since. */
  get missed(): ReadonlySet<string> {
    return this.#suspects;
  }

  /** @param key key of the object of an event; undefined for a bookmark */
  note(key: string | undefined, resourceVersion: string | undefined): void {
    if (key !== undefined) this.#suspects.delete(key);
    if (!isOlderVersion(resourceVersion, this.#version)) this.caughtUp.resolve(undefined);
  }

  /** Call when the whole collection was listed again, which makes this check obsolete. */
  replaced(): void {
    this.#suspects.clear();
    this.caughtUp.resolve(undefined);
  }

  #differs(known: KubeObject | undefined, listed: KubeObject | undefined): boolean {
    if (listed === undefined) return !this.#isNewer(known);
    if (known?.metadata.uid !== listed.metadata.uid) return !this.#isNewer(known);
    return isOlderVersion(known?.metadata.resourceVersion, listed.metadata.resourceVersion);
  }

  /** Whether the object was created or changed after the list. */
  #isNewer(known: KubeObject | undefined): boolean {
    return isOlderVersion(this.#version, known?.metadata.resourceVersion);
  }
}
