import type { Release } from '../../api/release.ts';
import { type InventoryView, readInventory } from '../session/inventory.ts';
import type { Watched } from './watched.ts';

const AT_ONCE = 8;

/** The inventories of the rows of one tab. They are read in the background, so that the list does not wait for them. */
export class RowInventories {
  readonly #watched: Watched;
  readonly #changed: () => void;
  /** By the UID of the Release. */
  readonly #known = new Map<string, { version: string; view: InventoryView }>();
  readonly #reading = new Set<string>();
  #wanted = new Map<string, Release>();
  #failure: Error | undefined;

  constructor(watched: Watched, changed: () => void) {
    this.#watched = watched;
    this.#changed = changed;
  }

  /**
   * Reads those that are new or have changed, and forgets all others.
   * @throws the error of an earlier read; the next call tries again
   */
  follow(releases: readonly Release[]): void {
    this.#wanted = new Map(releases.map((release) => [release.metadata.uid ?? '', release]));
    for (const uid of this.#known.keys()) if (!this.#wanted.has(uid)) this.#known.delete(uid);
    const failure = this.#failure;
    this.#failure = undefined;
    if (failure !== undefined) throw failure;
    this.#readNext();
  }

  /** As it was read last. */
  of({ metadata }: Release): InventoryView | undefined {
    return this.#known.get(metadata.uid ?? '')?.view;
  }

  #readNext(): void {
    for (const [uid, release] of this.#wanted) {
      if (this.#reading.size >= AT_ONCE || this.#failure !== undefined) return;
      const isCurrent = this.#known.get(uid)?.version === this.#watched.inventoryVersion(release);
      if (!isCurrent && !this.#reading.has(uid)) void this.#read(uid, release);
    }
  }

  async #read(uid: string, release: Release): Promise<void> {
    this.#reading.add(uid);
    try {
      const version = this.#watched.inventoryVersion(release);
      const view = await readInventory(this.#watched.session, release);
      this.#known.set(uid, { version, view });
    } catch (error) {
      this.#failure = error as Error;
    }
    this.#reading.delete(uid);
    this.#changed();
    this.#readNext();
  }
}
