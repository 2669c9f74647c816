import { CRD_OF_RELEASES, whyOutdated } from '../../engine/migrate/crds.ts';
import type { KubeClient } from '../../kube/client.ts';
import { findLive } from '../../kube/find.ts';
import { CUSTOM_RESOURCE_DEFINITIONS } from '../../kube/resource.ts';
import { isForbidden, unless } from '../../kube/transport/errors.ts';

export const UPGRADE_CRDS = 'an administrator can upgrade them: kubectl convoy upgrade';

/** @returns undefined if the CRDs are current, absent, or not for this user to read */
export async function outdatedCrds(client: KubeClient, signal?: AbortSignal): Promise<string | undefined> {
  const reading = findLive(client, CUSTOM_RESOURCE_DEFINITIONS, { name: CRD_OF_RELEASES }, { signal });
  const crd = await reading.catch(unless(isForbidden));
  return crd && whyOutdated(crd);
}
