// Reads the Releases of `syncPolicy.promoteFrom`, with the rights of the Release that names them.
//
// Example: staging is suspended, so it reads no source. It still reads dev, and so learns that a user has rolled commit 2 back there.
import { storeKey } from '../../../api/object.ts';
import type { SyncRequest } from '../../../api/syncRequest.ts';
import type { StatusPatch, StepResult } from '../outcome/statusPatch.ts';
import type { ReleaseRun } from '../../run/run.ts';
import { policyOf } from '../../../engine/objects/policy.ts';
import type { PromotionStage } from '../../../engine/promotion/stages.ts';
import { KubeError } from '../../../kube/transport/errors.ts';

/** After a stage could not be read (ms). */
const RETRY_MS = 10_000;

/** @param request may follow a change that the watch does not show yet */
export async function readEarlierStages(
  { services, release, signal }: ReleaseRun,
  request?: SyncRequest,
): Promise<PromotionStage[]> {
  if (policyOf(release).promoteFrom.length === 0) return [];
  await services.others.listed(signal);
  return await services.stages.read(release, services.others.readerOf(release), {
    isFresh: request !== undefined,
    signal,
  });
}

/** A stage that is pinned or suspended, or whose source is down, chooses no revision. It still has to pass a withdrawal on. */
export async function stagesWithoutChoice(
  run: ReleaseRun,
  { choice }: StatusPatch,
): Promise<StepResult<'stages'>> {
  if (choice !== undefined) return {};
  const { services, release } = run;
  try {
    return { stages: await readEarlierStages(run) };
  } catch (error) {
    if (!(error instanceof KubeError)) throw error;
    services.log.warn({ release: storeKey(release), err: error }, 'reading the earlier stages failed');
    return { requeueAt: services.now().getTime() + RETRY_MS };
  }
}
