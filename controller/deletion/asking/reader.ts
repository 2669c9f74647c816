// Reads the sources of other Releases and sets for one poll, each with its own login and ServiceAccount. It stores and applies nothing.
//
// Example: `a` asks, and `b` and `c` follow the same branch with the same login. The branch is fetched once. `b` is rendered at that commit.
// The render of `c` is reused, since another poll has just made it from the same inputs.
import { hash, randomUUID } from 'node:crypto';
import { LRUCache } from 'lru-cache';
import { FLEET_MANAGER, RESOURCES } from '../../../api/group.ts';
import { storeKey } from '../../../api/object.ts';
import type { Release, Source } from '../../../api/release.ts';
import type { ReleaseSet } from '../../../api/set.ts';
import { RenderError } from '../../../engine/objects/errors.ts';
import {
  commitsIn,
  type ReleaseOrSet,
  sharesRepository,
  sourcesOf,
} from '../../../engine/prune/neighbors.ts';
import { type WantedObjects, wantedObjectsOf } from '../../../engine/prune/wantedObjects.ts';
import { ExpansionError } from '../../../engine/sets/errors.ts';
import { asType, contentTypeOf } from '../../../engine/source/contentType.ts';
import type { Fetched } from '../../../engine/source/fetched.ts';
import { followedBy, hasAddress } from '../../../engine/source/place.ts';
import { Redaction } from '../../../engine/source/redaction.ts';
import { inputNameOf, sourceInputs } from '../../../engine/waves/inputs.ts';
import { isAlreadyExists, unless } from '../../../kube/transport/errors.ts';
import { fetchAlone, type Fetcher, fetchWhole } from '../../../source/pipeline/fetch.ts';
import { fetchValues, fetchVariables } from '../../../source/read/read.ts';
import { clustersIn, expandSet } from '../../../source/sets/expandSet.ts';
import { readsOf } from '../../../source/sets/pin.ts';
import { ReconcileError } from '../../base/reconcileError.ts';
import { toReconcileError } from '../../base/toReconcileError.ts';
import type { KnownRender } from '../../render/wantedObjectsCache.ts';
import type { ReleaseRun } from '../../run/run.ts';
import { NOT_A_RELEASE } from '../../source/remoteSources.ts';
import { intervalMs } from '../../release/outcome/result.ts';
import { renderSource } from '../../release/rendering/render.ts';
import { stepsFor } from '../../release/rendering/source.ts';

/** Many Releases ask about one commit at about the same time. What is not fetched again counts for this long (ms). */
const RECENT_MS = 60_000;
const knownMembers = new LRUCache<string, Release[]>({
  ttl: RECENT_MS,
  ttlAutopurge: true,
  maxSize: 100_000,
  sizeCalculation: ({ length }) => 1 + 5 * length,
});

export class Reader {
  readonly #run: ReleaseRun;
  /** The caches of sources know their readers by name. This is the name of the poll. */
  readonly #id = `${NOT_A_RELEASE}${randomUUID()}`;
  readonly #fetched = new Map<string, Promise<Fetched>>();
  /** The revisions that were read, by the branch or tag. */
  readonly #revisions = new Map<string, Set<string>>();

  /** @param run of the Release that asks */
  constructor(run: ReleaseRun) {
    this.#run = run;
  }

  /** False after a push during the poll: an object may have moved from a later answer to an earlier one. */
  get isConsistent(): boolean {
    return [...this.#revisions.values()].every(({ size }) => size === 1);
  }

  /** The revisions that this poll has fetched, and that have a commit which the given revision lacks. */
  revisionsBeside(revision: string | undefined): string[] {
    const known = commitsIn(revision);
    const read = [...this.#revisions.values()].flatMap((revisions) => [...revisions]);
    return read.filter((one) => commitsIn(one).some((commit) => !known.includes(commit))).sort();
  }

  end(): void {
    this.#run.services.remoteSources.forget(this.#id);
  }

  /** The revisions that the sources of a Release have now, like `status.inputs`. Only those that the change may have moved are fetched. */
  async inputsOf(other: Release): Promise<Record<string, string>> {
    const sources = sourcesOf(other);
    if (!sharesRepository(other, this.#run.release) || !sources.some(isMoving)) return {};
    const [own, values] = await Promise.all(sources.map((source) => this.#fetch(other, source)));
    return own === undefined ? {} : sourceInputs(other.spec, { own, ...(values && { values }) });
  }

  /** Asks the server once in a poll. @throws SourceError */
  #fetch(owner: Release, source: Source): Promise<Fetched> {
    const id = JSON.stringify([owner.metadata.namespace, owner.spec.serviceAccountName, source]);
    return this.#fetched.getOrInsertComputed(id, async () =>
      this.#noted(source, await fetchAlone(owner, source, this.#fetcherOf(owner, true), '')),
    );
  }

  /** Renders a Release, unless there is a render of the same revision, spec and values. @throws what unlessNoAnswer expects */
  async wantedObjectsOf(other: Release): Promise<WantedObjects> {
    const { services, signal } = this.#run;
    const inputs = await this.inputsOf(other);
    const known = services.wantedObjects.get(other);
    if (known !== undefined && (await this.#stillHolds(other, known, inputs))) return known.wantedObjects;
    const recorded = other.status?.chart?.dependencies ?? [];
    const source = await fetchWhole(other, this.#fetcherOf(other, false), { recorded });
    if (Object.keys(inputs).length > 0) this.#noted(other.spec.source, source.own);
    const run = {
      ...this.#run,
      services: services.others.servicesOf(other),
      release: asType(other, source.type),
      redaction: new Redaction(),
    };
    const { rendered } = await services.renderSemaphore.take(other.metadata.namespace ?? '', signal, () =>
      renderSource(run, source, undefined, { isKept: false }),
    );
    return wantedObjectsOf(rendered);
  }

  /** Whether an earlier render of a Release is still what its sources give. @param inputs see inputsOf */
  async #stillHolds(other: Release, known: KnownRender, inputs: Record<string, string>): Promise<boolean> {
    const isRecent = performance.now() - known.renderedMs < RECENT_MS;
    // The revisions of remote bases are not among the inputs.
    if (known.hasBases && !isRecent) return false;
    const isUnchanged = (source: Source): boolean => {
      const name = inputNameOf(source);
      if (inputs[name] !== undefined) return inputs[name] === known.inputs[name];
      // This source was not fetched for the poll.
      return isFixed(source) || (isRecent && hasAddress(source));
    };
    return (
      readsOf(other).every(({ source }) => isUnchanged(source)) && (await this.#hasSameValues(other, known))
    );
  }

  /** Whether the ConfigMaps and Secrets with the variables and values of a Release are as in an earlier render. */
  async #hasSameValues(other: Release, known: KnownRender): Promise<boolean> {
    const client = this.#run.services.others.readerOf(other);
    const changed: string[] = [];
    const seen = (object: string, version: string): void => {
      if (known.inputs[object] !== version) changed.push(object);
    };
    const typed = asType(other, contentTypeOf(other.spec, other.status));
    await Promise.all([fetchVariables(client, typed, seen), fetchValues(client, typed, seen)]);
    return changed.length === 0;
  }

  /**
   * The Releases that a set would make now.
   * @param revision the commit that has caused the poll. Polls about the same commit share one answer
   * @throws what unlessNoAnswer expects
   */
  async membersOf(set: ReleaseSet, revision: string | undefined): Promise<Release[]> {
    const { services, signal } = this.#run;
    const { uid, generation, namespace = '' } = set.metadata;
    const id = JSON.stringify([uid, generation, set.status?.generated, revision ?? this.#id]);
    const known = knownMembers.get(id);
    if (known !== undefined) return known;
    const client = services.others.readerOf(set);
    const { releases } = await expandSet(set, {
      client,
      signal,
      download: this.#downloadFor(set, true),
      search: (step) => services.renderer.search(set, step, signal),
      survey: (source, query) => services.renderer.survey(set, source, query, signal),
      ...services.loginsOf(set),
      clusters: (where) => clustersIn(where, where === namespace ? client : services.home.client),
    });
    const members = [...releases.values()];
    knownMembers.set(id, members);
    return members;
  }

  /** A manifest may name any login, so a member is rendered only if its set could create it. @throws what unlessNoAnswer expects */
  async admit(set: ReleaseSet, member: Release): Promise<void> {
    const { services, signal } = this.#run;
    // The API server runs admission before it checks the name, so AlreadyExists means that the member was admitted.
    await services.others
      .readerOf(set)
      .create(RESOURCES.Release, member, { fieldManager: FLEET_MANAGER, dryRun: true, signal })
      .catch(unless(isAlreadyExists));
  }

  /** For `catch`: a failure of another Release is no answer. Its text may have that one's secrets, so only its own status shows it. */
  readonly unlessNoAnswer = (error: unknown): undefined => {
    const { services, release, signal } = this.#run;
    signal.throwIfAborted();
    const reason =
      error instanceof ExpansionError || error instanceof RenderError
        ? error.name
        : toReconcileError(error).reason;
    services.log.debug({ release: storeKey(release), reason }, 'a neighbor cannot answer');
  };

  /** Records which revision was read, for `isConsistent`. */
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

  /** @param isFresh the server is asked, even if a cache has a recent answer */
  #downloadFor(owner: ReleaseOrSet, isFresh: boolean): Fetcher['download'] {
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
        // This error only says that the fetch is still running. The fetch has a time limit of its own.
        if (error instanceof ReconcileError) return await download(remote, part, lacks);
        throw error;
      }
    };
    return download;
  }
}

/** Whether the source can change without a change of the spec, as a branch does. */
function isMoving({ git, oci, http }: Source): boolean {
  return (git?.commit ?? oci?.digest) === undefined && (git ?? oci ?? http) !== undefined;
}

/** Whether the spec alone decides what the source has. */
function isFixed({ inline, git, oci }: Source): boolean {
  return (inline ?? git?.commit ?? oci?.digest) !== undefined;
}
