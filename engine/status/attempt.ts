import type { KubeObject } from '../../api/object.ts';
import type { Attempt, Release } from '../../api/release.ts';
import type { SyncRequest } from '../../api/syncRequest.ts';
import { objectsOfWave, type Plan } from '../plan/plan.ts';
import { endRequests, type SyncStatus, withoutRequest } from './syncRequests.ts';
import { supersededBy } from '../../api/syncResult.ts';

// `status.attempt` names what is being applied. It is stored before the first hook or object, so that the next reconcile continues
// if this one is interrupted. Without an attempt, the render is applied.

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

/** Continues the stored attempt if it is for this render. A sync request starts one, or authorizes it. */
export function continueAttempt(
  release: Release,
  { renderRef, isApplied, request, now }: AttemptInput,
): { attempt: Attempt | undefined; sync: SyncStatus | undefined } {
  const { attempt: stored, sync } = release.status ?? {};
  const isOver = stored !== undefined && (isUnpinned(release) || !isFor(release, renderRef));
  const attempt = isOver ? undefined : stored;
  if (request === undefined)
    return { attempt, sync: isOver ? endRequests(sync, supersededBy(renderRef)) : sync };
  const { id, force } = request;
  const continued = force || attempt === undefined ? undefined : withoutRequest(attempt);
  const isNew = force || isUnpinned(release) || !isApplied;
  return { attempt: { ...(continued ?? attemptAt(now, renderRef, isNew)), request: { id, force } }, sync };
}

/** The attempt to apply the render: a new one unless it is under way or the render is applied already. */
export function syncAttempt(
  release: Release,
  attempt: Attempt | undefined,
  { renderRef, isApplied, now }: Omit<AttemptInput, 'request'>,
): Attempt | undefined {
  if (attempt?.kind === 'Sync') return attempt;
  if (attempt === undefined && isApplied && !isUnpinned(release)) return undefined;
  return attemptAt(now, renderRef, true);
}

/** Starts the clocks of an attempt with its first object; returns the same attempt if they run already. */
export function startClocks(
  attempt: Attempt | undefined,
  { waves: [first] }: Plan,
  at: Date,
): Attempt | undefined {
  if (attempt === undefined || attempt.waves !== undefined) return attempt;
  const startedAt = at.toISOString();
  const wave = first && {
    number: first.number,
    resources: objectsOfWave(first).length,
    applied: 0,
    startedAt,
  };
  return { ...attempt, startedAt, waves: wave === undefined ? [] : [wave] };
}

/** A rollback was decided for this render and is not complete. */
export function isRollingBack({ spec, status }: Release, renderRef: string): boolean {
  const { attempt, rollout } = status ?? {};
  return attempt?.kind === 'Rollback' && spec.pin === undefined && rollout?.renderRef === renderRef;
}

/** Whether the status records that the render has passed its dry run, so that its hooks or its objects may be on the cluster. */
export function hasBegun(release: Release, renderRef: string): boolean {
  const { attempt, lastSuccessful, rollout } = release.status ?? {};
  if (isUnpinned(release)) return lastSuccessful?.renderRef === renderRef;
  if (attempt !== undefined && isFor(release, renderRef) && attempt.dryRunPassed) return true;
  const hasEnded = rollout?.state === 'Failed' || rollout?.state === 'RolledBack';
  return lastSuccessful?.renderRef === renderRef || (hasEnded && rollout.renderRef === renderRef);
}

function isFor(release: Release, renderRef: string): boolean {
  const { attempt } = release.status ?? {};
  return attempt?.kind === 'Rollback' ? isRollingBack(release, renderRef) : attempt?.renderRef === renderRef;
}

/** What is applied after a pin counts as a new render, whatever was applied before. */
export function isUnpinned({ spec, status }: Release): boolean {
  return status?.pin !== undefined && spec.pin === undefined;
}

/** @param isNew the render is tested first, and its clocks start with its first object */
function attemptAt(now: string, renderRef: string, isNew: boolean): Attempt {
  const attempt = { renderRef, kind: 'Sync', startedAt: now } as const;
  return isNew ? { ...attempt, dryRunPassed: false } : { ...attempt, dryRunPassed: true, waves: [] };
}

/**
 * Whether a rollback would have to leave an object that the Release has not applied before. A younger one is from a reconcile that
 * was interrupted. Namespaces have a rule of their own.
 */
export function isFromBefore({ kind, metadata }: KubeObject, { status = {} }: Release): boolean {
  if (status.lastHealthy === undefined || kind === 'Namespace') return false;
  // The time of creation is rounded down to a second.
  return Date.parse(metadata.creationTimestamp ?? '') + 1000 <= Date.parse(status.attempt?.startedAt ?? '');
}
