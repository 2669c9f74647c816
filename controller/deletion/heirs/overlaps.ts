// Finds the Releases that a removed Release is in the way of, from what the watches show (docs/reference/deletion.md, "Warnings").
import { isDeepStrictEqual } from 'node:util';
import { clusterKey } from '../../../api/clusterRef.ts';
import { MAX_WARNINGS } from '../../../api/limits.ts';
import { storeKey } from '../../../api/object.ts';
import type { Release } from '../../../api/release.ts';
import type { ReleaseOrSet } from '../../../engine/prune/neighbors.ts';
import { type Grace, type Overlap, overlapFor } from '../../../engine/prune/overlap.ts';
import type { Reflector } from '../../../kube/watch/reflector.ts';

type Check = (other: Release, sharers: Set<string | undefined>) => Overlap | undefined;

/** The removed Release finds its overlaps, and writes them into its status. The others copy them from there. */
export class Overlaps {
  readonly #releases: Reflector<Release>;
  readonly #wake: (release: string) => void;
  readonly #parentsOf: (release: Release) => Release[];
  /** By the UIDs of the removed Releases. */
  readonly #graces = new Map<string | undefined, Omit<Grace, 'top'>>();
  /** By the keys of the Releases that run in a grace. */
  readonly #checks = new Map<string, (other: Release) => Overlap | undefined>();
  /** By the same keys: the UIDs of the Releases that have shared a claim since before the removal. */
  readonly #sharers = new Map<string, Set<string | undefined>>();
  /** The removed Releases that have overlaps, by key. */
  readonly #reporting = new Map<string, Release>();

  constructor(
    releases: Reflector<Release>,
    wake: (release: string) => void,
    parentsOf: (release: Release) => Release[],
  ) {
    this.#releases = releases;
    this.#wake = wake;
    this.#parentsOf = parentsOf;
    releases.addHandler({
      onAdd: (release) => this.#changed(release, undefined),
      onUpdate: (release, before) => this.#changed(release, before),
      onDelete: (release) => {
        this.#checks.delete(storeKey(release));
        this.#sharers.delete(storeKey(release));
        this.#changed({ ...release, status: {} }, release);
      },
    });
  }

  /** Notes the graces of a parent or set. */
  noteGraces(remover: ReleaseOrSet, before: ReleaseOrSet | undefined): void {
    for (const { uid } of before?.status?.graces ?? []) this.#graces.delete(uid);
    for (const { uid, since } of remover.status?.graces ?? []) this.#graces.set(uid, { remover, since });
  }

  graceOf(release: Release): Grace | undefined {
    for (const top of this.#graces.size === 0 ? [] : [release, ...this.#parentsOf(release)]) {
      const grace = this.#graces.get(top.metadata.uid);
      if (grace !== undefined) return { ...grace, top };
    }
    return undefined;
  }

  /**
   * `status.overlaps` of a Release.
   * @param check set if it runs in a grace; it is then reconciled when the check finds something new
   */
  of(release: Release, check: Check | undefined): Overlap[] {
    const { uid } = release.metadata;
    const isRival = (other: Release): boolean =>
      clusterKey(other) === clusterKey(release) &&
      other.metadata.deletionTimestamp === undefined &&
      this.graceOf(other) === undefined;
    const ofRivals =
      check &&
      ((other: Release) =>
        isRival(other)
          ? check(
              other,
              this.#sharers.getOrInsertComputed(storeKey(release), () => new Set()),
            )
          : undefined);
    if (this.graceOf(release) === undefined) this.#sharers.delete(storeKey(release));
    if (ofRivals === undefined) this.#checks.delete(storeKey(release));
    else this.#checks.set(storeKey(release), ofRivals);
    const own = ofRivals === undefined ? [] : this.#releases.list().flatMap((other) => ofRivals(other) ?? []);
    const copied = [...this.#reporting.values()].flatMap((removed) =>
      ownOverlaps(removed)
        .filter(({ other }) => other === uid || this.graceOf(removed)?.remover.metadata.uid === uid)
        .map((overlap) => overlapFor(release, removed, overlap)),
    );
    return [...own, ...copied].slice(0, MAX_WARNINGS);
  }

  #changed(release: Release, before: Release | undefined): void {
    this.noteGraces(release, before);
    const [now, earlier] = [ownOverlaps(release), before === undefined ? [] : ownOverlaps(before)];
    if (now.length === 0) this.#reporting.delete(storeKey(release));
    else this.#reporting.set(storeKey(release), release);
    if (!isDeepStrictEqual(now, earlier)) {
      const others = new Set<string | undefined>([...now, ...earlier].map(({ other }) => other));
      const concerned = this.#releases.list().filter(({ metadata }) => others.has(metadata.uid));
      for (const one of [...concerned, ...this.#parentsOf(release)]) this.#wake(storeKey(one));
    }
    if (
      this.#checks.size === 0 ||
      isDeepStrictEqual(release.status?.lastAttempted, before?.status?.lastAttempted)
    )
      return;
    for (const [key, check] of this.#checks) {
      const isReported = this.#reporting
        .get(key)
        ?.status?.overlaps?.some(({ other }) => other === release.metadata.uid);
      if (isReported === true || check(release) !== undefined) this.#wake(key);
    }
  }
}

function ownOverlaps({ metadata, status }: Release): Overlap[] {
  if (metadata.deletionTimestamp !== undefined) return [];
  return status?.overlaps?.filter(({ removed }) => removed === metadata.uid) ?? [];
}
