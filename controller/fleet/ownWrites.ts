import { type KubeObject, type ObjectMeta, storeKey } from '../../api/object.ts';
import { isOlderVersion } from '../../kube/watch/watchTimes.ts';

/** After this time, a write that the watch has not shown is no longer waited for (ms). */
const PATIENCE_MS = 10_000;

/**
 * What a Fleet has written and the watches have not reported yet. Until they do, a tick would decide from the past and write the same
 * again.
 */
export class OwnWrites {
  /** The version that the cache must have reached, undefined if the object was deleted, and when that was written. */
  readonly #expected = new Map<string, { version: string | undefined; atMs: number }>();
  readonly #cached: (kind: string, key: string) => KubeObject | undefined;

  /** @param cached reads the cache of a kind by `namespace/name` */
  constructor(cached: (kind: string, key: string) => KubeObject | undefined) {
    this.#cached = cached;
  }

  wrote({ kind, metadata }: KubeObject): void {
    this.#expect(kind, metadata, metadata.resourceVersion);
  }

  deleted({ kind, metadata }: KubeObject): void {
    this.#expect(kind, metadata, undefined);
  }

  /** True if the caches show everything, except for objects that somebody else has deleted meanwhile. */
  get areSeen(): boolean {
    for (const [id, { version, atMs }] of this.#expected) {
      const [kind = '', key = ''] = id.split(' ');
      const isOld = performance.now() - atMs > PATIENCE_MS;
      const seen = this.#cached(kind, key)?.metadata.resourceVersion;
      const isSeen =
        version === undefined ? seen === undefined : seen !== undefined && !isOlderVersion(seen, version);
      if (!isSeen && !isOld) return false;
      this.#expected.delete(id);
    }
    return true;
  }

  #expect(kind: string, metadata: ObjectMeta, version: string | undefined): void {
    this.#expected.set(`${kind} ${storeKey(metadata)}`, { version, atMs: performance.now() });
  }
}
