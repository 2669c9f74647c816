import type { ObjectKey } from '../../api/object.ts';
import { objectsNamedBy } from '../../engine/plan/successors.ts';
import { Redaction } from '../../engine/source/redaction.ts';
import { loggedValuesOf } from '../../engine/source/secretValues.ts';
import type { KubeClient } from '../../kube/client.ts';
import { findLive } from '../../kube/find.ts';
import { PODS, SECRETS } from '../../kube/resource.ts';
import { isForbidden, unless } from '../../kube/transport/errors.ts';

/**
 * Hides, in what a pod has written, the values of the Secrets that it reads, whoever has made them.
 * @returns undefined if the pod is gone, so that they are not known
 */
export async function redactionForPod(
  client: KubeClient,
  at: { namespace: string; name: string },
): Promise<Redaction | undefined> {
  const pod = await findLive(client, PODS, at).catch(unless(isForbidden));
  if (pod === undefined) return undefined;
  const named = objectsNamedBy(pod).filter(({ kind }) => kind === 'Secret');
  const read = (key: ObjectKey) => findLive(client, SECRETS, key).catch(unless(isForbidden));
  const secrets = (await Promise.all(named.map(read))).flatMap((one) => one ?? []);
  return new Redaction(secrets.flatMap(loggedValuesOf));
}
