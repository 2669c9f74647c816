import { isDeepStrictEqual } from 'node:util';
import type { ReadyReason } from '../../api/conditions.ts';
import { storeKey } from '../../api/object.ts';
import { labelledOwner } from '../../api/ownership.ts';
import type { Release, Source } from '../../api/release.ts';
import { conditionOf } from '../../engine/status/conditions.ts';
import type { Reflector } from '../../kube/watch/reflector.ts';
import { unlessAborted, within } from '../../runtime/time/clock.ts';
import { UnreadSources } from './unreadSources.ts';

/** How long a deletion of data waits until other Releases have said whether they want it (ms). */
const SETTLED_WITHIN_MS = 10_000;

/** With these reasons, a Release may be waiting for the one that waits for its objects. */
export const WAITS_FOR_OTHERS: ReadonlySet<string | undefined> = new Set<ReadyReason>([
  'WaitingForDependency',
  'DependencyFailed',
  'WaitingForClusterWave',
  'ClusterWaveFailed',
  'OwnershipConflict',
]);

/** The Releases that wait for objects of others (docs/reference/deletion.md, "Moving objects to another Release"). */
export class Heirs {
  readonly releases: Reflector<Release>;
  readonly unread = new UnreadSources();
  readonly #wake: (release: string) => void;
  /** Aborts the reconcile of a Release. */
  readonly #supersede: (release: string) => void;
  /** Those that wait, by their UIDs: there are few among thousands. */
  readonly #waiting = new Map<string | undefined, Release>();
  #changed = Promise.withResolvers<undefined>();

  constructor(
    releases: Reflector<Release>,
    wake: (release: string) => void,
    supersede: (release: string) => void,
  ) {
    this.releases = releases;
    this.#wake = wake;
    this.#supersede = supersede;
    const learn = (release: Release): void => this.#learn(release, release.status?.awaited !== undefined);
    releases.addHandler({
      onAdd: learn,
      onUpdate: (release, before) => {
        learn(release);
        if (reasonOf(release) !== reasonOf(before)) this.#wakeParentsOf(release);
        const known = new Set(stoppedBy(before));
        if (stoppedBy(release).every((uid) => known.has(uid))) return;
        for (const other of othersThan(release, releases.list()))
          if (WAITS_FOR_OTHERS.has(reasonOf(other)) && areRelated(release, other)) wake(storeKey(other));
      },
      onDelete: (release) => this.#learn(release, false),
    });
  }

  /** The Releases that have applied this one may wait for it with their prune or a gate. */
  #wakeParentsOf(release: Release): void {
    const line = new Set([release]);
    for (const child of line) {
      const parent = this.releases.get(labelledOwner(child));
      if (parent === undefined || line.has(parent)) return;
      line.add(parent);
      if (reasonOf(parent) === 'WaitingForStage' || stoppedBy(release).length > 0)
        this.#wake(storeKey(parent));
    }
  }

  #learn(release: Release, isWaiting: boolean): void {
    if (isWaiting) this.#waiting.set(release.metadata.uid, release);
    else this.#waiting.delete(release.metadata.uid);
    this.#announce();
  }

  /** Call this when a Release has said what it wants, which may need no write. */
  hasRead(written: Release): void {
    if (this.unread.read(written)) this.#announce();
  }

  #announce(): void {
    this.#changed.resolve(undefined);
    this.#changed = Promise.withResolvers();
  }

  /**
   * The Releases that wait, as `namespace/name`, by the UIDs of the objects.
   * @param options `onlyStopped`: without those that could not apply the objects yet
   */
  awaitedFrom(release: Release, { onlyStopped = false } = {}): Map<string, string> {
    return new Map(
      othersThan(release, [...this.#waiting.values()])
        .filter((other) => areRelated(release, other) && (!onlyStopped || stoppedBy(other).length > 0))
        .flatMap((other) => (other.status?.awaited ?? []).map((uid) => [uid, storeKey(other)] as const)),
    );
  }

  /** Reconciles the Releases that wait, after this one has given up objects. */
  wakeFor(release: Release): void {
    for (const key of new Set(this.awaitedFrom(release).values())) this.#wake(key);
  }

  /**
   * Waits for Releases that have changed at the same time: one commit can move an object.
   * @param release as it was last written, which the watch may not show yet
   * @throws ConnectionError if it cannot be known what the others want
   */
  async settled(release: Release, signal: AbortSignal): Promise<void> {
    // Two Releases that prune must not wait for each other.
    this.hasRead(release);
    const startedAt = Date.parse(release.status?.attempt?.startedAt ?? '');
    const isRecent = Date.now() - startedAt < SETTLED_WITHIN_MS;
    // A deletion that begins has just come by the same watch as all changes before it.
    if (release.metadata.deletionTimestamp === undefined || reasonOf(release) === 'Deleting')
      await this.releases.catchUp('Releases', signal);
    const until = performance.now() + SETTLED_WITHIN_MS;
    const isBehind = (other: Release): boolean => {
      const { metadata, spec, status } = other;
      if (spec.suspend === true || spec.pin !== undefined) return false;
      if (this.unread.has(other)) return true;
      const isTesting =
        status?.attempt?.dryRunPassed === false && status.lastAttempted?.failure === undefined;
      // It may have the revision, but not yet what that needs.
      const isUnread = status?.lastAttempted?.failure?.stage === 'Source';
      const hasOldRevision =
        release.metadata.deletionTimestamp === undefined &&
        isDeepStrictEqual(spec.source, release.spec.source) &&
        (isUnread ? status.lastAttempted : status?.source)?.revision !==
          (release.status?.source?.revision ?? '');
      // Its revision cannot be compared, so it only gets time.
      const mayBeNext =
        isRecent && status?.awaited === undefined && isOtherPart(spec.source, release.spec.source);
      return status?.observedGeneration !== metadata.generation || isTesting || hasOldRevision || mayBeNext;
    };
    // The watch of their source may be late, too.
    for (const other of neighboursOf(release, this.releases.list()))
      if (
        (other.spec.source.configMap ?? other.spec.source.secret) &&
        !this.unread.has(other) &&
        isBehind(other)
      )
        this.#wake(storeKey(other));
    while (neighboursOf(release, this.releases.list()).some(isBehind) && performance.now() < until)
      await unlessAborted(within(this.#changed.promise, until - performance.now()), signal);
    if (performance.now() >= until) await this.releases.catchUp('Releases', signal);
    // The others have answered for the newer source, in which the objects may be back. Its change has queued the next reconcile.
    if (release.metadata.deletionTimestamp === undefined && this.unread.hasChanged(storeKey(release)))
      this.#supersede(storeKey(release));
    signal.throwIfAborted();
  }
}

function reasonOf({ status }: Release): string | undefined {
  return conditionOf(status?.conditions, 'Ready')?.reason;
}

/** UIDs of the objects of others that keep the Release from being applied. */
function stoppedBy(release: Release): readonly string[] {
  return reasonOf(release) === 'OwnershipConflict' ? (release.status?.awaited ?? []) : [];
}

/** Releases of two namespaces count only on their own cluster: the server of a tenant's Cluster could send any UID. */
function areRelated(one: Release, other: Release): boolean {
  return (
    one.metadata.namespace === other.metadata.namespace ||
    (one.spec.clusterRef ?? other.spec.clusterRef) === undefined
  );
}

/** Whether two sources read the same ConfigMap, Secret or repository in different ways. */
function isOtherPart(a: Source, b: Source): boolean {
  const originOf = ({ configMap, secret, git }: Source): string | undefined =>
    configMap?.name ?? secret?.names[0] ?? git?.url;
  return originOf(a) !== undefined && originOf(a) === originOf(b) && !isDeepStrictEqual(a, b);
}

function othersThan(release: Release, all: readonly Release[]): Release[] {
  return all.filter(
    ({ metadata }) => metadata.uid !== release.metadata.uid && metadata.deletionTimestamp === undefined,
  );
}

/** Whichever Cluster they have: two can lead to the same cluster. */
function neighboursOf(release: Release, all: readonly Release[]): Release[] {
  return othersThan(release, all).filter(({ metadata }) => metadata.namespace === release.metadata.namespace);
}
