import { GROUP } from '../../api/group.ts';
import { keyOf, type KubeObject, type ObjectKey, storeKey } from '../../api/object.ts';
import { labelledOwner, labelsOf } from '../../api/ownership.ts';
import type { Release } from '../../api/release.ts';
import type { ReleaseSet } from '../../api/set.ts';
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
  /** When the objects have left the source, in milliseconds since the epoch. */
  since: number;
  /** They may hold data, so they also wait for one that has come since then and cannot be rendered. */
  hasData: boolean;
}

/** The Releases and sets below a parent that have yet to say which objects they want. */
export function undecidedOf({ parent, children, sets, all, since, hasData }: Family): ObjectKey[] {
  const isNew = ({ metadata }: KubeObject): boolean => Date.parse(metadata.creationTimestamp ?? '') >= since;
  const isUnseen = ({ metadata, status }: Release | ReleaseSet): boolean =>
    status?.observedGeneration !== metadata.generation;
  const membersOf = ({ metadata: { namespace, name } }: ReleaseSet): Release[] =>
    all.filter((one) => one.metadata.namespace === namespace && isOfSet(one, name));
  const isIncomplete = (set: ReleaseSet): boolean =>
    isUnseen(set) ||
    (hasData && isNew(set) && membersOf(set).length < (set.status?.releases?.total ?? Infinity));
  const isUndecided = (release: Release): boolean => {
    const { attempt, conditions, lastAttempted } = release.status ?? {};
    if (release.metadata.deletionTimestamp !== undefined) return false;
    const isAtWork = attempt !== undefined && conditionOf(conditions, 'Ready')?.reason === 'Progressing';
    if (isUnseen(release) || (isAtWork && !attempt.dryRunPassed)) return true;
    return isNew(release) && (isAtWork || (hasData && lastAttempted?.renderRef === undefined));
  };
  const byParent = Map.groupBy(all, labelledOwner);
  const isOther = ({ metadata }: Release): boolean => metadata.uid !== parent.metadata.uid;
  const below = new Set([...children, ...sets.flatMap(membersOf)].filter(isOther));
  for (const release of below)
    for (const child of byParent.get(labelsOf(storeKey(release)))?.filter(isOther) ?? []) below.add(child);
  return [...sets.filter(isIncomplete), ...[...below].filter(isUndecided)].map(keyOf);
}
