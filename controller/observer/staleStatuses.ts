import { storeKey } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { UnreadChanges } from './unreadChanges.ts';

/** The Releases of this shard whose status may say healthy only because they have not had their turn. No gate may open on it. */
export class StaleStatuses {
  /** The changes of their objects. */
  readonly health = new UnreadChanges();
  readonly #inherited = new Set<string>();

  /** Keys of those whose status an earlier process has written. */
  get inherited(): ReadonlySet<string> {
    return this.#inherited;
  }

  add(release: Release): void {
    if (release.status?.conditions === undefined) return;
    this.#inherited.add(storeKey(release));
    this.health.changed(storeKey(release));
  }

  /** @returns whether the status was inherited */
  reconciled(written: Release): boolean {
    this.health.read(written);
    return this.#inherited.delete(storeKey(written));
  }

  forget(key: string): void {
    this.#inherited.delete(key);
    this.health.forget(key);
  }
}
