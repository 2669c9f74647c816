// What `fleet set-version` does to the state of a set (docs/reference/sets.md, "Going back").
//
// An example. The set has the applications cart and search, each in staging and production. Revision r1 is completed. The commit of r2
// changes both, and has reached staging. A user runs `fleet set-version r1 --application cart --expedite`:
//
//            good content   change before       change after
//   cart     r1             RollingOut r2       Reverting
//   search   r1             RollingOut r2       RollingOut r2
//
// The set then writes the good content into both Releases of cart, and holds r2 of cart until a user resumes it. Had r2 been completed
// already, cart would have no change. It would then get one, which wants r2 and is reverting, and r1 would become its good content again.
import type { Release } from '../../api/release.ts';
import { digestOf, type Revision } from '../revisions/revision.ts';
import { applicationsIn } from './applications.ts';
import { digestsOf, isSameContent, nameOf } from './content.ts';
import { contentAt } from './contentAt.ts';
import { isOwnAccount } from './firstWave.ts';
import type { SetFacts } from './input.ts';
import { type Change, namesIn, revertingReleases, type SetState } from './state.ts';
import { queued, reopened, reverting, stoppedByUser } from './transitions.ts';

interface Choice {
  /** Undefined for all applications. */
  application: string | undefined;
  /** The content of the chosen revision, for each Release. */
  content: Revision['releases'];
}

/** Records that a user has chosen a revision, for all applications or for one. */
export function goBack(
  facts: SetFacts,
  state: SetState,
  { version, application, why }: { version: string; application?: string | undefined; why: string },
): SetState {
  const revision = facts.revisions.get(version);
  if (revision === undefined) return state;
  const choice = { application, content: contentAt(facts, state.good, revision) };
  const widened = [...state.changes, ...changesForUnchangingReleases(facts, state, choice)];
  const stopped = (change: Change): Change => stoppedByUser(reopened(change), why, 'Aborted');

  // A revision that has never completed is not known-good. The Fleet rolls it out with the changes that it has, and the others stop.
  if (facts.fleet?.status?.completedVersions?.includes(version) !== true) {
    const changes = widened.map((change) => {
      if (!isSelected(change, choice)) return change;
      return isIn(change, revision.releases) ? reopened(change) : stopped(change);
    });
    return withChoice(facts, state, { changes, good: state.good });
  }

  // A completed revision becomes the known-good content. An application goes back as a whole, so its changes become one.
  const { back = [], others = [] } = Object.groupBy(widened, (change) =>
    isSelected(change, choice) && change.kind === 'Content' ? 'back' : 'others',
  );
  const changes = [
    ...others.map((change) => (isSelected(change, choice) ? stopped(change) : change)),
    ...mergedByApplication(back).map((change) => reverting(change, why)),
  ];
  // An orphan goes back too, since the source may generate it again.
  const names = [...selectedOrphans(facts, state, choice), ...back.flatMap(namesIn)];
  const good = new Map(state.good);
  for (const content of names.flatMap((name) => choice.content.get(name) ?? []))
    good.set(nameOf(content), content);
  return withChoice(facts, state, { changes, good });
}

function withChoice(
  facts: SetFacts,
  state: SetState,
  { changes, good }: Pick<SetState, 'changes' | 'good'>,
): SetState {
  const goingBack = revertingReleases(changes);
  const returning = state.returning?.filter((name) => !goingBack.has(name));
  // What came before the chosen revision is not on record.
  const waysBack = state.waysBack?.filter(
    ([name]) => changedIn(facts, name, [state.good, good]).length === 0,
  );
  return { ...state, good, changes, returning, waysBack };
}

function isSelected({ name, kind }: Pick<Change, 'name' | 'kind'>, { application = name }: Choice): boolean {
  return name === application && kind !== 'Install';
}

function selectedOrphans({ latest }: SetFacts, { good }: SetState, { application }: Choice): string[] {
  const applicationOf = applicationsIn(good);
  const orphans = [...good.values()].filter((release) => !latest.releases.has(nameOf(release)));
  return orphans
    .filter((release) => application === undefined || applicationOf(release) === application)
    .map(nameOf);
}

function mergedByApplication(changes: readonly Change[]): Change[] {
  const merged = new Map<string, Change>();
  for (const change of changes) {
    const first = merged.get(change.name);
    merged.set(
      change.name,
      first === undefined ? change : { ...first, wanted: [...first.wanted, ...change.wanted] },
    );
  }
  return [...merged.values()];
}

/**
 * Changes for the Releases of the selected applications that are in none. An application gets one if its other Releases are in a change,
 * if it has yet to return to its known-good content, or if the chosen revision has other content for it.
 */
function changesForUnchangingReleases({ applications }: SetFacts, state: SetState, choice: Choice): Change[] {
  const changing = new Set(state.changes.filter(({ kind }) => kind !== 'Deletion').flatMap(namesIn));
  const returning = new Set(state.returning);
  return [...applications].flatMap(([name, generated]) => {
    const unchanging = generated.map(nameOf).filter((one) => !changing.has(one));
    const wanted = digestsOf(unchanging.flatMap((one) => state.good.get(one) ?? []));
    const change = queued({ name, kind: 'Content', wanted });
    const isNeeded =
      unchanging.length < generated.length ||
      unchanging.some((one) => returning.has(one)) ||
      !isIn(change, choice.content);
    return wanted.length > 0 && isSelected(change, choice) && isNeeded ? [change] : [];
  });
}

/**
 * `SetState.waysBack` when a rollout has completed. A build for the own accounts does not replace the way back from production's change.
 * @param good the good content from now on
 */
export function waysBackAfter(
  facts: SetFacts,
  state: SetState,
  good: SetState['good'],
): SetState['waysBack'] {
  const { applications, revisions, fleet } = facts;
  const ways = new Map(state.waysBack);
  for (const [name, generated] of applications) {
    const changed = changedIn(facts, name, [state.good, good]);
    const isOwn = (one: Release): boolean => isOwnAccount(facts, one);
    if (changed.length === 0 || (changed.every(isOwn) && !generated.every(isOwn))) continue;
    const version = fleet?.status?.completedVersions?.find((one) =>
      changed.every((before) => isSameContent(before, revisions.get(one)?.releases.get(nameOf(before)))),
    );
    if (version === undefined || wasGivenUp(facts, changed, { good, wayBack: ways.get(name) }))
      ways.delete(name);
    else ways.set(name, version);
  }
  return [...ways];
}

/**
 * Whether users have run away from the content that a rollout has just replaced, so that it is no way back: the rollout was its revert, or a
 * Release is pinned to something else.
 */
function wasGivenUp(
  { revisions, live }: SetFacts,
  replaced: readonly Release[],
  { good, wayBack }: { good: SetState['good']; wayBack: string | undefined },
): boolean {
  const earlier = revisions.get(wayBack ?? '')?.releases;
  const names = replaced.map(nameOf);
  return (
    names.every((name) => isSameContent(good.get(name), earlier?.get(name))) ||
    names.some((name) => live.get(name)?.spec.pin !== undefined)
  );
}

/** The Releases of an application whose good content changes, as they were. */
function changedIn(
  { applications }: SetFacts,
  application: string,
  [before, after]: readonly [SetState['good'], SetState['good']],
): Release[] {
  const all = (applications.get(application) ?? []).flatMap((one) => before.get(nameOf(one)) ?? []);
  return all.filter((one) => !isSameContent(one, after.get(nameOf(one))));
}

/** Whether a revision has the change. It may lack Releases that were added to it since. */
export function isIn({ kind, wanted }: Change, releases: Revision['releases']): boolean {
  const known = wanted.filter(([name]) => releases.has(name));
  if (kind === 'Deletion') return known.length < wanted.length;
  return known.length > 0 && known.every(([name, digest]) => digestOf(releases.get(name)) === digest);
}
