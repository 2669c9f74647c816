import { parseDuration } from '../../api/duration.ts';
import { DEFAULTS } from '../../api/limits.ts';
import type { Release } from '../../api/release.ts';
import { RenderUnreadable } from '../../api/storedRender.ts';
import {
  asksForTarget,
  beginApply,
  decideRollout,
  type RolloutDecision,
  type Wanted,
} from '../../engine/rollout/decide.ts';
import {
  type RollbackTarget,
  rollbackTarget,
  type Rollout,
  type Situation,
} from '../../engine/rollout/rollout.ts';
import { isRollingBack } from '../../engine/status/attempt.ts';
import { Halt } from '../base/halt.ts';
import type { CurrentRender, ReleaseRun } from '../run/run.ts';
import { earlier, type Found } from './found.ts';
import { isAssessed, rolloutHealth } from './health.ts';
import { podReasons } from './podReasons.ts';

/** Input of a rollout decision besides the spec. */
export type RolloutInput = Pick<Situation, 'before' | 'health' | 'isAuthorised' | 'lastHealthy'> &
  Partial<Pick<Situation, 'isForced' | 'wasPinned' | 'waveFailure' | 'applyFailure'>>;

/**
 * Decides the rollout of the render, before it is applied and again after it (docs/reference/rollout.md, "States"). If the rollout fails now, its
 * message says why pods fail: a rollback would remove them.
 */
export async function decide(
  run: ReleaseRun,
  current: CurrentRender,
  input: RolloutInput,
): Promise<RolloutDecision> {
  const situation = situationOf(run, current, input);
  const target = asksForTarget(situation) ? await storedTarget(run, situation) : situation.target;
  const decision = decideRollout({ ...situation, target });
  const { rollout } = decision;
  if (rollout === undefined || !isFailing(input.before, rollout)) return decision;
  const reasons = await podReasons(run, current);
  return { ...decision, rollout: { ...rollout, message: [rollout.message, ...reasons].join('\n') } };
}

/** Decides again after the apply. @param stop why the apply ended early */
export async function decideAgain(
  run: ReleaseRun,
  current: CurrentRender,
  begun: Found,
  { isAuthorised, stop }: { isAuthorised: boolean; stop?: Halt | undefined },
): Promise<{ found: Found; apply: Wanted['what'] }> {
  const { healthy: _, ...unproven } = begun;
  const found: Found = current.postSync?.() === undefined ? begun : unproven;
  const { rollout, apply, lookAt } = await decide(run, current, {
    before: found.rollout,
    isAuthorised,
    health: rolloutHealth(current.rendered.renderRef, isAssessed(run.release) ? found.health : 'NotAssessed'),
    lastHealthy: found.healthy?.renderRef ?? run.release.status?.lastHealthy?.renderRef,
    waveFailure: stop?.reason === 'WaveFailed' ? stop.failure : undefined,
    applyFailure:
      stop?.reason === 'ApplyFailed' || stop?.reason === 'AccessDenied' ? stop.failure : undefined,
  });
  return { found: { ...found, rollout, ...earlier(found.lookAt, lookAt) }, apply: apply.what };
}

function situationOf(
  { services, release }: ReleaseRun,
  { rendered, postSync }: CurrentRender,
  input: RolloutInput,
): Situation {
  const { failurePolicy, syncPolicy, pin } = release.spec;
  return {
    rollback: failurePolicy && (failurePolicy.rollback ?? DEFAULTS.rollback),
    deadlineMs: deadlineOf(release),
    mode: syncPolicy?.mode ?? DEFAULTS.syncMode,
    renderRef: rendered.renderRef,
    isPinned: pin !== undefined,
    wasPinned: false,
    isForced: false,
    waveFailure: undefined,
    postSync: postSync?.(),
    target: { none: 'the render store was not read' },
    now: services.now().getTime(),
    ...input,
  };
}

/** The last healthy render, if the store has it. */
async function storedTarget(
  { services, release }: ReleaseRun,
  { lastHealthy, renderRef }: Situation,
): Promise<RollbackTarget> {
  const found = rollbackTarget(lastHealthy, renderRef);
  if ('none' in found) return found;
  try {
    await services.renders.load(services.target, release, found.renderRef);
    return found;
  } catch (error) {
    if (error instanceof RenderUnreadable) return { none: error.message };
    throw error;
  }
}

/** The first object of the render is about to be applied: the deadline counts from now. */
export function restartDeadline(
  { services, release }: ReleaseRun,
  rollout: Rollout | undefined,
): Rollout | undefined {
  if (rollout === undefined || release.spec.pin !== undefined) return rollout;
  return beginApply(rollout, { deadlineMs: deadlineOf(release), now: services.now().getTime() });
}

/** The rollout as the status has it. One that is rolling back continues to, even if its status does not say so yet. */
export function storedRollout(release: Release, renderRef: string): Rollout | undefined {
  const { rollout } = release.status ?? {};
  if (rollout === undefined) return undefined;
  const { message = '', startedAt, pausedAt } = rollout;
  const state = isRollingBack(release, renderRef) ? 'RolledBack' : rollout.state;
  return {
    state,
    renderRef: rollout.renderRef,
    startedAt: Date.parse(startedAt),
    message,
    ...(pausedAt !== undefined && { pausedAt: Date.parse(pausedAt) }),
  };
}

/** Why the rollout failed; undefined while it progresses, after a success and for a pin. */
export function failureOf({ spec }: Release, rollout: Rollout | undefined): string | undefined {
  const hasFailed = rollout?.state === 'Failed' || rollout?.state === 'RolledBack';
  return hasFailed && spec.pin === undefined ? rollout.message : undefined;
}

/** With a failurePolicy, a failed wave is reported as the end of the rollout. */
export function asRolloutFailure(halt: Halt, rollout: Rollout | undefined): Halt {
  if (halt.reason !== 'WaveFailed' || rollout === undefined) return halt;
  const { resume, dueAt = Infinity, failure, summary } = halt;
  return new Halt(halt.message, { reason: 'RolloutFailed', stage: 'Wave', resume, dueAt, failure, summary });
}

function isFailing(before: Rollout | undefined, { state, renderRef }: Rollout): boolean {
  if (state !== 'Failed' && state !== 'RolledBack') return false;
  const wasOpen = before?.state !== 'Failed' && before?.state !== 'RolledBack';
  return wasOpen || before.renderRef !== renderRef;
}

function deadlineOf({ spec }: Release): number | undefined {
  const { deadline } = spec.healthAssessment ?? {};
  return deadline === undefined ? undefined : parseDuration(deadline);
}
