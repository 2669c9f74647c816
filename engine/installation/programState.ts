import type { KubeObject } from '../../api/object.ts';
import type { V1DeploymentSpec, V1DeploymentStatus, V1PodSpec, Wire } from '../../api/wire.ts';
import { type PodGroup, podGroups, podGroupText } from '../pods/podGroups.ts';
import type { Pod } from '../pods/podStatus.ts';

type PodSpec = Wire<V1PodSpec>;

/** A Deployment of Convoy. */
export interface Program extends KubeObject {
  spec: Wire<V1DeploymentSpec> & { template: { spec: PodSpec } };
  status?: Wire<V1DeploymentStatus>;
}

/** Whether a program of Convoy works. */
export interface ProgramState {
  /** It has `failed` if waiting does not help. */
  phase: 'ready' | 'starting' | 'failed';
  /** Such as `1 of 2 pods is ready`. */
  text: string;
  /** The pods that are not ready, if any. */
  trouble?: PodGroup;
  /** Pods cannot get the image. */
  lacksImage?: true;
  /** The command that starts a Deployment that a user has stopped. */
  start?: string;
}

const NO_IMAGE: ReadonlySet<string> = new Set(['ImagePullBackOff', 'ErrImageNeverPull', 'InvalidImageName']);
/** What registries answer if another try would not help. */
const FOR_GOOD = /not found|manifest unknown|denied|unauthorized|authorization failed|no such host/i;
/** A first crash can pass, for example if rights were granted a moment later. */
const CRASHES = 3;

/** Pods of an earlier version have another image or other flags, or lack a pull secret. */
export function isOfVersion({ spec }: Program, pod: Pod): boolean {
  const has = new Set(partsOf(pod['spec'] ?? {}));
  // A pod can have more: containers from a service mesh, and the pull secrets of its ServiceAccount.
  return partsOf(spec.template.spec).every((part) => has.has(part));
}

/** What `install` and `upgrade` change in the pods of a program. */
function partsOf({ containers = [], imagePullSecrets = [] }: Partial<PodSpec>): (string | undefined)[] {
  return [
    ...containers.map(({ image, args }) => JSON.stringify([image, args])),
    ...imagePullSecrets.map(({ name }) => name),
  ];
}

/** One ready pod is enough, if no pod of an earlier version is left. @param pods of the present version */
export function programState({ metadata, spec, status = {} }: Program, pods: readonly Pod[]): ProgramState {
  const { replicas = 1 } = spec;
  const kubectl = `kubectl -n ${metadata.namespace ?? ''}`;
  if (replicas === 0) {
    const start = `${kubectl} scale deployment ${metadata.name} --replicas=2`;
    return { phase: 'failed', text: 'it has 0 replicas', start };
  }
  const { updatedReplicas = 0, availableReplicas = 0, conditions = [] } = status;
  const isCurrent = status.observedGeneration === metadata.generation;
  const isReplaced = isCurrent && updatedReplicas > 0 && status.replicas === updatedReplicas;
  const updating =
    updatedReplicas < replicas
      ? `${updatedReplicas} of ${replicas} pods are updated`
      : 'pods of the earlier version still run';
  const text =
    (status.replicas ?? 0) > updatedReplicas
      ? updating
      : `${availableReplicas} of ${replicas} pods are ready`;
  if (isReplaced && availableReplicas > 0)
    return { phase: 'ready', text: availableReplicas < replicas ? `${text}, which is enough` : text };
  if (isCurrent && spec.paused === true && !isReplaced) {
    const start = `${kubectl} rollout resume deployment ${metadata.name}`;
    return { phase: 'failed', text: `its rollout is paused, and ${text}`, start };
  }
  const rejected = conditions.find(({ type, status: is }) => type === 'ReplicaFailure' && is === 'True');
  if (isCurrent && rejected !== undefined)
    return { phase: 'failed', text: `pods cannot be created: ${rejected.message ?? ''}` };
  const trouble = podGroups(pods).find(({ severity }) => severity === 'failing');
  if (trouble === undefined) return { phase: 'starting', text };
  const what = `${podGroupText(trouble)}: ${trouble.message}`;
  if (NO_IMAGE.has(trouble.reason) || (trouble.reason === 'ErrImagePull' && FOR_GOOD.test(trouble.message)))
    return { phase: 'failed', text: what, trouble, lacksImage: true };
  const hasFailed = trouble.reason === 'CrashLoopBackOff' && trouble.restarts[1] >= CRASHES;
  return { phase: hasFailed ? 'failed' : 'starting', text: what, trouble };
}
