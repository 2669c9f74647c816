import pMap from 'p-map';
import { RESOURCES } from '../../../api/group.ts';
import { type KubeObject, storeKey } from '../../../api/object.ts';
import type { Release } from '../../../api/release.ts';
import type { ReleaseSet } from '../../../api/set.ts';
import { appliedVersion, isAppliedVersion, wantedVersion } from '../../../api/version.ts';
import { changesSpec } from '../../../engine/drift/comparable.ts';
import { takenBackBy } from '../../../engine/plan/deletion.ts';
import {
  Families,
  hasGoneBack,
  isSettled,
  type ReleaseOrSet,
  sharesRepository,
  sourcesOf,
} from '../../../engine/prune/neighbors.ts';
import { type Link, removalsIn } from '../../../engine/prune/removal.ts';
import type { WantedObjects } from '../../../engine/prune/wantedObjects.ts';
import { digestOf, isOfSet, revisionNameOf } from '../../../engine/revisions/revision.ts';
import { hasPruned } from '../../../engine/sets/prune.ts';
import { withoutTwins } from '../../../engine/sets/siblings.ts';
import { MissingRef } from '../../../engine/source/fetched.ts';
import { conditionOf } from '../../../engine/status/conditions.ts';
import { inputNameOf } from '../../../engine/waves/inputs.ts';
import { HOME } from '../../run/services.ts';
import type { ReleaseRun } from '../../run/run.ts';
import type { Reader } from './reader.ts';

export interface NoAnswer {
  kind: 'no answer';
  why: string;
  /** That is known to come with the change. */
  isNew?: boolean;
  /** The Releases and sets that it has not applied yet. */
  coming?: readonly KubeObject[];
  /** The branch or tag that it has followed is gone, so nothing can have moved to it. */
  isClosed?: boolean;
}

/** What one Release or set has said. */
export type Reply = { from: ReleaseOrSet } &
  /** It was rendered. */
  (
    | { kind: 'rendered'; wants: WantedObjects }
    /** It has applied its source, and so wants no object of another Release. */
    | { kind: 'applied'; names: WantedObjects['names'] }
    /** It makes the Release that is being deleted again. */
    | { kind: 'makes it again' }
    | NoAnswer
  );

export interface PollOptions {
  /** The render of the Release that asks. `inputs` is absent if it is not what its source has. */
  own:
    | (WantedObjects & { revision: string; inputs: Readonly<Record<string, string>> | undefined })
    | undefined;
  /** UIDs of the Releases that are rendered even if they have applied their source. */
  nextOwners: ReadonlySet<string | undefined>;
  isAboutData: boolean;
}

const AT_ONCE = 4;
/** Parents make Releases during a round. Among thousands, one is always new. */
const PASSES = 5;
const NOT_RENDERED = 'it cannot be rendered';
const NOT_APPLIED = 'it has Releases that it has not applied yet';

/**
 * Collects what the neighbors of a Release want. It reads their sources itself, so that no answer waits for a reconcile, a prune or
 * another shard. A Release that does not exist yet is not rendered: nobody has admitted its manifest, which may name any login.
 */
export class Poll {
  families = new Families([]);
  readonly #run: ReleaseRun;
  readonly #reader: Reader;
  readonly #options: PollOptions;
  readonly #target: string;
  #sets: readonly ReleaseSet[] = [];
  /** By UID. Undefined for a Release that cannot be rendered; absent for one that has applied its source. */
  readonly #wantedObjects = new Map<string | undefined, WantedObjects | undefined>();
  /** UIDs of those whose branch is gone. */
  readonly #closed = new Set<string | undefined>();

  constructor(run: ReleaseRun, reader: Reader, options: PollOptions) {
    this.#run = run;
    this.#reader = reader;
    this.#options = options;
    this.#target = run.services.others.targetOf(run.release);
  }

  async replies(): Promise<Reply[]> {
    const { services, signal } = this.#run;
    if (services.command === undefined)
      this.#sets = (await services.home.client.listAll<ReleaseSet>(RESOURCES.ReleaseSet, { signal })).items;
    const asked = new Set<string>();
    const idOf = ({ metadata }: ReleaseOrSet): string => `${metadata.uid ?? ''} ${metadata.generation ?? 0}`;
    let near = this.#near();
    const ofSets = await pMap(near.filter(isReleaseSet), (set) => this.#ofSet(set), { concurrency: AT_ONCE });
    for (let pass = 0; pass < PASSES; pass++, near = this.#near()) {
      const due = near.filter((one): one is Release => !isReleaseSet(one) && !asked.has(idOf(one)));
      if (due.length === 0) break;
      for (const one of due) asked.add(idOf(one));
      const isAlone = !near.some((one) => !this.#isAsker(one) && sharesRepository(one, this.#run.release));
      await pMap(due, (other) => this.#read(other, isAlone), { concurrency: AT_ONCE });
    }
    // A Release may have answered about a later commit, which moves its objects on to a member that no set has stored yet.
    const later = this.#reader.revisionsBeside(this.#options.own?.revision).join();
    const behind = near
      .filter(isReleaseSet)
      .filter((set) => later !== '' && sharesRepository(set, this.#run.release));
    ofSets.push(...(await pMap(behind, (set) => this.#ofSet(set, later), { concurrency: AT_ONCE })));
    const creators = this.families.creatorsOf(near.filter((one) => this.#hasTarget(one)));
    return [
      ...ofSets.flat(),
      ...near.flatMap((one) => (isReleaseSet(one) ? [] : this.#ofRelease(one, creators.has(one)))),
    ];
  }

  /** Whether the Release or set that has made this one no longer does so, nor any other. It then wants nothing. */
  async isDropped(first: ReleaseOrSet): Promise<boolean> {
    const lists = (children: readonly KubeObject[] | undefined, one: ReleaseOrSet): boolean | undefined =>
      children?.some((listed) => listed.kind === one.kind && storeKey(listed) === storeKey(one));
    const line: Link[] = [];
    for (const parent of this.families.ancestorsOf(first)) {
      const child = line.at(-1)?.parent ?? first;
      const isListed =
        parent.metadata.deletionTimestamp === undefined && lists(await this.#childrenOf(parent), child);
      const others = [...this.#wantedObjects].filter(([uid]) => uid !== parent.metadata.uid);
      const isKept = others.some(([, wantedObjects]) => lists(wantedObjects?.children, child) === true);
      line.push({ child, parent, hasLeft: isListed === false, isKept });
    }
    return removalsIn(line).length > 0;
  }

  /** Whether a Release has a render that it has not applied completely. It may bring the rights of its children. */
  isUnderWay(parent: ReleaseOrSet, child: ReleaseOrSet): parent is Release {
    const { renderRef, children = [] } = this.#wantedObjects.get(parent.metadata.uid) ?? {};
    return (
      !isReleaseSet(parent) &&
      !isAppliedVersion(parent.status, renderRef) &&
      children.some((one) => storeKey(one) === storeKey(child))
    );
  }

  async #childrenOf(creator: ReleaseOrSet): Promise<readonly KubeObject[] | undefined> {
    if (isReleaseSet(creator)) return await this.#stored(creator, creator.status?.generated);
    const { uid } = creator.metadata;
    return (
      this.#wantedObjects.has(uid)
        ? this.#wantedObjects.get(uid)
        : await this.#reader.wantedObjectsOf(creator).catch(this.#reader.unlessNoAnswer)
    )?.children;
  }

  /** Those with the same target, and those that can make such Releases. */
  #near(): ReleaseOrSet[] {
    const { services, release } = this.#run;
    const all = services.nextOwners.releases
      .list()
      .filter((one) => [this.#target, HOME].includes(services.others.targetOf(one)));
    this.families = new Families([...all, ...this.#sets, release]);
    // Those that go back have the failed version in their source.
    const above = takenBackBy(release) === undefined ? [] : this.families.ancestorsOf(release);
    const nextOwners = all.filter(
      ({ metadata }) =>
        this.#options.nextOwners.has(metadata.uid) && metadata.deletionTimestamp === undefined,
    );
    return [...new Set([...this.families.near(release), ...nextOwners])].filter(
      (one) => !above.includes(one),
    );
  }

  /** @param isAlone no other Release reads the repository, so that no answer can be newer than the own render */
  async #read(other: Release, isAlone: boolean): Promise<void> {
    const { services, release } = this.#run;
    const { own, nextOwners } = this.#options;
    const { unread } = services.ownershipQueries;
    const { uid } = other.metadata;
    const has = (
      known: Readonly<Record<string, string>> | undefined,
      inputs: Record<string, string>,
    ): boolean => Object.entries(inputs).every(([name, version]) => known?.[name] === version);
    this.#wantedObjects.delete(uid);
    try {
      if (
        this.#isAsker(other) &&
        own?.inputs !== undefined &&
        !unread.hasChanged(storeKey(other)) &&
        (isAlone || has(own.inputs, await this.#reader.inputsOf(other)))
      ) {
        this.#wantedObjects.set(uid, own);
        return;
      }
      const inputs = await this.#reader.inputsOf(other);
      const latest = services.nextOwners.releases.get(storeKey(other)) ?? other;
      const mayRevive =
        release.metadata.deletionTimestamp !== undefined && this.families.ancestorsOf(release)[0] === other;
      const isNeeded = nextOwners.has(uid) || mayRevive || this.#isAsker(other);
      if (isNeeded || !isSettled(latest) || unread.has(latest) || !has(latest.status?.inputs, inputs))
        this.#wantedObjects.set(uid, await this.#reader.wantedObjectsOf(other));
    } catch (error) {
      this.#reader.unlessNoAnswer(error);
      this.#wantedObjects.set(uid, undefined);
      if (hasLostRef(other, error)) this.#closed.add(uid);
    }
  }

  /** @param isCreator it has made Releases with the same target before */
  #ofRelease(from: Release, isCreator: boolean): Reply[] {
    const { release } = this.#run;
    const wantedObjects = this.#wantedObjects.get(from.metadata.uid);
    if (!this.#wantedObjects.has(from.metadata.uid)) {
      const known = this.#hasTarget(from) ? this.#run.services.wantedObjects.get(from) : undefined;
      return known === undefined ? [] : [{ kind: 'applied', from, names: known.wantedObjects.names }];
    }
    if (wantedObjects === undefined)
      return isCreator || this.#hasTarget(from)
        ? [{ kind: 'no answer', from, why: NOT_RENDERED, isClosed: this.#closed.has(from.metadata.uid) }]
        : [];
    const replies: Reply[] = this.#hasTarget(from) ? [{ kind: 'rendered', from, wants: wantedObjects }] : [];
    if (this.#run.services.others.targetOf(from) !== HOME || this.#run.services.command !== undefined)
      return replies;
    const { attempt } = from.status ?? {};
    const applied = appliedVersion(from.status);
    const wanted = wantedVersion(from.status);
    const isApplied = this.#isAsker(from)
      ? wantedObjects.renderRef === this.#options.own?.renderRef
      : wantedObjects.renderRef === applied?.renderRef &&
        (attempt?.renderRef ?? wantedObjects.renderRef) === wantedObjects.renderRef;
    const isItself = (child: KubeObject): boolean =>
      child.kind === 'Release' && storeKey(child) === storeKey(release);
    const { deletionTimestamp } = release.metadata;
    // Otherwise a user has deleted it, to have its objects made again.
    if (
      deletionTimestamp !== undefined &&
      wantedObjects.children.some(isItself) &&
      (!isApplied || (wanted?.at ?? '') >= deletionTimestamp)
    )
      return [{ kind: 'makes it again', from }];
    const coming = this.#comingIn(wantedObjects, isApplied).filter(
      (child) => !isItself(child) || deletionTimestamp === undefined,
    );
    // A parent that has gone back has left the other version of this Release on purpose.
    if (coming.length === 0 || (hasGoneBack(from) && coming.some(isItself))) return replies;
    return [...replies, { kind: 'no answer', from, why: NOT_APPLIED, coming, isNew: isApplied }];
  }

  /** The Releases and sets of a render that do not exist like that yet. */
  #comingIn({ children }: WantedObjects, isApplied: boolean): KubeObject[] {
    return children.filter((child) => {
      if (!this.#mayMatter(child)) return false;
      const live = this.families.find(child);
      return (
        live === undefined ||
        live.metadata.deletionTimestamp !== undefined ||
        (!isApplied && changesSpec(child, live))
      );
    });
  }

  /**
   * The members of a set are its answer: those that it would make now, and those of its stored revision. A Fleet can take days, and a
   * suspension or a conflict longer, so the members that it has not written yet are rendered from these.
   * @param later revisions that the asking Release does not have. Without them, its own set is not behind it
   */
  async #ofSet(from: ReleaseSet, later?: string): Promise<Reply[]> {
    const { release } = this.#run;
    const { generated } = from.status ?? {};
    const isOwn =
      from.metadata.namespace === release.metadata.namespace && isOfSet(release, from.metadata.name);
    const stored = await this.#stored(from, generated);
    if (stored === undefined && isOwn)
      return [{ kind: 'no answer', from, why: 'it has not made its Releases yet' }];
    const unstored = isOwn && later === undefined ? [] : await this.#unstoredOf(from, stored, later);
    const next = [...(stored ?? []), ...(unstored ?? [])];
    const isItself = (one: Release): boolean => storeKey(one) === storeKey(release);
    const isDeleted = release.metadata.deletionTimestamp !== undefined;
    if (isDeleted && next.some(isItself) && (!isOwn || hasPruned(from, release)))
      return [{ kind: 'makes it again', from }];
    // The Fleet may be going back to the revision that this member has.
    const present =
      isOwn && !isDeleted && revisionNameOf(release) !== generated
        ? await this.#stored(from, revisionNameOf(release))
        : [];
    const [coming, untested] = [new Set(next), new Set(unstored)];
    const isOther = (one: Release): boolean => !isItself(one) || (isOwn && !isDeleted && untested.has(one));
    const behind = [...next, ...(present ?? [])].filter(
      (one) => this.#hasTarget(one) && isOther(one) && digestOf(one) !== digestOf(this.families.find(one)),
    );
    const ask = async (member: Release): Promise<Reply[]> => {
      const replies = await this.#ofMember(from, member, untested.has(member));
      return replies.filter((reply) => coming.has(member) || reply.kind !== 'no answer');
    };
    const replies = await pMap(this.#options.isAboutData ? behind : withoutTwins(release, behind), ask, {
      concurrency: AT_ONCE,
    });
    if (unstored !== undefined) return replies.flat();
    return [...replies.flat(), { kind: 'no answer', from, why: 'it cannot make its Releases' }];
  }

  /** @param isUntested no dry run of the set has admitted it yet */
  async #ofMember(set: ReleaseSet, from: Release, isUntested: boolean): Promise<Reply[]> {
    const read = async (): Promise<WantedObjects> => {
      if (isUntested) await this.#reader.admit(set, from);
      return await this.#reader.wantedObjectsOf(from);
    };
    const wants = await read().catch(this.#reader.unlessNoAnswer);
    if (wants === undefined) return [{ kind: 'no answer', from, why: NOT_RENDERED }];
    const coming = isUntested ? this.#comingIn(wants, false) : [];
    const rendered: Reply = { kind: 'rendered', from, wants };
    return coming.length === 0
      ? [rendered]
      : [rendered, { kind: 'no answer', from, why: NOT_APPLIED, coming }];
  }

  /**
   * The members that a set would make now, and that its stored revision lacks. It then fetches at once.
   * @returns undefined if it cannot make them
   */
  async #unstoredOf(
    from: ReleaseSet,
    stored: readonly Release[] | undefined,
    later: string | undefined,
  ): Promise<Release[] | undefined> {
    const { services, release } = this.#run;
    const { observedGeneration, conditions } = from.status ?? {};
    const isShared = sharesRepository(from, release);
    const isStored =
      observedGeneration === from.metadata.generation &&
      conditionOf(conditions, 'Ready')?.reason !== 'Conflict';
    if (stored !== undefined && isStored && !isShared) return [];
    const members = await this.#reader
      .membersOf(from, isShared ? (later ?? this.#options.own?.revision) : undefined)
      .catch(this.#reader.unlessNoAnswer);
    const known = new Set(stored?.map((one) => `${one.metadata.name} ${digestOf(one) ?? ''}`));
    const unstored = members?.filter((one) => !known.has(`${one.metadata.name} ${digestOf(one) ?? ''}`));
    if (unstored?.some((one) => this.#hasTarget(one)) === true) services.others.refresh(from);
    return unstored;
  }

  async #stored(set: ReleaseSet, version: string | undefined): Promise<Release[] | undefined> {
    const revision =
      version === undefined ? undefined : await this.#run.services.revisions.forMember(set, version);
    return revision && [...revision.releases.values()];
  }

  #isAsker({ metadata }: ReleaseOrSet): boolean {
    return metadata.uid === this.#run.release.metadata.uid;
  }

  #hasTarget(one: ReleaseOrSet): boolean {
    return !isReleaseSet(one) && this.#run.services.others.sharesTarget(one, this.#run.release);
  }

  #mayMatter(child: KubeObject): boolean {
    const { home, others } = this.#run.services;
    const isSeen = child.metadata.namespace === (home.onlyNamespace ?? child.metadata.namespace);
    return (
      isSeen &&
      (child.kind !== 'Release' ||
        [this.#target, HOME].includes(others.targetOf({ spec: {}, ...child } as Release)))
    );
  }
}

function isReleaseSet(creator: ReleaseOrSet): creator is ReleaseSet {
  return creator.kind === 'ReleaseSet';
}

/** A Release that has never read its branch may have a typo in it, and may be the one that objects move to. */
function hasLostRef({ spec, status }: Release, error: unknown): boolean {
  const hasRead = sourcesOf({ spec }).every(
    (source) => source.git === undefined || status?.inputs?.[inputNameOf(source)] !== undefined,
  );
  return hasRead && error instanceof Error && error.cause instanceof MissingRef;
}
