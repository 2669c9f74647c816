import { endsUndo } from '../../engine/drift/undo.ts';
import { ApiError, isForbidden, isRetryable, unless } from '../../kube/transport/errors.ts';
import type { TargetCluster } from '../cluster/cluster.ts';
import { liveOf, type Sendable } from '../object/object.ts';
import { applyOrRepair } from './repair.ts';
import { takeOverUndone } from './takeOver.ts';

/**
 * Takes the fields of `kubectl rollout undo` if the coming apply ends it. After that apply, pods would start with a mix of both versions,
 * which an interruption would make last.
 * @throws as applyObject
 */
export async function prepareEndOfUndo(
  cluster: TargetCluster,
  sendable: Sendable,
  { isCorrection = false, signal }: { isCorrection?: boolean; signal: AbortSignal },
): Promise<void> {
  const { object, ignored } = sendable;
  if (object.apiVersion !== 'apps/v1') return;
  const { resource, live } = (await liveOf(cluster, object, signal).catch(unless(isForbidden))) ?? {};
  if (resource === undefined || live === undefined) return;
  // The apply reports a refusal, unless only dry runs are denied.
  const tried = await applyOrRepair(cluster, sendable, { dryRun: true, signal }).catch(
    unless((error) => error instanceof ApiError && !isRetryable(error, { conflict: true })),
  );
  const ends = tried && (tried.isRepaired ?? endsUndo({ before: live, after: tried.object }, isCorrection));
  if (ends ?? isCorrection) await takeOverUndone(cluster.client, { resource, object: live }, ignored, signal);
}
