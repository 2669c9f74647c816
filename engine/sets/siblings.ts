import { FLEET_DEFAULTS } from '../../api/limits.ts';
import type { Release } from '../../api/release.ts';
import type { ReleaseSet } from '../../api/set.ts';
import { conditionOf } from '../status/conditions.ts';
import { applicationOf, digestOf, type Revision } from '../revisions/revision.ts';

// One commit can move objects between Releases of a set, which get it at different times (docs/reference/sets.md, "Moving objects").

/** Releases that are rendered ahead for one prune. */
export const MAX_SIBLINGS = 20;

/** Objects only move within one account on one cluster. */
export function homeOf({ metadata, spec }: Release, fleet: ReleaseSet['spec']['fleet']): string {
  return JSON.stringify([
    spec.clusterRef?.name,
    metadata.labels?.[fleet?.accountLabel ?? FLEET_DEFAULTS.accountLabel],
  ]);
}

/** Whether a Release has what its set wants, and has said which objects it takes for that. */
export function hasClaimed(live: Release | undefined, wanted: Release | undefined): boolean {
  if (live === undefined || digestOf(live) !== digestOf(wanted)) return false;
  const { observedGeneration, lastAttempted, lastSuccessful, attempt, conditions } = live.status ?? {};
  const { git, oci } = live.spec.source;
  const isTesting =
    attempt?.dryRunPassed === false && conditionOf(conditions, 'Ready')?.reason === 'Progressing';
  return (
    observedGeneration === live.metadata.generation &&
    (lastAttempted ?? lastSuccessful)?.renderRef !== undefined &&
    !isTesting &&
    !['Source', 'Render', 'Order', 'Cluster'].includes(lastAttempted?.failure?.stage ?? '') &&
    lastAttempted?.revision?.includes(git?.commit ?? oci?.digest ?? '') !== false
  );
}

/** Instances of one application rarely take objects from each other. */
export function isOtherApplication(one: Release, other: Release): boolean {
  return one.spec.source.inline !== undefined || applicationOf(one) !== applicationOf(other);
}

interface Family {
  set: ReleaseSet;
  revision: Revision;
  liveOf: (name: string) => Release | undefined;
}

const byHomes = new WeakMap<Revision, Map<string, Release[]>>();

/** The Releases that may take objects of a member when their turn comes, as they will be then. New ones come first. */
export function siblingsOf(member: Release, { set: { spec }, revision, liveOf }: Family): Release[] {
  const byHome = byHomes.getOrInsertComputed(revision, () =>
    Map.groupBy(revision.releases.values(), (one) => homeOf(one, spec.fleet)),
  );
  const near = (byHome.get(homeOf(member, spec.fleet)) ?? []).filter((one) => {
    const live = liveOf(one.metadata.name);
    return (
      one.metadata.name !== member.metadata.name && (live?.spec.suspend === true || !hasClaimed(live, one))
    );
  });
  const isNew = ({ metadata }: Release): boolean => liveOf(metadata.name) === undefined;
  const existing = near.filter(
    (one) => !isNew(one) && (near.length <= MAX_SIBLINGS || isOtherApplication(one, member)),
  );
  return [...near.filter(isNew), ...existing];
}
