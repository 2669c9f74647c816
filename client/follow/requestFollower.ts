// Follows a sync request for `release sync --wait`, until the version that it has applied is ready or has failed. A failure counts at once.
//
// Example: the request applies v2, and a new commit makes v3 before v2 is healthy. The command fails, since v2 is superseded.
import { SYNC } from '../../api/annotations.ts';
import type { Release } from '../../api/release.ts';
import { isHealthOff } from '../../api/command.ts';
import { parseSyncRequest } from '../../api/syncRequest.ts';
import { endedAs, supersededBy } from '../../api/syncResult.ts';
import { strandedVersion, wantedVersion } from '../../api/version.ts';
import { FoundRevision } from './foundRevision.ts';
import { failedDeleteHook } from '../../engine/hooks/chartHook.ts';
import { policyOf } from '../../engine/objects/policy.ts';
import { awaitsHealth } from '../../engine/summary/reasons.ts';
import { readinessOf } from '../state/readiness.ts';
import { type RequestState, TrackedRequest } from './request.ts';
import { failureIn, isDoneWithoutHealth, type Progress, QUEUED, RUNNING } from './verdict.ts';
import { deleteFailureText } from '../../engine/hooks/texts.ts';
import { hasStrandedFailure } from '../../engine/status/stranded.ts';
import { isQueued } from '../../engine/summary/reasons.ts';

export type SyncState = Progress | { phase: 'failed'; why: string };

export class RequestFollower {
  readonly #request: TrackedRequest;
  /** The render that was applied for the request. */
  #render: string | undefined;
  #found: FoundRevision | undefined;

  /** @param written the Release with the request */
  constructor(id: string, written: Release) {
    this.#request = new TrackedRequest(id, written);
  }

  /** The id of the request that is tracked now. */
  get id(): string {
    return this.#request.id;
  }

  /** @param release the current state; must not be older than in the previous call */
  see(release: Release): SyncState {
    const request = this.#request.see(release);
    return this.#ofDeletion(release) ?? this.#ofRequest(release, request);
  }

  /** For a Release that is being deleted, a request runs its failed hook again. */
  #ofDeletion(release: Release): SyncState | undefined {
    const { hookSync, hooks } = release.status ?? {};
    if (release.metadata.deletionTimestamp === undefined || hookSync?.request !== this.id) return undefined;
    const hook = failedDeleteHook(hooks);
    return hook === undefined ? RUNNING : failed(deleteFailureText(release, hook));
  }

  #ofRequest(release: Release, request: RequestState): SyncState {
    if (request.is !== 'taken') {
      this.#request.disregard(release);
      return request.is === 'pending'
        ? QUEUED
        : failed('the request is lost: its annotation was overwritten or removed');
    }
    const { result, isUnanswered } = request;
    const isAtWork = result !== undefined || release.status?.attempt?.request?.id === this.id;
    if (isAtWork) this.#found ??= FoundRevision.in(release, askedRevision(release, this.id));
    const ofRevision = this.#found && ofFoundRevision(release, this.#found, result);
    if (ofRevision !== undefined) return ofRevision;

    if (result !== undefined && !isApplied(result)) return failed(result);
    const failure = isUnanswered ? undefined : failureIn(release);
    if (failure !== undefined) return failed(failure);
    // Behind a closed gate, the request stays open although the rollout has failed.
    const hasFailed = awaitsHealth(readinessOf(release).reason) && failedRollout(release) !== undefined;
    if (result === undefined && (isUnanswered || !hasFailed)) return RUNNING;
    const why = pinned(release) ?? this.#newRender(release) ?? failedRollout(release);
    if (why !== undefined) return failed(why);
    return readinessOf(release).status === 'True' || isDoneWithoutHealth(release)
      ? { phase: 'done' }
      : RUNNING;
  }

  /** Detects that a newer render replaced the requested one before all its objects were healthy. */
  #newRender({ status = {} }: Release): string | undefined {
    const renderRef = wantedVersion(status)?.renderRef;
    this.#render ??= renderRef;
    if (renderRef === this.#render || renderRef === undefined) return undefined;
    return supersededBy(`a new version, ${renderRef}, before all objects were healthy`);
  }
}

/** @returns undefined if the request alone decides, since the Release has begun the revision at once and still has it */
function ofFoundRevision(
  release: Release,
  found: FoundRevision,
  result: string | undefined,
): SyncState | undefined {
  if (!found.hasWaited && found.isTakenBy(release)) return undefined;
  const arrival = found.arrivalIn(release);
  if (arrival === 'Passed') return { phase: 'done' };
  // In manual mode, no later revision starts without another request, so the end of this one is final.
  const { isManual, promoteFrom } = policyOf(release);
  const hasEnded = result !== undefined && !isApplied(result);
  const isStage = found.hasWaited || promoteFrom.length > 0;
  const outlastsRequest = isManual ? isStage && !hasEnded : isStage;
  if (!outlastsRequest) return undefined;

  const why = pinned(release) ?? (arrival === 'Behind' ? undefined : failureOfTaken(release));
  if (why !== undefined) return failed(why);
  const needsNoHealth = isHealthOff(release) || release.status?.awaitsUser === true;
  const offersNext = release.status?.attempt?.request === undefined && isQueued(readinessOf(release).reason);
  const isReady =
    readinessOf(release).status === 'True' ||
    isDoneWithoutHealth(release) ||
    (isManual && offersNext && needsNoHealth);
  return arrival === 'Begun' && isReady ? { phase: 'done' } : RUNNING;
}

/** In manual mode, a newer revision is offered while the approved one has yet to pass. That one is then stranded. */
function failureOfTaken(release: Release): string | undefined {
  const isOfApproved = policyOf(release).isManual && hasStrandedFailure(release);
  if (isOfApproved) return endedAs('RolloutFailed', strandedVersion(release.status)?.message ?? '');
  return failureIn(release) ?? failedRollout(release);
}

function askedRevision({ metadata }: Release, id: string): string | undefined {
  const request = parseSyncRequest(metadata.annotations?.[SYNC] ?? '');
  return 'invalid' in request || request.id !== id ? undefined : request.revision;
}

function isApplied(result: string): boolean {
  return /^Applied(?::|$)/.test(result);
}

/** While a Release is pinned, a sync never applies the source. */
function pinned({ spec, status = {} }: Release): string | undefined {
  if (spec.pin === undefined) return undefined;
  return endedAs(
    'Pinned',
    `the Release stays at ${status.pin?.renderRef ?? 'the pinned version'}; its source is not applied`,
  );
}

/** A failed rollout counts as a failed sync, even if its objects become healthy later. */
function failedRollout({ status = {} }: Release): string | undefined {
  const { rollout } = status;
  const wanted = wantedVersion(status);
  if (rollout?.state !== 'Failed' || rollout.renderRef !== wanted?.renderRef) return undefined;
  return endedAs('RolloutFailed', rollout.message ?? '');
}

function failed(why: string): SyncState {
  return { phase: 'failed', why };
}
