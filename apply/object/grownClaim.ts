import type { KubeObject } from '../../api/object.ts';
import { textAt, valueAt } from '../../engine/objects/pointer.ts';
import { ApiError, isInvalid } from '../../kube/transport/errors.ts';
import type { TargetCluster } from '../cluster/cluster.ts';
import { liveOf } from './object.ts';

export const SHRINKS = /requests\.storage: Forbidden: .*less than/;
export const SIZE = '/spec/resources/requests/storage';

/** Adds both sizes to the refusal of a claim that is smaller than the live one. Any other error is returned as it is. */
export async function withSizes(
  cluster: TargetCluster,
  object: KubeObject,
  error: unknown,
  signal: AbortSignal,
): Promise<unknown> {
  if (!isInvalid(error) || !SHRINKS.test(error.serverMessage)) return error;
  const { live } = await liveOf(cluster, object, signal);
  const { status, reason, request } = error;
  const sizes = `the claim has ${textAt(live, SIZE) ?? 'more'}, and the source asks for ${String(valueAt(object, SIZE))}`;
  return new ApiError({
    status,
    reason,
    request,
    serverMessage: `${error.serverMessage}: ${sizes}`,
  });
}
