import type { Fleet } from '../../api/fleet/fleet.ts';
import type { KubeObject } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { digestOf, isUnproven, type Proven, type Revision, revisionNameOf } from '../revisions/revision.ts';
import { applicationsIn } from './applications.ts';

/** The stored revisions of a set, by version. */
export type Revisions = ReadonlyMap<string, Revision>;

export type Affected = ReadonlyMap<
  KubeObject,
  { revision: string | undefined; application: string | undefined; next: Release | undefined }
>;

export function provenBy(fleet: Fleet | undefined, revisions: Revisions): Proven {
  const { completedVersions = [], currentVersion = '' } = fleet?.status ?? {};
  return { versions: completedVersions, current: revisions.get(currentVersion) };
}

/** The revision that the Fleet of a set takes its members to. */
export function wantedBy({ spec, status }: Fleet): string {
  return status?.version ?? spec.version ?? '';
}

/**
 * The Releases that take part in the rollout of a revision, each with the version that it has (docs/reference/sets.md, "With a Fleet").
 * A Release that the revision does not change proves nothing about it, unless it runs something that is not proven yet.
 */
export function affectedBy(wanted: Revision, releases: readonly KubeObject[], proven: Proven): Affected {
  const has = (release: KubeObject, revision: Revision | undefined): boolean =>
    digestOf(release) !== undefined &&
    digestOf(revision?.releases.get(release.metadata.name)) === digestOf(release);
  const known = releases.filter(({ metadata }) => wanted.releases.has(metadata.name));
  const affected = known.filter(
    (release) =>
      !has(release, wanted) || isUnproven(release, proven) || revisionNameOf(release) === wanted.version,
  );
  const versionOf = (release: KubeObject): string | undefined =>
    [wanted, proven.current].find((revision) => has(release, revision))?.version ?? revisionNameOf(release);
  const applicationOf = applicationsIn(wanted.releases);
  // A Fleet without members would never record that its rollout is over.
  return new Map(
    (affected.length > 0 ? affected : known).map((release) => {
      const next = wanted.releases.get(release.metadata.name);
      return [release, { revision: versionOf(release), application: next && applicationOf(next), next }];
    }),
  );
}

/** The revisions that a Release has, or that the Fleet goes or can return to. */
export function versionsInUse(
  fleet: Fleet | undefined,
  releases: readonly KubeObject[],
): (string | undefined)[] {
  const { version, currentVersion, completedVersions = [] } = fleet?.status ?? {};
  return [
    fleet?.spec.version,
    version,
    currentVersion,
    ...completedVersions,
    ...releases.map(revisionNameOf),
  ];
}
