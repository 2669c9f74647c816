import type { KubeObject } from '../api/object.ts';
import type { V1SelfSubjectReviewStatus, V1SubjectAccessReviewStatus, Wire } from '../api/wire.ts';
import type { KubeClient } from './client.ts';
import { builtIn } from './resource.ts';

type AccessVerdict = Wire<V1SubjectAccessReviewStatus>;

const GROUPS = {
  TokenReview: 'authentication.k8s.io',
  SelfSubjectReview: 'authentication.k8s.io',
  SubjectAccessReview: 'authorization.k8s.io',
  SelfSubjectAccessReview: 'authorization.k8s.io',
  SelfSubjectRulesReview: 'authorization.k8s.io',
};

/**
 * Asks the API server who somebody is, or what they may do. Nothing is stored.
 * @returns the status of the review
 * @throws ApiError, ConnectionError
 */
export async function review<Status>(
  client: Pick<KubeClient, 'create'>,
  kind: keyof typeof GROUPS,
  spec?: object,
  signal?: AbortSignal,
): Promise<Partial<Status>> {
  const type = builtIn(GROUPS[kind], kind, `${kind.toLowerCase()}s`, false);
  const asked = { apiVersion: `${type.group}/v1`, kind, metadata: { name: '' }, spec };
  return (await client.create<KubeObject & { status?: Status }>(type, asked, { signal })).status ?? {};
}

/** Whether the user of a SubjectAccessReview has the right. */
export async function isAllowed(
  client: Pick<KubeClient, 'create'>,
  spec: object,
  signal?: AbortSignal,
): Promise<boolean> {
  return (await review<AccessVerdict>(client, 'SubjectAccessReview', spec, signal)).allowed === true;
}

/** Whether the client itself has the right. */
export async function hasRight(
  client: Pick<KubeClient, 'create'>,
  resourceAttributes: object,
): Promise<boolean> {
  return (
    (await review<AccessVerdict>(client, 'SelfSubjectAccessReview', { resourceAttributes })).allowed === true
  );
}

/** The name of the client, as the API server knows it. */
export async function ownUser(client: Pick<KubeClient, 'create'>): Promise<string | undefined> {
  return (await review<Wire<V1SelfSubjectReviewStatus>>(client, 'SelfSubjectReview')).userInfo?.username;
}
