import type { FleetAction } from '../../api/fleet/action.ts';
import type { Fleet } from '../../api/fleet/fleet.ts';
import type { FleetRollout } from '../../api/fleet/rollout.ts';
import { isRestoredByVelero } from '../../engine/objects/installed.ts';

type FleetRecord = FleetRollout | FleetAction;

export function ofFleet<T extends FleetRecord>(fleet: Fleet, records: readonly T[]): T[] {
  return records.filter((record) => isNamed(fleet, record) && isOwn(fleet, record));
}

/** The records of earlier Fleets with the same name. */
export function ofFormer(fleet: Fleet, records: readonly FleetRecord[]): FleetRecord[] {
  return records.filter((record) => isNamed(fleet, record) && !isOwn(fleet, record));
}

function isNamed({ metadata: { name, namespace } }: Fleet, { metadata, spec }: FleetRecord): boolean {
  return metadata.namespace === namespace && spec.fleet === name;
}

function isOwn({ metadata: { uid, creationTimestamp = '' } }: Fleet, record: FleetRecord): boolean {
  const { metadata, spec } = record;
  const { ownerReferences = [] } = metadata;
  // Only the actions of users are created without an owner. A restored one has lost its result, and must not be carried out again.
  const isOwned =
    ownerReferences.length === 0
      ? 'verb' in spec && !isRestoredByVelero(record)
      : ownerReferences.some((owner) => owner.uid === uid);
  return isOwned && (metadata.creationTimestamp ?? '') >= creationTimestamp;
}
