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
import { earlierStagesOf, holdOf, isWithdrawnIn, revisionsIn, specDigest } from '../promotion/stages.ts';
import { type Sighting, stateOf } from './revisionState.ts';
import { revertedBy, takenAfterPin } from '../promotion/withdrawals.ts';
import { hasOwnRevisions } from '../source/place.ts';
import type { Progress } from './progress.ts';
import { hasWantedVersionStarted } from './stranded.ts';
import { valueIn } from './update.ts';
import { passesNow } from './versionFields.ts';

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

  const { choice, health, stop, render } = progress;
  const passing = passesNow(release, progress)?.renderRef;
  const sighting = { release: { ...release, status: after }, health, passing, stop, now: at.getTime() };
  const revisions = judged(listed(release, after, progress), sighting, progress).filter(
    (entry, index) => index === 0 || !lacksVerdict(entry) || isOnCluster(entry, after),
  );
  const hasSpecPassed = choice !== undefined && passing !== undefined && passing === render?.renderRef;
  const behindSince =
    choice === undefined ? before.behindSince : behindSinceOf(revisions, choice, before.behindSince);
  return {
    revisions: revisions.length === 0 ? undefined : revisions.slice(0, MAX_REVISIONS),
    behindSince: followsSource(release) ? behindSince : undefined,
    passedSpec: hasSpecPassed ? specDigest(spec) : before.passedSpec,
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
function listed(release: Release, after: ReleaseStatus, progress: Progress): RevisionEntry[] {
  const { revisions: before = [] } = release.status ?? {};
  const { choice, render } = progress;
  if (release.spec.pin !== undefined && after.pin !== undefined)
    return withdrawing(before, takenAfterPin(before, after.pin.renderRef));
  if (choice === undefined) return before;

  const known = before.find((entry) => isSame(entry, choice.taken));
  // After an unpin, the revision has to pass its earlier stages again.
  const continued = known === before[0] && !isUnpinned(release) ? known : undefined;
  const isNew = continued?.renderRef === undefined;
  const chartInput = valueIn(progress.chart)?.render.input;
  const reverted =
    isNew && render !== undefined ? revertedBy(release, { renderRef: render.renderRef, chartInput }) : [];
  const others = before.filter((entry) => entry !== known);

  const begun =
    choice.hold === undefined && hasWantedVersionStarted(progress) ? render?.renderRef : undefined;
  const renderRef = begun ?? continued?.renderRef;
  const isSameTry = continued !== undefined && continued.renderRef === renderRef;
  const state = isSameTry ? continued.state : stateAtNewTry(known?.state);
  return [defined({ ...choice.taken, renderRef, state }), ...withdrawing(others, reverted)];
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
  const renders = new Set(withdrawn.flatMap(({ renderRef }) => renderRef ?? []));
  return entries.map((entry) =>
    withdrawn.includes(entry) || renders.has(entry.renderRef ?? '')
      ? { ...entry, state: 'Withdrawn' }
      : entry,
  );
}

function judged(
  entries: readonly RevisionEntry[],
  sighting: Sighting,
  { choice, stages = choice?.stages ?? [] }: Progress,
): RevisionEntry[] {
  return entries.map((entry, index) => {
    if (isWithdrawnIn(stages, entry)) return { ...entry, state: 'Withdrawn' };
    const mayReturn = index === 0 && choice !== undefined && holdOf(entry, stages) === undefined;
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
