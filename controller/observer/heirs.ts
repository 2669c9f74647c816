import type { ReadyReason } from '../../api/conditions.ts';
import { storeKey } from '../../api/object.ts';
import { labelledOwner } from '../../api/ownership.ts';
import type { Release } from '../../api/release.ts';
import { asNeighbor } from '../../engine/prune/neighbors.ts';
import type { Neighbor } from '../../engine/prune/verdict.ts';
import { conditionOf } from '../../engine/status/conditions.ts';
import type { Reflector } from '../../kube/watch/reflector.ts';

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
  readonly #wake: (release: string) => void;
  /** Those that wait, by their UIDs: there are few among thousands. */
  readonly #waiting = new Map<string | undefined, Release>();

  constructor(releases: Reflector<Release>, wake: (release: string) => void) {
    this.releases = releases;
    this.#wake = wake;
    const learn = (release: Release): void => this.#learn(release, release.status?.awaited !== undefined);
    releases.addHandler({
      onAdd: learn,
      onUpdate: (release, before) => {
        learn(release);
        if (reasonOf(release) !== reasonOf(before) || waitsToEnd(release) !== waitsToEnd(before))
          this.#wakeParentsOf(release);
        const known = new Set(stoppedBy(before));
        if (stoppedBy(release).every((uid) => known.has(uid))) return;
        for (const other of othersThan(release, releases.list()))
          if (
            (WAITS_FOR_OTHERS.has(reasonOf(other)) || other.status?.unpruned !== undefined) &&
            areRelated(release, other)
          )
            wake(storeKey(other));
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
      if (release.metadata.deletionTimestamp !== undefined || stoppedBy(release).length > 0)
        this.#wake(storeKey(parent));
    }
  }

  #learn(release: Release, isWaiting: boolean): void {
    if (isWaiting) this.#waiting.set(release.metadata.uid, release);
    else this.#waiting.delete(release.metadata.uid);
  }

  /**
   * The Releases that wait, by the UIDs of the objects.
   * @param options `onlyStopped`: without those that could not apply the objects yet
   */
  waitingFor(release: Release, { onlyStopped = false } = {}): Map<string, Neighbor> {
    return new Map(
      this.#near(release)
        .filter((other) => !onlyStopped || stoppedBy(other).length > 0)
        .flatMap((other) =>
          (other.status?.awaited ?? []).map((uid) => [uid, asNeighbor(other, release)] as const),
        ),
    );
  }

  /** Reconciles the Releases that wait, after this one has given up objects. */
  wakeFor(release: Release): void {
    for (const other of this.#near(release)) this.#wake(storeKey(other));
  }

  #near(release: Release): Release[] {
    return othersThan(release, [...this.#waiting.values()]).filter((other) => areRelated(release, other));
  }
}

/** Whether it is being deleted, and some of its objects may not go yet. */
export function waitsToEnd(release: Release | undefined): boolean {
  return release?.metadata.deletionTimestamp !== undefined && release.status?.unpruned !== undefined;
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

function othersThan(release: Release, all: readonly Release[]): Release[] {
  return all.filter(
    ({ metadata }) => metadata.uid !== release.metadata.uid && metadata.deletionTimestamp === undefined,
  );
}
