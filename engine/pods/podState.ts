import { crashLoopOf } from './crashes.ts';
import type { ContainerStatus, Ended, Pod, PodCondition } from './podStatus.ts';
import { withCleanlyStoppedSidecars } from './sidecars.ts';

/** The state of a pod and the reason for it. */
export interface PodState {
  severity: Severity;
  /** A reason of Kubernetes such as `CrashLoopBackOff` or `Unschedulable`, or a state such as `ready`. */
  reason: string;
  message: string;
  /** The container that causes the state, if any. */
  container?: string;
  /** Last exit code of that container. */
  exitCode?: number;
  /** Restarts of that container, or of all containers if none is set. */
  restarts: number;
}

export type Severity = 'failing' | 'starting' | 'fine';

/** Reasons for which every container waits while it starts. */
const STARTING: ReadonlySet<string | undefined> = new Set([
  'ContainerCreating',
  'PodInitializing',
  undefined,
]);

type PodCheck = (pod: Pod, containers: readonly ContainerStatus[], now?: number) => PodState | undefined;

/** In order of severity: the first check that returns a state determines the result. */
const CHECKS: readonly PodCheck[] = [
  endedAsWhole,
  stuck,
  ended,
  failed,
  unschedulable,
  goingAway,
  finished,
  restarted,
  ready,
  notReady,
];

/**
 * Returns the most severe state that applies to a pod.
 * @param now without it, a container that runs between two crashes is not noticed
 */
export function podState(given: Pod, now?: number): PodState {
  const pod = withCleanlyStoppedSidecars(given);
  const { initContainerStatuses = [], containerStatuses = [] } = pod.status ?? {};
  const containers = [...initContainerStatuses, ...containerStatuses];
  for (const check of CHECKS) {
    const state = check(pod, containers, now);
    if (state !== undefined) return state;
  }
  return { severity: 'starting', reason: pod.status?.phase ?? 'no status yet', message: '', restarts: 0 };
}

/** A container waits for something that usually needs a manual change, such as a missing image or configuration. */
function stuck(_: Pod, containers: readonly ContainerStatus[]): PodState | undefined {
  const container = containers.find(
    ({ state }) => state?.waiting !== undefined && !STARTING.has(state.waiting.reason),
  );
  if (container === undefined) return undefined;
  const { reason = '', message = '' } = container.state?.waiting ?? {};
  const last = container.lastState?.terminated;
  return {
    severity: 'failing',
    reason: withCause(reason, last),
    message,
    ...about(container, last),
  };
}

const GENERIC_REASONS: ReadonlySet<string> = new Set(['Error', 'Completed']);

/** The reason of the last termination, such as OOMKilled, is more helpful than the back-off that follows. */
function withCause(reason: string, last: Ended | undefined): string {
  return last?.reason === undefined || GENERIC_REASONS.has(last.reason)
    ? reason
    : `${reason}, ${last.reason}`;
}

/** The container runs at the moment, and may even be ready. */
export const RESTARTING = 'restarting';

function restarted(pod: Pod, _: readonly ContainerStatus[], now?: number): PodState | undefined {
  const loop = now === undefined ? undefined : crashLoopOf(pod, now);
  if (loop === undefined) return undefined;
  const { container, last } = loop;
  return { severity: 'failing', reason: withCause(RESTARTING, last), message: '', ...about(container, last) };
}

/** After an eviction or an exceeded deadline, the exit codes only say that the containers were killed. */
function endedAsWhole(pod: Pod, containers: readonly ContainerStatus[]): PodState | undefined {
  return pod.status?.reason === undefined ? undefined : failed(pod, containers);
}

function ended(_: Pod, containers: readonly ContainerStatus[]): PodState | undefined {
  const container = containers.find(({ state }) => (state?.terminated?.exitCode ?? 0) !== 0);
  const end = container?.state?.terminated;
  if (container === undefined || end === undefined) return undefined;
  return {
    severity: 'failing',
    reason: end.reason ?? 'Error',
    message: end.message?.trim() ?? '',
    ...about(container, end),
  };
}

function failed({ status }: Pod, containers: readonly ContainerStatus[]): PodState | undefined {
  if (status?.phase !== 'Failed') return undefined;
  const { reason = 'Failed', message = '' } = status;
  return { severity: 'failing', reason, message, restarts: restartsOf(containers) };
}

function unschedulable(pod: Pod): PodState | undefined {
  const scheduled = conditionOf(pod, 'PodScheduled');
  if (scheduled?.status !== 'False') return undefined;
  const { reason = 'Unschedulable', message = '' } = scheduled;
  return { severity: 'failing', reason, message, restarts: 0 };
}

function goingAway({ metadata }: Pod, containers: readonly ContainerStatus[]): PodState | undefined {
  if (metadata.deletionTimestamp === undefined) return undefined;
  return { severity: 'fine', reason: 'being deleted', message: '', restarts: restartsOf(containers) };
}

function finished({ status }: Pod, containers: readonly ContainerStatus[]): PodState | undefined {
  if (status?.phase !== 'Succeeded') return undefined;
  return { severity: 'fine', reason: 'completed', message: '', restarts: restartsOf(containers) };
}

function ready(pod: Pod, containers: readonly ContainerStatus[]): PodState | undefined {
  if (conditionOf(pod, 'Ready')?.status !== 'True') return undefined;
  return { severity: 'fine', reason: 'ready', message: '', restarts: restartsOf(containers) };
}

/** The containers are running, but the readiness probe fails. */
export const NOT_READY = 'not ready';

function notReady(pod: Pod, containers: readonly ContainerStatus[]): PodState | undefined {
  const starting = containers.find(({ state }) => state?.waiting !== undefined);
  const restarts = restartsOf(containers);
  if (starting !== undefined) {
    const { reason = 'waiting', message = '' } = starting.state?.waiting ?? {};
    return { severity: 'starting', reason, message, container: starting.name, restarts };
  }
  const condition = conditionOf(pod, 'Ready');
  if (condition === undefined) return undefined;
  const running = containers.find(
    ({ state, ready: isReady }) => state?.running !== undefined && isReady !== true,
  );
  return {
    severity: 'starting',
    reason: NOT_READY,
    message: condition.message ?? '',
    restarts,
    ...(running === undefined ? {} : { container: running.name }),
  };
}

function about(container: ContainerStatus, end: Ended | undefined) {
  const { name, restartCount: restarts = 0 } = container;
  return { container: name, restarts, ...(end?.exitCode === undefined ? {} : { exitCode: end.exitCode }) };
}

function restartsOf(containers: readonly ContainerStatus[]): number {
  return containers.reduce((sum, { restartCount = 0 }) => sum + restartCount, 0);
}

function conditionOf({ status }: Pod, type: string): PodCondition | undefined {
  return status?.conditions?.find((condition) => condition.type === type);
}
