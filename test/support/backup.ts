// Imitates what Velero backs up and restores. test/peers/velero.test.ts compares it with the real one.
import type { KubeObject } from '../../api/object.ts';
import type { ControlPlane } from '../controlplane/controlPlane.ts';
import { API_VERSION } from '../../api/group.ts';
import { omit } from '../../engine/objects/value.ts';
import { valueAt } from '../../engine/objects/pointer.ts';
import type { ApiAccess } from '../controlplane/apiAccess.ts';

/** Fields of the spec that the new cluster assigns again. */
const ASSIGNED: Partial<Record<string, string[]>> = {
  Pod: ['nodeName', 'priority'],
  Service: ['clusterIP', 'clusterIPs'],
};

/** An object as Velero creates it by default: without its UID, its owners and its status. */
export function asRestored(object: KubeObject): KubeObject {
  const { metadata, status: _, ...rest } = object;
  const { name, namespace, annotations, finalizers } = metadata;
  const labels = { ...metadata.labels, 'velero.io/restore-name': 'drill' };
  const assigned = ASSIGNED[object.kind] ?? [];
  if (assigned.length > 0 && valueAt(object, '/spec/clusterIP') !== 'None')
    rest['spec'] = omit(rest['spec'] as Record<string, unknown>, ...assigned);
  return { ...rest, metadata: { name, namespace, labels, annotations, finalizers } } as KubeObject;
}

/** The objects of each type, in the order in which they are restored. */
export type Backup = { plural: string; objects: KubeObject[] }[];

/** Velero restores these first, and then the other types by their names. */
const FIRST = [
  ...[
    'customresourcedefinitions',
    'namespaces',
    'storageclasses',
    'persistentvolumes',
    'persistentvolumeclaims',
  ],
  ...[
    'clusterroles',
    'roles',
    'serviceaccounts',
    'clusterrolebindings',
    'rolebindings',
    'secrets',
    'configmaps',
  ],
  ...['limitranges', 'priorityclasses', 'pods', 'replicasets', 'endpoints', 'services'],
];
/** Velero leaves out nodes and events. The others belong to the API server. */
const LEFT_OUT = /^(?:nodes|events|ipaddresses|apiservices|clustertrustbundles)$/;

function isRestorable(object: KubeObject): boolean {
  const { namespace = '', labels = {} } = object.metadata;
  const isCompleted =
    object.kind === 'Pod'
      ? ['Succeeded', 'Failed'].includes(String(valueAt(object, '/status/phase')))
      : object.kind === 'Job' && valueAt(object, '/status/completionTime') !== undefined;
  return !namespace.startsWith('kube-') && labels['velero.io/exclude-from-backup'] !== 'true' && !isCompleted;
}

function inOrder(backup: Backup): Backup {
  const rankOf = ({ plural }: Backup[number]) =>
    FIRST.includes(plural) ? FIRST.indexOf(plural) : FIRST.length;
  return backup.toSorted((a, b) => rankOf(a) - rankOf(b) || a.plural.localeCompare(b.plural));
}

const OF_APPLICATIONS = {
  v1: ['persistentvolumeclaims', 'serviceaccounts', 'secrets', 'configmaps'],
  'apps/v1': ['deployments', 'statefulsets'],
  'batch/v1': ['jobs'],
  [API_VERSION]: ['releaseinventories', 'releases'],
};

/** The usual kinds in one namespace. */
export async function backUpNamespace(api: ApiAccess, namespace: string): Promise<Backup> {
  const lists = Object.entries(OF_APPLICATIONS).flatMap(([apiVersion, plurals]) =>
    plurals.map(async (plural) => {
      const { kind: ofList, items } = await api.must('GET', pathOf({ apiVersion, namespace, plural }));
      const kind = String(ofList).replace(/List$/, '');
      const objects = (items as KubeObject[]).map((object) => ({ ...object, apiVersion, kind }));
      return { plural, objects: objects.filter(isRestorable) };
    }),
  );
  return inOrder(await Promise.all(lists));
}

function pathOf({
  apiVersion,
  namespace,
  plural,
}: Record<'apiVersion' | 'namespace' | 'plural', string>): string {
  return `/${apiVersion === 'v1' ? 'api' : 'apis'}/${apiVersion}${namespace && `/namespaces/${namespace}`}/${plural}`;
}

export async function backUp(plane: ControlPlane): Promise<Backup> {
  const types = (await plane.kubectl('api-resources', '--verbs=list,create', '-o', 'name'))
    .trim()
    .split('\n')
    .sort();
  const backup: Backup = [];
  for (const type of types) {
    const [plural = ''] = type.split('.');
    if (LEFT_OUT.test(plural)) continue;
    const { items } = JSON.parse(
      await plane.kubectl('get', type, '-A', '-o', 'json', '--show-managed-fields'),
    ) as { items: KubeObject[] };
    backup.push({ plural, objects: items.filter(isRestorable) });
  }
  return inOrder(backup);
}

/** Creates what does not exist, and then gives it its field managers. @returns the created objects */
export async function restore(
  plane: Pick<ControlPlane, 'api' | 'kubectl'>,
  backup: Backup,
): Promise<KubeObject[]> {
  const created: KubeObject[] = [];
  for (const { plural, objects } of backup) {
    for (const object of objects) {
      const {
        apiVersion,
        metadata: { name, namespace = '', managedFields },
      } = object;
      const path = pathOf({ apiVersion, namespace, plural });
      if ((await plane.api.request('GET', `${path}/${name}`)).status === 200) continue;
      const creation = await plane.api.request('POST', `${path}?fieldManager=velero`, asRestored(object));
      // A controller was quicker, as with the ServiceAccount default of a new namespace. Velero keeps that object too.
      if (creation.status === 409) continue;
      if (creation.status >= 400) throw new Error(`POST ${path}: ${JSON.stringify(creation.body)}`);
      created.push(creation.body as KubeObject);
      const { status, body } = await plane.api.request('PATCH', `${path}/${name}`, {
        metadata: { managedFields },
      });
      // A ReplicaSet that has its pods already deletes a restored one at once.
      if (status >= 400 && status !== 404) throw new Error(`PATCH ${path}/${name}: ${JSON.stringify(body)}`);
    }
    if (plural === FIRST[0]) await plane.kubectl('wait', '--for=condition=Established', plural, '--all');
  }
  return created;
}
