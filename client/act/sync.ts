import { failedJobOf } from '../../engine/summary/failedJob.ts';
import { hasFailedDeleteHook } from '../../engine/hooks/chartHook.ts';
import { randomUUID } from 'node:crypto';
import { SYNC } from '../../api/annotations.ts';
import { RESOURCES } from '../../api/group.ts';
import type { Release } from '../../api/release.ts';
import {
  formatSyncRequest,
  joinOrReplace,
  parseSyncRequest,
  type SyncRequest,
  type SyncWish,
} from '../../api/syncRequest.ts';
import { despiteConflicts } from '../../kube/transport/errors.ts';
import { getRelease } from '../session/get.ts';
import type { Session } from '../session/session.ts';
import { releaseCondition, isFailure, readinessOf } from '../state/readiness.ts';
import { rejectDeleted } from './release.ts';
import { endedAs, supersededBy } from '../../api/syncResult.ts';
import { TO_RUN_AGAIN } from '../../api/storedPhrases.ts';

/** A sync request that the controller has not handled yet. */
export interface Asked {
  request: SyncRequest;
  /** An equivalent request was already pending, so no new one was written. */
  joined: boolean;
  /** The Release with the pending request. */
  release: Release;
}

/**
 * Requests a sync. Joins an equivalent pending request, or writes a new one. The write includes the resourceVersion that was
 * read, so that it cannot overwrite a request that another user made in the meantime.
 * @throws CliProblem if the Release does not exist, or is being deleted and has no hook to run again, and the errors of KubeClient
 */
export async function requestSync(
  session: Session,
  name: string,
  { force, rerender }: { force: boolean; rerender?: boolean },
): Promise<Asked> {
  const wish: SyncWish = { id: randomUUID(), force, ...(rerender === true && { rerender }) };
  return await despiteConflicts(async () => {
    const release = await getRelease(session, name);
    if (!hasFailedDeleteHook(release.status?.hooks)) rejectDeleted(release);
    const decision = joinOrReplace(release.metadata.annotations?.[SYNC], handledIds(release), wish);
    if ('join' in decision) return { request: decision.join, joined: true, release };
    return { request: decision.write, joined: false, release: await write(session, release, decision.write) };
  });
}

/** Ids of the requests that the controller has handled. */
export function handledIds({ metadata, status }: Release): string[] {
  const ofDeletion = metadata.deletionTimestamp === undefined ? undefined : status?.hookSync?.request;
  return (status?.sync?.recent ?? []).map(({ id }) => id).concat(ofDeletion ?? []);
}

async function write({ client }: Session, { metadata }: Release, request: SyncRequest): Promise<Release> {
  const { namespace = '', name, resourceVersion } = metadata;
  const annotations = { [SYNC]: formatSyncRequest(request) };
  return await client.patch<Release>(
    RESOURCES.Release,
    { namespace, name },
    { type: 'merge', patch: { metadata: { resourceVersion, annotations } } },
    // A separate field manager: the API server keeps only one timestamp for each, and that of pins and suspensions is shown.
    { fieldManager: 'kubectl-convoy-sync' },
  );
}

/** The progress of a sync request. */
export type SyncState =
  /** The controller has not picked it up yet. */
  | { phase: 'queued' }
  /** The controller works on it; the Ready condition says what is missing. */
  | { phase: 'running' }
  | { phase: 'done' }
  | { phase: 'failed'; why: string };

type Recent = NonNullable<NonNullable<NonNullable<Release['status']>['sync']>['recent']>[number];

/**
 * Tracks a sync request over successive states of its Release. If another request replaces it before the controller picks it
 * up, the follower continues with that one, which does at least as much.
 */
export class SyncFollower {
  #id: string;
  /** The Ready condition before the request was picked up: a failure that it already showed is not caused by this sync. */
  #readyBefore: string;
  /** The render that was applied for the request. */
  #render: string | undefined;

  constructor(id: string, release: Release) {
    this.#id = id;
    this.#readyBefore = readyText(release);
  }

  /** The id of the request that is tracked now. */
  get id(): string {
    return this.#id;
  }

  /** @param release the current state; must not be older than in the previous call */
  see(release: Release): SyncState {
    const { hookSync, hooks } = release.status ?? {};
    if (release.metadata.deletionTimestamp !== undefined && hookSync?.request === this.#id)
      // The hooks are stored before the condition that says why one has failed.
      return hasFailedDeleteHook(hooks) && readinessOf(release).message.includes(TO_RUN_AGAIN)
        ? { phase: 'failed', why: readinessOf(release).message }
        : { phase: 'running' };
    const taken = this.#findHandled(release);
    if (taken !== undefined) return this.#evaluate(taken, release);
    this.#readyBefore = readyText(release);
    return this.#findWaiting(release)
      ? { phase: 'queued' }
      : { phase: 'failed', why: 'the request is lost: its annotation was overwritten or removed' };
  }

  #findHandled({ status }: Release): Recent | undefined {
    const recent = status?.sync?.recent ?? [];
    const taken =
      recent.find(({ id }) => id === this.#id) ??
      recent.find(({ supersedes = [] }) => supersedes.includes(this.#id));
    if (taken !== undefined) this.#id = taken.id;
    return taken;
  }

  /** Detects that a newer render replaced the requested one before all its objects were healthy. */
  #newRender({ status = {} }: Release): string | undefined {
    const renderRef = status.lastAttempted?.renderRef;
    this.#render ??= renderRef;
    if (renderRef === this.#render || renderRef === undefined) return undefined;
    return supersededBy(`a new version, ${renderRef}, before all objects were healthy`);
  }

  #findWaiting({ metadata }: Release): boolean {
    const request = parseSyncRequest(metadata.annotations?.[SYNC] ?? '');
    if ('invalid' in request) return false;
    if (request.id !== this.#id && !request.supersedes.includes(this.#id)) return false;
    this.#id = request.id;
    return true;
  }

  #evaluate({ result }: Recent, release: Release): SyncState {
    if (result !== undefined && !isApplied(result)) return { phase: 'failed', why: result };
    const { status, reason, message } = readinessOf(release);
    const isOld = result === undefined && readyText(release) === this.#readyBefore;
    if (isFailure(reason) && !isOld) return { phase: 'failed', why: `${reason}: ${message}` };
    if (!isOld && failedJobOf(release) !== undefined)
      return { phase: 'failed', why: `Degraded: ${releaseCondition(release, 'Healthy')?.message ?? ''}` };
    if (result === undefined) return { phase: 'running' };
    const why = pinned(release) ?? this.#newRender(release) ?? failedRollout(release);
    if (why !== undefined) return { phase: 'failed', why };
    return { phase: status === 'True' ? 'done' : 'running' };
  }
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
  const { rollout, lastAttempted } = status;
  if (rollout?.state !== 'Failed' || rollout.renderRef !== lastAttempted?.renderRef) return undefined;
  return endedAs('RolloutFailed', rollout.message ?? '');
}

function isApplied(result: string): boolean {
  return result === 'Applied' || result.startsWith('Applied:');
}

function readyText(release: Release): string {
  return JSON.stringify(releaseCondition(release, 'Ready') ?? {});
}
