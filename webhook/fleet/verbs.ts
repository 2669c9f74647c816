import { RESOURCES } from '../../api/group.ts';
import type { KubeObject } from '../../api/object.ts';
import type { KubeClient } from '../../kube/client.ts';
import { SUBJECT_ACCESS_REVIEWS } from '../../kube/resource.ts';
import type { ReviewedRequest } from '../review/reviewRequest.ts';

/** Whether the user who creates a FleetAction has a custom verb on its Fleet. @throws ApiError, ConnectionError */
export async function hasFleetVerb(
  client: KubeClient,
  { user, identity, namespace, fleet: name }: ReviewedRequest,
  verb: 'approve' | 'bypass',
): Promise<boolean> {
  const { group, plural: resource } = RESOURCES.Fleet;
  const { status } = await client.create<KubeObject & { status?: { allowed?: boolean } }>(
    SUBJECT_ACCESS_REVIEWS,
    {
      apiVersion: 'authorization.k8s.io/v1',
      kind: 'SubjectAccessReview',
      metadata: { name: '' },
      spec: { user, ...identity, resourceAttributes: { verb, group, resource, namespace, name } },
    },
  );
  return status?.allowed === true;
}
