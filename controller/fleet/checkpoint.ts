import { FLEET_CHECKPOINT } from '../../api/annotations.ts';
import type { Fleet } from '../../api/fleet/fleet.ts';
import type { FleetRollout } from '../../api/fleet/rollout.ts';
import { FIELD_MANAGER, RESOURCES } from '../../api/group.ts';
import { nextCheckpoint, rebuiltStatus } from '../../engine/fleet/state/checkpoint.ts';
import type { KubeClient } from '../../kube/client.ts';
import { writeStatus } from '../base/own.ts';

/** Rebuilds a lost status from the checkpoint, or brings the checkpoint up to date. @returns the Fleet if it was written */
export async function syncCheckpoint(
  client: KubeClient,
  fleet: Fleet,
  rollout: FleetRollout | undefined,
): Promise<Fleet | undefined> {
  const status = rebuiltStatus(fleet);
  if (status !== undefined) return await writeStatus(client, RESOURCES.Fleet, fleet, status);
  const text = nextCheckpoint(fleet, rollout);
  if (text === undefined) return undefined;
  const { metadata } = fleet;
  const patch = {
    metadata: { resourceVersion: metadata.resourceVersion, annotations: { [FLEET_CHECKPOINT]: text } },
  };
  return await client.patch<Fleet>(
    RESOURCES.Fleet,
    metadata,
    { type: 'merge', patch },
    { fieldManager: FIELD_MANAGER },
  );
}
