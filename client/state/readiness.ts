import type { Cluster } from '../../api/cluster.ts';
import type { ConditionType, ReadyReason } from '../../api/conditions.ts';
import type { Condition, Release } from '../../api/release.ts';
import { appliedVersion, wantedVersion } from '../../api/version.ts';
import { detailsIn, isOver, type ListedState, listedStateOf } from '../../engine/summary/listedState.ts';
import { sentence } from '../../api/text.ts';
import type { Tone } from '../text/text.ts';
import { hasNoController } from './liveness.ts';
import { isQueued, meaningOf } from '../../engine/summary/reasons.ts';

/** Whether a Release is ready: its Ready condition, or Unknown if the status is missing or outdated. */
export interface Readiness {
  status: 'True' | 'False' | 'Unknown';
  /** `-` if the controller has not reported a current status. */
  reason: string;
  /** One sentence. */
  summary: string;
  /** The details, without the summary. */
  message: string;
  /** RFC 3339; undefined if the controller has not reported a current status. */
  since: string | undefined;
  tone: Tone;
}

export function releaseCondition(release: Release, type: ConditionType): Condition | undefined {
  return release.status?.conditions?.find((condition) => condition.type === type);
}

export const READY_TONES: Readonly<Record<Readiness['status'], Tone>> = {
  True: 'good',
  False: 'bad',
  Unknown: 'warn',
};

/** The reason that determines the remedy. After a failed rollout it is RolloutFailed, even if Ready still says Progressing. */
export function reasonOf(release: Release): string {
  const { reason } = readinessOf(release);
  return isOver(release, reason as ReadyReason) ? 'RolloutFailed' : reason;
}

/** The color of a condition. Waiting is not shown as an error. */
export function toneOf({ status, reason }: Pick<Condition, 'status' | 'reason'>): Tone {
  const isExpected = ['Waiting', 'Updating', 'Suspended'].includes(meaningOf(reason).state);
  return status === 'False' && isExpected ? 'warn' : READY_TONES[status];
}

/**
 * Reads whether a Release is ready. If the status is for an older generation of the spec, the result is Unknown, like in
 * kstatus.
 */
export function readinessOf(release: Release): Readiness {
  const ready = currentReady(release, 'Release');
  if (typeof ready === 'string') return unknownReadiness(ready);
  const { status, reason, message: text } = ready;
  const { summary } = listedStateOf(release, { reason: reason as ReadyReason, message: text });
  const message = detailsIn(text) || text;
  return { status, reason, summary, message, since: sinceOf(release, ready), tone: toneOf(ready) };
}

/**
 * When the current reason began. `lastTransitionTime` changes only with the status of the condition and not with its reason, so
 * a later start of the attempt or of the deletion takes precedence.
 */
function sinceOf({ metadata, status = {} }: Release, ready: Condition): string {
  if (ready.status === 'True') return ready.lastTransitionTime;
  // Each commit begins another attempt, but the wait has lasted since the Release was last ready, or has last applied a version.
  if (isQueued(ready.reason)) return latestOf(ready.lastTransitionTime, [appliedVersion(status)?.at]);
  const { attempt } = status;
  const wanted = wantedVersion(status);
  return latestOf(ready.lastTransitionTime, [
    metadata.deletionTimestamp,
    attempt?.startedAt,
    wanted?.failure === undefined ? undefined : wanted.at,
  ]);
}

function latestOf(first: string, others: readonly (string | undefined)[]): string {
  return others.reduce<string>((last, at = '') => (Date.parse(at) > Date.parse(last) ? at : last), first);
}

/** The state of a Release, and the sentence about it. */
export function listedStateIn(release: Release, { reason, summary }: Readiness): ListedState {
  if (reason !== '-') return listedStateOf(release, { reason: reason as ReadyReason, message: summary });
  return { state: 'Unknown', summary: sentence(summary) };
}

/** The Ready condition, or why there is none that is current. */
export function currentReady(
  { metadata, status = {} }: Release | Cluster,
  kind: 'Release' | 'Cluster',
): Condition | string {
  const ready = status.conditions?.find(({ type }) => type === 'Ready');
  if (ready === undefined) return `no status yet: the controller has not reconciled this ${kind}`;
  if (hasNoController(ready)) return ready.message;
  const [{ generation = 0 }, { observedGeneration = 0 }] = [metadata, status];
  if (observedGeneration >= generation) return ready;
  return kind === 'Release' && metadata.deletionTimestamp !== undefined
    ? 'the controller has not reported yet which objects remain to be deleted'
    : `the controller has not reconciled the last change of the spec yet (generation ${generation}, last reconciled ${observedGeneration})`;
}

export function unknownReadiness(message: string): Readiness {
  return { status: 'Unknown', reason: '-', summary: message, message, since: undefined, tone: 'warn' };
}
