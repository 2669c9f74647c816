import type { ReadyReason } from '../../api/conditions.ts';
import { MAX_ANNOUNCED } from '../../api/limits.ts';
import type { AllowedDrift, Notified, Release, ReleaseEvent, ReleaseStatus } from '../../api/release.ts';
import {
  appliedVersion,
  hasRolloutFailed,
  runsWantedVersion,
  strandedVersion,
  wantedVersion,
} from '../../api/version.ts';
import { revisionWord } from '../source/revisions.ts';
import { excuseText, fieldsText } from '../status/allowances.ts';
import { conditionOf, timestamp } from '../status/conditions.ts';
import { hasStrandedFailure } from '../status/stranded.ts';
import { plainLines } from '../summary/advice.ts';
import { remedyFactsOf, remedyFor, shownRevisionOf, syncCommand } from '../summary/remedies.ts';
import {
  detailsIn,
  isFailing,
  isOver,
  type ListedState,
  listedStateOf,
  STATES,
} from '../summary/listedState.ts';
import { commitsOfRelease, wantsCommits } from './commits.ts';
import { isCausedBy, isQueued } from '../summary/reasons.ts';
import { shellWord } from '../../api/text.ts';
import { defined, omit } from '../objects/value.ts';

// What the receivers of `spec.notifications` hear of (docs/guides/notifications.md, "Events").

/** One message about a Release. */
export interface ReleaseNotification {
  event: ReleaseEvent;
  /** What follows the name of the Release, such as `Failed (WaveFailed)`. */
  title: string;
  summary: string;
  details: string[];
  /** Sentences and commands. */
  remedies: string[];
  listed?: ListedState;
  /** The reason of the failure, or of the one that has ended, if many Releases can share its cause. */
  sharedReason?: string | undefined;
  /** It has happened before the Release had a receiver. A policy does not announce that. */
  isOld?: boolean;
}

/** A render that fails again after its recovery, or after another failure, is announced again, but not sooner than this after the last time. */
const QUIET_MS = 3_600_000;

/**
 * Decides what to announce of a status. The status is stored with that decision before anything is sent, so nothing is sent twice.
 * @returns with `dueAt` if a failure is to be announced later, in milliseconds since the epoch
 */
export function withNotifications(
  { metadata, spec, status: earlier }: Pick<Release, 'metadata' | 'spec' | 'status'>,
  { notified: before, commits: stored = [], ...status }: ReleaseStatus,
  now: Date,
  hasPolicyReceivers = false,
): { status: ReleaseStatus; notifications: ReleaseNotification[]; dueAt?: number } {
  const ready = conditionOf(status.conditions, 'Ready');
  const hasReceivers = hasPolicyReceivers || (spec.notifications ?? []).length > 0;
  if (!hasReceivers || ready === undefined) return { status, notifications: [] };
  const release = { metadata, spec, status } as Release;
  const listed = listedStateOf(release, { reason: ready.reason as ReadyReason, message: ready.message });
  const known = before ?? { failures: [], failing: false };
  const failure = [
    ...(isFailing(listed, status) ? [failureId(status, listed)] : []),
    ...(hasStrandedFailure(release)
      ? [`after ${strandedVersion(status)?.renderRef.slice(7, 19) ?? ''}`]
      : []),
  ];
  const { notified, events, ...due } =
    ready.status === 'True'
      ? afterSuccess(known, status)
      : failure.length > 0
        ? afterFailure(
            known,
            { failure: failure.join(' '), sharedReason: sharedReasonOf(release, ready.reason) },
            now,
          )
        : { notified: known, events: [] };
  const notifications: ReleaseNotification[] = events.map((event) => ({
    event,
    ...told(release, listed, ready.message),
    sharedReason: { Failed: notified.sharedReason, Recovered: known.sharedReason }[event as string],
    isOld:
      before === undefined &&
      ready.status === 'True' &&
      conditionOf(earlier?.conditions, 'Ready')?.status === 'True',
  }));
  const offered = offeredRevision(release, ready.reason);
  const isNewOffer = offered !== undefined && notified.offered?.includes(offered) !== true;
  if (isNewOffer) notifications.push(approvalNotification(release, listed, offered));
  const withOffer = isNewOffer
    ? { ...notified, offered: [offered, ...(notified.offered ?? [])].slice(0, MAX_ANNOUNCED) }
    : notified;
  const commits = wantsCommits(spec) ? [...commitsOfRelease(release, stored)] : [];
  return {
    status: { ...status, notified: withOffer, ...(commits.length > 0 && { commits }) },
    notifications,
    ...due,
  };
}

/** An outage of the source, the cluster or Prometheus hits many Releases. A rollback during it is news about this one. */
function sharedReasonOf(release: Release, reason: string): string | undefined {
  const isShared = isCausedBy(reason, 'Source', 'Cluster') || reason === 'SignalsUndecided';
  const hasOwnFailure = hasRolloutFailed(release.status?.rollout) || hasStrandedFailure(release);
  return isShared && !hasOwnFailure ? reason : undefined;
}

interface Decision {
  notified: Notified;
  events: ReleaseEvent[];
  dueAt?: number;
}

function afterSuccess(before: Notified, status: ReleaseStatus): Decision {
  const known = omit(before, 'sharedReason');
  const { renderRef } = appliedVersion(status) ?? {};
  const isNew = renderRef !== undefined && renderRef !== known.succeeded;
  const events = [...(known.failing ? ['Recovered' as const] : []), ...(isNew ? ['Succeeded' as const] : [])];
  if (!isNew) return { notified: { ...known, failing: false }, events };
  const failures = known.failures.filter((failure) => failure.startsWith(renderRef));
  return { notified: { ...known, failing: false, failures, succeeded: renderRef }, events };
}

function afterFailure(
  known: Notified,
  { failure, sharedReason }: { failure: string; sharedReason: string | undefined },
  now: Date,
): Decision {
  const dueAt = Date.parse(known.failedAt ?? '') + QUIET_MS;
  if (known.failures.includes(failure)) {
    // Otherwise the last message was about something else.
    if (known.failing && known.failures[0] === failure) return { notified: known, events: [] };
    if (now.getTime() < dueAt) return { notified: known, events: [], dueAt };
  }
  const failures = [...new Set([failure, ...known.failures])].slice(0, MAX_ANNOUNCED);
  return {
    notified: defined({ ...known, failures, failing: true, failedAt: timestamp(now), sharedReason }),
    events: ['Failed'],
  };
}

/** A source that gives no render leaves the last one in the status. */
function failureId(status: ReleaseStatus, { reason, state }: ListedState): string {
  if (isQueued(reason)) return appliedVersion(status)?.renderRef ?? '';
  const { source, rollout } = status;
  const { renderRef = '', failure } = wantedVersion(status) ?? {};
  // Undecided signals can still fail the version, which is news.
  if (reason === 'SignalsUndecided') return `${renderRef} undecided`;
  // The last message has said that the version before runs again.
  if (rollout?.state === 'RolledBack' && state === 'Degraded') return `${renderRef} and the one before`;
  // The last message may have been about the outage alone.
  if (rollout?.state === 'RolledBack' && reason === 'SourceFailed')
    return `${renderRef} back ${source?.revision ?? ''}`;
  const hasNoRender = failure?.stage === 'Source' || failure?.stage === 'Render';
  return hasNoRender ? `${renderRef} ${failure.stage} ${source?.revision ?? ''}` : renderRef;
}

/** The parts of `release why` that need no request. */
function told(release: Release, listed: ListedState, message: string): Omit<ReleaseNotification, 'event'> {
  const { state, summary, reason = 'Applied' } = listed;
  const { rollout } = release.status ?? {};
  const hasFailed = release.spec.pin === undefined && hasRolloutFailed(release.status?.rollout);
  const lines = [detailsIn(message), hasFailed ? (rollout?.message ?? '') : ''].flatMap((text) =>
    text.replaceAll('\t', ' ').split(/\r?\n/),
  );
  const details = lines.filter(
    (line, at) => line !== '' && !lines.slice(0, at).some((said) => said.includes(line)),
  );
  const remedies = remedyFor(isOver(release, reason) ? 'RolloutFailed' : reason, remedyFactsOf(release));
  const edits = (release.status?.allowedDrift ?? []).map(
    (one) => `edits of ${fieldsText(one)} stay until ${one.until}: ${excuseText(one)}`,
  );
  return {
    title: `${STATES[state].word} (${reason})`,
    summary,
    details: [...edits, ...details],
    remedies: plainLines(remedies),
    listed,
  };
}

/** The revision of a new version that only lacks a sync request. A request for drift or for a prune approves no revision. */
function offeredRevision(release: Release, reason: string): string | undefined {
  const isOffered = reason === 'WaitingForSync' && !runsWantedVersion(release.status);
  return isOffered ? shownRevisionOf(release) : undefined;
}

function approvalNotification(
  { metadata: { name, namespace = '' } }: Release,
  listed: ListedState,
  revision: string,
): ReleaseNotification {
  return {
    event: 'ApprovalNeeded',
    title: 'a revision waits for approval',
    summary: `Revision ${revisionWord(revision)} is ready for approval.`,
    details: [],
    remedies: [
      'To see what it changes:',
      `kubectl convoy release diff ${name} -n ${namespace}`,
      'To approve it:',
      syncCommand({ name, namespace, revision }),
    ],
    listed,
  };
}

/** The warning before the end of an emergency edit. */
export function endingNotification({ metadata }: Release, allowance: AllowedDrift): ReleaseNotification {
  const { kind, name, paths, until } = allowance;
  const words = [metadata.name, `${kind.toLowerCase()}/${name}`, ...paths].map(shellWord);
  return {
    event: 'AllowedDriftEnding',
    title: 'an emergency edit ends soon',
    summary: `At ${until}, Convoy corrects its fields again.`,
    details: [`Edits of ${fieldsText(allowance)} are allowed until ${until}: ${excuseText(allowance)}.`],
    remedies: [
      'Put the edit into the source, or allow it for longer:',
      `kubectl convoy release allow-drift ${words.join(' ')} -n ${metadata.namespace ?? ''} --for 2h --reason TEXT`,
    ],
  };
}

/** Ends the failure of a Release that no longer exists. */
export function deletionNotifications({ status }: Release): ReleaseNotification[] {
  if (status?.notified?.failing !== true) return [];
  return [
    { event: 'Recovered', title: 'deleted', summary: 'The Release was deleted.', details: [], remedies: [] },
  ];
}
