// Knows which Releases promote from which, and reads the earlier stages of a Release (docs/reference/promotion.md, "The rules").
//
// Example: commit 2 passes staging. The watch sees that in its status, and wakes production, which reads staging as its own ServiceAccount.
// Until staging changes again, production takes it from the watch, so its polls cost the API server nothing.
import { isDeepStrictEqual } from 'node:util';
import { storeKey } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { readOtherRelease } from '../../apply/cluster/otherRelease.ts';
import { Uses } from '../base/uses.ts';
import { earlierStagesOf, type StageRef } from '../../engine/promotion/stageRefs.ts';
import type { PromotionStage } from '../../engine/promotion/stages.ts';
import type { KubeClient } from '../../kube/client.ts';
import type { Reflector } from '../../kube/watch/reflector.ts';

/** What a Release has learned, and need not ask again. */
interface Learned {
  /** The UID and the generation of the Release, since its ServiceAccount may change with its spec. */
  spec: string;
  /** The resourceVersion of each stage that its ServiceAccount has read last. */
  read: Map<string, string | undefined>;
  /** A revision that was rendered, and is no revert. */
  noRevert?: string;
}

export class Stages {
  readonly #releases: Reflector<Release>;
  /** By the specs of all Releases, also those of other shards. */
  readonly #promotions = new Uses();
  readonly #learned = new Map<string, Learned>();

  constructor(releases: Reflector<Release>, wake: (release: string) => void) {
    this.#releases = releases;
    const wakeLater = (release: Release): void =>
      this.#promotions.usersOf(storeKey(release)).forEach((key) => wake(key));
    const index = (release: Release): void => {
      this.#promotions.forget(storeKey(release));
      for (const { key } of earlierStagesOf(release)) this.#promotions.add(storeKey(release), key);
    };
    const facts = ({ metadata, status }: Release): unknown => [
      metadata.generation,
      status?.revisions,
      status?.passedSpec,
    ];
    releases.addHandler({
      onAdd: (release) => {
        index(release);
        wakeLater(release);
      },
      onUpdate: (release, before) => {
        index(release);
        const isNamed = this.#promotions.usersOf(storeKey(release)).size > 0;
        if (isNamed && !isDeepStrictEqual(facts(release), facts(before))) wakeLater(release);
      },
      onDelete: (release) => {
        this.#promotions.forget(storeKey(release));
        wakeLater(release);
      },
    });
  }

  /** A later stage counts only if its status says that it may read this one. Otherwise any team could slow down the Releases of another. */
  hasLaterStage(release: Release): boolean {
    const own = storeKey(release);
    return [...this.#promotions.usersOf(own)].some((key) =>
      this.#releases.get(key)?.status?.earlierStages?.includes(own),
    );
  }

  /**
   * @param reader has the rights of the Release
   * @param options `isFresh`: the API server is asked even if the watch shows no change
   */
  async read(
    release: Release,
    reader: KubeClient,
    { isFresh, signal }: { isFresh: boolean; signal: AbortSignal },
  ): Promise<PromotionStage[]> {
    const readOne = async ({ key, ...name }: StageRef): Promise<PromotionStage> => {
      const { read } = this.#learnedBy(release);
      const watched = this.#releases.get(key);
      if (!isFresh && watched !== undefined && read.get(key) === watched.metadata.resourceVersion)
        return { key, release: watched };
      const stage = await readOtherRelease(reader, name, signal);
      read.set(key, typeof stage === 'object' ? stage.metadata.resourceVersion : undefined);
      return { key, release: stage };
    };
    return await Promise.all(earlierStagesOf(release).map(readOne));
  }

  /** Renders each revision only once to find out whether it is a revert. */
  async isRevert(release: Release, revision: string, findOut: () => Promise<boolean>): Promise<boolean> {
    const learned = this.#learnedBy(release);
    if (learned.noRevert === revision) return false;
    const isRevert = await findOut();
    if (!isRevert) learned.noRevert = revision;
    return isRevert;
  }

  forget(release: string): void {
    this.#learned.delete(release);
  }

  #learnedBy(release: Release): Learned {
    const spec = `${release.metadata.uid} ${release.metadata.generation}`;
    const known = this.#learned.get(storeKey(release));
    const learned = known?.spec === spec ? known : { spec, read: new Map() };
    this.#learned.set(storeKey(release), learned);
    return learned;
  }
}
