// Writes the fields of the status from which api/version.ts computes the phases of the versions, and the history.
//
// | field | what it stores |
// |---|---|
// | `lastAttempted` | the *wanted* version, which the source or the pin gave last |
// | `lastSuccessful` | the *applied* version, whose objects were all sent |
// | `lastHealthy` | the *fallback*. That is the last version that has *passed*; with `healthAssessment.wait: false`, the last that was applied |
// | `probation` | the version that is *baking*: it has passed, but its pods are still checked for crashes |
// | `unproven` in the history | that a version has not passed |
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
import { isHeldBySignals } from '../signals/state.ts';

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
  const appliedNow = applied?.by === 'EarlierReconcile' ? undefined : applied?.render;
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

/**
 * Says which version is baking, and which versions of the history have passed.
 * @param after the next status, without these two changes
 */
export function passedFieldsOf(
  release: Release,
  after: ReleaseStatus,
  progress: Progress,
  at: Date,
): Fields<'probation' | 'history'> {
  const probation = bakeOf(release, after, { hasPods: progress.hasPods === true, now: at });
  const passed = passesNow(release, progress) ?? lastPassed(release);
  const withVerdict = (entry: HistoryEntry): HistoryEntry => {
    if (entry.renderRef === passed?.renderRef) return omit(entry, 'unproven');
    // A version whose pods have kept crashing while it was baking no longer counts as passed.
    return hasCrashed(defined({ probation }), entry.renderRef) ? { ...entry, unproven: true } : entry;
  };
  return { probation, history: after.history?.map(withVerdict) };
}

/** The version that passes in this reconcile: it was seen healthy, and nothing puts that in doubt. */
export function passesNow(release: Release, progress: Progress): RenderId | undefined {
  const { status: before = {} } = release;
  const healthy = valueIn(progress.healthy);
  // An emergency edit may be all that keeps the render healthy.
  if (healthy === undefined || before.allowedDrift !== undefined) return undefined;
  if (isHeldBySignals(release, healthy.renderRef)) return undefined;
  // A version that has crashed looks healthy between two crashes. It passes again only if its pods were checked for crashes in this
  // reconcile, which happens only for the render that the reconcile works on.
  const werePodsChecked = healthy.renderRef === progress.render?.renderRef;
  return hasCrashed(before, healthy.renderRef) && !werePodsChecked ? undefined : healthy;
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

/**
 * The wanted version. If the reconcile has no render, the last one stays. `at` is the time since which the render is tried, or has failed in
 * the same way.
 * @param stored as last written, which may have been in the middle of this reconcile, and then without its failure
 */
function lastAttemptedOf(
  stored: LastAttempted | undefined,
  progress: Progress,
  now: string,
): LastAttempted | undefined {
  const { render, attemptedBefore: ofLastReconcile = stored } = progress;
  let current = stored;
  if (render !== undefined)
    current = { ...render, at: stored?.renderRef === render.renderRef ? stored.at : now };

  const failure = failureIn(progress);
  if (failure === undefined) return current;
  const failsAsBefore =
    ofLastReconcile?.failure?.message === failure.message && ofLastReconcile.renderRef === current?.renderRef;
  return { ...current, at: failsAsBefore ? ofLastReconcile.at : now, failure };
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

/**
 * `status.replaced` says when a new render has replaced the applied one, and which revision that had. A prune takes this as the moment at
 * which objects have left the source. If v1 runs, v2 sets it to the revision of v1. If v3 comes before v2 is applied, it stays.
 */
function replacedOf(before: ReleaseStatus, { render }: Progress, at: string): ReleaseStatus['replaced'] {
  const applied = appliedVersion(before);
  const isNewRender = render !== undefined && !isWantedVersion(before, render.renderRef);
  if (!isNewRender || applied === undefined) return before.replaced;
  // The wanted version has the later revision if commits have followed that changed no object.
  if (runsWantedVersion(before)) return { revision: wantedVersion(before)?.revision ?? applied.revision, at };
  return before.replaced ?? { revision: applied.revision, at };
}

/**
 * `status.knownSince` is the time since which the Release prunes and waits for health by default. An earlier Convoy did neither, and its
 * upgrade must delete nothing. So an old Release gets the time only once all its waves are sent: the objects that had left its source are
 * marked as waiting for a user by then.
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
