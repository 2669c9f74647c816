import { GROUP } from '../group.ts';
import { groupOf, type KubeObject } from '../object.ts';
import type { FleetSpec } from './fleet.ts';

type KindOfMembers = Pick<
  FleetSpec['members'],
  'apiVersion' | 'kind' | 'versionPath' | 'observedVersionPath'
>;

/** Other operators have a kind Release too. A Fleet of those has both paths. */
export function areReleases({ apiVersion, kind, versionPath, observedVersionPath }: KindOfMembers): boolean {
  const hasPaths = versionPath !== undefined && observedVersionPath !== undefined;
  return kind === 'Release' && (!hasPaths || groupOf(apiVersion) === GROUP);
}

/** Whether an object is of the kind of the members. */
export function isOfKind(
  members: KindOfMembers,
  { apiVersion, kind }: Pick<KubeObject, 'apiVersion' | 'kind'>,
): boolean {
  return (
    kind === members.kind &&
    groupOf(apiVersion) === (areReleases(members) ? GROUP : groupOf(members.apiVersion))
  );
}
