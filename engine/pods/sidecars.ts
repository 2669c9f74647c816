// A migration has a database proxy as a native sidecar. After the migration, the kubelet stops the proxy, which ends with 143.
// That exit code says nothing about the pod, and Kubernetes ignores it, too.
import { listAt } from '../objects/podSpec.ts';
import { textAt } from '../objects/pointer.ts';
import type { ContainerStatus, Pod } from './podStatus.ts';

/** The names of the init containers that keep running beside the main containers. */
export function sidecarsOf(pod: Pod): (string | undefined)[] {
  return listAt(pod, ['spec', 'initContainers'])
    .filter((container) => textAt(container, '/restartPolicy') === 'Always')
    .map((container) => textAt(container, '/name'));
}

/** If the work of a pod is over, returns the pod as if its sidecars had ended without an error. */
export function withCleanlyStoppedSidecars(pod: Pod): Pod {
  const { status } = pod;
  if (status?.initContainerStatuses === undefined || !isOver(pod)) return pod;
  const sidecars = sidecarsOf(pod);
  const initContainerStatuses = status.initContainerStatuses.map((container): ContainerStatus =>
    sidecars.includes(container.name) ? { ...container, state: { terminated: { exitCode: 0 } } } : container,
  );
  return { ...pod, status: { ...status, initContainerStatuses } };
}

/** The phase changes only after the last sidecar has ended, so the main containers tell it earlier. */
function isOver(pod: Pod): boolean {
  const { phase, containerStatuses = [] } = pod.status ?? {};
  if (phase === 'Succeeded' || phase === 'Failed') return true;
  const policy = textAt(pod, '/spec/restartPolicy');
  const isDone = ({ state: { terminated } = {} }: ContainerStatus): boolean =>
    terminated !== undefined && (policy === 'Never' || (policy === 'OnFailure' && terminated.exitCode === 0));
  return containerStatuses.length > 0 && containerStatuses.every(isDone);
}
