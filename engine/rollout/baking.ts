import type { Release, ReleaseSpec, ReleaseStatus, RenderRecord } from '../../api/release.ts';
import { crashLoopOf } from '../pods/crashes.ts';
import type { Pod } from '../pods/podStatus.ts';
import { revisionOf } from '../pods/workload.ts';
import { policyOf } from '../objects/policy.ts';
import { lastPassed } from '../health/passed.ts';

// A healthy version can still fail until its deadline, if its pods keep crashing (docs/reference/rollout.md, "Pods that crash later").
// Times are in milliseconds since the epoch.

type Probation = NonNullable<ReleaseStatus['probation']>;

/** The kubelet starts a crashed container again after 5 minutes at the latest. */
const BETWEEN_CRASHES_MS = 6 * 60_000;

/** A version whose pods have to be looked at now. */
export interface CrashCheck {
  renderRef: string;
  /** What `lastHealthy` is if it fails. */
  previous: RenderRecord | undefined;
  since: number;
  /** When it was due. */
  dueAt: number;
  /** If a later version is being rolled out: pods that were created after this time may be of that one. */
  createdBy?: number;
  /** The probation ends if it passes. */
  isLast: boolean;
}

/** The deadline, if the Release rolls back at it. */
function deadlineOf(spec: ReleaseSpec): number | undefined {
  const { rollsBack, deadlineMs } = policyOf({ spec });
  return rollsBack ? deadlineMs : undefined;
}

/**
 * The version to look at before a reconcile decides anything: the one on probation when that ends or when another one replaces it, or
 * one that would become healthy after its deadline.
 * @param wanted `mayBeHealthy`: it is applied, and none of its objects is known to be unhealthy
 */
export function dueCrashCheck(
  { spec, status = {} }: Release,
  wanted: { renderRef: string; mayBeHealthy: () => boolean },
  now: number,
): CrashCheck | undefined {
  const deadlineMs = deadlineOf(spec);
  if (deadlineMs === undefined) return undefined;
  const { renderRef } = wanted;
  const { rollout, lastHealthy } = status;
  const probation = status.probation && asItIsNow(status.probation, spec, status);
  if (probation !== undefined && probation.hasFailed !== true) {
    const until = Date.parse(probation.until);
    const isReplaced = probation.renderRef !== renderRef && probation.replacedAt === undefined;
    if (now >= until || isReplaced) return crashCheckOf(probation, status, now);
  }
  if (rollout?.renderRef !== renderRef || spec.pin !== undefined || lastHealthy?.renderRef === renderRef)
    return undefined;
  const since = Date.parse(rollout.startedAt);
  const isOpen = rollout.state === 'Progressing' || rollout.state === 'Failed';
  return isOpen && now >= since + deadlineMs && wanted.mayBeHealthy()
    ? { renderRef, previous: lastHealthy, since, dueAt: now, isLast: false }
    : undefined;
}

function crashCheckOf(
  probation: Probation,
  { lastHealthy, rollout }: ReleaseStatus,
  now: number,
): CrashCheck {
  const { renderRef, previous, replacedAt } = probation;
  const until = Date.parse(probation.until);
  const check = {
    renderRef,
    previous,
    since: Date.parse(probation.since),
    dueAt: Math.min(until, now),
    isLast: now >= until,
  };
  const isAlone = rollout?.state === 'RolledBack' || rollout?.renderRef === renderRef;
  if (replacedAt === undefined || isAlone) return check;
  // The times of pods have whole seconds.
  return {
    ...check,
    createdBy: Math.min(Date.parse(lastHealthy?.at ?? replacedAt), Date.parse(replacedAt) - 1000),
  };
}

/**
 * The pods of one workload that fail a trial: those that the version has brought, and that keep crashing. After a time without a
 * controller, they must have crashed often enough to have begun before the trial was due.
 * @param isChanged whether the version has changed the template of the pods; if not, a restart may have brought them
 */
export function crashingPods(
  pods: readonly Pod[],
  { since, dueAt, createdBy = Infinity }: CrashCheck,
  { isChanged, now }: { isChanged: boolean; now: number },
): Pod[] {
  const least = 2 + Math.floor((now - dueAt) / BETWEEN_CRASHES_MS);
  return [...Map.groupBy(pods, revisionOf).values()]
    .filter((revision) => {
      const first = Math.min(...revision.map(({ metadata }) => Date.parse(metadata.creationTimestamp ?? '')));
      return first <= createdBy && (isChanged || first >= since);
    })
    .flat()
    .filter((pod) => (crashLoopOf(pod, now)?.crashes ?? 0) >= least);
}

/** The status after the version on probation has passed its last trial. */
export function afterPass(status: ReleaseStatus): ReleaseStatus {
  const { probation: _, ...rest } = status;
  return rest;
}

/** The status after a failed trial. The rollout is open again, and fails as any other that is not healthy at its deadline. */
export function afterFailure(status: ReleaseStatus, { renderRef, previous }: CrashCheck): ReleaseStatus {
  const { lastHealthy, probation, rollout, ...rest } = status;
  if (probation === undefined || lastHealthy?.renderRef !== renderRef) return status;
  const isUndone = rollout?.renderRef === renderRef && rollout.state === 'Succeeded';
  return {
    ...rest,
    ...(previous && { lastHealthy: previous }),
    ...(rollout && {
      rollout: isUndone ? { ...rollout, state: 'Progressing', message: 'its pods keep crashing' } : rollout,
    }),
    probation: { renderRef, since: probation.since, until: probation.until, hasFailed: true },
  };
}

/** A version that has failed its probation has no trial while another one is wanted, so it cannot become `lastHealthy` again. */
export function isDiscredited(
  { probation }: ReleaseStatus,
  renderRef: string,
  wanted: string | undefined,
): boolean {
  return probation?.hasFailed === true && probation.renderRef === renderRef && renderRef !== wanted;
}

/**
 * `status.probation`. It begins when a render with pods becomes `lastHealthy`.
 * @param after the rest of the next status
 */
export function probationOf(
  release: Release,
  after: ReleaseStatus,
  { hasPods, now }: { hasPods: boolean; now: Date },
): Probation | undefined {
  const { spec, status: before = {} } = release;
  const { lastHealthy, lastAttempted } = after;
  const previous = lastPassed(release);
  const isNew = lastHealthy !== undefined && lastHealthy.renderRef !== previous?.renderRef;
  const deadlineMs = deadlineOf(spec);
  if (deadlineMs === undefined || (isNew && (!hasPods || spec.pin !== undefined))) return undefined;
  const begun = isNew
    ? {
        renderRef: lastHealthy.renderRef,
        ...periodOf(now.toISOString(), deadlineMs),
        ...(previous && { previous }),
      }
    : before.probation;
  const current = begun && asItIsNow(begun, spec, after);
  if (current === undefined || current.hasFailed === true) return current;
  const { replacedAt = now.toISOString(), ...rest } = current;
  return lastAttempted?.renderRef === current.renderRef ? rest : { ...rest, replacedAt };
}

/** It follows the deadline of its rollout. There is none while the Release is pinned to it. */
function asItIsNow(
  probation: Probation,
  spec: ReleaseSpec,
  { rollout, pin, lastHealthy }: ReleaseStatus,
): Probation | undefined {
  if (probation.hasFailed === true) return probation;
  const { renderRef } = probation;
  if (lastHealthy?.renderRef !== renderRef || pin?.renderRef === renderRef) return undefined;
  if (rollout?.renderRef !== renderRef) return probation;
  return { ...probation, ...periodOf(rollout.startedAt, deadlineOf(spec) ?? 0) };
}

function periodOf(since: string, deadlineMs: number): Pick<Probation, 'since' | 'until'> {
  return { since, until: new Date(Date.parse(since) + deadlineMs).toISOString() };
}

/** When the probation of a Release ends; undefined if there is none. */
export function bakeEnd({ probation }: ReleaseStatus): number | undefined {
  return probation === undefined || probation.hasFailed === true ? undefined : Date.parse(probation.until);
}
