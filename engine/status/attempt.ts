// Opens and continues `status.attempt`, which names the render that is being applied. The controller stores it before the first hook or
// object, and removes it when the render is applied.
//
// Example: v2 passes its dry run and applies its first wave, and then the controller is killed. The next controller finds the attempt for
// v2. It skips the dry run, and keeps the clocks of the first wave. If the source gives v3 by then, the attempt for v2 is dropped.
import type { KubeObject } from '../../api/object.ts';
import type { Attempt, Release } from '../../api/release.ts';
import type { SyncRequest } from '../../api/syncRequest.ts';
import { fallbackVersion, hasRolloutFailed, isAppliedVersion, isUnpinned } from '../../api/version.ts';
import { objectsOfWave, type Plan } from '../plan/plan.ts';
import { isRollingBack } from './rolloutRecord.ts';
import { endRequests, type SyncStatus } from './syncRequests.ts';
import { supersededBy } from '../../api/syncResult.ts';

/** What decides about the attempt of a reconcile. */
export interface AttemptInput {
  renderRef: string;
  /** All objects of the render were applied, and nothing else since. */
  isApplied: boolean;
  /** The sync request that this reconcile has taken. */
  request: SyncRequest | undefined;
  /** RFC 3339. */
  now: string;
}

/** The attempt that a reconcile starts with, and the sync requests. A new request joins the stored attempt, or opens one. */
export function continueAttempt(
  release: Release,
  { renderRef, isApplied, request, now }: AttemptInput,
): { attempt: Attempt | undefined; sync: SyncStatus | undefined } {
  const { attempt: stored, sync } = release.status ?? {};
  const isOutdated = stored !== undefined && (isUnpinned(release) || !isAttemptFor(release, renderRef));
  if (request === undefined) {
    if (!isOutdated) return { attempt: stored, sync };
    return { attempt: undefined, sync: endRequests(sync, supersededBy(renderRef)) };
  }

  const { id, force, bypass } = request;
  // A bypass is for one render. A later request for that, as from a pipeline, does not take it away.
  const isBypassing = bypass !== undefined || (!isOutdated && stored?.isBypassing === true);
  const withRequest = (attempt: Attempt): Attempt => ({
    ...attempt,
    request: { id, force },
    ...(isBypassing && { isBypassing }),
  });
  if (stored !== undefined && !isOutdated && !force) return { attempt: withRequest(stored), sync };
  const startsOver = force || isUnpinned(release) || !isApplied;
  return { attempt: withRequest(startsOver ? newAttempt(renderRef, now) : correction(renderRef, now)), sync };
}

/** The attempt with which a sync goes on; undefined if the render is applied already, so that the sync only corrects drift. */
export function syncAttempt(
  release: Release,
  attempt: Attempt | undefined,
  { renderRef, isApplied, now }: Omit<AttemptInput, 'request'>,
): Attempt | undefined {
  if (attempt?.kind === 'Sync') return attempt;
  if (attempt === undefined && isApplied && !isUnpinned(release)) return undefined;
  return newAttempt(renderRef, now);
}

/** It has a dry run first, and its clocks start with its first object. */
function newAttempt(renderRef: string, now: string): Attempt {
  return { renderRef, kind: 'Sync', startedAt: now, dryRunPassed: false };
}

/** It applies a render again that runs already, so it needs neither a dry run nor new clocks. */
function correction(renderRef: string, now: string): Attempt {
  return { renderRef, kind: 'Sync', startedAt: now, dryRunPassed: true, waves: [] };
}

/** Starts the clocks of an attempt with its first object; returns the same attempt if they run already. */
export function startClocks(
  attempt: Attempt | undefined,
  { waves: [first] }: Plan,
  at: Date,
): Attempt | undefined {
  if (attempt === undefined || attempt.waves !== undefined) return attempt;
  const startedAt = at.toISOString();
  if (first === undefined) return { ...attempt, startedAt, waves: [] };
  const wave = { number: first.number, resources: objectsOfWave(first).length, applied: 0, startedAt };
  return { ...attempt, startedAt, waves: [wave] };
}

/** Whether the status records that the render has passed its dry run, so that its hooks or its objects may be on the cluster. */
export function hasBegun(release: Release, renderRef: string): boolean {
  const { attempt, rollout } = release.status ?? {};
  if (isAppliedVersion(release.status, renderRef)) return true;
  if (isUnpinned(release)) return false;
  if (attempt?.dryRunPassed === true && isAttemptFor(release, renderRef)) return true;
  return rollout?.renderRef === renderRef && hasRolloutFailed(rollout);
}

/** The attempt of a rollback names the fallback, but belongs to the render that has failed. */
function isAttemptFor(release: Release, renderRef: string): boolean {
  const { attempt } = release.status ?? {};
  return attempt?.kind === 'Rollback' ? isRollingBack(release, renderRef) : attempt?.renderRef === renderRef;
}

/**
 * Whether a live object that the Release has not applied yet is older than the attempt, so that a rollback has to leave it. A younger
 * object comes from a reconcile of this attempt that was interrupted. Namespaces have a rule of their own.
 */
export function isFromBefore({ kind, metadata }: KubeObject, { status = {} }: Release): boolean {
  if (fallbackVersion(status) === undefined || kind === 'Namespace') return false;
  // The time of creation is rounded down to a second.
  return Date.parse(metadata.creationTimestamp ?? '') + 1000 <= Date.parse(status.attempt?.startedAt ?? '');
}
