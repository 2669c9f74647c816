import { FLEET_DEFAULTS } from '../../api/limits.ts';
import type { Release } from '../../api/release.ts';
import type { ReleaseSet } from '../../api/set.ts';
import { conditionOf } from '../status/conditions.ts';
import { applicationOf, digestOf, type Revision } from '../revisions/revision.ts';

// One commit can move objects between Releases of a set, which get it at different times (docs/reference/sets.md, "Moving objects").

/** Releases that are rendered ahead for one prune. */
const MAX_SIBLINGS = 20;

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
  const { observedGeneration, lastAttempted, attempt, conditions } = live.status ?? {};
  const isTesting =
    attempt?.dryRunPassed === false && conditionOf(conditions, 'Ready')?.reason === 'Progressing';
  return (
    observedGeneration === live.metadata.generation &&
    !isTesting &&
    !['Source', 'Render'].includes(lastAttempted?.failure?.stage ?? '') &&
    lastAttempted?.revision?.includes(live.spec.source.git?.commit ?? '') !== false
  );
}

/** Instances of one application do not take objects from each other. */
export function isOtherApplication(one: Release, other: Release): boolean {
  return one.spec.source.inline !== undefined || applicationOf(one) !== applicationOf(other);
}

interface Family {
  set: ReleaseSet;
  revision: Revision;
  liveOf: (name: string) => Release | undefined;
}

/** The Releases that may take objects of a member when their turn comes, as they will be then. @param namespaces of the objects */
export function siblingsOf(
  member: Release,
  namespaces: ReadonlySet<string>,
  { set, revision, liveOf }: Family,
): Release[] {
  const wanted = new Map([...revision.releases, ...(revision.later ?? [])]);
  wanted.delete(member.metadata.name);
  const home = homeOf(member, set.spec.fleet);
  const near = [...wanted.values()].filter(
    (one) => homeOf(one, set.spec.fleet) === home && !hasClaimed(liveOf(one.metadata.name), one),
  );
  if (near.length <= MAX_SIBLINGS) return near;
  const isNew = ({ metadata }: Release): boolean => liveOf(metadata.name) === undefined;
  const chance = (one: Release): number =>
    2 * Number(namespaces.has(one.spec.targetNamespace ?? '-')) + Number(isNew(one));
  return near
    .filter((one) => isNew(one) || isOtherApplication(one, member))
    .sort((a, b) => chance(b) - chance(a))
    .slice(0, MAX_SIBLINGS);
}
