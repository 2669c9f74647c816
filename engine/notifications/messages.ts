import type { Fleet, RolloutEvent } from '../../api/fleet/fleet.ts';
import type { FleetRollout } from '../../api/fleet/rollout.ts';
import { type CommitStatus, MAX_DESCRIPTION, type Message } from '../../api/notifications.ts';
import type { Release } from '../../api/release.ts';
import type { ReleaseSet, ReleaseSetStatus } from '../../api/set.ts';
import { firstLines, withoutControls } from '../../api/text.ts';
import { appliedVersion, wantedVersion } from '../../api/version.ts';
import { conditionOf } from '../status/conditions.ts';
import type { ReleaseNotification } from './ofRelease.ts';
import { isCausedBy, isQueued } from '../summary/reasons.ts';
import { commitFactsOf, commitText, revisionWord } from '../source/revisions.ts';

const MAX_DETAILS = 10;
const MAX_LINE = 500;

export function isWanted(
  { events }: { events?: readonly string[] },
  { event }: Pick<Message, 'event'>,
): boolean {
  return events?.includes(event) ?? event !== 'Succeeded';
}

export function releaseMessage(release: Release, news: ReleaseNotification): Message {
  const { name, namespace = '' } = release.metadata;
  const { event, title, summary, details, remedies, listed } = news;
  const why = `kubectl convoy release why ${name} -n ${namespace}`;
  const { state, reason } = listed ?? {};
  const { renderRef, revision } =
    (event === 'ApprovalNeeded' ? wantedVersion(release.status) : versionIn(release, reason)) ?? {};
  const facts = commitFactsOf(release.status, revision);
  const commit = listed && commitText(facts);
  const lines = [
    `Release ${name} in ${namespace}: ${title}`,
    ...(event === 'Recovered' && listed !== undefined ? [`It has recovered. ${summary}`] : [summary]),
    ...(commit === undefined ? [] : [`Commit ${revisionWord(revision ?? '')}: ${commit}`]),
    ...firstLines(details, MAX_DETAILS).map(
      (line) => `  ${line.slice(0, MAX_LINE)}${line.length > MAX_LINE ? '…' : ''}`,
    ),
    ...remedies,
    ...(event === 'Failed' && !remedies.includes(why) ? ['For the state now:', why] : []),
  ];
  const text = lines.map(withoutControls).join('\n');
  return {
    event,
    text,
    fields: { namespace, release: name, state, reason, summary, renderRef, revision, ...facts, text },
  };
}

/** The version that a message is about. A source that gives no render leaves the last one in the status. */
function versionIn(
  { spec, status = {} }: Release,
  reason: string | undefined,
): { renderRef?: string; revision?: string } | undefined {
  if (isQueued(reason)) return appliedVersion(status);
  const hasNoRender = isCausedBy(reason, 'Source', 'Render') && spec.pin === undefined;
  return hasNoRender && status.source?.revision !== wantedVersion(status)?.revision
    ? status.source
    : wantedVersion(status);
}

/** What has happened to a rollout. */
export interface FleetNews {
  reason: string;
  message: string;
  rollout: FleetRollout;
}

const STATE_AFTER: Readonly<Record<RolloutEvent, CommitStatus['state']>> = {
  RolloutStarted: 'Pending',
  RolloutResumed: 'Pending',
  RolloutExpedited: 'Pending',
  RolloutPaused: 'Failed',
  RolloutAborted: 'Failed',
  RolloutCompleted: 'Succeeded',
  RolloutSuperseded: 'Replaced',
  RolloutAwaitsApproval: 'Pending',
  RolloutUndone: 'Failed',
};

/** Only a Fleet whose version is the id of a commit has one. */
export function fleetCommits({ reason, message, rollout: { spec } }: FleetNews): CommitStatus[] {
  if (!Object.hasOwn(STATE_AFTER, reason) || !/^(?:[\da-f]{40}|[\da-f]{64})$/.test(spec.version)) return [];
  const state = STATE_AFTER[reason as RolloutEvent];
  // The other members run it already.
  if (spec.joining === true && (state === 'Pending' || state === 'Replaced')) return [];
  const description = withoutControls(message.replaceAll(spec.version, spec.version.slice(0, 7))).slice(
    0,
    MAX_DESCRIPTION,
  );
  return [{ commit: spec.version, state, description }];
}

export function fleetMessage({ metadata }: Fleet, { reason, message, rollout }: FleetNews): Message {
  const { name: fleet, namespace = '' } = metadata;
  const { version, sourceVersion } = rollout.spec;
  const { state, mode, wave, pause } = rollout.status ?? {};
  const about = { namespace, fleet, rollout: rollout.metadata.name, version, sourceVersion };
  return {
    event: reason,
    text: `Fleet ${fleet} in ${namespace}, ${message}\nkubectl convoy fleet why ${fleet} -n ${namespace}`,
    fields: { ...about, state, mode, wave, pause, message },
  };
}

/** A set announces its first failure, each application that is newly held or gets a change that waits, and that it is ready again. */
export function setNews(
  before: ReleaseSetStatus | undefined,
  after: ReleaseSetStatus,
): ('Failed' | 'Recovered')[] {
  if (before?.hasFailed !== after.hasFailed) return [after.hasFailed === true ? 'Failed' : 'Recovered'];
  // A Release can fail before the deadline at which its application does.
  const { reason } = conditionOf(before?.conditions, 'Ready') ?? {};
  const announced = reason === 'ReleasesFailed' && before?.releases?.failed === 1 ? before.notReady?.[0] : '';
  const applications = after.applications?.filter(({ release }) => release !== announced) ?? [];
  const known = troublesIn(before);
  return [...troublesIn({ applications })].every((one) => known.has(one)) ? [] : ['Failed'];
}

function troublesIn({ applications = [] }: ReleaseSetStatus = {}): Set<string> {
  const held = applications.filter(({ state }) => state === 'Failed' || state === 'Stopped');
  return new Set(
    held.flatMap(({ name, state, release, hasNewer }) => [
      JSON.stringify([name, state, release]),
      ...(hasNewer === true ? [JSON.stringify([name])] : []),
    ]),
  );
}

export function setMessage(
  { metadata: { name, namespace = '' }, status = {} }: ReleaseSet,
  event: string,
): Message {
  const { reason = '', message = '' } = conditionOf(status.conditions, 'Ready') ?? {};
  const more = `kubectl convoy set why ${name} -n ${namespace}`;
  const text = `ReleaseSet ${name} in ${namespace}: ${event} (${reason})\n${message}${message.endsWith(more) ? '' : `\n${more}`}`;
  return { event, text, fields: { namespace, set: name, reason, revision: status.revision, message, text } };
}
