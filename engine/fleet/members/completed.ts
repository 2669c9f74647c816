import type { Fleet, FleetStatus } from '../../../api/fleet/fleet.ts';
import type { FleetRollout } from '../../../api/fleet/rollout.ts';
import { MAX_COMPLETED_VERSIONS } from '../../../api/limits.ts';

/** The versions that a Fleet has completed, with that of its last rollout. */
export function completedVersions(
  { fleet: { status = {} }, ofSet }: { fleet: Fleet; ofSet?: { isPartial: boolean } | undefined },
  rollout: FleetRollout | undefined,
): Pick<FleetStatus, 'currentVersion' | 'completedVersions'> {
  if (rollout?.status?.state !== 'Completed' || ofSet?.isPartial === true) return {};
  const { version } = rollout.spec;
  const others = (status.completedVersions ?? []).filter((known) => known !== version);
  return {
    currentVersion: version,
    completedVersions: [version, ...others].slice(0, MAX_COMPLETED_VERSIONS),
  };
}
