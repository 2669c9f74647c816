// Finds the Releases that the deletion of an orphan waits for (docs/reference/sets.md, "Deleting").
//
// Example: a commit renames the folder db to store. db-eu is an orphan, and store-eu is new and wants the same volume claim. So db-eu is not
// deleted before store-eu has said which objects it wants.
import type { Release } from '../../api/release.ts';
import { hasAppliedVersion } from '../../api/version.ts';
import { conditionOf } from '../status/conditions.ts';
import { dependenciesOf } from '../waves/dependencies.ts';
import { nameOf } from './content.ts';
import { hasClaimed, homeOf, isOtherApplication, siteOf } from './siblings.ts';
import type { SetFacts } from './input.ts';
import { waitsForOthers } from '../summary/reasons.ts';
import { isRollingOut, namesIn, type SetState } from './state.ts';

/** One is enough to hold a deletion. */
const MAX_NEXT_OWNERS = 100;

const reasonOf = ({ status }: Release): string => conditionOf(status?.conditions, 'Ready')?.reason ?? '';

/** For each due orphan, the Releases that may want its objects, and have not said yet whether they do. */
export function nextOwnersOf(
  {
    set: { spec },
    latest,
    members,
    state,
  }: Pick<SetFacts, 'set' | 'latest' | 'members'> & { state?: SetState },
  due: readonly Release[],
): Map<string, readonly string[]> {
  if (due.length === 0) return new Map();
  // With a Fleet, later waves are created later, and must not hold the deletions of earlier ones.
  const placeOf = (release: Release): string => (spec.fleet === undefined ? '' : siteOf(release, spec.fleet));
  // A Release that waits for one which needs the deletion would wait for ever. It has said which data it wants.
  const isDeletionNeeded = members.some((member) => reasonOf(member) === 'OwnershipConflict');
  const hasBegun = (member: Release): boolean =>
    hasTried(member) || (isDeletionNeeded && waitsForOthers(reasonOf(member)));
  const begun = new Set(members.filter(hasBegun).map(nameOf));

  // Generated Releases that are missing or have not begun to apply, and members that have not rendered their latest content.
  const notBegun = Map.groupBy(
    latest.releases.values().filter((release) => !begun.has(nameOf(release))),
    placeOf,
  );
  const notRendered = Map.groupBy(
    members.filter((member) => !hasClaimed(member, latest.releases.get(nameOf(member)))),
    (member) => homeOf(member, spec.fleet),
  );

  const prospectOf = prospectFinder(state);
  return new Map(
    due.map((orphan) => {
      const beginning = (notBegun.get(placeOf(orphan)) ?? [])
        .values()
        .filter((release) => prospectOf(release, orphan) !== 'Unrelated');
      const rendering = (notRendered.get(homeOf(orphan, spec.fleet)) ?? [])
        .values()
        .filter((member) => isOtherApplication(member, orphan) && prospectOf(member, orphan) === 'Soon');
      const owners = [...beginning.take(MAX_NEXT_OWNERS), ...rendering.take(MAX_NEXT_OWNERS)];
      return [nameOf(orphan), [...new Set(owners.map(nameOf))]];
    }),
  );
}

/**
 * When a Release gets the content that may replace an orphan. `Unrelated`: its change was held before the removal, or came later, and would
 * hold the deletion for ever. The orphan still renders such Releases as they will be, and leaves them the objects that they want.
 */
type Prospect = 'Soon' | 'AfterOtherRollouts' | 'Unrelated';

function prospectFinder({ changes = [], orphans, newcomers }: Partial<SetState> = {}): (
  release: Release,
  orphan: Release,
) => Prospect {
  const removedAt = new Map(orphans);
  const waiting = new Set(newcomers);
  const contents = changes.filter(({ kind }) => kind !== 'Deletion');
  const changeOf = new Map(
    contents.flatMap((change) => namesIn(change).map((name) => [name, change] as const)),
  );
  return (release, orphan) => {
    if (waiting.has(nameOf(release))) return 'Unrelated';
    const change = changeOf.get(nameOf(release));
    if (change === undefined) return 'Soon';
    if (change.inherits?.includes(removedAt.get(nameOf(orphan)) ?? 0) !== true) return 'Unrelated';
    return isRollingOut(change) ? 'Soon' : 'AfterOtherRollouts';
  };
}

/** A Release that takes the place of another one has to know its objects before that one deletes them. */
function hasTried({ status = {} }: Release): boolean {
  const hasBegun = hasAppliedVersion(status) || (status.inventory?.entries ?? 0) > 0;
  return hasBegun || conditionOf(status.conditions, 'Ready')?.reason === 'OwnershipConflict';
}

/** For each of the Releases that others among them depend on, their names. Those that depend on each other have no order. */
export function dependentsAmong(releases: readonly Release[]): Map<string, string[]> {
  const needs = new Map(
    releases.map((release) => [
      nameOf(release),
      dependenciesOf(release).flatMap(({ name, namespace }) =>
        namespace === (release.metadata.namespace ?? '') ? name : [],
      ),
    ]),
  );
  const leadsTo = (from: string, to: string): boolean => {
    const reached = new Set([from]);
    // The loop also visits what it adds.
    for (const name of reached) for (const next of needs.get(name) ?? []) reached.add(next);
    return reached.has(to);
  };
  const dependents = new Map<string, string[]>();
  for (const [name, needed] of needs)
    for (const other of needed)
      if (needs.has(other) && !leadsTo(other, name))
        dependents.getOrInsertComputed(other, () => []).push(name);
  return dependents;
}
