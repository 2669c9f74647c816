import type { Attempt, JobRecord, RenderRecord } from '../../api/release.ts';
import { RenderUnreadable } from '../../api/storedRender.ts';
import { inOneStep } from '../../engine/rollout/renders.ts';
import { timestamp } from '../../engine/status/conditions.ts';
import { statusOf } from '../../engine/status/statusOf.ts';
import { Halt } from '../base/halt.ts';
import { haltOf, stopOf } from '../base/haltOf.ts';
import type { LifecycleHooks } from '../hooks/lifecycleHooks.ts';
import type { CurrentRender, ReleaseRun } from '../run/run.ts';
import { applyRender } from './apply.ts';
import { testRender } from './dryRun.ts';
import { earlier, type Found } from './found.ts';
import { planRender } from './render.ts';

export interface RollbackInput {
  /** Why the rollout failed. */
  why: string;
  hooks: LifecycleHooks;
  jobs: readonly JobRecord[];
}

/**
 * Applies the last healthy render in place of one that failed (docs/reference/rollout.md, "What a rollback does"): in one step, without a dry
 * run or an entry in the history, and with no hooks but the rollback hooks of a chart. It runs again at each reconcile, and corrects drift then.
 * @returns what was found, with `stop` if the render is not completely applied and pruned
 * @throws errors that say nothing about the Release
 */
export async function rollBack(
  run: ReleaseRun,
  failed: CurrentRender,
  begun: Found,
  { why, hooks, jobs }: RollbackInput,
): Promise<Found> {
  const { signal, release } = run;
  const to = begun.healthy ?? release.status?.lastHealthy;
  const found = await storeRollback(run, {
    ...begun,
    requestResult: `RolledBack: ${why}`,
    rolloutFailure: why,
  });
  await hooks.rolledBack();
  const applied = await applyLastHealthy(run, failed, to, { hooks, jobs }).catch((error: unknown): Found => {
    signal.throwIfAborted();
    return { stop: asHalt(error) };
  });
  const { stop, ...rest } = applied;
  const { rollout } = found;
  const isUnderWay = rollout !== undefined && stop?.reason === 'WaitingForHook' && rest.applied === undefined;
  return {
    ...found,
    ...(isUnderWay && { rollout: { ...rollout, state: 'Progressing' } }),
    ...rest,
    hooks: hooks.record,
    ...earlier(found.lookAt, hooks.lookAt),
    ...(stop === undefined ? {} : { stop: bothFailures(stop, to?.renderRef, why) }),
  };
}

/** Stores the decision before the first object. `status.rollout` says RolledBack only when everything is applied. */
async function storeRollback(run: ReleaseRun, found: Found): Promise<Found> {
  const { services, stored } = run;
  const { lastHealthy, rollout: before } = stored.release.status ?? {};
  const { renderRef } = found.healthy ?? lastHealthy ?? {};
  if (renderRef === undefined) return found;
  const known = stored.release.status?.attempt;
  const isStored = known?.kind === 'Rollback' && known.renderRef === renderRef;
  const startedAt = isStored ? known.startedAt : timestamp(services.now());
  const attempt: Attempt = { renderRef, kind: 'Rollback', startedAt, dryRunPassed: true };
  const next = { ...found, attempt };
  const state = before?.renderRef === found.rollout?.renderRef ? before?.state : undefined;
  if (isStored || state === 'RolledBack') return next;
  const message = `rolling back to ${renderRef}: ${found.rolloutFailure ?? ''}`;
  const summary = 'The last healthy version is being applied again.';
  const underWay: Found = { ...next, ready: { status: 'False', reason: 'Progressing', message, summary } };
  if (found.rollout !== undefined) underWay.rollout = { ...found.rollout, state: state ?? 'Progressing' };
  await stored.write(statusOf(stored.release, underWay, services.now()));
  return next;
}

/** @throws RenderUnreadable, and errors that haltOf translates */
async function applyLastHealthy(
  run: ReleaseRun,
  { store, inventory }: CurrentRender,
  to: Pick<RenderRecord, 'renderRef' | 'revision'> | undefined,
  { hooks, jobs }: Omit<RollbackInput, 'why'>,
): Promise<Found> {
  const { services, release, signal } = run;
  if (to === undefined) throw new RenderUnreadable('status.lastHealthy does not exist any more');
  const rendered = await services.renders.load(services.target, release, to.renderRef);
  const plan = inOneStep(planRender(rendered, release));
  const current: CurrentRender = { plan, rendered, revision: to.revision, store, inventory };
  await testRender(run, current, { isForced: true, isSkipped: true });
  await hooks.rollBackTo(current, 'preRollback');
  const applied = await applyRender(run, current, { before: [], wasRefused: false, isRollback: true, jobs });
  if (applied.stop !== undefined) return applied;
  const isHealthy = typeof applied.health !== 'object' || applied.health.reason === 'AllHealthy';
  const stop = await stopOf(hooks.rollBackTo(current, 'postRollback', { isHealthy }), signal);
  return stop === undefined ? applied : { ...applied, stop };
}

function asHalt(error: unknown): Halt {
  if (!(error instanceof RenderUnreadable)) return haltOf(error);
  return new Halt(error.message, { reason: 'ApplyFailed', stage: 'Apply', resume: 'change', cause: error });
}

/**
 * A rollback that fails is reported together with the reason for it, unless it only waits, or only pruning is left. The next reconcile
 * continues it, after the same back-off as for any other apply.
 */
function bothFailures(halt: Halt, renderRef: string | undefined, why: string): Halt {
  if (halt.stage === undefined || halt.reason === 'PruneFailed') return halt;
  const { resume, retryAfterMs, dueAt, namespaces, isUnanswered } = halt;
  const to = renderRef ?? 'the last healthy render';
  return new Halt(`rollback to ${to} failed: ${halt.message}\n${why}`, {
    reason: halt.reason === 'Retrying' ? 'Retrying' : 'ApplyFailed',
    stage: 'Apply',
    resume,
    namespaces,
    isUnanswered,
    cause: halt,
    ...(retryAfterMs === undefined ? {} : { retryAfterMs }),
    ...(dueAt === undefined ? {} : { dueAt }),
  });
}
