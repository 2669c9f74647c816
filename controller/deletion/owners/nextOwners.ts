import { storeKey } from '../../../api/object.ts';
import { labelledOwner } from '../../../api/ownership.ts';
import type { Release } from '../../../api/release.ts';
import { asNeighbor } from '../../../engine/prune/neighbors.ts';
import type { Neighbor } from '../../../engine/prune/snapshot.ts';
import { conditionOf } from '../../../engine/status/conditions.ts';
import type { Reflector } from '../../../kube/watch/reflector.ts';
import { waitsForOthers } from '../../../engine/summary/reasons.ts';

/** The Releases that wait for objects of others (docs/reference/deletion.md, "Moving objects to another Release"). */
export class NextOwners {
  readonly releases: Reflector<Release>;
  readonly #wake: (release: string) => void;
  /** Those that wait, by their UIDs: there are few among thousands. */
  readonly #waiting = new Map<string | undefined, Release>();

  readonly #areRelated: (one: Release, other: Release) => boolean;

  constructor(
    releases: Reflector<Release>,
    wake: (release: string) => void,
    sharesTarget: (one: Release, other: Release) => boolean,
  ) {
    // Within a namespace, the UID of an object proves the cluster, even at two addresses. The server of another tenant could send any.
    this.#areRelated = (one, other) =>
      one.metadata.namespace === other.metadata.namespace || sharesTarget(one, other);
    this.releases = releases;
    this.#wake = wake;
    const learn = (release: Release): void => this.#learn(release, release.status?.awaited !== undefined);
    releases.addHandler({
      onAdd: learn,
      onUpdate: (release, before) => {
        learn(release);
        if (![stateForParents(before), ''].includes(stateForParents(release)))
          for (const parent of this.#parentsOf(release)) this.#wake(storeKey(parent));
        const known = new Set(stoppedBy(before));
        if (stoppedBy(release).every((uid) => known.has(uid))) return;
        for (const other of othersThan(release, releases.list()))
          if (
            (waitsForOthers(reasonOf(other)) || other.status?.unpruned !== undefined) &&
            this.#areRelated(release, other)
          )
            wake(storeKey(other));
      },
      onDelete: (release) => {
        this.#learn(release, false);
        // A Namespace may have waited for data that has gone with the child.
        for (const parent of this.#parentsOf(release))
          if (parent.status?.unpruned !== undefined) this.#wake(storeKey(parent));
      },
    });
  }

  /** The Releases that have applied this one, from the nearest on. */
  #parentsOf(release: Release): Release[] {
    const line = new Set([release]);
    for (const child of line) line.add(this.releases.get(labelledOwner(child)) ?? child);
    return [...line].slice(1);
  }

  #learn(release: Release, isWaiting: boolean): void {
    if (isWaiting) this.#waiting.set(release.metadata.uid, release);
    else this.#waiting.delete(release.metadata.uid);
  }

  /**
   * The Releases that wait, with the UIDs of the objects.
   * @param options `onlyStopped`: without those that could not apply the objects yet
   */
  waitingFor(release: Release, { onlyStopped = false } = {}): (Neighbor & { awaits: ReadonlySet<string> })[] {
    return this.#near(release)
      .filter((other) => !onlyStopped || stoppedBy(other).length > 0)
      .map((other) => ({ ...asNeighbor(other, release), awaits: new Set(other.status?.awaited) }));
  }

  /** UIDs of the workloads and Releases that the deletions of Releases wait for. */
  awaitedUsers(): Set<string> {
    return new Set(this.releases.list().filter(waitsToEnd).flatMap(usersAwaitedBy));
  }

  /** Reconciles the Releases that wait, after this one has given up objects. */
  wakeFor(release: Release): void {
    for (const other of this.#near(release)) this.#wake(storeKey(other));
  }

  #near(release: Release): Release[] {
    return othersThan(release, [...this.#waiting.values()]).filter((other) =>
      this.#areRelated(release, other),
    );
  }
}

/** Whether it is being deleted, and some of its objects may not go yet. */
export function waitsToEnd(release: Release | undefined): boolean {
  return release?.metadata.deletionTimestamp !== undefined && release.status?.unpruned !== undefined;
}

function usersAwaitedBy({ status }: Release): string[] {
  return status?.unpruned?.objects.flatMap(({ users = [] }) => users) ?? [];
}

/** Its parents may wait for a Release with their prune or a gate: for its deletion, or for its conflict. */
function stateForParents(release: Release): string {
  const { metadata } = release;
  if (metadata.deletionTimestamp !== undefined)
    return JSON.stringify([reasonOf(release), waitsToEnd(release), usersAwaitedBy(release)]);
  return stoppedBy(release).length > 0 ? 'stopped' : '';
}

function reasonOf({ status }: Release): string | undefined {
  return conditionOf(status?.conditions, 'Ready')?.reason;
}

/** UIDs of the objects of others that keep the Release from being applied. */
function stoppedBy(release: Release): readonly string[] {
  return reasonOf(release) === 'OwnershipConflict' ? (release.status?.awaited ?? []) : [];
}

function othersThan(release: Release, all: readonly Release[]): Release[] {
  return all.filter(
    ({ metadata }) => metadata.uid !== release.metadata.uid && metadata.deletionTimestamp === undefined,
  );
}
