import type { KubeObject, ObjectKey } from '../../api/object.ts';
import { helmPhasesOf, keptBy } from './helmAnnotations.ts';

/** Whether an object of this kind and name can show that an application is installed. Claims and cluster-wide objects outlive it. */
export function mayShowInstallation({ kind, namespace, name }: Omit<ObjectKey, 'group'>): boolean {
  const isOfEveryNamespace = kind === 'ServiceAccount' && name === 'default';
  return namespace !== '' && kind !== 'PersistentVolumeClaim' && !isOfEveryNamespace;
}

/** Whether an object does. Hooks and kept objects outlive a deletion too. */
export function showsInstallation(object: KubeObject, namespace = object.metadata.namespace ?? ''): boolean {
  const { kind, metadata } = object;
  return (
    mayShowInstallation({ kind, namespace, name: metadata.name }) &&
    metadata.deletionTimestamp === undefined &&
    keptBy(object) === undefined &&
    helmPhasesOf(object).length === 0
  );
}

export function isRestoredByVelero({ metadata }: Pick<KubeObject, 'metadata'>): boolean {
  return metadata.labels?.['velero.io/restore-name'] !== undefined;
}

const TELLING = ['Secret', 'Service', 'DaemonSet', 'Deployment', 'StatefulSet'];

/** The few objects that are read to find an installation. Their kinds take turns, since a restore brings kind after kind. */
export function sampleOf<T extends { kind: string }>(objects: readonly T[], most = 20): T[] {
  return [...Map.groupBy(objects, ({ kind }) => kind).values()]
    .flatMap((ofKind) => ofKind.map((object, turn) => ({ object, turn })))
    .sort((a, b) => a.turn - b.turn || TELLING.indexOf(b.object.kind) - TELLING.indexOf(a.object.kind))
    .slice(0, most)
    .map(({ object }) => object);
}
