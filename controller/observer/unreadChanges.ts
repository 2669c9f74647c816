import { storeKey } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { isOlderVersion } from '../../kube/watch/watchTimes.ts';

interface Changes {
  /** The number of the first change since the last reconcile began. */
  queued?: number | undefined;
  /** The number of the first change that a reconcile has begun with. */
  reading?: number | undefined;
  /** The resourceVersion that has the last result. */
  version?: string | undefined;
}

/**
 * The Releases with a change that their status does not show yet. Among thousands there is always one, so changes are numbered: a wait
 * for those up to `latest` ends after one turn of each.
 */
export class UnreadChanges {
  readonly #changes = new Map<string, Changes>();
  #latest = 0;

  get latest(): number {
    return this.#latest;
  }

  changed(key: string): void {
    this.#latest += 1;
    this.#changes.getOrInsertComputed(key, () => ({})).queued ??= this.#latest;
  }

  /** Whether that has happened since its last reconcile began. */
  hasChanged(key: string): boolean {
    return this.#changes.get(key)?.queued !== undefined;
  }

  reading(key: string): void {
    const changes = this.#changes.get(key);
    if (changes === undefined) return;
    changes.reading ??= changes.queued;
    changes.queued = undefined;
  }

  /** @param written the Release with what the reconcile has found. @returns whether that was due */
  read(written: Release): boolean {
    const changes = this.#changes.get(storeKey(written));
    if (changes?.reading === undefined) return false;
    changes.reading = undefined;
    changes.version = written.metadata.resourceVersion;
    return true;
  }

  /** Whether a change up to this number still needs a reconcile. */
  isDue(key: string, upTo: number): boolean {
    const { reading, queued = Infinity } = this.#changes.get(key) ?? {};
    return (reading ?? queued) <= upTo;
  }

  /** @param seen the Release as the watch has it */
  has(seen: Release): boolean {
    const key = storeKey(seen);
    return (
      this.isDue(key, this.#latest) ||
      isOlderVersion(seen.metadata.resourceVersion, this.#changes.get(key)?.version)
    );
  }

  forget(key: string): void {
    this.#changes.delete(key);
  }
}
