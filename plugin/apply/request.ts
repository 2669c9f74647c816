import { randomUUID } from 'node:crypto';
import { SYNC } from '../../api/annotations.ts';
import type { Release } from '../../api/release.ts';
import { formatSyncRequest, joinOrReplace, type Rerender } from '../../api/syncRequest.ts';
import { hasRolloutFailed, isWantedVersion, wantedVersion } from '../../api/version.ts';
import { handledIds, requestSync } from '../../client/act/sync.ts';
import type { Session } from '../../client/session/session.ts';
import { readinessOf } from '../../client/state/readiness.ts';
import { isRunning } from '../../engine/hooks/running.ts';
import { sameJson } from '../../engine/objects/value.ts';
import { hasAddress } from '../../engine/source/place.ts';
import type { Inputs } from '../../engine/waves/inputs.ts';
import type { Written } from '../../client/follow/follower.ts';
import { hasSameInput, type Wanted } from './wanted.ts';
import { isSameSpec, store } from './write.ts';
import { parseDuration } from '../../api/duration.ts';
import type { Flags } from '../cli/flags.ts';
import { persistentDeadline } from './settings.ts';
import { failsCommand, needsForce } from '../../engine/summary/reasons.ts';
import { failedJobOf } from '../../engine/summary/failedJob.ts';
import { policyOf } from '../../engine/objects/policy.ts';

/** What the command knows about the source as it is now. */
interface KnownInput {
  renderRef: string | undefined;
  inputs: Inputs | undefined;
  /** The controller starts now, and so reads the source. */
  isFresh: boolean;
  retries: boolean;
  /** Asks for new random values. */
  rerender: Rerender | undefined;
}

/**
 * Whether a command tries a version again whose rollout has failed. A pipeline that is run again cannot add `--retry`, and one that always
 * passes it must not skip the dry run of another version.
 */
export function triesAgain(
  { release, live }: Wanted,
  renderRef: string | undefined,
  { retry, wait, deadlineMs }: Pick<Flags, 'retry' | 'wait' | 'deadlineMs'>,
): boolean {
  if (live === undefined) return false;
  const { rollout, hooks = [] } = live.status ?? {};
  const attempted = wantedVersion(live.status);
  const isEnded = hasRolloutFailed(rollout);
  // Without a failure policy, only the reason or a Job says that the version has failed.
  const isUnstored = attempted?.failure?.stage === 'Store';
  const isStuck =
    retry && (needsForce(readinessOf(live).reason) || failedJobOf(live) !== undefined || isUnstored);
  const failed = isEnded ? rollout : isStuck && !hooks.some(isRunning) ? attempted : undefined;
  // Force would stop a migration that has outlasted its timeout.
  if (failed === undefined || hooks.some(({ runsOn }) => runsOn)) return false;
  const isSame = renderRef === undefined ? hasSameInput(release, live) : renderRef === failed.renderRef;
  const before = deadlineMs === undefined ? persistentDeadline(live) : live.spec.healthAssessment?.deadline;
  const hasOtherDeadline =
    parseDuration(release.spec.healthAssessment?.deadline ?? '') !== parseDuration(before ?? '');
  return isSame && (retry || wait || hasOtherDeadline);
}

/** Stores a Release. Requests a sync only if the controller would not apply the present source without one, since that runs the hooks again. */
export async function storeAndRequest(session: Session, wanted: Wanted, known: KnownInput): Promise<Written> {
  const { release, live } = wanted;
  const { metadata, spec } = release;
  if (spec.suspend === true || spec.pin !== undefined)
    return { release: await store(session.client, wanted) };
  const request = {
    id: randomUUID(),
    force: known.retries,
    ...(known.rerender && { rerender: known.rerender }),
  };
  const decision = joinOrReplace(live?.metadata.annotations?.[SYNC], handledIds(release), request);
  if ('join' in decision || (!known.rerender && (sameJson(spec, live?.spec) || !needsFetch(release, known))))
    return await requestIfNeeded(session, { stored: await store(session.client, wanted), live }, known);
  // In the same write, or the new spec is applied with an old revision first.
  const annotations = { ...metadata.annotations, [SYNC]: formatSyncRequest(decision.write) };
  const requested = { ...release, metadata: { ...metadata, annotations } };
  return { release: await store(session.client, { ...wanted, release: requested }), request: request.id };
}

/** Whether the controller may have a revision from before the last push, also for another Release. */
function needsFetch({ spec, status }: Release, { renderRef, isFresh }: KnownInput): boolean {
  const sources = [spec.source, spec.content?.helm?.valuesSource ?? {}];
  const isKnown = renderRef !== undefined && isWantedVersion(status, renderRef);
  return !isFresh && !isKnown && sources.some(hasAddress);
}

async function requestIfNeeded(
  session: Session,
  { stored, live }: { stored: Release; live: Release | undefined },
  known: KnownInput,
): Promise<Written> {
  const { metadata, spec, status = {} } = stored;
  const isSame = isSameSpec(stored, live);
  const { reason } = readinessOf(live ?? stored);
  const isOtherRender = !isWantedVersion(status, known.renderRef);
  const isManual = policyOf({ spec }).isManual && (!isSame || isOtherRender || reason === 'WaitingForSync');
  // A suspension hides the failure that `--atomic` has ended with.
  const mayHaveFailed = (failsCommand(reason) && !needsForce(reason)) || live?.spec.suspend === true;
  const hasFailed = mayHaveFailed && (isSame || !isOtherRender);
  const force = known.retries;
  if (!force && !isManual && !hasFailed && !(isSame && needsFetch(stored, known)))
    return { release: stored, hasUnreadInput: isSame && isOtherRender && hasOtherInputs(stored, known) };
  const { release, request } = await requestSync(
    { ...session, namespace: metadata.namespace ?? '' },
    metadata.name,
    { force },
  );
  return { release, request: request.id };
}

function hasOtherInputs({ status }: Release, { inputs = {} }: KnownInput): boolean {
  return Object.entries(inputs).some(([name, version]) => (status?.inputs?.[name] ?? version) !== version);
}
