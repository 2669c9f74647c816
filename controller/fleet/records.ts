import type { FleetAction } from '../../api/fleet/action.ts';
import type { Fleet } from '../../api/fleet/fleet.ts';
import type { FleetRollout } from '../../api/fleet/rollout.ts';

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

/** A restored action has lost its result, and must not be carried out again. */
const RESTORED_LABEL = 'velero.io/restore-name';

function isOwn(
  { metadata: { uid, creationTimestamp = '' } }: Fleet,
  { metadata, spec }: FleetRecord,
): boolean {
  const { ownerReferences = [], labels = {} } = metadata;
  // Only the actions of users are created without an owner.
  const isOwned =
    ownerReferences.length === 0
      ? 'verb' in spec && !(RESTORED_LABEL in labels)
      : ownerReferences.some((owner) => owner.uid === uid);
  return isOwned && (metadata.creationTimestamp ?? '') >= creationTimestamp;
}
