import { isDeepStrictEqual } from 'node:util';
import { storeKey } from '../../api/object.ts';
import type { Release, Source } from '../../api/release.ts';
import type { Reflector } from '../../kube/watch/reflector.ts';
import { unlessAborted, within } from '../../runtime/time/clock.ts';
import { othersThan, reasonOf } from './heirs.ts';
import { UnreadChanges } from './unreadChanges.ts';

/** How long one reconcile waits until other Releases have said whether they want its data (ms). */
const SETTLED_WITHIN_MS = 10_000;
/** How long it is repeated while this process knows that they have not. Longer than a fetch can take (ms). */
const PUT_OFF_MS = 120_000;

/** Releases are named by their keys. */
export interface NeighboursOptions {
  /** Aborts the reconcile of a Release, and puts it at the end of the queue. */
  requeue: (release: string) => void;
  /** Resolves once `unread` has all changes of the sources of these Releases in the cluster. */
  catchUp: (releases: readonly string[], signal: AbortSignal) => Promise<void>;
  isFetching: (release: string) => boolean;
}

/** Holds a deletion of data back until the other Releases of its namespace have said what they want: one commit can move an object. */
export class Neighbours {
  /** The changes of specs and sources in this shard. After a start, each may have changed. */
  readonly unread = new UnreadChanges();
  readonly #releases: Reflector<Release>;
  readonly #options: NeighboursOptions;
  /** When the deletion of a Release was first put off. */
  readonly #putOffMs = new Map<string, number>();
  #changed = Promise.withResolvers<undefined>();

  constructor(releases: Reflector<Release>, options: NeighboursOptions) {
    this.#releases = releases;
    this.#options = options;
    releases.onChange(() => this.#announce());
  }

  /** Call this when a reconcile has ended, which may need no write. */
  reconciled(written: Release): void {
    this.#putOffMs.delete(storeKey(written));
    this.#hasRead(written);
  }

  forget(key: string): void {
    this.#putOffMs.delete(key);
    this.unread.forget(key);
  }

  /**
   * Resolves when data may be deleted. Until then it can abort the reconcile, whose worker the others may need.
   * @param release as it was last written, which the watch may not show yet
   * @throws ConnectionError, ApiError if it cannot be known what the others want; the reason of the signal
   */
  async settled(release: Release, signal: AbortSignal): Promise<void> {
    const key = storeKey(release);
    const isDeleted = release.metadata.deletionTimestamp !== undefined;
    // Two Releases that prune must not wait for each other.
    this.#hasRead(release);
    const isRecent = Date.now() - Date.parse(release.status?.attempt?.startedAt ?? '') < SETTLED_WITHIN_MS;
    await Promise.all([
      this.#options.catchUp(this.#of(release).map(storeKey), signal),
      // A deletion that begins has just come by the same watch as all changes before it.
      isDeleted && reasonOf(release) !== 'Deleting' ? undefined : this.#releases.catchUp('Releases', signal),
    ]);
    const isQueued = (other: Release): boolean => this.unread.hasChanged(storeKey(other));
    if (!this.#putOffMs.has(key) && this.#of(release).some(isQueued)) this.#putOff(key, signal);

    const until = performance.now() + SETTLED_WITHIN_MS;
    const isAwaited = (other: Release): boolean =>
      this.#isDue(other) || seemsBehind(other, release, isRecent);
    while (this.#of(release).some(isAwaited) && performance.now() < until)
      await unlessAborted(within(this.#changed.promise, until - performance.now()), signal);
    if (performance.now() >= until) await this.#releases.catchUp('Releases', signal);
    if (this.#of(release).some((other) => this.#isDue(other))) this.#putOff(key, signal);
    // The others have answered for the newer source, in which the objects may be back.
    if (!isDeleted && this.unread.hasChanged(key)) this.#options.requeue(key);
    signal.throwIfAborted();
  }

  /** Not forever: in a busy namespace, one Release or another is always due. */
  #putOff(key: string, signal: AbortSignal): void {
    const sinceMs = this.#putOffMs.get(key) ?? performance.now();
    this.#putOffMs.set(key, sinceMs);
    if (performance.now() - sinceMs < PUT_OFF_MS) this.#options.requeue(key);
    signal.throwIfAborted();
  }

  /** Whether this process is still to find out what the Release wants. */
  #isDue(release: Release): boolean {
    return this.unread.has(release) || this.#options.isFetching(storeKey(release));
  }

  /** Whichever Cluster they have: two can lead to the same cluster. */
  #of(release: Release): Release[] {
    return othersThan(release, this.#releases.list()).filter(
      ({ metadata, spec }) =>
        metadata.namespace === release.metadata.namespace && spec.suspend !== true && spec.pin === undefined,
    );
  }

  #hasRead(written: Release): void {
    if (this.unread.read(written)) this.#announce();
  }

  #announce(): void {
    this.#changed.resolve(undefined);
    this.#changed = Promise.withResolvers();
  }
}

/** Judges by the status, which is all that is known of other shards. @param isRecent whether the own version has just come */
function seemsBehind({ metadata, spec, status }: Release, own: Release, isRecent: boolean): boolean {
  const isTesting = status?.attempt?.dryRunPassed === false && status.lastAttempted?.failure === undefined;
  // It may have the revision, but not yet what that needs.
  const isUnread = status?.lastAttempted?.failure?.stage === 'Source';
  const hasOldRevision =
    own.metadata.deletionTimestamp === undefined &&
    isDeepStrictEqual(spec.source, own.spec.source) &&
    (isUnread ? status.lastAttempted : status?.source)?.revision !== (own.status?.source?.revision ?? '');
  // Its revision cannot be compared, so it only gets time.
  const mayBeNext = isRecent && status?.awaited === undefined && isOtherPart(spec.source, own.spec.source);
  return status?.observedGeneration !== metadata.generation || isTesting || hasOldRevision || mayBeNext;
}

/** Whether two sources read the same ConfigMap, Secret or repository in different ways. */
function isOtherPart(a: Source, b: Source): boolean {
  const originOf = ({ configMap, secret, git }: Source): string | undefined =>
    configMap?.name ?? secret?.names[0] ?? git?.url;
  return originOf(a) !== undefined && originOf(a) === originOf(b) && !isDeepStrictEqual(a, b);
}
