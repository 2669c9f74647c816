// Follows the spec that `apply` or `rollback` has written, until it is ready or has failed. A failure counts only when nothing more follows
// from it, since nothing would finish its hooks and its rollback after a command with `--local`.
//
// Example: v2 misses its deadline, and the Release goes back to v1. The rollout is running until v1 is healthy, and has failed then.
import { parseDuration } from '../../api/duration.ts';
import type { Release, ReleaseStatus } from '../../api/release.ts';
import { wantedFailure } from '../../api/version.ts';
import { FoundRevision } from './foundRevision.ts';
import { type RequestState, TrackedRequest } from './request.ts';
import {
  failureIn,
  frozenText,
  isDoneWithoutHealth,
  isFrozenBeyond,
  type Progress,
  QUEUED,
  RUNNING,
} from './verdict.ts';
import { readinessOf, reasonOf } from '../state/readiness.ts';
import { sameJson } from '../../engine/objects/value.ts';
import { isRollbackAhead, isRolledBack } from '../../engine/objects/verdicts.ts';
import { failsCommand } from '../../engine/summary/reasons.ts';

/** What a command has written. */
export interface Written {
  release: Release;
  /** Id of its sync request, if it has made one. */
  request?: string | undefined;
  /** The controller has not read the version of an input yet that the command has seen. */
  hasUnreadInput?: boolean;
}

/** Why the rollout of a command has not succeeded. */
export type RolloutFailure =
  | { kind: 'Deleted' }
  /** Somebody else has written another spec. */
  | { kind: 'Superseded' }
  /** The Release has the spec, but does not apply it. */
  | { kind: 'Held'; by: 'Suspended' | 'Pinned'; reason: string | undefined }
  /** It waits for another Release of the command, which has failed. */
  | { kind: 'Blocked'; message: string }
  /** Its window opens only after the timeout of the command. */
  | { kind: 'Frozen'; message: string }
  /** The version runs, but a user has to decide about an object that has left it. */
  | { kind: 'PruneUndecided'; message: string }
  /** The version has not become healthy. It may have been rolled back. */
  | { kind: 'RolloutFailed'; message: string }
  /** Any other reason of the Ready condition. */
  | { kind: 'NotReady'; reason: string; message: string };

export type RolloutState = Progress | { phase: 'failed'; failure: RolloutFailure };

export function failedWith(failure: RolloutFailure): RolloutState {
  return { phase: 'failed', failure };
}

export class RolloutFollower {
  readonly #written: Written;
  readonly #request: TrackedRequest | undefined;
  readonly #endsAt: number;
  #rolledBackAt: number | undefined;
  #found: FoundRevision | undefined;

  /** @param endsAt when the command times out, in milliseconds since the epoch */
  constructor(written: Written, endsAt = Infinity) {
    this.#endsAt = endsAt;
    this.#written = written;
    const { request, release } = written;
    this.#request = request === undefined ? undefined : new TrackedRequest(request, release);
  }

  /** @param release the current state; must not be older than in the previous call */
  see(release: Release, nowMs: number): RolloutState {
    const request = this.#request?.see(release);
    this.#rolledBackAt = isRolledBack(release) ? (this.#rolledBackAt ?? nowMs) : undefined;
    const { metadata } = release;
    const { uid, generation = 0 } = this.#written.release.metadata;
    if (metadata.uid !== uid || metadata.deletionTimestamp !== undefined)
      return failedWith({ kind: 'Deleted' });
    if ((metadata.generation ?? 0) > generation) return failedWith({ kind: 'Superseded' });
    if (this.#isFrozen(release, request)) return failedWith({ kind: 'Frozen', message: frozenText(release) });
    if (this.#hasOlderStatus(release, request)) return QUEUED;
    this.#found ??= FoundRevision.in(release);
    if (awaitsHooks(release)) return RUNNING;
    const state =
      this.#rolledBackAt === undefined ? ofVersion(release) : ofRollback(release, nowMs - this.#rolledBackAt);
    return state.phase === 'done' && this.#hasHeadToWaitFor(release) ? RUNNING : state;
  }

  /** A request that waits for the same window as before leaves Ready as it was, so the attempt has to name it. */
  #isFrozen(release: Release, request: RequestState | undefined): boolean {
    const isOwnStatus =
      this.#request === undefined
        ? !this.#hasOlderStatus(release, request)
        : release.status?.attempt?.request?.id === this.#request.id;
    return isOwnStatus && isFrozenBeyond(release, this.#endsAt);
  }

  /** A stage of a promotion is ready with an older revision while the head of its source waits. */
  #hasHeadToWaitFor(release: Release): boolean {
    if (this.#found?.hasWaited !== true) return false;
    const arrival = this.#found.arrivalIn(release);
    return arrival === 'Behind' || arrival === 'Waiting';
  }

  /** Whether the status is from before the spec, the request or the input of the command. */
  #hasOlderStatus({ status = {} }: Release, request: RequestState | undefined): boolean {
    const { release: before, hasUnreadInput = false } = this.#written;
    const isBeforeSpec = (status.observedGeneration ?? 0) < (before.metadata.generation ?? 0);
    const isBeforeRequest = request !== undefined && (request.is !== 'taken' || request.isUnanswered);
    const isBeforeInput =
      hasUnreadInput &&
      sameJson(status.inputs, before.status?.inputs) &&
      sameJson(status.conditions, before.status?.conditions);
    return isBeforeSpec || isBeforeRequest || isBeforeInput;
  }
}

function awaitsHooks(release: Release): boolean {
  if (release.spec.pin?.force === true || isRefused(release)) return false;
  return release.status?.hooks?.some(({ state }) => state === 'Running') === true;
}

/** @param rolledBackMs for how long the command has seen the rollback */
function ofRollback(release: Release, rolledBackMs: number): RolloutState {
  if (failsCommand(readinessOf(release).reason)) return failedWith(failureOfReady(release));
  // The earlier version gets as much time to become healthy as the failed one had.
  const deadlineMs = parseDuration(release.spec.healthAssessment?.deadline ?? '') ?? 0;
  if (rolledBackMs <= deadlineMs) return RUNNING;
  return failedWith({ kind: 'RolloutFailed', message: rolloutOf(release)?.message ?? '' });
}

function ofVersion(release: Release): RolloutState {
  const { state = 'Succeeded', message = '' } = rolloutOf(release) ?? {};
  const isReady = readinessOf(release).status === 'True' && state === 'Succeeded';
  if (isReady || isDoneWithoutHealth(release)) return { phase: 'done' };
  const hasFailed = failureIn(release) !== undefined || state === 'Failed';
  const willGoBack = isRollbackAhead(release) && !isRefused(release);
  if (!hasFailed || willGoBack) return RUNNING;
  return failedWith(
    reasonOf(release) === 'RolloutFailed' ? { kind: 'RolloutFailed', message } : failureOfReady(release),
  );
}

function failureOfReady(release: Release): RolloutFailure {
  const { reason, message } = readinessOf(release);
  if (reason === 'RolledBack' || reason === 'RolloutFailed') return { kind: 'RolloutFailed', message };
  if (reason === 'PruneUndecided') return { kind: 'PruneUndecided', message };
  return { kind: 'NotReady', reason, message };
}

/** The stored rollout of a pinned Release is about its source, which is not applied. */
function rolloutOf({ spec, status }: Release): ReleaseStatus['rollout'] {
  return spec.pin === undefined ? status?.rollout : undefined;
}

/** A reconcile that ends before its render does not look at hooks, so they would stay Running. */
function isRefused({ status }: Release): boolean {
  const stage = wantedFailure(status)?.stage;
  return stage === 'Source' || stage === 'Render';
}
