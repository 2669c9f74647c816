import { groupKindOf, type KubeObject } from '../../api/object.ts';
import { valueAt } from './pointer.ts';
import { isMap } from './value.ts';

/** Path to the pod spec in each built-in workload kind. */
const BUILT_IN: Readonly<Record<string, readonly string[]>> = {
  '/Pod': ['spec'],
  '/PodTemplate': ['template', 'spec'],
  '/ReplicationController': ['spec', 'template', 'spec'],
  'apps/DaemonSet': ['spec', 'template', 'spec'],
  'apps/Deployment': ['spec', 'template', 'spec'],
  'apps/ReplicaSet': ['spec', 'template', 'spec'],
  'apps/StatefulSet': ['spec', 'template', 'spec'],
  'batch/CronJob': ['spec', 'jobTemplate', 'spec', 'template', 'spec'],
  'batch/Job': ['spec', 'template', 'spec'],
};
/** Path to the pod spec in custom workload kinds, such as Argo Rollouts or Knative Services. */
const CUSTOM = ['spec', 'template', 'spec'];
const CONTAINERS = ['initContainers', 'containers', 'ephemeralContainers'];

/** Whether a built-in kind has containers. */
export function hasContainers(group: string, kind: string): boolean {
  return Object.hasOwn(BUILT_IN, `${group}/${kind}`);
}

/** The fields that lead to the pod spec, if the object has one. */
export function podSpecPath(object: KubeObject): readonly string[] {
  return BUILT_IN[groupKindOf(object)] ?? CUSTOM;
}

/** The pod spec itself, not a copy; an empty map if the object has none. */
export function podSpecOf(object: KubeObject): Record<string, unknown> {
  const found = valueAt(object, `/${podSpecPath(object).join('/')}`);
  return isMap(found) ? found : {};
}

/** Returns all containers of a built-in workload, including init and ephemeral ones; none for other kinds. */
export function containersOf(object: KubeObject): Record<string, unknown>[] {
  const podSpec = BUILT_IN[groupKindOf(object)];
  return podSpec === undefined ? [] : containersAt(object, podSpec);
}

/** Same as containersOf, but also supports custom resources with a pod template in `spec.template`. */
export function containersOfAnyKind(object: KubeObject): Record<string, unknown>[] {
  return containersAt(object, podSpecPath(object));
}

function containersAt(object: KubeObject, podSpec: readonly string[]): Record<string, unknown>[] {
  return CONTAINERS.flatMap((field) => listAt(object, [...podSpec, field]).filter(isMap));
}

/** Returns the list at a path of fields, or an empty list if there is none. */
export function listAt(value: unknown, path: readonly string[]): readonly unknown[] {
  const found = path.reduce((inner, field) => (isMap(inner) ? inner[field] : undefined), value);
  return Array.isArray(found) ? found : [];
}
