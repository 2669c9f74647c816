// Writes the fields of the status from which later stages, commands and alerts learn what has become of each revision.
//
// Example: staging has passed commit 2, and begins commit 3. `status.revisions` gets commit 3 in front, as Pending. Commit 4 replaces it
// before it is healthy, so commit 3 leaves the list: a revision that has never passed needs no entry to stay out of production.
import { MAX_REVISIONS } from '../../api/limits.ts';
import type { Release, ReleaseStatus, RevisionEntry } from '../../api/release.ts';
import { isAppliedVersion, isUnpinned, strandedVersion } from '../../api/version.ts';
import { defined } from '../objects/value.ts';
import type { Choice } from '../promotion/choose.ts';
import { hasReachedCluster, isAtLeast, isSame, lacksVerdict } from '../promotion/seen.ts';
import { earlierStagesOf } from '../promotion/stageRefs.ts';
import { holdOf, isWithdrawnIn, revisionsIn, specDigest } from '../promotion/stages.ts';
import { type Sighting, stateOf } from './revisionState.ts';
import { isSameVersion, revertedBy, takenAfterPin, type Version } from '../promotion/withdrawals.ts';
import { hasOwnRevisions } from '../source/place.ts';
import type { Progress, RenderId } from './progress.ts';
import { hasWantedVersionStarted } from './stranded.ts';
import { valueIn } from './update.ts';
import { passesNow } from './versionFields.ts';
import { lastBegunRevision, takenRevision } from '../promotion/seen.ts';

type Fields<Name extends keyof ReleaseStatus> = { [Field in Name]: ReleaseStatus[Field] | undefined };

/** The head that waits, and the stages that the Release may read. */
export function waitFieldsOf(
  release: Release,
  { choice, stages = choice?.stages }: Progress,
): Fields<'nextRevision' | 'earlierStages'> {
  const { nextRevision: before, earlierStages: readBefore = [] } = release.status ?? {};
  const named = earlierStagesOf(release).map(({ key }) => key);
  const readable =
    stages?.flatMap((stage) => (stage.release === 'unreadable' ? [] : stage.key)) ?? readBefore;
  const earlierStages = readable.filter((key) => named.includes(key));

  let next = choice === undefined ? before : choice.next;
  // Each poll sees the head at a later time, which must not cost a write.
  if (next !== undefined && before !== undefined && isSame(next, before))
    next = { ...next, seenAt: before.seenAt };
  return {
    nextRevision: followsSource(release) ? next : undefined,
    earlierStages: earlierStages.length === 0 ? undefined : earlierStages,
  };
}

/** @param after the next status, without these fields */
export function revisionFieldsOf(
  release: Release,
  after: ReleaseStatus,
  progress: Progress,
  at: Date,
): Fields<'revisions' | 'behindSince' | 'passedSpec'> {
  const { spec, status: before = {} } = release;
  if (!hasOwnRevisions(spec.source))
    return { revisions: undefined, behindSince: undefined, passedSpec: undefined };

  const { choice, health, stop } = progress;
  const passing = passesNow(release, progress)?.renderRef;
  const sighting = { release: { ...release, status: after }, health, passing, stop, now: at.getTime() };
  const revisions = judged(listed(release, progress), sighting, progress).filter(
    (entry, index) => index === 0 || !lacksVerdict(entry) || isOnCluster(entry, after),
  );

  const behindSince =
    choice === undefined ? before.behindSince : behindSinceOf(revisions, choice, before.behindSince);
  return {
    revisions: revisions.length === 0 ? undefined : revisions.slice(0, MAX_REVISIONS),
    behindSince: followsSource(release) ? behindSince : undefined,
    passedSpec: passedSpecOf(release, progress, passing),
  };
}

function followsSource({ spec }: Release): boolean {
  return spec.pin === undefined && spec.suspend !== true && hasOwnRevisions(spec.source);
}

function isOnCluster({ renderRef }: RevisionEntry, status: ReleaseStatus): boolean {
  return (
    renderRef !== undefined &&
    (isAppliedVersion(status, renderRef) || strandedVersion(status)?.renderRef === renderRef)
  );
}

/** The list with the taken revision in front, and with what a pin or a revert withdraws. */
function listed(release: Release, progress: Progress): RevisionEntry[] {
  const { revisions: before = [] } = release.status ?? {};
  const { choice, render } = progress;
  const pinned = pinnedRender(release, progress);
  if (pinned !== undefined) return withdrawing(before, takenAfterPin(before, pinned));
  if (choice === undefined) return before;

  const known = before.find((entry) => isSame(entry, choice.taken));
  const isCurrent = known === before[0] || known === lastBegunRevision(release.status);
  // After an unpin, the revision has to pass its earlier stages again.
  const continued = isCurrent && !isUnpinned(release) ? known : undefined;
  const version =
    render && defined({ renderRef: render.renderRef, chartInput: valueIn(progress.chart)?.render.input });
  const reverted =
    version !== undefined && continued?.renderRef === undefined ? revertedBy(release, version) : [];
  const others = withdrawing(
    before.filter((entry) => entry !== known),
    reverted,
  );

  const hasBegun = version !== undefined && choice.hold === undefined && hasWantedVersionStarted(progress);
  const { renderRef, chartInput }: Version = (hasBegun ? version : continued) ?? {};
  const isSameTry = continued !== undefined && continued.renderRef === renderRef;
  const state = isSameTry ? continued.state : stateAtNewTry(known?.state);
  // A later revision takes the mark over if it replaces this one before either has begun.
  const isAfterPin =
    renderRef === undefined && (isUnpinned(release) || before[0]?.isAfterPin === true) ? true : undefined;
  return [defined({ ...choice.taken, renderRef, chartInput, state, isAfterPin }), ...others];
}

function pinnedRender({ spec }: Release, { render }: Progress): RenderId | undefined {
  return spec.pin === undefined ? undefined : render;
}

/** If a user pins an earlier render of the same revision, it is the spec that has not stood the test. */
function passedSpecOf(release: Release, progress: Progress, passing: string | undefined): string | undefined {
  const { spec, status } = release;
  const [pinned, taken] = [pinnedRender(release, progress), takenRevision(status)];
  if (pinned !== undefined && pinned.revision === taken?.revision && pinned.renderRef !== taken.renderRef)
    return undefined;
  const hasPassed =
    progress.choice !== undefined && passing !== undefined && passing === progress.render?.renderRef;
  return hasPassed ? specDigest(spec) : status?.passedSpec;
}

/** A revision that has passed stops counting until its new try has passed too. It keeps a verdict, so that it can still be withdrawn. */
function stateAtNewTry(before: RevisionEntry['state'] | undefined): RevisionEntry['state'] {
  switch (before) {
    case undefined:
    case 'Pending':
    case 'Checking':
      return 'Pending';
    case 'Passed':
    case 'Unhealthy':
      return 'Unhealthy';
    case 'Withdrawn':
      return 'Withdrawn';
  }
}

/** An older revision with the same version as a withdrawn one is withdrawn too. */
function withdrawing(
  entries: readonly RevisionEntry[],
  withdrawn: readonly RevisionEntry[],
): RevisionEntry[] {
  return entries.map((entry) =>
    withdrawn.some((one) => one === entry || isSameVersion(one, entry))
      ? { ...entry, state: 'Withdrawn' }
      : entry,
  );
}

function judged(
  entries: readonly RevisionEntry[],
  sighting: Sighting,
  { choice, stages = choice?.stages ?? [] }: Progress,
): RevisionEntry[] {
  const { release } = sighting;
  const knowsStages = followsSource(release) && stages.length === earlierStagesOf(release).length;
  return entries.map((entry, index) => {
    if (isWithdrawnIn(stages, entry)) return { ...entry, state: 'Withdrawn' };
    const mayReturn = index === 0 && knowsStages && holdOf(entry, stages) === undefined;
    return { ...entry, state: stateOf(entry, sighting, { mayReturn }) };
  });
}

/** When the oldest revision was seen that is newer than all that have begun here. A later commit does not move that time. */
function behindSinceOf(
  entries: readonly RevisionEntry[],
  { head, taken, stages, hasLaterStage }: Choice,
  before: string | undefined,
): string | undefined {
  const reached = entries.find(hasReachedCluster);
  const isStage = stages.length > 0 || hasLaterStage;
  if (!isStage || (reached !== undefined && isAtLeast(reached, head))) return undefined;
  const ofEarlier = reached === undefined ? [] : revisionsIn(stages, head);
  const newer = [head, taken, ...ofEarlier].filter(({ revision }) => revision !== reached?.revision);
  return [before, ...newer.map(({ seenAt }) => seenAt)]
    .flatMap((time = '') => (time > (reached?.seenAt ?? '') ? time : []))
    .toSorted()[0];
}
