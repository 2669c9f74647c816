import type { KubeObject } from '../../api/object.ts';
import type { ControlPlane } from '../controlplane/controlPlane.ts';

/** An object as Velero creates it by default: without its UID, its owners and its status. */
export function asRestored(object: KubeObject): KubeObject {
  const { metadata, status: _, ...rest } = object;
  const { name, namespace, annotations, finalizers } = metadata;
  const labels = { ...metadata.labels, 'velero.io/restore-name': 'drill' };
  return { ...rest, metadata: { name, namespace, labels, annotations, finalizers } } as KubeObject;
}

/** The objects of each type, in the order in which they are restored. */
export type Backup = { plural: string; objects: KubeObject[] }[];

/** Velero restores these first, and then the other types by their names. */
const FIRST = [
  'customresourcedefinitions',
  'namespaces',
  'serviceaccounts',
  'secrets',
  'configmaps',
  'services',
];
/** Velero leaves out nodes, events and completed Jobs. The others belong to the simulated nodes and their addresses. */
const LEFT_OUT = /^(?:nodes|events|jobs|pods|replicasets|endpoints|endpointslices|ipaddresses|apiservices)$/;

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
    backup.push({
      plural,
      objects: items.filter(({ metadata }) => metadata.namespace?.startsWith('kube-') !== true),
    });
  }
  const rankOf = ({ plural }: Backup[number]) =>
    FIRST.includes(plural) ? FIRST.indexOf(plural) : FIRST.length;
  return backup.sort((a, b) => rankOf(a) - rankOf(b));
}

/** Creates what does not exist, and then gives it its field managers. @returns the created objects */
export async function restore(plane: ControlPlane, backup: Backup): Promise<KubeObject[]> {
  const created: KubeObject[] = [];
  for (const { plural, objects } of backup) {
    for (const object of objects) {
      const {
        apiVersion,
        metadata: { name, namespace, managedFields },
      } = object;
      const path = `/${apiVersion === 'v1' ? 'api' : 'apis'}/${apiVersion}${namespace ? `/namespaces/${namespace}` : ''}/${plural}`;
      if ((await plane.api.request('GET', `${path}/${name}`)).status === 200) continue;
      created.push(
        (await plane.api.must('POST', `${path}?fieldManager=velero`, asRestored(object))) as KubeObject,
      );
      await plane.api.must('PATCH', `${path}/${name}`, { metadata: { managedFields } });
    }
    if (plural === FIRST[0]) await plane.kubectl('wait', '--for=condition=Established', plural, '--all');
  }
  return created;
}
