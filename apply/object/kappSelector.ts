import type { KubeObject } from '../../api/object.ts';
import { valueAt } from '../../engine/objects/pointer.ts';
import { ApiError, isForbidden, isInvalid, unless } from '../../kube/transport/errors.ts';
import type { TargetCluster } from '../cluster/cluster.ts';
import { liveOf } from './object.ts';

export const OF_KAPP = 'kapp has added its label kapp.k14s.io/app to the selector';
const LABEL = '/spec/selector/matchLabels/kapp.k14s.io~1app';

/** Adds the cause to the refusal of a selector that lacks the label of kapp. Any other error is returned as it is. */
export async function withKappLabel(
  cluster: TargetCluster,
  object: KubeObject,
  error: unknown,
  signal: AbortSignal,
): Promise<unknown> {
  const isOfSelector =
    isInvalid(error) && /spec\.selector\b|updates to statefulset spec/.test(error.serverMessage);
  if (!isOfSelector || valueAt(object, LABEL) !== undefined) return error;
  const { live } = (await liveOf(cluster, object, signal).catch(unless(isForbidden))) ?? {};
  if (valueAt(live, LABEL) === undefined) return error;
  const { status, reason, request } = error;
  return new ApiError({ status, reason, request, serverMessage: `${error.serverMessage}: ${OF_KAPP}` });
}
