import { hash, randomUUID } from 'node:crypto';
import { LRUCache } from 'lru-cache';
import { ADOPTION_POLICY } from '../../../api/annotations.ts';
import type { Cluster } from '../../../api/cluster.ts';
import { RESOURCES } from '../../../api/group.ts';
import { keyOf, keyString, type KubeObject, storeKey } from '../../../api/object.ts';
import type { Release, Source } from '../../../api/release.ts';
import type { ReleaseSet } from '../../../api/set.ts';
import { RenderError } from '../../../engine/objects/errors.ts';
import { isRelease, isSet } from '../../../engine/plan/deletion.ts';
import { type Maker, sharesRepository, sourcesOf } from '../../../engine/prune/neighbors.ts';
import { ExpansionError } from '../../../engine/sets/errors.ts';
import { asType } from '../../../engine/source/contentType.ts';
import type { Fetched } from '../../../engine/source/fetched.ts';
import { followedBy, hasAddress } from '../../../engine/source/place.ts';
import { Redaction } from '../../../engine/source/redaction.ts';
import { sourceInputs } from '../../../engine/waves/inputs.ts';
import { fetchAlone, type Fetcher, fetchWhole } from '../../../source/pipeline/fetch.ts';
import { expandSet } from '../../../source/sets/expandSet.ts';
import { Halt } from '../../base/halt.ts';
import { haltOf } from '../../base/haltOf.ts';
import type { ReleaseRun } from '../../run/run.ts';
import { NOT_A_RELEASE } from '../../source/remoteSources.ts';
import { intervalMs } from '../outcome/result.ts';
import { renderSource } from '../rendering/render.ts';
import { stepsFor } from '../rendering/source.ts';

/** What the source of a Release has. */
export interface Wishes {
  renderRef: string;
  /** The keys of its objects. */
  keys: ReadonlySet<string>;
  /** The manifests of its Releases and sets. */
  children: readonly KubeObject[];
}

export function wishesOf({
  renderRef,
  objects,
}: {
  renderRef: string;
  objects: readonly KubeObject[];
}): Wishes {
  const children = objects.filter((object) => isRelease(keyOf(object)) || isSet(keyOf(object)));
  // Such a manifest asks for a new object, and waits until the old one is gone.
  const wanted = objects.filter(({ metadata }) => metadata.annotations?.[ADOPTION_POLICY] !== 'Never');
  return { renderRef, keys: new Set(wanted.map((object) => keyString(keyOf(object)))), children };
}

/** Many Releases ask about one commit at about the same time. */
const KNOWN = { ttl: 60_000, ttlAutopurge: true, maxSize: 100_000 };
const knownWishes = new LRUCache<string, Wishes>({
  ...KNOWN,
  sizeCalculation: ({ keys, children }) => 1 + keys.size + 20 * children.length,
});
const knownMembers = new LRUCache<string, Release[]>({
  ...KNOWN,
  sizeCalculation: ({ length }) => 1 + 5 * length,
});

/** Reads the sources of other Releases and sets for one round, each with its own login and ServiceAccount. It stores and applies nothing. */
export class Reader {
  readonly #run: ReleaseRun;
  readonly #id = `${NOT_A_RELEASE}${randomUUID()}`;
  readonly #fetched = new Map<string, Promise<Fetched>>();
  /** The revisions that were read, by the branch or tag. */
  readonly #revisions = new Map<string, Set<string>>();

  /** @param run of the Release that asks */
  constructor(run: ReleaseRun) {
    this.#run = run;
  }

  /** False after a push during the round: an object may have moved from a later answer to an earlier one. */
  get isConsistent(): boolean {
    return [...this.#revisions.values()].every(({ size }) => size === 1);
  }

  end(): void {
    this.#run.services.remoteSources.forget(this.#id);
  }

  /** The revisions that the sources of a Release have now, like `status.inputs`. Only those that the change may have moved are fetched. */
  async inputsOf(other: Release): Promise<Record<string, string>> {
    const sources = sourcesOf(other);
    const isMoving = ({ git, oci, ...source }: Source): boolean =>
      (git?.commit ?? oci?.digest) === undefined && (git ?? oci ?? source.http) !== undefined;
    if (!sharesRepository(other, this.#run.release) || !sources.some(isMoving)) return {};
    const [own, values] = await Promise.all(sources.map((source) => this.fetch(other, source)));
    return own === undefined ? {} : sourceInputs(other.spec, { own, ...(values && { values }) });
  }

  /** Asks the server once in a round. @throws SourceError */
  fetch(owner: Release, source: Source): Promise<Fetched> {
    const id = JSON.stringify([owner.metadata.namespace, owner.spec.serviceAccountName, source]);
    return this.#fetched.getOrInsertComputed(id, async () =>
      this.#noted(source, await fetchAlone(owner, source, this.#fetcherOf(owner, true), '')),
    );
  }

  /** Renders a Release. @throws what unlessSilent expects */
  async wishesOf(other: Release): Promise<Wishes> {
    const { services, signal } = this.#run;
    const inputs = await this.inputsOf(other);
    const id = hasInputsInCluster(other)
      ? undefined
      : hash('sha256', JSON.stringify([storeKey(other), other.spec, inputs]));
    const known = id === undefined ? undefined : knownWishes.get(id);
    if (known !== undefined) return known;
    const recorded = other.status?.chart?.dependencies ?? [];
    const source = await fetchWhole(other, this.#fetcherOf(other, false), { recorded });
    if (Object.keys(inputs).length > 0) this.#noted(other.spec.source, source.own);
    const run = {
      ...this.#run,
      services: services.others.servicesOf(other),
      release: asType(other, source.type),
      redaction: new Redaction(),
    };
    const { rendered } = await services.renderTurns.take(other.metadata.namespace ?? '', signal, () =>
      renderSource(run, source, undefined, { isKept: false }),
    );
    const wishes = wishesOf(rendered);
    if (id !== undefined && this.isConsistent) knownWishes.set(id, wishes);
    return wishes;
  }

  /** The Releases that a set would make now. @param revision one that was pushed before @throws what unlessSilent expects */
  async membersOf(set: ReleaseSet, revision: string | undefined): Promise<Release[]> {
    const { services, signal } = this.#run;
    const { uid, generation, namespace = '' } = set.metadata;
    const id = JSON.stringify([uid, generation, set.status?.generated, revision ?? this.#id]);
    const known = knownMembers.get(id);
    if (known !== undefined) return known;
    const client = services.others.readerOf(set);
    const { releases } = await expandSet(set, {
      ...{ client, signal, download: this.#downloadFor(set, true) },
      search: (step) => services.renderer.search(set, step, signal),
      survey: (source, question) => services.renderer.survey(set, source, question, signal),
      clusters: async () => (await client.listAll<Cluster>(RESOURCES.Cluster, { namespace })).items,
    });
    const members = [...releases.values()];
    knownMembers.set(id, members);
    return members;
  }

  /** For `catch`: a failure of another Release is no answer. Its text may have that one's secrets, so only its own status shows it. */
  readonly unlessSilent = (error: unknown): undefined => {
    const { services, release, signal } = this.#run;
    signal.throwIfAborted();
    const reason =
      error instanceof ExpansionError || error instanceof RenderError ? error.name : haltOf(error).reason;
    services.log.debug({ release: storeKey(release), reason }, 'a neighbor cannot answer');
  };

  #noted(source: Source, content: Fetched): Fetched {
    if (hasAddress(source))
      this.#revisions
        .getOrInsertComputed(followedBy(source, content.revision), () => new Set())
        .add(content.revision);
    return content;
  }

  #fetcherOf(owner: Release, isFresh: boolean): Fetcher {
    const { services } = this.#run;
    const run = { ...this.#run, services: { ...services, sourceReader: services.others.readerOf(owner) } };
    return { ...stepsFor(run, owner), download: this.#downloadFor(owner, isFresh) };
  }

  #downloadFor(owner: Maker, isFresh: boolean): Fetcher['download'] {
    const { services, signal } = this.#run;
    const reader = {
      release: this.#id,
      namespace: owner.metadata.namespace ?? '',
      maxAgeMs: intervalMs(owner),
    };
    const request = isFresh ? this.#id : undefined;
    const download: Fetcher['download'] = async (remote, part, lacks) => {
      try {
        return (
          await services.remoteSources.read(
            remote,
            { ...reader, request, part: hash('sha256', remote.id), lacks },
            signal,
          )
        ).content;
      } catch (error) {
        // The fetch is still running, and has a time limit of its own.
        if (error instanceof Halt) return await download(remote, part, lacks);
        throw error;
      }
    };
    return download;
  }
}

/** Such an input can change while the spec and the revision stay. */
function hasInputsInCluster(release: Release): boolean {
  const { variablesFrom, helm } = release.spec.content ?? {};
  return (
    (variablesFrom ?? helm?.valuesFrom) !== undefined ||
    sourcesOf(release).some((source) => source.inline === undefined && !hasAddress(source))
  );
}
