import { dirname } from 'node:path';
import { API_VERSION } from '../../api/group.ts';
import { groupOf } from '../../api/object.ts';
import type { ApiAccess, ApiObject } from '../controlplane/apiAccess.ts';
import type { Cluster } from '../controlplane/cluster.ts';
import { commandsWith } from '../controlplane/processes.ts';

/** The collections that are recorded, by apiVersion. Kubernetes makes ReplicaSets and pods again. */
const COLLECTIONS: Readonly<Record<string, readonly string[]>> = {
  [API_VERSION]: [
    'releasesets',
    'releases',
    'clusters',
    'releaseinventories',
    'fleets',
    'fleetrollouts',
    'fleetwaves',
    'fleetactions',
  ],
  v1: ['configmaps', 'secrets', 'persistentvolumeclaims'],
  'apps/v1': ['deployments'],
  'batch/v1': ['jobs'],
  'grafana.integreatly.org/v1': ['grafanaalertrulegroups'],
};

/** An object, and its key in etcd. */
export interface Stored {
  key: string;
  object: ApiObject;
}

/** Reads what Convoy has stored and applied in a namespace. */
export async function readStored(api: ApiAccess, namespace: string): Promise<Stored[]> {
  const stored: Stored[] = [];
  for (const [apiVersion, plurals] of Object.entries(COLLECTIONS)) {
    for (const plural of plurals) {
      const root = apiVersion === 'v1' ? '/api' : '/apis';
      const { status, body } = await api.request(
        'GET',
        `${root}/${apiVersion}/namespaces/${namespace}/${plural}`,
      );
      // An earlier format has fewer kinds.
      if (status === 404) continue;
      const kind = String(body['kind']).replace(/List$/, '');
      for (const item of body['items'] as ApiObject[]) {
        const { resourceVersion: _, ...metadata } = item.metadata as ApiObject['metadata'] & {
          resourceVersion: string;
        };
        const group = groupOf(apiVersion);
        const key = `/registry/${group.includes('.') ? `${group}/` : ''}${plural}/${namespace}/${metadata.name}`;
        if (metadata.name !== 'kube-root-ca.crt')
          stored.push({ key, object: { ...item, apiVersion, kind, metadata } });
      }
    }
  }
  return stored;
}

/**
 * Writes objects into the etcd of a control plane, as a restored backup has them. The API server would give them new UIDs and
 * field managers, and reject what its schemas no longer allow.
 */
export async function writeStored({ kubeconfigPath }: Cluster, stored: readonly Stored[]): Promise<void> {
  const commands = [...commandsWith(dirname(kubeconfigPath)).values()];
  const [, etcd] = /--etcd-servers=(\S+)/.exec(commands.join('\n')) ?? [];
  if (etcd === undefined) throw new Error(`no API server of ${kubeconfigPath} runs on this machine`);
  const encoded = (text: string): string => Buffer.from(text).toString('base64');
  // Owners come first, because the garbage collector deletes objects without one.
  for (const { key, object } of stored) {
    const body = JSON.stringify({ key: encoded(key), value: encoded(JSON.stringify(object)) });
    const answer = await fetch(`${etcd}/v3/kv/put`, { method: 'POST', body });
    if (!answer.ok) throw new Error(`etcd has rejected ${key}: ${await answer.text()}`);
  }
}
