import { groupOf, type KubeObject } from '../../api/object.ts';
import type { Cluster } from '../controlplane/cluster.ts';

interface Resource {
  name: string;
  kind: string;
  namespaced: boolean;
}

/** Those objects of a chart that exist and are not being deleted, by their paths in the API. */
export async function liveObjects(
  { api }: Cluster,
  namespace: string,
  objects: readonly KubeObject[],
): Promise<Map<string, KubeObject>> {
  const found = new Map<string, KubeObject>();
  for (const [apiVersion, some] of Map.groupBy(objects, (object) => object.apiVersion)) {
    const root = `/${apiVersion === 'v1' ? 'api' : 'apis'}/${apiVersion}`;
    const { status, body } = await api.request('GET', root);
    const resources = status === 404 ? [] : (body['resources'] as Resource[]);
    for (const { kind, metadata } of some) {
      const resource = resources.find((one) => one.kind === kind && !one.name.includes('/'));
      if (resource === undefined) continue;
      const scope = resource.namespaced ? `/namespaces/${metadata.namespace || namespace}` : '';
      const path = `${root}${scope}/${resource.name}/${metadata.name}`;
      const answer = await api.request('GET', path);
      if (answer.status !== 404 && answer.body.metadata.deletionTimestamp === undefined)
        found.set(path, answer.body as unknown as KubeObject);
    }
  }
  return found;
}

/** Deletes what is left of a chart, so that the next install is the first. */
export async function removeAll(
  cluster: Cluster,
  namespace: string,
  objects: readonly KubeObject[],
): Promise<void> {
  const left = await liveObjects(cluster, namespace, objects);
  for (const path of left.keys())
    await cluster.api.request('DELETE', path, { propagationPolicy: 'Background' });
  for (const [path, { metadata }] of left)
    await cluster.api.waitForGone(path.replace(/\/[^/]+$/, ''), metadata.name);
}

interface Webhook {
  rules?: { apiGroups: string[]; resources: string[] }[];
}

/** The first object of a chart that would make the API server call its pods, which are only simulated. */
export function callerAmong(objects: readonly KubeObject[]): KubeObject | undefined {
  const written = [...objects, { apiVersion: 'v1', kind: 'Pod' }, { apiVersion: 'v1', kind: 'Secret' }];
  const isCalled = ({ rules = [] }: Webhook) =>
    rules.some(({ apiGroups, resources }) =>
      written.some(
        ({ apiVersion, kind }) =>
          apiGroups.some((group) => group === '*' || group === groupOf(apiVersion)) &&
          resources.some((name) => name.startsWith('*') || name.startsWith(kind.toLowerCase().slice(0, -1))),
      ),
    );
  return objects.find(
    ({ kind, webhooks }) => kind === 'APIService' || ((webhooks ?? []) as Webhook[]).some(isCalled),
  );
}
