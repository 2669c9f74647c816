// Stores a Release for `apply`, and decides whether it also needs a sync request. A request runs the hooks again, so the command makes one
// only if the controller would not apply the present source by itself.
//
// Example: a second `apply` with the same files changes nothing, and requests nothing. But if the first one has failed in a hook, the
// second one requests a sync, since the controller does not try that version again unasked.
import { randomUUID } from 'node:crypto';
import { SYNC } from '../../api/annotations.ts';
import type { Release } from '../../api/release.ts';
import { formatSyncRequest, joinOrReplace, type Rerender } from '../../api/syncRequest.ts';
import { hasRolloutFailed, isWantedVersion, wantedVersion } from '../../api/version.ts';
import { handledIds, requestSync } from '../../client/act/sync.ts';
import type { Written } from '../../client/follow/rolloutFollower.ts';
import type { Session } from '../../client/session/session.ts';
import { readinessOf } from '../../client/state/readiness.ts';
import { isRunning } from '../../engine/hooks/running.ts';
import { sameJson } from '../../engine/objects/value.ts';
import { hasAddress } from '../../engine/source/place.ts';
import type { Inputs } from '../../engine/waves/inputs.ts';
import { hasSameInput } from './holds.ts';
import type { Wanted } from './input.ts';
import { isSameSpec, store } from './write.ts';
import { parseDuration } from '../../api/duration.ts';
import type { Flags } from '../cli/flags.ts';
import { persistentDeadline } from './settings.ts';
import { failsCommand, needsForce } from '../../engine/summary/reasons.ts';
import { failedJobOf } from '../../engine/summary/failedJob.ts';
import { policyOf } from '../../engine/objects/policy.ts';

/** What the command knows about the source as it is now. */
interface KnownInput {
  /** Undefined if only the controller can render the Release. */
  renderRef: string | undefined;
  inputs: Inputs | undefined;
  /** The controller starts now, and so reads the source. */
  isFresh: boolean;
  /** See triesAgain. The request is then a forced one. */
  retries: boolean;
  /** Asks for new random values. */
  rerender: Rerender | undefined;
  /** Why the version starts although windows are closed. */
  bypass?: string | undefined;
}

/**
 * Whether the command tries a failed version again. `--wait` and a new deadline count as `--retry`, since a pipeline that is run again
 * cannot add a flag. Only the same version is forced, since force would skip the dry run of another one.
 */
export function triesAgain(
  { release, live }: Wanted,
  renderRef: string | undefined,
  { retry, wait, deadlineMs }: Pick<Flags, 'retry' | 'wait' | 'deadlineMs'>,
): boolean {
  if (live === undefined) return false;
  const failed = failedVersionOf(live, retry);
  // Force would stop a migration that has outlasted its timeout.
  const isHookAtWork = live.status?.hooks?.some(({ runsOn }) => runsOn) === true;
  if (failed === undefined || isHookAtWork) return false;
  const isSameVersion =
    renderRef === undefined ? hasSameInput(release, live) : renderRef === failed.renderRef;
  const oldDeadline =
    deadlineMs === undefined ? persistentDeadline(live) : live.spec.healthAssessment?.deadline;
  const hasNewDeadline =
    parseDuration(release.spec.healthAssessment?.deadline ?? '') !== parseDuration(oldDeadline ?? '');
  return isSameVersion && (retry || wait || hasNewDeadline);
}

/** @param isRetry with `--retry`, a version also counts that is stuck without a failed rollout, as in a Release without a failure policy */
function failedVersionOf(live: Release, isRetry: boolean): { renderRef?: string | undefined } | undefined {
  const { rollout, hooks = [] } = live.status ?? {};
  if (hasRolloutFailed(rollout)) return rollout;
  if (!isRetry || hooks.some(isRunning)) return undefined;
  const wanted = wantedVersion(live.status);
  const isStuck =
    needsForce(readinessOf(live).reason) ||
    failedJobOf(live) !== undefined ||
    wanted?.failure?.stage === 'Store';
  return isStuck ? wanted : undefined;
}

export async function storeAndRequest(session: Session, wanted: Wanted, known: KnownInput): Promise<Written> {
  const { release, live } = wanted;
  const { metadata, spec } = release;
  const isHeld = spec.suspend === true || spec.pin !== undefined;
  if (isHeld) return { release: await store(session.client, wanted) };

  const request = {
    id: randomUUID(),
    force: known.retries,
    ...(known.rerender && { rerender: known.rerender }),
    ...(known.bypass && { bypass: known.bypass }),
  };
  const decision = joinOrReplace(live?.metadata.annotations?.[SYNC], handledIds(release), request);
  // In a separate write, the request would come too late: the controller would first apply the new spec with an old revision.
  const isNeededWithSpec =
    Boolean(known.rerender ?? known.bypass) || (!sameJson(spec, live?.spec) && needsFetch(release, known));
  if (isNeededWithSpec && 'write' in decision) {
    const annotations = { ...metadata.annotations, [SYNC]: formatSyncRequest(decision.write) };
    const requested = { ...release, metadata: { ...metadata, annotations } };
    return { release: await store(session.client, { ...wanted, release: requested }), request: request.id };
  }

  const stored = await store(session.client, wanted);
  if (!needsRequest(stored, live, known)) {
    const isOtherRender = !isWantedVersion(stored.status, known.renderRef);
    return {
      release: stored,
      hasUnreadInput: isSameSpec(stored, live) && isOtherRender && hasOtherInputs(stored, known),
    };
  }
  const inNamespace = { ...session, namespace: stored.metadata.namespace ?? '' };
  const asked = await requestSync(inNamespace, metadata.name, { force: known.retries });
  return { release: asked.release, request: asked.request.id };
}

/** Whether the controller may still have a revision of a remote source from before the last push. */
function needsFetch({ spec, status }: Release, { renderRef, isFresh }: KnownInput): boolean {
  const sources = [spec.source, spec.content?.helm?.valuesSource ?? {}];
  const hasThisRender = renderRef !== undefined && isWantedVersion(status, renderRef);
  return !isFresh && !hasThisRender && sources.some(hasAddress);
}

/** @param live the Release before the command has stored it */
function needsRequest(stored: Release, live: Release | undefined, known: KnownInput): boolean {
  if (known.retries) return true;
  const isSpecUnchanged = isSameSpec(stored, live);
  const isRenderUnchanged = isWantedVersion(stored.status, known.renderRef);
  const { reason } = readinessOf(live ?? stored);

  // In manual mode, each new version needs a request.
  const hasNewVersion = !isSpecUnchanged || !isRenderUnchanged || reason === 'WaitingForSync';
  if (policyOf({ spec: stored.spec }).isManual && hasNewVersion) return true;

  // A failed version is tried again only on request. A suspension hides the failure that `--atomic` has ended with.
  const mayHaveFailed = (failsCommand(reason) && !needsForce(reason)) || live?.spec.suspend === true;
  if (mayHaveFailed && (isSpecUnchanged || isRenderUnchanged)) return true;

  // Without a new spec, the controller would fetch the source only at its next interval.
  return isSpecUnchanged && needsFetch(stored, known);
}

function hasOtherInputs({ status }: Release, { inputs = {} }: KnownInput): boolean {
  return Object.entries(inputs).some(([name, version]) => (status?.inputs?.[name] ?? version) !== version);
}
