import type { Release } from '../api/release.ts';
import { isOlderVersion } from '../kube/watch/watchTimes.ts';

/**
 * The Releases as this process last wrote them. The watch may lag behind our own writes, and a reconcile must not start from
 * a stale status: it could apply a render again that was just rolled back.
 */
export class LatestReleases {
  readonly #written = new Map<string, Release>();

  written(key: string, release: Release): void {
    this.#written.set(key, release);
  }

  /** @returns the newer one of `seen`, which comes from the watch, and of what was written, which is forgotten once it is seen */
  of(key: string, seen: Release | undefined): Release | undefined {
    const written = this.#written.get(key);
    const isBehind =
      seen !== undefined &&
      seen.metadata.uid === written?.metadata.uid &&
      isOlderVersion(seen.metadata.resourceVersion, written?.metadata.resourceVersion);
    if (isBehind) return written;
    this.#written.delete(key);
    return seen;
  }
}
