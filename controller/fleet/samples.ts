import { storeKey } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import type { Sample } from '../../engine/fleet/members/member.ts';
import type { Reports } from '../reports/reports.ts';

/** The last reports of members, with their age by a clock that only goes forward. */
export class Samples {
  readonly #reports: Reports;
  readonly #isOwn: (release: Release) => boolean;
  /** Remembered, because it takes a hash. */
  readonly #own = new WeakMap<Release, boolean>();
  readonly #samples = new WeakMap<Release, Sample>();
  /** When the last report of a Release was first seen, by its key. */
  readonly #seen = new Map<string, { sampledAt: string | undefined; atMs: number }>();

  /** @param isOwn whether this controller asks the pods of a Release */
  constructor(reports: Reports, isOwn: (release: Release) => boolean) {
    this.#reports = reports;
    this.#isOwn = isOwn;
  }

  /** @returns undefined until this controller has asked the pods */
  of(release: Release): Sample | undefined {
    // The controller of another shard stores each change, and marks a report that is too old.
    if (!this.#own.getOrInsertComputed(release, this.#isOwn)) return this.#stored(release);
    const key = storeKey(release);
    const report = this.#reports.latestOf(key);
    if (report === undefined) return undefined;
    const { sampledAt } = report;
    const nowMs = performance.now();
    const known = this.#seen.get(key);
    const atMs = known !== undefined && known.sampledAt === sampledAt ? known.atMs : nowMs;
    this.#seen.set(key, { sampledAt, atMs });
    return { report, seenMs: atMs };
  }

  #stored(release: Release): Sample | undefined {
    const { report } = release.status ?? {};
    const known = this.#samples.get(release) ?? (report && { report, seenMs: Infinity });
    if (known !== undefined) this.#samples.set(release, known);
    return known;
  }

  forget(release: Release): void {
    this.#seen.delete(storeKey(release));
  }
}
