// Knows which Releases wait for objects of others, and wakes the Releases that such a wait concerns
// (docs/reference/deletion.md, "Moving objects to another Release").
//
// Example: `b` renders a claim that `a` still owns. So `b` stops with a conflict, and lists the claim in `status.awaited`. That wakes `a`,
// whose prune then hands the claim over, and wakes `b` in turn.
import { storeKey } from '../../../api/object.ts';
import { labelledOwner } from '../../../api/ownership.ts';
import type { Release } from '../../../api/release.ts';
import { asNeighbor } from '../../../engine/prune/neighbors.ts';
import type { Neighbor } from '../../../engine/prune/snapshot.ts';
import { conditionOf } from '../../../engine/status/conditions.ts';
import type { Reflector } from '../../../kube/watch/reflector.ts';
import { waitsForOthers } from '../../../engine/summary/reasons.ts';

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
    // Releases of one namespace trust each other's UIDs, even if they reach a cluster at two addresses. A Release of another tenant must
    // have the same target, since its own server could send any UID.
    this.#areRelated = (one, other) =>
      one.metadata.namespace === other.metadata.namespace || sharesTarget(one, other);
    this.releases = releases;
    this.#wake = wake;
    releases.addHandler({
      onAdd: (release) => this.#record(release),
      onUpdate: (release, before) => {
        this.#record(release);
        this.#wakeParents(release, before);
        this.#wakeOwners(release, before);
      },
      onDelete: (release) => {
        this.#waiting.delete(release.metadata.uid);
        // A Namespace may have waited for data that has gone with the child.
        for (const parent of this.#parentsOf(release))
          if (parent.status?.unpruned !== undefined) this.#wake(storeKey(parent));
      },
    });
  }

  #record(release: Release): void {
    if (release.status?.awaited === undefined) this.#waiting.delete(release.metadata.uid);
    else this.#waiting.set(release.metadata.uid, release);
  }

  #wakeParents(release: Release, before: Release): void {
    const state = stateForParents(release);
    if (state === undefined || state === stateForParents(before)) return;
    for (const parent of this.#parentsOf(release)) this.#wake(storeKey(parent));
  }

  /** If a Release has stopped at another object, its owner may be one that waits itself, and can now hand the object over. */
  #wakeOwners(release: Release, before: Release): void {
    const known = new Set(stoppedBy(before));
    if (stoppedBy(release).every((uid) => known.has(uid))) return;
    for (const other of othersThan(release, this.releases.list())) {
      const isWaiting = waitsForOthers(reasonOf(other)) || other.status?.unpruned !== undefined;
      if (isWaiting && this.#areRelated(release, other)) this.#wake(storeKey(other));
    }
  }

  /** The Releases that have applied this one, from the nearest on. */
  #parentsOf(release: Release): Release[] {
    // The loop also visits what it adds, and the set ends a cycle.
    const line = new Set([release]);
    for (const child of line) line.add(this.releases.get(labelledOwner(child)) ?? child);
    return [...line].slice(1);
  }

  /**
   * The Releases that wait, with the UIDs of the objects.
   * @param options `onlyStopped`: only those that have stopped at the objects with a conflict, and not those that have yet to reach them
   */
  waitingFor(release: Release, { onlyStopped = false } = {}): (Neighbor & { awaits: ReadonlySet<string> })[] {
    return this.#waitingBeside(release)
      .filter((other) => !onlyStopped || stoppedBy(other).length > 0)
      .map((other) => ({ ...asNeighbor(other, release), awaits: new Set(other.status?.awaited) }));
  }

  /** UIDs of the workloads and Releases that the deletions of Releases wait for. */
  awaitedUsers(): Set<string> {
    return new Set(this.releases.list().filter(waitsToEnd).flatMap(usersAwaitedBy));
  }

  /** Reconciles the Releases that wait, after this one has given up objects. */
  wakeFor(release: Release): void {
    for (const other of this.#waitingBeside(release)) this.#wake(storeKey(other));
  }

  #waitingBeside(release: Release): Release[] {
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

/**
 * What the prune or a gate of its parents depends on, as a text to compare: how far the deletion of the Release is, or that it has stopped
 * with a conflict. It is undefined otherwise.
 */
function stateForParents(release: Release): string | undefined {
  const { metadata } = release;
  if (metadata.deletionTimestamp !== undefined)
    return JSON.stringify([reasonOf(release), waitsToEnd(release), usersAwaitedBy(release)]);
  return stoppedBy(release).length > 0 ? 'stopped' : undefined;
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
