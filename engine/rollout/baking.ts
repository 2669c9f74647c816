// A version that has passed is *baking* until its deadline: it still fails if its pods keep crashing. `status.probation` records that
// (docs/reference/rollout.md, "Pods that crash later"). This file says when the controller checks the pods, and what follows.
//
// Example: the pods of v2 are ready after 20 seconds, so v2 passes and becomes the fallback. Then they run out of memory every minute. At
// the deadline, the crash check finds them. v1 becomes the fallback again, and v2 is rolled back like any other unhealthy version.
//
// Times are in milliseconds since the epoch.
import type { Release, ReleaseSpec, ReleaseStatus, RenderRecord } from '../../api/release.ts';
import { fallbackVersion, isWantedVersion, lastPassed } from '../../api/version.ts';
import { defined, omit } from '../objects/value.ts';
import { crashLoopOf } from '../pods/crashes.ts';
import type { Pod } from '../pods/podStatus.ts';
import { revisionOf } from '../pods/workload.ts';
import { policyOf } from '../objects/policy.ts';

type Bake = NonNullable<ReleaseStatus['probation']>;

/** The kubelet starts a crashed container again after 5 minutes at the latest. */
const BETWEEN_CRASHES_MS = 6 * 60_000;

/** A check of the pods of one version. */
export interface CrashCheck {
  renderRef: string;
  /** The version that becomes the fallback again if the check fails. */
  previous: RenderRecord | undefined;
  /** When the rollout of the version started. */
  since: number;
  dueAt: number;
  /** Set if a later version is being rolled out. Pods that were created after this time may be those of the later version. */
  createdBy?: number;
  /** If the check passes, the bake ends. */
  isLast: boolean;
}

/** The version that the reconcile is about to apply. */
interface Wanted {
  renderRef: string;
  /** Whether it is applied, and none of its objects is known to be unhealthy. */
  mayBeHealthy: () => boolean;
}

/** The check that has to run before a reconcile decides anything; undefined if none is due. */
export function dueCrashCheck(release: Release, wanted: Wanted, now: number): CrashCheck | undefined {
  const deadlineMs = rollbackDeadlineOf(release.spec);
  if (deadlineMs === undefined) return undefined;
  return checkOfBakingVersion(release, wanted, now) ?? checkOfLateVersion(release, wanted, deadlineMs, now);
}

/** A baking version is checked at its deadline, and once more before that if another version is about to replace it. */
function checkOfBakingVersion(
  { spec, status = {} }: Release,
  wanted: Wanted,
  now: number,
): CrashCheck | undefined {
  const bake = status.probation && currentBake(status.probation, spec, status);
  if (bake === undefined || bake.hasFailed === true) return undefined;
  const { renderRef, previous, replacedAt } = bake;
  const until = Date.parse(bake.until);
  const isAboutToBeReplaced = renderRef !== wanted.renderRef && replacedAt === undefined;
  if (now < until && !isAboutToBeReplaced) return undefined;

  const check = {
    renderRef,
    previous,
    since: Date.parse(bake.since),
    dueAt: Math.min(until, now),
    isLast: now >= until,
  };
  const { rollout, lastHealthy } = status;
  const runsAlone = rollout?.state === 'RolledBack' || rollout?.renderRef === renderRef;
  if (replacedAt === undefined || runsAlone) return check;
  // The creation time of a pod has whole seconds.
  const beforeNextVersion = Date.parse(replacedAt) - 1000;
  return { ...check, createdBy: Math.min(Date.parse(lastHealthy?.at ?? replacedAt), beforeNextVersion) };
}

/** A version that looks healthy only after its deadline has no time left to bake. It may be between two crashes, so it is checked first. */
function checkOfLateVersion(
  { spec, status: { rollout, lastHealthy } = {} }: Release,
  { renderRef, mayBeHealthy }: Wanted,
  deadlineMs: number,
  now: number,
): CrashCheck | undefined {
  if (spec.pin !== undefined || rollout?.renderRef !== renderRef || lastHealthy?.renderRef === renderRef)
    return undefined;
  const since = Date.parse(rollout.startedAt);
  const canStillPass = rollout.state === 'Progressing' || rollout.state === 'Failed';
  if (!canStillPass || now < since + deadlineMs || !mayBeHealthy()) return undefined;
  return { renderRef, previous: lastHealthy, since, dueAt: now, isLast: false };
}

/**
 * The pods of one workload that fail a check: the version has brought them, and they keep crashing.
 * @param isChanged whether the version has changed the template of the pods. If not, only pods from after its start count
 */
export function crashingPods(
  pods: readonly Pod[],
  { since, dueAt, createdBy = Infinity }: CrashCheck,
  { isChanged, now }: { isChanged: boolean; now: number },
): Pod[] {
  const isOfVersion = (podsOfTemplate: readonly Pod[]): boolean => {
    const firstCreated = Math.min(
      ...podsOfTemplate.map(({ metadata }) => Date.parse(metadata.creationTimestamp ?? '')),
    );
    return firstCreated <= createdBy && (isChanged || firstCreated >= since);
  };
  // If the controller was down, the check is late. The pods then need more crashes, which shows that they began to crash in time.
  const leastCrashes = 2 + Math.floor((now - dueAt) / BETWEEN_CRASHES_MS);
  return [...Map.groupBy(pods, revisionOf).values()]
    .filter(isOfVersion)
    .flat()
    .filter((pod) => (crashLoopOf(pod, now)?.crashes ?? 0) >= leastCrashes);
}

/** The status after the baking version has passed its last check. */
export function afterPass(status: ReleaseStatus): ReleaseStatus {
  return omit(status, 'probation');
}

/** The status after a failed check. The rollout is Progressing again, and then fails like any other that is unhealthy at its deadline. */
export function afterFailure(status: ReleaseStatus, { renderRef, previous }: CrashCheck): ReleaseStatus {
  const { lastHealthy, probation, rollout } = status;
  if (probation === undefined || lastHealthy?.renderRef !== renderRef) return status;
  const hadSucceeded = rollout?.renderRef === renderRef && rollout.state === 'Succeeded';
  return defined({
    ...status,
    lastHealthy: previous,
    rollout: hadSucceeded
      ? { ...rollout, state: 'Progressing' as const, message: 'its pods keep crashing' }
      : rollout,
    probation: { renderRef, since: probation.since, until: probation.until, hasFailed: true },
  });
}

/**
 * `status.probation` after a reconcile. A bake begins when a version with pods becomes the fallback.
 * @param after the rest of the next status
 */
export function bakeOf(
  release: Release,
  after: ReleaseStatus,
  { hasPods, now }: { hasPods: boolean; now: Date },
): Bake | undefined {
  const { spec, status: before = {} } = release;
  const deadlineMs = rollbackDeadlineOf(spec);
  if (deadlineMs === undefined) return undefined;

  const [previous, fallback] = [lastPassed(release), fallbackVersion(after)];
  let begun = before.probation;
  if (fallback !== undefined && fallback.renderRef !== previous?.renderRef) {
    if (!hasPods || spec.pin !== undefined) return undefined;
    begun = {
      renderRef: fallback.renderRef,
      ...periodOf(now.toISOString(), deadlineMs),
      ...(previous && { previous }),
    };
  }

  const bake = begun && currentBake(begun, spec, after);
  if (bake === undefined || bake.hasFailed === true) return bake;
  if (isWantedVersion(after, bake.renderRef)) return omit(bake, 'replacedAt');
  return { ...bake, replacedAt: bake.replacedAt ?? now.toISOString() };
}

/** A stored bake with the present deadline of its rollout. It is over if its version is pinned, or is no longer the fallback. */
function currentBake(
  bake: Bake,
  spec: ReleaseSpec,
  { rollout, pin, lastHealthy }: ReleaseStatus,
): Bake | undefined {
  if (bake.hasFailed === true) return bake;
  const { renderRef } = bake;
  if (lastHealthy?.renderRef !== renderRef || pin?.renderRef === renderRef) return undefined;
  if (rollout?.renderRef !== renderRef) return bake;
  return { ...bake, ...periodOf(rollout.startedAt, rollbackDeadlineOf(spec) ?? 0) };
}

/** Undefined if the Release does not roll back, and then no version bakes. */
function rollbackDeadlineOf(spec: ReleaseSpec): number | undefined {
  const { rollsBack, deadlineMs } = policyOf({ spec });
  return rollsBack ? deadlineMs : undefined;
}

function periodOf(since: string, deadlineMs: number): Pick<Bake, 'since' | 'until'> {
  return { since, until: new Date(Date.parse(since) + deadlineMs).toISOString() };
}

/** When the bake ends; undefined if no version is baking. */
export function bakeEnd({ probation }: ReleaseStatus): number | undefined {
  return probation === undefined || probation.hasFailed === true ? undefined : Date.parse(probation.until);
}
