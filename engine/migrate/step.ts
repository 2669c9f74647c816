import type { Fleet, FleetStatus } from '../../api/fleet/fleet.ts';
import type { FleetRollout, FleetRolloutStatus } from '../../api/fleet/rollout.ts';
import type { InventoryEntry } from '../../api/inventory.ts';
import type { ReleaseSpec, ReleaseStatus } from '../../api/release.ts';

/** A status of a Release, from the object or from a checkpoint. */
export interface StoredStatus {
  spec: ReleaseSpec;
  status: ReleaseStatus;
}

/** Converts what one format has stored to the next one. Data from before format 8 has no number, so a step leaves later data as it is. */
export interface Step {
  release?: (stored: StoredStatus) => ReleaseStatus;
  inventory?: (entries: readonly InventoryEntry[]) => InventoryEntry[];
  fleet?: (fleet: Fleet & { status: FleetStatus }) => FleetStatus;
  rollout?: (rollout: FleetRollout & { status: FleetRolloutStatus }) => FleetRolloutStatus;
}

export function conditionIn<Condition extends { type: string }>(
  { conditions }: { conditions?: Condition[] },
  type: string,
): Condition | undefined {
  return conditions?.find((one) => one.type === type);
}
