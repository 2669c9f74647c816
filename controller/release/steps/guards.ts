// The step of a sync that keeps a new version from starting: its signals cannot be asked, a window is closed, or the version before it is
// finishing its signals (docs/reference/policies.md, "Windows").
//
// Example: a user pushes v2 on Friday, and the policy opens on Monday. The sync stops here all weekend, while the controller corrects the
// drift of v1. If the window had closed during the migration of v2, that version would have gone on.
import type { Attempt, Release } from '../../../api/release.ts';
import { appliedVersion, isAppliedVersion } from '../../../api/version.ts';
import { defined } from '../../../engine/objects/value.ts';
import type { PolicyClosure } from '../../../engine/policies/closure.ts';
import { isPassingSignals } from '../../../engine/signals/state.ts';
import { conditionOf, timestamp } from '../../../engine/status/conditions.ts';
import { activeStranded } from '../../../engine/status/stranded.ts';
import { valueIn } from '../../../engine/status/update.ts';
import { isCausedBy } from '../../../engine/summary/reasons.ts';
import { ReconcileError } from '../../base/reconcileError.ts';
import type { ReleaseRun } from '../../run/run.ts';
import { keepLastApplied } from '../applying/keepLastApplied.ts';
import type { RolloutContext } from '../health/context.ts';
import { isReturn, refuseUnguarded } from '../health/signals.ts';
import { merged } from '../outcome/statusPatch.ts';
import { appliedObjects } from '../rendering/listing.ts';
import type { Preparation, Prepared } from './attempt.ts';

/** Without a watch, the policies are asked again after this time (ms). */
const AGAIN_MS = 30_000;

/** @returns a `stop` while the version has to wait @throws ReconcileError if its signals cannot be asked */
export async function passGuards(context: RolloutContext, prepared: Prepared): Promise<Preparation> {
  const { run, current, jobs } = context;
  const attempt = valueIn(prepared.attempt);
  if (attempt === undefined || !isNewVersion(context, attempt)) return {};
  refuseUnguarded(context);

  // A hotfix waits for neither. Its attempt ends with its render, so the next commit waits again.
  const stop =
    attempt.isBypassing === true
      ? undefined
      : ((await closedWindow(run)) ?? unfinishedSignals(run.release, attempt));
  if (stop !== undefined) return merged({ stop }, await keepLastApplied(run, current, jobs));

  // The time limits for other Releases start when this wait ends.
  const { reason } = conditionOf(run.release.status?.conditions, 'Ready') ?? {};
  const hasWaited = isCausedBy(reason, 'Window', 'Verdict');
  return hasWaited ? { attempt: { ...attempt, startedAt: timestamp(run.services.now()) } } : {};
}

/** A version has begun with its first hook or object. A pin, and a return to a version that has passed, are ways out of an incident. */
function isNewVersion({ run: { release }, current, hooks }: RolloutContext, attempt: Attempt): boolean {
  const hasBegun =
    attempt.waves !== undefined ||
    isAppliedVersion(release.status, current.rendered.renderRef) ||
    appliedObjects(release, current).length > 0 ||
    hooks.record.hooks.some(({ startedAt }) => startedAt !== undefined);
  return current.purpose === 'Sync' && !hasBegun && !isReturn(release, current);
}

async function closedWindow({ services, release, signal }: ReleaseRun): Promise<ReconcileError | undefined> {
  const closure = await services.policies.closureFor(release, services.now, signal);
  if (closure === undefined) return undefined;
  const isWatched = closure.policy !== undefined && services.command === undefined;
  return windowStop(closure, isWatched ? Infinity : services.now().getTime() + AGAIN_MS);
}

function windowStop({ policy, why, until }: PolicyClosure, againAt: number): ReconcileError {
  const opensAt = until === undefined ? undefined : timestamp(new Date(until));
  return new ReconcileError(why, {
    reason: 'WaitingForWindow',
    resume: 'event',
    summary: `A new version waits for a window: ${opensAt === undefined ? 'no opening is in sight' : `it starts at ${opensAt}`}.`,
    dueAt: Math.min(until ?? Infinity, againAt),
    window: defined({ policy, opensAt }),
  });
}

/**
 * A source that can be fetched at an earlier revision rarely comes here, since the Release keeps that revision until its verdict
 * (engine/promotion/finishing.ts). For all other changes, the running version is stranded, and finishes its signals there.
 */
function unfinishedSignals(release: Release, attempt: Attempt): ReconcileError | undefined {
  const running = appliedVersion(release.status);
  if (running === undefined || attempt.request?.force === true) return undefined;
  const isUnderWay = activeStranded(release)?.renderRef === running.renderRef;
  const isHealthy = conditionOf(release.status?.conditions, 'Healthy')?.status === 'True';
  const hasStarted = release.status?.signals?.since !== undefined;
  if (!isUnderWay || !isHealthy || !hasStarted || !isPassingSignals(release, running.renderRef))
    return undefined;
  return new ReconcileError('the running version finishes its signals first', {
    reason: 'WaitingForVerdict',
    resume: 'event',
  });
}
