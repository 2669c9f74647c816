import type { HelmRecord } from '../../engine/chart/helmRecord.ts';
import { MAX_RELEASE_NAME } from '../../engine/render/releaseName.ts';
import type { KubeClient } from '../../kube/client.ts';
import { type ApiResource, CONFIG_MAPS, SECRETS } from '../../kube/resource.ts';
import { isForbidden } from '../../kube/transport/errors.ts';
import type { ChartInput } from '../programs/helm.ts';
import { unreadable } from '../read/unreadable.ts';

type Found = Omit<HelmRecord, 'isElsewhere'> & { resource: string };

/**
 * The Helm release that a Release takes over. It sees none in what it may not list.
 * @param home the namespace of the Release
 * @throws SourceError
 */
export async function helmRecordOf(
  { client }: { client: KubeClient },
  { releaseName: name, namespace }: Pick<ChartInput, 'releaseName' | 'namespace'>,
  home = namespace,
): Promise<HelmRecord | undefined> {
  for (const place of new Set([namespace, home])) {
    const found = await latestRecord(client, { name, namespace: place }).catch((error: unknown) => {
      if (isForbidden(error)) return undefined;
      throw unreadable(error, `the Helm release ${name} in ${place}`);
    });
    if (found !== undefined) return { ...found, isElsewhere: place !== namespace };
  }
  return undefined;
}

/** The last revision of a Helm release that is not uninstalled, in any state, from Secrets or else from ConfigMaps. */
export async function latestRecord(
  client: KubeClient,
  release: { name: string; namespace: string },
): Promise<Found | undefined> {
  // helm makes no release with such a name, and a label selector may not hold it.
  if (release.name.length > MAX_RELEASE_NAME) return undefined;
  const ends = await Promise.allSettled([SECRETS, CONFIG_MAPS].map((one) => latestIn(client, one, release)));
  const [found] = ends.flatMap((end) => (end.status === 'fulfilled' ? (end.value ?? []) : []));
  for (const end of ends)
    if (end.status === 'rejected' && (found === undefined || !isForbidden(end.reason))) throw end.reason;
  return found?.status === 'uninstalled' ? undefined : found;
}

async function latestIn(
  client: KubeClient,
  resource: ApiResource,
  { name, namespace }: { name: string; namespace: string },
): Promise<Found | undefined> {
  const labelSelector = `owner=helm,name=${name}`;
  const all = await client.listAll(resource, { namespace, labelSelector, metadataOnly: true });
  const revision = all.items
    .map(({ metadata }) => Number(metadata.labels?.['version']))
    .filter((one) => Number.isInteger(one) && one < 2 ** 30)
    .reduce((a, b) => Math.max(a, b), 0);
  if (revision === 0) return undefined;
  // The right to list is enough.
  const scope = { namespace, labelSelector: `${labelSelector},version=${revision}`, limit: 1 };
  const [record] = (await client.list(resource, scope)).items;
  const text = (record?.['data'] as Record<string, string> | undefined)?.['release'] ?? '';
  return {
    revision,
    status: record?.metadata.labels?.['status'] ?? 'unknown',
    data: resource === SECRETS ? text : Buffer.from(text).toString('base64'),
    resource: resource.plural,
  };
}
