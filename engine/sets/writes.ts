// Decides what a set writes into its Releases itself, beside its Fleet. None of it needs a proof: it is known-good content, content that the
// Release has had, or the first wave of an install.
//
// Example: a change has reached web-staging, and a `git revert` withdraws it. The set gives web-staging its known-good content at once,
// without a rollout. If somebody deletes web-prod or edits it by hand, the set restores what it had.
import { SET_UNVERIFIED } from '../../api/annotations.ts';
import type { Release } from '../../api/release.ts';
import { isActive } from '../fleet/state/input.ts';
import { withSync } from '../members/set.ts';
import { policyOf } from '../objects/policy.ts';
import { digestOf, isEdited, type Revision, revisionNameOf, written } from '../revisions/revision.ts';
import { closureAt } from '../time/windows.ts';
import { installedFirst } from './arrivals.ts';
import { isSameContent, nameOf } from './content.ts';
import { onlyGainsPins } from './firstPins.ts';
import type { SetFacts } from './input.ts';
import { withLiveCommits } from './lostCommits.ts';
import { isLeftOut } from './releaseHealth.ts';
import { isOpen, revertingReleases, type SetState } from './state.ts';

/** The revisions of this decision, which may not be stored yet. */
interface NewRevisions {
  generated: Revision;
  good: Revision;
}

/** The names of the Releases that have a reason to be written. */
interface Reasons {
  /** `fleet set-version` takes them back. */
  reverting: ReadonlySet<string>;
  /** The source has taken them back, and the windows allow it. */
  returning: ReadonlySet<string>;
  /** They are in the first wave of an install. */
  installing: ReadonlySet<string>;
  /** A closed window lets an install create its Releases, but not change them. */
  isClosed: boolean;
  /** The Fleet is taking Releases back itself, wave by wave, so the set must not overtake it. */
  isFleetGoingBack: boolean;
}

export function directWrites(facts: SetFacts, state: SetState, revisions: NewRevisions): Release[] {
  const { fleet, rollout, latest, live } = facts;
  const installs = state.changes.filter((change) => change.kind === 'Install' && isOpen(change));
  const isClosed = closureFor(facts, state) !== undefined;
  const reasons = {
    reverting: revertingReleases(state.changes),
    returning: new Set(isClosed ? state.bypassing : state.returning),
    isClosed,
    installing: new Set(installs.flatMap((change) => installedFirst(facts, change).map(nameOf))),
    isFleetGoingBack:
      fleet?.status?.hold !== undefined && (rollout?.status?.state === undefined || isActive(rollout)),
  };
  return [...new Set([...latest.releases.keys(), ...reasons.reverting])].flatMap((name) => {
    const release = live.get(name);
    const good = state.good.get(name);
    const content =
      release === undefined
        ? contentForMissing(facts, reasons, name, good)
        : contentForLive(facts, reasons, release, good);
    if (content === 'Keep') return [];
    if (content === 'UndoEdits') return release === undefined ? [] : corrected(facts, release, good);
    return withContent(facts, revisions, release, content);
  });
}

function contentForMissing(
  facts: SetFacts,
  reasons: Reasons,
  name: string,
  good: Release | undefined,
): Release | 'Keep' {
  const wanted = facts.latest.releases.get(name);
  if (facts.isFrozen === true || wanted === undefined) return 'Keep';
  if (reasons.installing.has(name)) return wanted;
  const hadBefore = reasons.reverting.has(name)
    ? undefined
    : storedContentOf(facts, facts.deleted?.get(name), good);
  return hadBefore ?? good ?? 'Keep';
}

function contentForLive(
  facts: SetFacts,
  reasons: Reasons,
  release: Release,
  good: Release | undefined,
): Release | 'Keep' | 'UndoEdits' {
  const name = nameOf(release);
  const wanted = facts.latest.releases.get(name);
  if (release.metadata.deletionTimestamp !== undefined) return 'Keep';
  const canGet = (content: Release): boolean => !isLeftOut(release) && !isSameContent(release, content);
  const canGetGood = good !== undefined && canGet(good);

  // A user's decision is carried out even while the set is suspended or cannot be expanded.
  if (canGetGood && reasons.reverting.has(name) && !reasons.isFleetGoingBack) return good;
  if (facts.isFrozen === true || wanted === undefined) return 'Keep';
  if (canGetGood && reasons.returning.has(name) && !reasons.isFleetGoingBack) return good;
  if (reasons.installing.has(name) && canGet(wanted) && !reasons.isClosed) return wanted;
  const isJustAdopted = digestOf(release) === undefined;
  return canGetGood && isJustAdopted ? good : 'UndoEdits';
}

/** The closed window that keeps Releases from returning to their known-good content, or from the next commit of their install. */
export function closureFor(
  { spec, now }: SetFacts,
  { returning = [], changes }: Pick<SetState, 'returning' | 'changes'>,
): ReturnType<typeof closureAt> {
  const mayWait = returning.length > 0 || changes.some(({ kind }) => kind === 'Install');
  return mayWait ? closureAt(spec.windows, now.getTime()) : undefined;
}

/** The Release with a content, under the name of a revision that has it. In manual mode, it needs a request, as from the Fleet. */
function withContent(
  { revisions, latest, now }: SetFacts,
  { generated, good }: NewRevisions,
  release: Release | undefined,
  content: Release,
): Release {
  const name = nameOf(content);
  const revision =
    [generated, good, ...revisions.values()].find(({ releases }) =>
      isSameContent(releases.get(name), content),
    ) ?? good;
  const next = written(release, revision.releases.get(name) ?? content, revision.version);
  const needsRequest = policyOf(next).isManual && !onlyGainsPins(latest, release, content);
  return needsRequest
    ? withSync({ ...release, ...next }, { id: `set-${now.getTime()}`, isForced: false })
    : next;
}

/** The content that a Release has, without the edits of others. */
function storedContentOf(
  { revisions, latest }: SetFacts,
  release: Release | undefined,
  good: Release | undefined,
): Release | undefined {
  if (release === undefined) return undefined;
  const name = nameOf(release);
  const inItsRevision = revisions.get(revisionNameOf(release) ?? '')?.releases.get(name);
  return [inItsRevision, good, latest.releases.get(name)].find((content) => isSameContent(content, release));
}

/** Undoes an edit by hand with what the member has, whatever the set wants now. Empty if nobody has edited it. */
export function corrected(facts: SetFacts, member: Release, good?: Release): Release[] {
  const stored = storedContentOf(facts, member, good);
  if (stored === undefined || member.metadata.deletionTimestamp !== undefined) return [];
  const wanted = facts.latest.releases.get(nameOf(member));
  const generatedAlike = isSameContent(wanted, member) ? wanted : undefined;
  const unedited = withLatestTrust(withLiveCommits(stored, member, generatedAlike), generatedAlike);
  return isEdited(member, unedited) ? [written(member, unedited, revisionNameOf(member) ?? '')] : [];
}

/** A generator can gain or lose its `verify` without changing what it generates. */
function withLatestTrust(stored: Release, generatedAlike: Release | undefined): Release {
  const { metadata } = stored;
  const latest = generatedAlike?.metadata.annotations?.[SET_UNVERIFIED];
  if (latest === undefined || latest === metadata.annotations?.[SET_UNVERIFIED]) return stored;
  return {
    ...stored,
    metadata: { ...metadata, annotations: { ...metadata.annotations, [SET_UNVERIFIED]: latest } },
  };
}
