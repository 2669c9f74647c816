import { GROUP } from '../../api/group.ts';
import type { InventoryEntry } from '../../api/inventory.ts';
import { keyOf, type KubeObject, type ObjectKey, storeKey } from '../../api/object.ts';
import { labelledOwner, labelsOf } from '../../api/ownership.ts';
import type { Release } from '../../api/release.ts';
import type { ReleaseSet } from '../../api/set.ts';
import { mayHoldData } from '../plan/deletion.ts';
import { isOfSet } from '../revisions/revision.ts';
import { conditionOf } from './conditions.ts';

// Objects can leave a source for a Release that the same source brings (docs/reference/deletion.md, "Moving objects to another Release").

export function isSet({ group, kind }: ObjectKey): boolean {
  return group === GROUP && kind === 'ReleaseSet';
}

interface Family {
  parent: Release;
  /** Those of its render. */
  children: readonly Release[];
  sets: readonly ReleaseSet[];
  all: readonly Release[];
  /** The objects that have left its render. */
  leaving: readonly InventoryEntry[];
}

/** The Releases and sets below a parent that have yet to say which objects they want. */
export function undecidedOf({ parent, children, sets, all, leaving }: Family): ObjectKey[] {
  const { leftAt, begunAt } = timesOf(parent, leaving);
  // Only data waits for one that is broken, and only if the same change may have caused that.
  const hasData = leaving.some(mayHoldData);
  const isNew = ({ metadata }: KubeObject): boolean => Date.parse(metadata.creationTimestamp ?? '') >= leftAt;
  const membersOf = ({ metadata: { namespace, name } }: ReleaseSet): Release[] =>
    all.filter((one) => one.metadata.namespace === namespace && isOfSet(one, name));
  const added = withDescendants([...children.filter(isNew), ...sets.filter(isNew).flatMap(membersOf)], all);
  const isIncomplete = (set: ReleaseSet): boolean =>
    isUnseen(set) ||
    (hasData && isNew(set) && membersOf(set).length < (set.status?.releases?.total ?? Infinity));
  const isUndecided = (release: Release): boolean => {
    const { uid, deletionTimestamp } = release.metadata;
    const { attempt, conditions, lastAttempted, bringsReleases = false } = release.status ?? {};
    const { renderRef, failure, at = '' } = lastAttempted ?? {};
    if (deletionTimestamp !== undefined || uid === parent.metadata.uid) return false;
    const { reason } = conditionOf(conditions, 'Ready') ?? {};
    const isAtWork = attempt !== undefined && reason === 'Progressing';
    if (isUnseen(release) || (isAtWork && (!attempt.dryRunPassed || added.has(release)))) return true;
    const hasBroken = ['Source', 'Render'].includes(failure?.stage ?? '') && Date.parse(at) >= begunAt;
    // A conflict may only end with the prune.
    const isUnknown = renderRef === undefined || (bringsReleases && reason !== 'OwnershipConflict');
    return hasData && (hasBroken || (added.has(release) && isUnknown));
  };
  const below = new Set([...children, ...sets.flatMap(membersOf), ...added]);
  return [...sets.filter(isIncomplete), ...[...below].filter(isUndecided)].map(keyOf);
}

function isUnseen({ metadata, status }: Release | ReleaseSet): boolean {
  return status?.observedGeneration !== metadata.generation;
}

/** Within a namespace, since any tenant can write labels. */
function withDescendants(releases: readonly Release[], all: readonly Release[]): Set<Release> {
  const byParent = Map.groupBy(all, labelledOwner);
  const found = new Set(releases);
  for (const release of found)
    for (const child of byParent.get(labelsOf(storeKey(release))) ?? [])
      if (child.metadata.namespace === release.metadata.namespace) found.add(child);
  return found;
}

/** The second in which this attempt has begun, and the first one in which the objects may have left, in milliseconds since the epoch. */
function timesOf(
  { status }: Release,
  leaving: readonly InventoryEntry[],
): Record<'leftAt' | 'begunAt', number> {
  const { attempt, history = [] } = status ?? {};
  const ends = Array.from(new Set(leaving.map(({ renderRef }) => renderRef)), (renderRef) => {
    const { appliedAt = '' } = history.find((one) => one.renderRef === renderRef) ?? {};
    return Date.parse(appliedAt) + 1000 || 0;
  });
  const begunAt = Math.floor(Date.parse(attempt?.startedAt ?? '') / 1000) * 1000 || Infinity;
  return { begunAt, leftAt: attempt?.kind === 'Rollback' ? begunAt : Math.min(begunAt, ...ends) };
}
