// Reads a Release that another one names, for the controller and for `release stages`.
import { RESOURCES } from '../../api/group.ts';
import type { Release } from '../../api/release.ts';
import type { StageRef } from '../../engine/promotion/stageRefs.ts';
import type { PromotionStage } from '../../engine/promotion/stages.ts';
import type { KubeClient } from '../../kube/client.ts';
import { findLive } from '../../kube/find.ts';
import { isForbidden, unless } from '../../kube/transport/errors.ts';

/** @param reader decides which rights count */
export async function readOtherRelease(
  reader: KubeClient,
  { namespace, name }: Omit<StageRef, 'key'>,
  signal?: AbortSignal,
): Promise<PromotionStage['release']> {
  const reading = findLive<Release>(reader, RESOURCES.Release, { namespace, name }, signal && { signal });
  return (
    (await reading.then((found): PromotionStage['release'] => found ?? 'missing', unless(isForbidden))) ??
    'unreadable'
  );
}
