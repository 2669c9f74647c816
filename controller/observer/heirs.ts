import { isDeepStrictEqual } from 'node:util';
import type { Release } from '../../api/release.ts';
import { clusterOf } from '../../engine/waves/clusterWave.ts';
import type { Reflector } from '../../kube/watch/reflector.ts';
import { unlessAborted, within } from '../../runtime/time/clock.ts';

/** How long a deletion of data waits until other Releases have said whether they want it (ms). */
const SETTLED_WITHIN_MS = 10_000;

/** The Releases that wait for objects of others (docs/waves.md, "Moving objects to another Release"). */
export class Heirs {
  readonly #releases: Reflector<Release>;
  readonly #wake: (release: string) => void;
  /** Those that wait, by their UIDs: there are few among thousands. */
  readonly #waiting = new Map<string | undefined, Release>();
  #changed = Promise.withResolvers<undefined>();

  constructor(releases: Reflector<Release>, wake: (release: string) => void) {
    this.#releases = releases;
    this.#wake = wake;
    const learn = (release: Release): void => this.#learn(release, release.status?.awaited !== undefined);
    releases.addHandler({
      onAdd: learn,
      onUpdate: learn,
      onDelete: (release) => this.#learn(release, false),
    });
  }

  #learn(release: Release, isWaiting: boolean): void {
    if (isWaiting) this.#waiting.set(release.metadata.uid, release);
    else this.#waiting.delete(release.metadata.uid);
    this.#changed.resolve(undefined);
    this.#changed = Promise.withResolvers();
  }

  /**
   * The names of the Releases that wait, by the UIDs of the objects. Only those of the same namespace count, so that no tenant keeps
   * objects of another one.
   */
  awaitedFrom(release: Release): Map<string, string> {
    return new Map(
      neighboursOf(release, [...this.#waiting.values()]).flatMap(({ metadata, status }) =>
        (status?.awaited ?? []).map((uid) => [uid, metadata.name] as const),
      ),
    );
  }

  /** Reconciles the Releases that wait, after this one has given up objects. */
  wakeFor(release: Release): void {
    for (const name of new Set(this.awaitedFrom(release).values()))
      this.#wake(`${release.metadata.namespace ?? ''}/${name}`);
  }

  /** Waits for Releases that have changed at the same time: one commit can move an object. */
  async settled(release: Release, signal: AbortSignal): Promise<void> {
    const until = performance.now() + SETTLED_WITHIN_MS;
    const isBehind = (other: Release): boolean => {
      const { metadata, spec, status } = other;
      if (spec.suspend === true || spec.pin !== undefined) return false;
      const isTesting =
        status?.attempt?.dryRunPassed === false && status.lastAttempted?.failure === undefined;
      const hasOldRevision =
        release.metadata.deletionTimestamp === undefined &&
        isDeepStrictEqual(spec.source, release.spec.source) &&
        status?.source?.revision !== (this.#latest(release).status?.source?.revision ?? '');
      return status?.observedGeneration !== metadata.generation || isTesting || hasOldRevision;
    };
    while (neighboursOf(release, this.#releases.list()).some(isBehind) && performance.now() < until)
      await unlessAborted(within(this.#changed.promise, until - performance.now()), signal);
  }

  #latest(release: Release): Release {
    return this.#releases.get(`${release.metadata.namespace ?? ''}/${release.metadata.name}`) ?? release;
  }
}

function neighboursOf(release: Release, all: readonly Release[]): Release[] {
  const cluster = clusterOf(release);
  return all.filter(
    (other) =>
      other.metadata.uid !== release.metadata.uid &&
      other.metadata.deletionTimestamp === undefined &&
      clusterOf(other) === cluster,
  );
}
