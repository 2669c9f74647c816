import { HEALTH, HEALTH_IGNORE } from '../../api/annotations.ts';
import { groupKindOf, type KubeObject } from '../../api/object.ts';
import { listAt } from '../objects/podSpec.ts';
import { valueAt } from '../objects/pointer.ts';
import type { Pod } from './podStatus.ts';

// What a workload says about its pods. Its objects may come from files, so every field is checked.

const LONG_RUNNING: ReadonlySet<string> = new Set([
  'apps/Deployment',
  'apps/StatefulSet',
  'apps/DaemonSet',
  'apps/ReplicaSet',
  '/Pod',
]);

/** Kubernetes shortens the name of a Deployment to this length in the names of its ReplicaSets. */
const MAX_PREFIX = 242;

/** What the pods of an object are made from. */
export function templateOf(object: KubeObject): unknown {
  return object.kind === 'Pod' ? { spec: object['spec'] } : valueAt(object, '/spec/template');
}

/** Whether the pods of an object have to keep running for it to be healthy. */
export function keepsPodsRunning(object: KubeObject): boolean {
  return (
    LONG_RUNNING.has(groupKindOf(object)) &&
    (valueAt(templateOf(object), '/spec/restartPolicy') ?? 'Always') === 'Always' &&
    object.metadata.annotations?.[HEALTH] !== HEALTH_IGNORE
  );
}

/** Whether nothing tests the pods of a workload, so that they are ready even if they crash a moment later. */
export function isReadyAtStart(object: KubeObject): boolean {
  const containers = listAt(templateOf(object), ['spec', 'containers']);
  return (
    keepsPodsRunning(object) &&
    containers.length > 0 &&
    containers.every((container) => (valueAt(container, '/readinessProbe') ?? undefined) === undefined) &&
    (valueAt(object, '/spec/minReadySeconds') ?? 0) === 0
  );
}

/** Selectors often also match the pods of other workloads, such as those of the hooks of a chart. */
export function isPodOf({ kind, metadata }: KubeObject, pod: Pod): boolean {
  const owner = pod.metadata.ownerReferences?.find(({ controller }) => controller === true);
  if (owner === undefined) return true;
  if (kind !== 'Deployment') return owner.uid === metadata.uid;
  return owner.name === `${metadata.name.slice(0, MAX_PREFIX)}-${revisionOf(pod) ?? ''}`;
}

export function revisionOf({ metadata: { labels = {} } }: Pod): string | undefined {
  return labels['pod-template-hash'] ?? labels['controller-revision-hash'];
}

/** The revision that the new pods of a live workload have; undefined if that is not known. */
export function newRevisionOf(workload: KubeObject, pods: readonly Pod[]): string | undefined {
  if (workload.kind === 'DaemonSet') {
    const generation = workload.metadata.annotations?.['deprecated.daemonset.template.generation'];
    const pod = pods.find(({ metadata }) => metadata.labels?.['pod-template-generation'] === generation);
    return pod && revisionOf(pod);
  }
  const revision = valueAt(workload, '/status/updateRevision');
  if (typeof revision === 'string') return revision;
  // The condition names the new ReplicaSet, which saves a request and the right to list them.
  const progress = listAt(workload, ['status', 'conditions']).find(
    (one) => valueAt(one, '/type') === 'Progressing',
  );
  const named = /replica ?set "[^"]+-(\w+)"/i.exec(String(valueAt(progress, '/message')))?.[1];
  if (valueAt(progress, '/reason') !== 'NewReplicaSetAvailable') return named;
  // Kubernetes leaves the condition of a finished rollout alone as long as all pods are up to date. So with the
  // strategy Recreate, which never runs two revisions, it can still name the ReplicaSet before.
  const [running, ...others] = new Set(pods.filter(isActive).map(revisionOf));
  return running === undefined || others.length > 0 ? named : running;
}

function isActive({ metadata, status }: Pod): boolean {
  return (
    metadata.deletionTimestamp === undefined && status?.phase !== 'Failed' && status?.phase !== 'Succeeded'
  );
}
