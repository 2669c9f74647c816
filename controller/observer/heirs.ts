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
  #changed = Promise.withResolvers<undefined>();

  constructor(releases: Reflector<Release>, wake: (release: string) => void) {
    this.#releases = releases;
    this.#wake = wake;
    const changed = (): void => {
      this.#changed.resolve(undefined);
      this.#changed = Promise.withResolvers();
    };
    releases.addHandler({ onUpdate: changed, onDelete: changed });
  }

  /**
   * The names of the Releases that wait, by the UIDs of the objects. Only those of the same namespace count, so that no tenant keeps
   * objects of another one.
   */
  awaitedFrom(release: Release): Map<string, string> {
    return new Map(
      this.#neighbours(release).flatMap(({ metadata, status }) =>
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
    while (this.#neighbours(release).some(isBehind) && performance.now() < until)
      await unlessAborted(within(this.#changed.promise, until - performance.now()), signal);
  }

  #latest(release: Release): Release {
    return this.#releases.get(`${release.metadata.namespace ?? ''}/${release.metadata.name}`) ?? release;
  }

  #neighbours(release: Release): Release[] {
    const { uid, namespace } = release.metadata;
    return this.#releases
      .list()
      .filter(({ metadata }) => metadata.namespace === namespace && metadata.uid !== uid)
      .filter(
        (other) => other.metadata.deletionTimestamp === undefined && clusterOf(other) === clusterOf(release),
      );
  }
}
