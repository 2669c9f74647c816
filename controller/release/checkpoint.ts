// Writes the checkpoint of a status to the inventory, together with the health of the objects. That comes before the status is written, so
// that a backup has all that a user has seen. engine/status/checkpoint.ts says what a checkpoint is.
import { storeKey } from '../../api/object.ts';
import type { ReleaseStatus } from '../../api/release.ts';
import { defined } from '../../engine/objects/value.ts';
import { checkpointOf, knowsNoVersion } from '../../engine/status/checkpoint.ts';
import { isConflict, KubeError } from '../../kube/transport/errors.ts';
import type { ReleaseRun } from '../run/run.ts';
import type { StatusPatch } from './outcome/statusPatch.ts';
import { recordsOf } from './rendering/render.ts';
import { targetOf } from './start/target.ts';

/** After a failed write (ms). */
const RETRY_MS = 10_000;

/** @returns the status with its `target`; `writeAt`: when to write what is left, in milliseconds since the epoch */
export async function storeCheckpoint(
  run: ReleaseRun,
  given: ReleaseStatus,
  { records }: StatusPatch,
): Promise<{ status: ReleaseStatus; writeAt?: number | undefined }> {
  const { services, release } = run;
  const now = services.now().getTime();
  let status = given;
  if (records === undefined && knowsNoVersion(status)) return { status };
  try {
    const { store, inventory } = records ?? (await recordsOf(run, undefined));
    if (records !== undefined)
      status = defined({ ...status, target: await targetOf(run, status, inventory) });
    return { status, writeAt: await store.writeInTime(inventory, now, checkpointOf(release, status)) };
  } catch (error) {
    // The status is written anyway: it may say why the cluster rejects writes.
    if (!(error instanceof KubeError) || isConflict(error)) throw error;
    // But it must not call objects applied that the inventory has not recorded.
    if (records?.inventory.changed === true && !records.inventory.isChangedInHealthAlone) throw error;
    services.log.warn({ release: storeKey(release), err: error }, 'writing the checkpoint failed');
    return { status, writeAt: now + RETRY_MS };
  }
}
