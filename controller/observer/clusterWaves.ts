import { isDeepStrictEqual } from 'node:util';
import type { Release } from '../../api/release.ts';
import {
  clusterOf,
  type ClusterVerdict,
  clusterWaveMessage,
  type ClusterWavePlace,
  judgeClusterWave,
  lowerThan,
  readWaveStrategy,
  type ClusterWaveStatus,
  clusterWaveStatusOf,
} from '../../engine/waves/clusterWave.ts';
import { lagsBehind } from '../../engine/waves/inputs.ts';

/** Releases with the same wave and gate. They all wait for the same Releases. */
interface Rank {
  place: ClusterWavePlace;
  releases: Set<string>;
  /** The last message about what they wait for; empty if they do not wait. */
  message: string;
}

/** What has changed for a waiting Release: `gate` if it starts or stops waiting, `names` if only the list of names has. */
export type OrderChange = 'gate' | 'names';

/**
 * The Releases of one cluster by wave, and what each waits for. Releases of one rank are judged together, so that the cost of a
 * change depends on the number of ranks and not on the number of Releases.
 */
export class ClusterOrder {
  readonly #waveStatuses = new Map<string, ClusterWaveStatus>();
  readonly #ranks = new Map<string, Rank>();
  readonly #rankOf = new Map<string, Rank>();
  /** The lowest wave that has changed since the last call of `changes`. */
  #changedWave = Infinity;

  /** The state of all Releases that others may wait for. */
  get waveStatuses(): Iterable<ClusterWaveStatus> {
    return this.#waveStatuses.values();
  }

  get isEmpty(): boolean {
    return this.#rankOf.size === 0;
  }

  /** @returns true if others may be affected; call `changes` to find out which */
  learn(key: string, release: Release, written: Release = release): boolean {
    this.#enter(key, readWaveStrategy(release));
    return this.#setWaveStatus(key, worseWaveStatus(release, written));
  }

  /** Removes a deleted Release. @returns like `learn` */
  forget(key: string): boolean {
    this.#leave(key);
    return this.#setWaveStatus(key, undefined);
  }

  /** The Releases that are affected by the changes since the last call. */
  changes(): { update: OrderChange; releases: ReadonlySet<string> }[] {
    const above = [...this.#ranks.values()].filter(({ place }) => place.wave > this.#changedWave);
    this.#changedWave = Infinity;
    return above.flatMap((rank) => {
      const before = rank.message;
      rank.message = this.#messageFor(rank.place);
      if (rank.message === before) return [];
      const isGate = rank.message === '' || before === '';
      return [{ update: isGate ? 'gate' : 'names', releases: rank.releases }];
    });
  }

  #setWaveStatus(key: string, waveStatus: ClusterWaveStatus | undefined): boolean {
    const before = this.#waveStatuses.get(key);
    if (isDeepStrictEqual(before, waveStatus)) return false;
    if (waveStatus === undefined) this.#waveStatuses.delete(key);
    else this.#waveStatuses.set(key, waveStatus);
    const lowest = Math.min(before?.wave ?? Infinity, waveStatus?.wave ?? Infinity);
    this.#changedWave = Math.min(this.#changedWave, lowest);
    return true;
  }

  #enter(key: string, place: ClusterWavePlace): void {
    const id = [place.wave, place.strategy, place.limitMs, place.parent].join();
    const rank = this.#ranks.get(id) ?? { place, releases: new Set(), message: this.#messageFor(place) };
    if (this.#rankOf.get(key) === rank) return;
    this.#leave(key);
    rank.releases.add(key);
    this.#ranks.set(id, rank);
    this.#rankOf.set(key, rank);
  }

  #leave(key: string): void {
    const rank = this.#rankOf.get(key);
    if (rank === undefined) return;
    rank.releases.delete(key);
    this.#rankOf.delete(key);
    if (rank.releases.size > 0) return;
    for (const [id, known] of this.#ranks) if (known === rank) this.#ranks.delete(id);
  }

  /** Ignores timeouts: a Release whose gate times out is reconciled then anyway. */
  #messageFor(place: ClusterWavePlace): string {
    const verdict = judgeClusterWave(place, this.#waveStatuses.values(), 0);
    return verdict.gate === 'open' ? '' : clusterWaveMessage(verdict, place);
  }
}

/**
 * In milliseconds. A change of names alone opens no gate, so it is reported with a delay, which combines several into one status
 * update. The delay grows with the number of waiting Releases, so that their updates do not slow down the ones they wait for.
 */
const NAMES_DELAY_MS = { least: 1_000, each: 10 };

/** Tracks which Releases of each cluster wait for which others, and wakes those that are affected by a change. */
export class ClusterWaves {
  readonly #wake: (release: string, delayMs: number) => void;
  readonly #orders = new Map<string, ClusterOrder>();
  /** The cluster of each Release, by the key of the Release. */
  readonly #clusters = new Map<string, string>();
  /** Clusters with changes that are not processed yet. */
  readonly #changed = new Set<string>();
  /** Releases that wait for a version of their inputs, which their rank does not know; by cluster. */
  readonly #forInputs = new Map<string, Set<string>>();

  /** @param wake adds a Release to the work queue after a delay */
  constructor(wake: (release: string, delayMs: number) => void) {
    this.#wake = wake;
  }

  /** Handles a new or changed Release. @param written a later state that the watch has not shown yet */
  learn(key: string, release: Release, written?: Release): void {
    const cluster = clusterOf(release);
    if (this.#clusters.get(key) !== cluster) this.forget(key);
    this.#clusters.set(key, cluster);
    const order = this.#orders.getOrInsertComputed(cluster, () => new ClusterOrder());
    if (order.learn(key, release, written)) this.#hasChanged(cluster);
  }

  /** Handles a deleted Release. */
  forget(key: string): void {
    const cluster = this.#clusters.get(key);
    const order = cluster === undefined ? undefined : this.#orders.get(cluster);
    if (cluster === undefined || order === undefined) return;
    this.#clusters.delete(key);
    if (order.forget(key)) this.#hasChanged(cluster);
    if (order.isEmpty) this.#orders.delete(cluster);
  }

  /** Decides whether a Release may be applied now. @param now in milliseconds since the epoch */
  judge(
    release: Release,
    now: number,
    render: Pick<ClusterWavePlace, 'inputs' | 'since'> = {},
  ): ClusterVerdict {
    const cluster = clusterOf(release);
    const verdict = judgeClusterWave(
      { ...readWaveStrategy(release), ...render },
      this.#orders.get(cluster)?.waveStatuses ?? [],
      now,
    );
    const key = `${release.metadata.namespace ?? ''}/${release.metadata.name}`;
    if (
      verdict.gate !== 'open' &&
      verdict.failing.some(({ inputs }) => lagsBehind(inputs, render.inputs ?? {}))
    )
      this.#forInputs.set(cluster, (this.#forInputs.get(cluster) ?? new Set<string>()).add(key));
    return verdict;
  }

  /** Keys of the Releases that this one needs. */
  below(release: Release): string[] {
    const { namespace = '' } = release.metadata;
    const waveStatuses = this.#orders.get(clusterOf(release))?.waveStatuses ?? [];
    return lowerThan(readWaveStrategy(release), waveStatuses).map(({ name }) => `${namespace}/${name}`);
  }

  /** Collects changes until the next tick: a list may report thousands at once. */
  #hasChanged(cluster: string): void {
    if (this.#changed.size === 0) setImmediate(() => this.#wakeAffected());
    this.#changed.add(cluster);
  }

  #wakeAffected(): void {
    const changed = [...this.#changed];
    this.#changed.clear();
    for (const cluster of changed) {
      const waiting = this.#forInputs.get(cluster) ?? new Set<string>();
      this.#forInputs.delete(cluster);
      for (const release of waiting) this.#wake(release, NAMES_DELAY_MS.each * waiting.size);
    }
    for (const cluster of changed)
      for (const { update, releases } of this.#orders.get(cluster)?.changes() ?? [])
        for (const release of releases) this.#wake(release, delayOf(update, releases.size));
  }
}

/** A write closes gates at once, but opens them only when the watch shows it, and with it all earlier changes of other Releases. */
function worseWaveStatus(seen: Release, written: Release): ClusterWaveStatus | undefined {
  const [before, after] = [
    clusterWaveStatusOf(seen),
    written === seen ? undefined : clusterWaveStatusOf(written),
  ];
  if (before === undefined || after === undefined) return before;
  const [isApplied, isHealthy] = [before.isApplied && after.isApplied, before.isHealthy && after.isHealthy];
  const isWorse = isApplied !== before.isApplied || isHealthy !== before.isHealthy;
  return isWorse ? { ...after, isApplied, isHealthy } : before;
}

function delayOf(update: 'gate' | 'names', waiting: number): number {
  return update === 'gate' ? 0 : Math.max(NAMES_DELAY_MS.least, NAMES_DELAY_MS.each * waiting);
}
