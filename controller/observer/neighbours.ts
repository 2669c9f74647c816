import { isDeepStrictEqual } from 'node:util';
import { FORCE_FINALIZE } from '../../api/annotations.ts';
import { storeKey } from '../../api/object.ts';
import type { Release, Source } from '../../api/release.ts';
import { originOf } from '../../engine/source/place.ts';
import type { Reflector } from '../../kube/watch/reflector.ts';
import { Bell } from '../base/bell.ts';
import { othersThan, reasonOf } from './heirs.ts';
import { UnreadChanges } from './unreadChanges.ts';

/** How long a reconcile waits for the turns of others, before it leaves its worker to them (ms). */
const TURNS_MS = 2_000;
/** How long it waits for those that only seem to be behind (ms). */
const SETTLED_WITHIN_MS = 10_000;

/** Releases are named by their keys. */
export interface NeighboursOptions {
  wake: (release: string) => void;
  /** Aborts the reconcile of a Release. */
  supersede: (release: string) => void;
  /** Resolves once `unread` has all changes of the sources of these Releases in the cluster. */
  catchUp: (releases: readonly string[], signal: AbortSignal) => Promise<void>;
}

/** A deletion that waits for the turn of another Release. */
interface Wait {
  for: string;
  /** The version that deletes, and the last change of others that it waits for. */
  of: string;
  upTo: number;
  /** Whether the running reconcile has come to it. */
  isRenewed: boolean;
}

/** Holds a deletion of data back until the other Releases of its namespace have said what they want: one commit can move an object. */
export class Neighbours {
  /** The changes of specs and sources in this shard. After a start, each may have changed. */
  readonly unread = new UnreadChanges();
  readonly #releases: Reflector<Release>;
  readonly #options: NeighboursOptions;
  readonly #waits = new Map<string, Wait>();
  readonly #changed = new Bell();

  constructor(releases: Reflector<Release>, options: NeighboursOptions) {
    this.#releases = releases;
    this.#options = options;
    releases.onChange((one) => (followsSource(one) ? this.#changed.ring() : this.#hadTurn(storeKey(one))));
  }

  /** Call this when a reconcile has ended, which may need no write. */
  reconciled(written: Release): void {
    const key = storeKey(written);
    const wait = this.#waits.get(key);
    if (wait?.isRenewed === true) wait.isRenewed = false;
    else this.#waits.delete(key);
    if (this.unread.read(written)) this.#hadTurn(key);
  }

  forget(key: string): void {
    this.#waits.delete(key);
    this.unread.forget(key);
    this.#hadTurn(key);
  }

  /**
   * @param release as it was last written, which the watch may not show yet
   * @returns why no data may be deleted yet; the Release is woken when that has changed
   * @throws ConnectionError, ApiError if it cannot be known what the others want; the reason of the signal
   */
  async objection(release: Release, signal: AbortSignal): Promise<string | undefined> {
    const key = storeKey(release);
    const isDeleted = release.metadata.deletionTimestamp !== undefined;
    // Two Releases that prune must not wait for each other.
    if (this.unread.read(release)) this.#hadTurn(key);
    const isRecent = Date.now() - Date.parse(release.status?.attempt?.startedAt ?? '') < SETTLED_WITHIN_MS;
    await Promise.all([
      this.#options.catchUp([key, ...this.#of(release).map(storeKey)], signal),
      // A deletion that begins has just come by the same watch as all changes before it.
      isDeleted && reasonOf(release) !== 'Deleting' ? undefined : this.#releases.catchUp('Releases', signal),
    ]);
    const isForced = isDeleted && release.metadata.annotations?.[FORCE_FINALIZE] === 'true';
    const due = isForced ? undefined : await this.#stillDue(release, signal);
    if (due !== undefined)
      return `nothing is deleted until the Release ${due} has read its source, since it may take objects over – if that lasts, check or suspend it`;

    const isBehind = (other: Release): boolean =>
      this.unread.has(other) || seemsBehind(other, release, isRecent);
    if (!(await this.#changed.until(() => !this.#of(release).some(isBehind), SETTLED_WITHIN_MS, signal)))
      await this.#releases.catchUp('Releases', signal);
    // The others have answered for the newer source, in which the objects may be back. Its change has queued the next reconcile.
    if (!isDeleted && this.unread.hasChanged(key)) this.#options.supersede(key);
    signal.throwIfAborted();
    return undefined;
  }

  /** The last of the Releases that had changed when this deletion first asked, and have not had their turn. */
  async #stillDue(release: Release, signal: AbortSignal): Promise<string | undefined> {
    const key = storeKey(release);
    const of = release.metadata.deletionTimestamp ?? release.status?.lastAttempted?.renderRef ?? '';
    const before = this.#waits.get(key);
    const upTo = before?.of === of ? before.upTo : this.unread.latest;
    const last = (): string | undefined =>
      this.#of(release)
        .map(storeKey)
        .findLast((other) => this.unread.isDue(other, upTo));
    await this.#changed.until(() => last() === undefined, TURNS_MS, signal);
    const due = last();
    if (due !== undefined) this.#waits.set(key, { for: due, of, upTo, isRenewed: true });
    return due;
  }

  /** Whichever Cluster they have: two can lead to the same cluster. */
  #of(release: Release): Release[] {
    return othersThan(release, this.#releases.list()).filter(
      (other) => other.metadata.namespace === release.metadata.namespace && followsSource(other),
    );
  }

  #hadTurn(key: string): void {
    this.#changed.ring();
    for (const [waiting, wait] of this.#waits) if (wait.for === key) this.#options.wake(waiting);
  }
}

function followsSource({ metadata, spec }: Release): boolean {
  return metadata.deletionTimestamp === undefined && spec.suspend !== true && spec.pin === undefined;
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
  return originOf(a) !== undefined && originOf(a) === originOf(b) && !isDeepStrictEqual(a, b);
}
