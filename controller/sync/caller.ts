import { RESOURCES } from '../../api/group.ts';
import type { V1TokenReviewStatus, V1UserInfo, Wire } from '../../api/wire.ts';
import type { KubeClient, ObjectName } from '../../kube/client.ts';
import { isAllowed, review } from '../../kube/reviews.ts';

/** The identity of a caller, as the API server reports it. */
export interface Caller extends Wire<V1UserInfo> {
  username: string;
}

/** @returns the owner of a token; undefined if the token is not valid. @throws ApiError, ConnectionError */
export async function authenticate(client: KubeClient, token: string): Promise<Caller | undefined> {
  const status = await review<Wire<V1TokenReviewStatus> & { user: Caller }>(client, 'TokenReview', { token });
  return status.authenticated === true ? status.user : undefined;
}

/** True if the caller is allowed to update the Release. @throws ApiError, ConnectionError */
export async function mayUpdate(client: KubeClient, caller: Caller, release: ObjectName): Promise<boolean> {
  const { username: user, ...others } = caller;
  const { group, plural: resource } = RESOURCES.Release;
  const resourceAttributes = { ...release, verb: 'update', group, resource };
  return await isAllowed(client, { user, ...others, resourceAttributes });
}
