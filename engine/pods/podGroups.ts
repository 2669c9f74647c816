import { count } from '../../api/text.ts';
import { NOT_READY, type PodState, podState, type Severity } from './podState.ts';
import type { Pod } from './podStatus.ts';
import { revisionOf } from './workload.ts';

/** Pods in the same state for the same reason. */
export interface PodGroup {
  severity: Severity;
  reason: string;
  /** Last exit code, which is the same for all pods in the group. */
  exitCode?: number;
  pods: number;
  /** Lowest and highest number of restarts. */
  restarts: readonly [least: number, most: number];
  /** Message of the first pod. */
  message: string;
  pod: string;
  container?: string;
  /** While some pods are not fine: these have another revision than the new ones, usually the previous one. */
  isOtherVersion?: true;
}

const ORDER: readonly Severity[] = ['failing', 'starting', 'fine'];

/** Kubernetes keeps evicted pods. After this time, they are not why their workload is unhealthy (ms). */
const STALE_AFTER_MS = 10 * 60_000;

/**
 * Groups pods by state, the most likely cause of a failure first: pods of the new revision, and among them the most severe.
 * @param known the revision of the new pods, and the time in milliseconds since the epoch
 */
export function podGroups(
  pods: readonly Pod[],
  { revision, now }: { revision?: string | undefined; now?: number } = {},
): PodGroup[] {
  const groups = new Map<string, PodGroup>();
  const troubled = new Set(pods.filter((pod) => podState(pod, now).severity !== 'fine').map(revisionOf));
  const current = revision === undefined || troubled.size === 0 ? troubled : new Set([revision, undefined]);
  for (const pod of pods) {
    const isOtherVersion = current.size > 0 && !current.has(revisionOf(pod));
    const isPast = isReplaced(pod) && (isOtherVersion || (now ?? 0) - lastChangeOf(pod) > STALE_AFTER_MS);
    const state = {
      ...podState(pod, now),
      ...(isPast && { severity: 'fine' as const }),
      ...(isOtherVersion && { isOtherVersion }),
    };
    const key = JSON.stringify([state.reason, state.exitCode, state.container, isOtherVersion, isPast]);
    const group = groups.get(key);
    groups.set(key, group === undefined ? groupOf(pod, state) : joined(group, state));
  }
  return [...groups.values()].sort((a, b) => rankOf(a) - rankOf(b) || b.pods - a.pods);
}

function rankOf({ severity, isOtherVersion }: PodGroup): number {
  const rank = ORDER.indexOf(severity) + (isOtherVersion ? ORDER.length : 0);
  return severity === 'fine' ? rank + ORDER.length : rank;
}

/** The failed pod of a Job is its result. Other workloads start another one. */
function isReplaced({ metadata: { ownerReferences = [] }, status }: Pod): boolean {
  return status?.phase === 'Failed' && ownerReferences.some(({ kind }) => kind !== 'Job');
}

function lastChangeOf({ status }: Pod): number {
  const times = (status?.conditions ?? []).map(({ lastTransitionTime = '' }) =>
    Date.parse(lastTransitionTime),
  );
  return Math.max(...times.filter((time) => !Number.isNaN(time)));
}

/** Whether a warning event of its pod says more than the message of a group. */
export function isExplainedBy(
  group: PodGroup,
  { reason, message }: { reason: string; message: string },
): boolean {
  if (group.severity === 'starting')
    return group.reason === NOT_READY ? reason === 'Unhealthy' : reason.startsWith('Failed');
  // Older kubelets do not repeat the error during the back-off.
  if (group.reason === 'ImagePullBackOff')
    return !group.message.includes('ErrImagePull') && message.startsWith('Failed to pull');
  // The kubelet kills a container whose probe fails, which looks like a crash.
  return (
    KILLED.has(group.exitCode) &&
    !group.reason.includes('OOMKilled') &&
    /^(Liveness|Startup) probe/.test(message)
  );
}

/** Exit codes after SIGTERM or SIGKILL. */
const KILLED: ReadonlySet<number | undefined> = new Set([0, 137, 143]);

/** Returns a summary such as `2 pods: CrashLoopBackOff, exit code 1, 4 restarts`. */
export function podGroupText({ pods, reason, exitCode, isOtherVersion, restarts }: PodGroup): string {
  const [least, most] = restarts;
  const what = [reason];
  if (exitCode !== undefined) what.push(`exit code ${exitCode}`);
  if (most !== 0) what.push(`${least === most ? '' : 'up to '}${count(most, 'restart')}`);
  return `${count(pods, 'pod')}${isOtherVersion ? ' of another version' : ''}: ${what.join(', ')}`;
}

/** How a line begins that has an object, a colon, and the result of `podGroupText`. */
const ABOUT_PODS = /^(.*?): \d+ pods?(?: of another version)?: ([^,:]+(?:, exit code)?)/;

/** Why the pods of one object fail. It stays the same while the kubelet tries again, although the kubelet's reason changes. */
interface PodCause {
  object: string;
  /** `pull`, `crash`, or else the reason of the kubelet. */
  cause: string;
}

/** Reads a line of a stored status. @returns undefined if the line is not about pods */
export function podCauseIn(line: string): PodCause | undefined {
  const [, object, reason = ''] = ABOUT_PODS.exec(line) ?? [];
  if (!object) return undefined;
  if (reason.includes('ImagePull')) return { object, cause: 'pull' };
  return { object, cause: /exit code|CrashLoop/.test(reason) ? 'crash' : reason };
}

/** Whether two lines name the same cause for the pods of the same object. */
export function haveSameCause(one: string, other: string): boolean {
  const [first, second] = [podCauseIn(one), podCauseIn(other)];
  return first !== undefined && first.object === second?.object && first.cause === second.cause;
}

function groupOf({ metadata }: Pod, { restarts, ...state }: PodState): PodGroup {
  return { ...state, pods: 1, restarts: [restarts, restarts], pod: metadata.name };
}

function joined(group: PodGroup, { restarts }: PodState): PodGroup {
  const [least, most] = group.restarts;
  return { ...group, pods: group.pods + 1, restarts: [Math.min(least, restarts), Math.max(most, restarts)] };
}
