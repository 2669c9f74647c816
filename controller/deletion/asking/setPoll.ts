// Asks a set which objects it wants. Its answer is that of its members, the Releases that it makes. Those that exist as it wants them answer
// for themselves (poll.ts). The others are rendered here, since a Fleet can take days to write them.
//
// Example: a commit renames the folder `shop` to `store`. The set will make a member `store`, which does not exist yet. That member is
// rendered from its manifest, and wants the claim that `shop` is about to prune.
import pMap from 'p-map';
import { storeKey } from '../../../api/object.ts';
import type { Release } from '../../../api/release.ts';
import type { ReleaseSet } from '../../../api/set.ts';
import { AT_ONCE, comingIn, NOT_APPLIED, NOT_RENDERED, type PollOptions, type Reply } from './reply.ts';
import type { Families } from '../../../engine/prune/neighbors.ts';
import { sharesRepository } from '../../../engine/prune/neighbors.ts';
import type { WantedObjects } from '../../../engine/prune/wantedObjects.ts';
import { digestOf, isOfSet, revisionNameOf } from '../../../engine/revisions/revision.ts';
import { hasPruned } from '../../../engine/sets/prune.ts';
import { withoutTwins } from '../../../engine/sets/siblings.ts';
import { conditionOf } from '../../../engine/status/conditions.ts';
import type { ReleaseRun } from '../../run/run.ts';
import type { Reader } from './reader.ts';

export class SetPoll {
  readonly #run: ReleaseRun;
  readonly #reader: Reader;
  readonly #families: Families;
  readonly #options: Pick<PollOptions, 'own' | 'isAboutData'>;

  /** @param run of the Release that asks */
  constructor(
    run: ReleaseRun,
    reader: Reader,
    families: Families,
    options: Pick<PollOptions, 'own' | 'isAboutData'>,
  ) {
    this.#run = run;
    this.#reader = reader;
    this.#families = families;
    this.#options = options;
  }

  /** @param later revisions that were pushed after the one that the asking Release has rendered */
  async repliesOf(set: ReleaseSet, later?: string): Promise<Reply[]> {
    const { release } = this.#run;
    const isOwnSet =
      set.metadata.namespace === release.metadata.namespace && isOfSet(release, set.metadata.name);
    const isDeleted = release.metadata.deletionTimestamp !== undefined;
    const isAsker = (member: Release): boolean => storeKey(member) === storeKey(release);

    // 1. Find the members that the set is going to write.
    const stored = await storedMembers(this.#run, set, set.status?.generated);
    if (stored === undefined && isOwnSet)
      return [{ kind: 'no answer', from: set, why: 'it has not made its Releases yet' }];
    // The asking Release has its revision from its own set, so that set is behind only after another push.
    const unstored = isOwnSet && later === undefined ? [] : await this.#unstoredMembers(set, stored, later);
    const next = [...(stored ?? []), ...(unstored ?? [])];
    // A member that a user has deleted comes back too, but is meant to lose its objects.
    if (isDeleted && next.some(isAsker) && (!isOwnSet || hasPruned(set, release)))
      return [{ kind: 'makes it again', from: set }];

    // 2. Add those of the revision that the asking Release has, since the Fleet may be going back to it.
    const isMember = isOwnSet && !isDeleted;
    const ownRevision = revisionNameOf(release);
    const ofOwnRevision =
      isMember && ownRevision !== set.status?.generated
        ? await storedMembers(this.#run, set, ownRevision)
        : [];

    // 3. Render those that do not exist like that. The asking Release itself counts only in a version that is newer than all stored ones.
    const isNext = new Set(next);
    const isUnstored = new Set(unstored);
    const unwritten = [...next, ...(ofOwnRevision ?? [])]
      .filter((member) => !isAsker(member) || (isMember && isUnstored.has(member)))
      .filter(
        (member) => this.#hasTarget(member) && digestOf(member) !== digestOf(this.#families.find(member)),
      );
    const ask = async (member: Release): Promise<Reply[]> => {
      const replies = await this.#repliesOfMember(set, member, isUnstored.has(member));
      // A way back is only possible, so its silence holds nothing.
      return isNext.has(member) ? replies : replies.filter(({ kind }) => kind !== 'no answer');
    };
    const asked = this.#options.isAboutData ? unwritten : withoutTwins(release, unwritten);
    const replies = (await pMap(asked, ask, { concurrency: AT_ONCE })).flat();
    if (unstored !== undefined) return replies;
    return [...replies, { kind: 'no answer', from: set, why: 'it cannot make its Releases' }];
  }

  /** @param isUnstored no dry run of the set has admitted the member yet */
  async #repliesOfMember(set: ReleaseSet, member: Release, isUnstored: boolean): Promise<Reply[]> {
    const render = async (): Promise<WantedObjects> => {
      if (isUnstored) await this.#reader.admit(set, member);
      return await this.#reader.wantedObjectsOf(member);
    };
    const wants = await render().catch(this.#reader.unlessNoAnswer);
    if (wants === undefined) return [{ kind: 'no answer', from: member, why: NOT_RENDERED }];
    const rendered: Reply = { kind: 'rendered', from: member, wants };
    const coming = isUnstored ? comingIn(this.#run, this.#families, wants, false) : [];
    if (coming.length === 0) return [rendered];
    return [rendered, { kind: 'no answer', from: member, why: NOT_APPLIED, coming }];
  }

  /**
   * The members that a set would make now, and that its stored revision lacks. If there are any, the set is told to fetch at once.
   * @returns undefined if it cannot make them
   */
  async #unstoredMembers(
    set: ReleaseSet,
    stored: readonly Release[] | undefined,
    later: string | undefined,
  ): Promise<Release[] | undefined> {
    const { services, release } = this.#run;
    const { observedGeneration, conditions } = set.status ?? {};
    const hasSameRepository = sharesRepository(set, release);
    const hasStoredItsSpec =
      stored !== undefined &&
      observedGeneration === set.metadata.generation &&
      conditionOf(conditions, 'Ready')?.reason !== 'Conflict';
    if (hasStoredItsSpec && !hasSameRepository) return [];
    const revision = hasSameRepository ? (later ?? this.#options.own?.revision) : undefined;
    const members = await this.#reader.membersOf(set, revision).catch(this.#reader.unlessNoAnswer);
    if (members === undefined) return undefined;
    const idOf = (member: Release): string => `${member.metadata.name} ${digestOf(member) ?? ''}`;
    const known = new Set(stored?.map(idOf));
    const unstored = members.filter((member) => !known.has(idOf(member)));
    if (unstored.some((member) => this.#hasTarget(member))) services.others.refresh(set);
    return unstored;
  }

  #hasTarget(member: Release): boolean {
    return this.#run.services.others.sharesTarget(member, this.#run.release);
  }
}

/** The members in a stored revision of a set; undefined if there is no such revision. */
export async function storedMembers(
  { services }: ReleaseRun,
  set: ReleaseSet,
  version: string | undefined,
): Promise<Release[] | undefined> {
  const revision = version === undefined ? undefined : await services.revisions.forMember(set, version);
  return revision && [...revision.releases.values()];
}
