// Writes the fields of the status from which api/version.ts computes the phases of the versions, and the history.
//
// Example: a reconcile renders v2, so v2 becomes `lastAttempted`. When its last wave is applied, it becomes `lastSuccessful`, and gets an
// entry in the history that is `unproven`. When it passes, it becomes `lastHealthy`, and its entry loses that mark.
import { isHealthOff } from '../../api/command.ts';
import { DEFAULTS, MAX_UNVERIFIED, MAX_UNVERIFIED_TEXT } from '../../api/limits.ts';
import type {
  Failure,
  HistoryEntry,
  LastAttempted,
  Release,
  ReleaseStatus,
  RenderRecord,
} from '../../api/release.ts';
import {
  appliedVersion,
  fallbackVersion,
  hasAppliedVersion,
  hasCrashed,
  isWantedVersion,
  lastPassed,
  runsWantedVersion,
  wantedVersion,
} from '../../api/version.ts';

import { defined, omit } from '../objects/value.ts';
import { bakeOf } from '../rollout/baking.ts';
import { unverifiedIn } from '../source/fetches.ts';
import { cut } from './conditions.ts';
import type { Progress, RenderId } from './progress.ts';
import type { Requests } from './syncRequests.ts';
import { valueIn } from './update.ts';
import { commandFieldsOf } from './versionValues.ts';

type Fields<Name extends keyof ReleaseStatus> = { [Field in Name]: ReleaseStatus[Field] | undefined };

/** @param requests the sync requests before their results, for the user who has asked for the version */
export function versionFieldsOf(
  release: Release,
  progress: Progress,
  requests: Requests,
  now: string,
): Fields<'lastAttempted' | 'lastSuccessful' | 'lastHealthy' | 'history' | 'replaced' | 'knownSince'> {
  const { status: before = {} } = release;
  const { applied } = progress;
  const appliedNow = applied?.by === 'Before' ? undefined : applied?.render;
  return {
    lastAttempted: lastAttemptedOf(before.lastAttempted, progress, now),
    lastSuccessful: recordOf(before.lastSuccessful, appliedNow, now),
    lastHealthy: lastHealthyOf(release, progress, now),
    history:
      applied?.by === 'Sync'
        ? historyWith(release, entryFor(release, applied.render, progress, requests, now))
        : before.history,
    replaced: replacedOf(before, progress, now),
    knownSince: knownSinceOf(before, progress, now),
  };
}

/** The bake, and the history with the mark of each version that has not passed. @param after the rest of the next status */
export function proofFieldsOf(
  release: Release,
  after: ReleaseStatus,
  progress: Progress,
  at: Date,
): Fields<'probation' | 'history'> {
  const probation = bakeOf(release, after, { hasPods: progress.hasPods === true, now: at });
  const passed = passesNow(release, progress) ?? lastPassed(release);
  const withProof = (entry: HistoryEntry): HistoryEntry => {
    if (entry.renderRef === passed?.renderRef) return omit(entry, 'unproven');
    return hasCrashed(defined({ probation }), entry.renderRef) ? { ...entry, unproven: true } : entry;
  };
  return { probation, history: after.history?.map(withProof) };
}

/** The version that this reconcile has seen healthy, if that counts as a proof. */
function passesNow({ status: before = {} }: Release, progress: Progress): RenderId | undefined {
  const healthy = valueIn(progress.healthy);
  // An emergency edit may be all that keeps the render healthy.
  if (healthy === undefined || before.allowedDrift !== undefined) return undefined;
  // A version that has crashed looks healthy between two crashes. Only while it is wanted does a crash check come first.
  const isUnchecked =
    hasCrashed(before, healthy.renderRef) && healthy.renderRef !== progress.render?.renderRef;
  return isUnchecked ? undefined : healthy;
}

function lastHealthyOf(release: Release, progress: Progress, now: string): RenderRecord | undefined {
  const passed = passesNow(release, progress);
  if (!isHealthOff(release)) return recordOf(lastPassed(release), passed, now);
  // With `healthAssessment.wait: false`, each render that has reached the cluster becomes the fallback.
  const { health, render } = progress;
  const assessed = health?.renderRef === render?.renderRef ? render : undefined;
  return recordOf(fallbackVersion(release.status), passed ?? assessed, now);
}

/** A record keeps its time until it names another render. */
function recordOf(
  before: RenderRecord | undefined,
  render: RenderId | undefined,
  now: string,
): RenderRecord | undefined {
  return render === undefined || before?.renderRef === render.renderRef ? before : { ...render, at: now };
}

/** If the reconcile has no render, the last one stays. `at` is the time since which the render is tried, or fails in the same way. */
function lastAttemptedOf(
  before: LastAttempted | undefined,
  progress: Progress,
  now: string,
): LastAttempted | undefined {
  const { render, attemptedBefore = before } = progress;
  let current = before;
  if (render !== undefined)
    current = { ...render, at: before?.renderRef === render.renderRef ? before.at : now };

  const failure = failureIn(progress);
  if (failure === undefined) return current;
  const failsAsBefore =
    attemptedBefore?.failure?.message === failure.message && attemptedBefore.renderRef === current?.renderRef;
  return { ...current, at: failsAsBefore ? attemptedBefore.at : now, failure };
}

function failureIn({ stop, rolloutFailure = '' }: Progress): Failure | undefined {
  if (stop?.stage !== undefined)
    return {
      stage: stop.stage,
      message: cut(stop.failure),
      ...(stop.lacksRights === true && { lacksRights: true }),
    };
  return rolloutFailure === '' ? undefined : { stage: 'Rollout', message: cut(rolloutFailure) };
}

/** `status.replaced` names the change that removes objects. Renders in a row that were never applied completely count as one change. */
function replacedOf(before: ReleaseStatus, { render }: Progress, at: string): ReleaseStatus['replaced'] {
  const applied = appliedVersion(before);
  if (render === undefined || applied === undefined || isWantedVersion(before, render.renderRef))
    return before.replaced;
  if (runsWantedVersion(before)) return { revision: wantedVersion(before)?.revision ?? applied.revision, at };
  return before.replaced ?? { revision: applied.revision, at };
}

/**
 * `status.knownSince` is the time since which today's defaults hold. A Release of an earlier Convoy gets it once all its waves are sent,
 * because the objects that had left its source are marked as waiting by then.
 */
function knownSinceOf(before: ReleaseStatus, { applied }: Progress, now: string): string | undefined {
  const isNewRelease = wantedVersion(before)?.renderRef === undefined && !hasAppliedVersion(before);
  return before.knownSince ?? (isNewRelease || applied !== undefined ? now : undefined);
}

function entryFor(
  release: Release,
  render: RenderId,
  progress: Progress,
  { sync, active }: Requests,
  now: string,
): HistoryEntry {
  const [latest] = release.status?.history ?? [];
  return defined({
    number: (latest?.number ?? 0) + 1,
    ...render,
    ...signatureOf(release, progress, render),
    appliedAt: now,
    unproven: true,
    by: sync?.recent?.find(({ id }) => id === active?.id)?.by,
    ...commandFieldsOf(release, render.renderRef),
  });
}

/** Adds the entry unless its render is the newest already, and cuts the history to its limit. */
function historyWith({ spec, status = {} }: Release, entry: HistoryEntry): HistoryEntry[] {
  const { history = [] } = status;
  const all = history[0]?.renderRef === entry.renderRef ? history : [entry, ...history];
  const limit = spec.historyLimit ?? DEFAULTS.historyLimit;
  // After many failures in a row, `--reuse-values` still needs the values of the fallback. So that takes the last place.
  const fallback = all.find(
    ({ renderRef, values }) => values !== undefined && renderRef === fallbackVersion(status)?.renderRef,
  );
  const isPushedOut = fallback !== undefined && all.indexOf(fallback) >= limit && limit > 1;
  return isPushedOut ? [...all.slice(0, limit - 1), fallback] : all.slice(0, limit);
}

type Signature = Pick<HistoryEntry, 'signer' | 'unverified'>;

export function signedBy(release: Release, signer: string | undefined): Signature {
  if (signer === undefined) return {};
  const unverified = unverifiedIn(release)
    .slice(0, MAX_UNVERIFIED)
    .map((field) => field.slice(0, MAX_UNVERIFIED_TEXT));
  return unverified.length === 0 ? { signer } : { signer, unverified };
}

/** A stored render is not verified again, and keeps the signature of its earlier entry. */
function signatureOf(release: Release, fetched: Progress, { renderRef, revision }: RenderId): Signature {
  if (fetched.revision === revision) return signedBy(release, fetched.signer);
  const earlier = release.status?.history?.find(
    (entry) => entry.renderRef === renderRef && entry.revision === revision,
  );
  return defined({ signer: earlier?.signer, unverified: earlier?.unverified });
}
