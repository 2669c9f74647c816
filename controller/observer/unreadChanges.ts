import { storeKey } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { isOlderVersion } from '../../kube/watch/watchTimes.ts';

/** The Releases with a change that their status does not show yet. */
export class UnreadChanges {
  /** By key; after the reconcile, the resourceVersion that has its result. */
  readonly #states = new Map<string, 'changed' | 'reading' | { version: string | undefined }>();

  changed(key: string): void {
    this.#states.set(key, 'changed');
  }

  /** Whether that has happened since its last reconcile began. */
  hasChanged(key: string): boolean {
    return this.#states.get(key) === 'changed';
  }

  reading(key: string): void {
    if (this.#states.get(key) === 'changed') this.#states.set(key, 'reading');
  }

  /** @param written the Release with what the reconcile has found. @returns whether that was due */
  read(written: Release): boolean {
    const key = storeKey(written);
    if (this.#states.get(key) !== 'reading') return false;
    this.#states.set(key, { version: written.metadata.resourceVersion });
    return true;
  }

  /** @param seen the Release as the watch has it */
  has(seen: Release): boolean {
    const state = this.#states.get(storeKey(seen));
    return typeof state === 'string' || isOlderVersion(seen.metadata.resourceVersion, state?.version);
  }

  forget(key: string): void {
    this.#states.delete(key);
  }
}
