import type { Release } from '../../api/release.ts';
import { hasAppliedVersion } from '../../api/version.ts';
import { conditionOf } from '../status/conditions.ts';
import { dependenciesOf } from '../waves/dependencies.ts';
import { isHeld, type Ledger, namesIn } from './record.ts';
import { hasClaimed, homeOf, isOtherApplication, siteOf } from './siblings.ts';
import { nameOf, type SetFacts } from './situation.ts';
import { waitsForOthers } from '../summary/reasons.ts';

// The Releases that the deletion of an orphan waits for (docs/reference/sets.md, "Deleting").

/** One is enough to hold a deletion. */
const MAX_HEIRS = 100;

const reasonOf = ({ status }: Release): string => conditionOf(status?.conditions, 'Ready')?.reason ?? '';

/** An heir is missing or has not begun to apply, or it is another application that has not rendered its latest content. */
export function heirsOf(
  {
    set: { spec },
    latest,
    members,
    ledger,
  }: Pick<SetFacts, 'set' | 'latest' | 'members'> & { ledger?: Ledger },
  due: readonly Release[],
): Map<string, readonly string[]> {
  if (due.length === 0) return new Map();
  // With a Fleet, later waves are created later, and must not hold the deletions of earlier ones.
  const placeOf = (release: Release): string => (spec.fleet === undefined ? '' : siteOf(release, spec.fleet));
  // Those that wait for a Release which needs the deletion would wait for ever. They have said which data they want.
  const isNeeded = members.some((one) => reasonOf(one) === 'OwnershipConflict');
  const begun = new Set(
    members.filter((one) => hasTried(one) || (isNeeded && waitsForOthers(reasonOf(one)))).map(nameOf),
  );
  const untried = Map.groupBy(
    latest.releases.values().filter((one) => !begun.has(nameOf(one))),
    placeOf,
  );
  const undecided = Map.groupBy(
    members.filter((one) => !hasClaimed(one, latest.releases.get(nameOf(one)))),
    (one) => homeOf(one, spec.fleet),
  );
  const waitsFor = waitsIn(ledger);
  return new Map(
    due.map((orphan) => {
      const others = (undecided.get(homeOf(orphan, spec.fleet)) ?? [])
        .values()
        .filter((one) => isOtherApplication(one, orphan) && waitsFor(one, orphan, false));
      const missing = (untried.get(placeOf(orphan)) ?? [])
        .values()
        .filter((one) => waitsFor(one, orphan, true));
      const heirs = [...missing.take(MAX_HEIRS), ...others.take(MAX_HEIRS)];
      return [nameOf(orphan), [...new Set(heirs.map(nameOf))]];
    }),
  );
}

/**
 * Returns whether the deletion of an orphan waits for a Release. A change that was held before, or that came later, would hold it for
 * ever. The orphan still renders such Releases as they will be, and leaves them the objects that they want.
 */
function waitsIn({ changes = [], plans = [], orphans, newcomers }: Partial<Ledger> = {}): (
  heir: Release,
  orphan: Release,
  isUntried: boolean,
) => boolean {
  const [removedAt, waiting] = [new Map(orphans), new Set(newcomers)];
  const contents = changes.filter(({ kind }) => kind !== 'Deletion');
  const changeOf = new Map(
    contents.flatMap((change) => namesIn(change).map((name) => [name, change] as const)),
  );
  return (heir, orphan, isUntried) => {
    const change = changeOf.get(nameOf(heir));
    if (waiting.has(nameOf(heir))) return false;
    if (change === undefined) return true;
    const isRolling = !isHeld(change) && change.plan !== undefined && change.plan === plans[0]?.version;
    return change.inherits?.includes(removedAt.get(nameOf(orphan)) ?? 0) === true && (isUntried || isRolling);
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
