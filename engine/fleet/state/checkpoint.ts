import { FLEET_CHECKPOINT } from '../../../api/annotations.ts';
import type { Fleet, FleetStatus } from '../../../api/fleet/fleet.ts';
import type { FleetRollout } from '../../../api/fleet/rollout.ts';
import { jsonObjectIn } from '../../../api/json.ts';
import { canonicalJson } from '../../objects/canonical.ts';
import { defined } from '../../objects/value.ts';
import { FORMAT } from '../../../api/format.ts';
import { migratedFleetCheckpoint } from '../../migrate/migrate.ts';

// A Fleet has its decisions in an annotation too, since backups leave statuses out (docs/operation/backup.md, "What Convoy remembers").

interface Checkpoint extends Pick<
  FleetStatus,
  'version' | 'mode' | 'hold' | 'currentVersion' | 'completedVersions' | 'rollout'
> {
  format?: number;
  /** Of the Fleet that it was written for. */
  name: string;
  uid: string;
  stopped?: Stopped;
}

export interface Stopped {
  state: 'Paused' | 'Aborted';
  by: 'Operator' | 'Gate';
  /** Empty if it has none. */
  signal?: string;
  message: string;
}

/** @returns the new value of the annotation; undefined if it stays. That of a restored Fleet stays until its rollout is recorded again */
export function nextCheckpoint(fleet: Fleet, current: FleetRollout | undefined): string | undefined {
  const { name, uid, annotations } = fleet.metadata;
  const { version, mode, hold, currentVersion, completedVersions, rollout } = fleet.status ?? {};
  const { state, pause } = current?.status ?? {};
  if (state === undefined) return undefined;
  const stopped =
    state === 'Paused' || state === 'Aborted'
      ? { state, by: pause?.by ?? 'Operator', signal: pause?.signal ?? '', message: pause?.message ?? '' }
      : undefined;
  const text = canonicalJson(
    defined({
      format: FORMAT,
      name,
      uid,
      version,
      mode,
      hold,
      currentVersion,
      completedVersions,
      rollout,
      stopped,
    }),
  );
  return text === annotations?.[FLEET_CHECKPOINT] ? undefined : text;
}

/** The status of a Fleet that was restored without one; undefined for any other Fleet. */
export function rebuiltStatus(fleet: Fleet): FleetStatus | undefined {
  if (fleet.status?.version !== undefined) return undefined;
  const { version, mode, hold, currentVersion, completedVersions, rollout } = checkpointOf(fleet);
  if (typeof version !== 'string' || typeof rollout !== 'string') return undefined;
  return defined({ ...fleet.status, version, mode, hold, currentVersion, completedVersions, rollout });
}

/** How the rollout of the wanted version was stopped before the Fleet was restored. */
export function stoppedBefore(fleet: Fleet): Stopped | undefined {
  return isBeingRestored(fleet) ? lastStopOf(fleet) : undefined;
}

export function lastStopOf(fleet: Fleet): Stopped | undefined {
  const { version, stopped } = checkpointOf(fleet);
  return version === fleet.status?.version ? stopped : undefined;
}

/** Whether the Fleet is restored, and has not recorded its rollout again. Its members may still be on their way. */
export function isBeingRestored(fleet: Fleet): boolean {
  return (checkpointOf(fleet).uid ?? fleet.metadata.uid) !== fleet.metadata.uid;
}

function checkpointOf({ metadata }: Fleet): Partial<Checkpoint> {
  const found = jsonObjectIn<Checkpoint>(metadata.annotations?.[FLEET_CHECKPOINT] ?? '{}');
  return found?.name === metadata.name ? migratedFleetCheckpoint(found) : {};
}
