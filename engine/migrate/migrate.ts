// All stored data enters here, and leaves in the current format (docs/operation/compatibility.md, "Stored data"). Only a write gives it
// the current number.
import type { Fleet } from '../../api/fleet/fleet.ts';
import type { FleetRollout } from '../../api/fleet/rollout.ts';
import { FORMAT } from '../../api/format.ts';
import { API_VERSION } from '../../api/group.ts';
import type { InventoryEntry } from '../../api/inventory.ts';
import { describe, keyOf, type KubeObject } from '../../api/object.ts';
import type { Release, ReleaseStatus } from '../../api/release.ts';
import { omit } from '../objects/value.ts';
import { FROM_1 } from './format1.ts';
import { FROM_2 } from './format2.ts';
import { FROM_6 } from './format6.ts';
import { FROM_7, heldAsAWhole, type StoredChange, withOneName, pauseIn } from './format7.ts';
import { withHungRender, withWaitingNamespaces } from './format8.ts';
import { type ChangedDefault, newDefaultsFor } from './newDefaults.ts';
import type { Step } from './step.ts';

/** Formats 4 to 6 have only added fields. */
const STEPS: readonly Step[] = [FROM_1, FROM_2, FROM_6, FROM_7];

interface Numbered {
  format?: number | undefined;
}

/** Whether an earlier Convoy has stored this status, inventory or record. */
export function isEarlier(stored: Numbered | undefined): boolean {
  return stored !== undefined && stored.format === undefined;
}

/** Whether a Convoy has stored this status for which a Release without settings did not prune, and no wave of it waited. */
function hasEarlierDefaults(stored: Numbered | undefined): boolean {
  return isEarlier(stored) || stored?.format === 8;
}

export class StoredByNewer extends Error {
  override name = 'StoredByNewer';
}

/** @throws StoredByNewer */
export function refuseNewer({ format = FORMAT }: Numbered = {}, what: string): void {
  if (format > FORMAT)
    throw new StoredByNewer(
      `${what} is stored in format ${format}, and this Convoy only knows the formats up to ${FORMAT}, so it leaves it as it is: use the newer Convoy`,
    );
}

/** @throws StoredByNewer */
export function refuseNewerObject(object: KubeObject): void {
  if (object.apiVersion === API_VERSION)
    refuseNewer((object['status'] ?? object['spec']) as Numbered | undefined, describe(keyOf(object)));
}

/** Any object as the API server has sent it, with its status in the current format. */
export function migrated(object: KubeObject): KubeObject {
  if (object.apiVersion !== API_VERSION) return object;
  const stored = object['status'] as Numbered | undefined;
  if (object.kind === 'Release' && hasEarlierDefaults(stored))
    return { ...object, status: migratedStatus(object as Release) };
  if (!isEarlier(stored)) return object;
  if (object.kind === 'Fleet')
    return STEPS.reduce(
      (one, { fleet }) => ({ ...one, status: fleet?.(one) ?? one.status }),
      object as WithStatus<Fleet>,
    );
  if (object.kind === 'FleetRollout')
    return STEPS.reduce(
      (one, { rollout }) => ({ ...one, status: rollout?.(one) ?? one.status }),
      object as WithStatus<FleetRollout>,
    );
  return object;
}

type WithStatus<T extends { status?: object }> = T & { status: NonNullable<T['status']> };

export function migratedStatus({
  spec,
  status: stored = {},
}: Pick<Release, 'spec' | 'status'>): ReleaseStatus {
  if (!hasEarlierDefaults(stored)) return stored;
  const steps = isEarlier(stored) ? STEPS : [];
  return withHungRender(steps.reduce((status, { release }) => release?.({ spec, status }) ?? status, stored));
}

/** @param shards those that the entries are from */
export function migratedEntries(
  entries: InventoryEntry[],
  shards: readonly (Numbered | undefined)[],
): InventoryEntry[] {
  if (shards.some(isEarlier)) return STEPS.reduce((all, { inventory }) => inventory?.(all) ?? all, entries);
  return shards.some((shard) => shard?.format === 8) ? withWaitingNamespaces(entries) : entries;
}

/** The record of a set, without its number. @throws StoredByNewer */
export function migratedRecord<Record extends { changes: StoredChange[] }>(
  stored: Record & Numbered & { clusters?: unknown; expeditedBy?: unknown; ownAccounts?: unknown },
  what: string,
): Record {
  refuseNewer(stored, what);
  const record = omit(stored, 'format', 'clusters', 'expeditedBy', 'ownAccounts') as unknown as Record;
  return isEarlier(stored) ? { ...record, changes: heldAsAWhole(stored.changes) } : record;
}

export function migratedFleetCheckpoint<Checkpoint extends Numbered & { stopped?: { message: string } }>(
  stored: Checkpoint,
): Checkpoint {
  return isEarlier(stored) && stored.stopped !== undefined
    ? { ...stored, stopped: { ...pauseIn(stored.stopped.message), ...stored.stopped } }
    : stored;
}

/** The namespace of the Release that a checkpoint was made for. Before format 6, only its chart says that. */
export function homeOfCheckpoint(
  { namespace, status }: { namespace?: string; status: ReleaseStatus },
  { spec }: Release,
): string | undefined {
  const ofChart = status.chart?.renders[0]?.installation?.split('/')[0];
  return namespace ?? (spec.targetNamespace === undefined ? ofChart : undefined);
}

/** A Release in a stored revision of a set. */
export function migratedGenerated(release: Release): Release {
  return { ...release, spec: withOneName(release.spec) ?? release.spec };
}

/** What `upgrade` and `doctor` list before an upgrade. */
export function changedDefaults(all: readonly Release[]): ChangedDefault[] {
  return newDefaultsFor(all.filter(({ status }) => hasEarlierDefaults(status)));
}

/** What a user has to edit before an upgrade, whose CRDs would drop the field. @param spec of a Release, or the template of a set */
export function editBeforeUpgrade(spec: Release['spec']): string | undefined {
  return withOneName(spec) && 'move content.helm.deleteHooks to content.deleteHooks';
}

/** For a Fleet that has lost its records, and is from before it had a checkpoint. */
export const pauseWithoutCheckpoint = pauseIn;
