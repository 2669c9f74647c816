import type { Release, Source } from '../../../api/release.ts';
import { omit } from '../../../engine/objects/value.ts';
import type { Fetched } from '../../../engine/source/fetched.ts';
import { readsOf } from '../../../source/sets/pin.ts';
import type { Reads } from '../../../source/survey/reads.ts';
import type { ReleaseRun } from '../../run/run.ts';

export function atCommit({ git }: Source, commit: string): Source {
  return git === undefined ? {} : { git: { ...omit(git, 'branch', 'tag', 'semver'), commit } };
}

/** Identifies the files that Releases read in a commit. All that share a fetch share one survey, since each costs a process. */
export class FileDigests {
  /** The Releases that may be asked about. */
  peers: readonly Release[] = [];
  readonly #run: ReleaseRun;
  readonly #fetch: (owner: Release, source: Source) => Promise<Fetched>;
  readonly #surveys = new Map<Fetched, Promise<ReadonlyMap<string, string | undefined>>>();

  constructor(run: ReleaseRun, fetch: (owner: Release, source: Source) => Promise<Fetched>) {
    this.#run = run;
    this.#fetch = fetch;
  }

  /**
   * @param commit undefined for the latest one
   * @returns undefined if it is not known which files are read
   * @throws SourceError
   */
  async of(
    owner: Release,
    { source, reads }: { source: Source; reads: Reads },
    commit?: string,
  ): Promise<string | undefined> {
    const fetched = await this.#fetch(owner, commit === undefined ? source : atCommit(source, commit));
    const id = JSON.stringify(reads);
    const all = await this.#surveys.getOrInsertComputed(fetched, () =>
      this.#survey(owner, fetched, [reads, ...this.#readsOfPeers(owner, source)]),
    );
    return (all.has(id) ? all : await this.#survey(owner, fetched, [reads])).get(id);
  }

  #readsOfPeers({ metadata }: Release, source: Source): Reads[] {
    return this.peers
      .filter((one) => one.metadata.namespace === metadata.namespace)
      .flatMap(readsOf)
      .flatMap((one) => (JSON.stringify(one.source) === JSON.stringify(source) ? one.reads : []));
  }

  async #survey(
    owner: Release,
    fetched: Fetched,
    all: readonly Reads[],
  ): Promise<Map<string, string | undefined>> {
    const { services, signal } = this.#run;
    // In a fixed order, so that the next Release that asks finds the answer in the cache.
    const unique = [...new Map(all.map((one) => [JSON.stringify(one), one]))].sort(([a], [b]) =>
      a < b ? -1 : 1,
    );
    const digests = await services.renderer.survey(
      owner,
      fetched,
      { reads: unique.map(([, one]) => one) },
      signal,
    );
    return new Map(unique.map(([id], index) => [id, digests[index] === '' ? undefined : digests[index]]));
  }
}
