import { parseDuration } from '../../api/duration.ts';
import type { Release } from '../../api/release.ts';
import { sameJson } from '../../engine/objects/value.ts';
import { ROLLBACK_AHEAD } from '../../engine/rollout/decide.ts';
import { rollsBack } from '../../engine/rollout/rollout.ts';
import type { SyncState } from '../../client/act/sync.ts';
import { failedJobOf } from '../../engine/summary/failedJob.ts';
import { releaseCondition, isFailure, readinessOf, reasonOf } from '../../client/state/readiness.ts';
import { endedAs } from '../../api/syncResult.ts';

/** What a command has written. */
export interface Written {
  release: Release;
  /** Id of its sync request, if it has made one. */
  request?: string | undefined;
  /** The command has read a newer version of an input than that in the status. */
  hasUnreadInput?: boolean;
}

const RUNNING = { phase: 'running' } as const;

/**
 * How far the controller is with what a command has written. A failure only counts when its rollback and its hooks are over, since
 * nothing would finish them after a command with `--local`.
 * @param rolledBackMs for how long the command has seen the rollback
 */
export function verdictOn(release: Release, written: Written, rolledBackMs: number): SyncState {
  const { metadata, spec, status = {} } = release;
  const { uid, generation = 0 } = written.release.metadata;
  if (metadata.uid !== uid || metadata.deletionTimestamp !== undefined)
    return failed('the Release was deleted');
  if ((metadata.generation ?? 0) > generation)
    return failed('Superseded: somebody else has changed the Release meanwhile');
  if (
    (status.observedGeneration ?? 0) < generation ||
    isBeforeRequest(release, written) ||
    isBeforeInput(release, written)
  )
    return { phase: 'queued' };
  if (status.hooks?.some(({ state }) => state === 'Running') === true && !isRefused(release)) return RUNNING;
  const { status: ready, reason, message } = readinessOf(release);
  const { state, message: why = '' } = (spec.pin === undefined ? status.rollout : undefined) ?? {};
  if (state === 'RolledBack') {
    if (isFailure(reason)) return failed(`${reason}: ${message}`);
    const deadlineMs = parseDuration(spec.healthAssessment?.deadline ?? '') ?? 0;
    return rolledBackMs > deadlineMs
      ? failed(endedAs('RolledBack', `${why}\nthat version is not healthy either`))
      : RUNNING;
  }
  if (ready === 'True' && (state ?? 'Succeeded') === 'Succeeded') return { phase: 'done' };
  const isFailing = isFailure(reason) || failedJobOf(release) !== undefined || state === 'Failed';
  if (!isFailing || isRollbackAhead(release)) return RUNNING;
  return failed(
    reasonOf(release) === 'RolloutFailed' ? endedAs('RolloutFailed', why) : `${reason}: ${message}`,
  );
}

function failed(why: string): SyncState {
  return { phase: 'failed', why };
}

/** The status still is that from before the request. */
function isBeforeRequest(release: Release, { release: before, request }: Written): boolean {
  if (request === undefined) return false;
  const taken = release.status?.sync?.recent?.find(
    ({ id, supersedes = [] }) => id === request || supersedes.includes(request),
  );
  if (taken === undefined) return true;
  const ready = (one: Release): string => JSON.stringify(releaseCondition(one, 'Ready'));
  return taken.result === undefined && ready(release) === ready(before);
}

function isBeforeInput({ status }: Release, { release: before, hasUnreadInput }: Written): boolean {
  return (
    hasUnreadInput === true &&
    sameJson(status?.inputs, before.status?.inputs) &&
    sameJson(status?.conditions, before.status?.conditions)
  );
}

/** A reconcile that ends before its render does not look at hooks, so they would stay Running. */
function isRefused({ status }: Release): boolean {
  const stage = status?.lastAttempted?.failure?.stage;
  return stage === 'Source' || stage === 'Render';
}

function isRollbackAhead(release: Release): boolean {
  const { spec, status = {} } = release;
  const { rollout, lastHealthy, lastSuccessful, attempt } = status;
  if (rollout === undefined || spec.pin !== undefined || isRefused(release)) return false;
  if (rollout.state === 'Failed') return rollout.message?.includes(ROLLBACK_AHEAD) === true;
  const hasApplied = attempt?.waves !== undefined || lastSuccessful?.renderRef === rollout.renderRef;
  const canGoBack = lastHealthy !== undefined && lastHealthy.renderRef !== rollout.renderRef;
  return (
    rollout.state === 'Progressing' && hasApplied && canGoBack && rollsBack(spec.failurePolicy?.rollback)
  );
}
