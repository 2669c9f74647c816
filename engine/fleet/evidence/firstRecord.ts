// The record with which a member begins its update. It has the member's baseline: its health before the update, which the gate compares
// it with. If the member still runs a version that never completed, `kept` is its baseline from before that version.
// `completed` are the versions that have passed all waves, and `completedBefore` says that the version of this rollout is among them.
//
// Example: a member has 1 % errors with 1.3, and 20 % with 1.4, which is aborted. When it gets 1.5, its baseline is still 1 %. Otherwise
// 1.5 would pass with the errors of 1.4.
import type { FleetWaveMember } from '../../../api/fleet/wave.ts';
import { omit } from '../../objects/value.ts';
import { type Member, runs } from '../members/member.ts';
import type { LiveUpdate, Update } from '../members/updates.ts';
import { baselineOf, beforeIn, isAsFound, trafficOf } from './baseline.ts';
import { fixedBreach, isMeasured, levelsOf } from './judge.ts';
import { isLongUnhealthy } from './memory.ts';
import { withOldErrors } from './oldErrors.ts';
import type { Schedule } from './places.ts';

/**
 * The record with which a member begins its update, with the baseline that the gate will compare it with.
 * @returns undefined if the member has to wait until its health is known
 */
export function recordToBegin(
  update: LiveUpdate,
  schedule: Schedule,
  mayBeUnmeasured: boolean,
): FleetWaveMember | undefined {
  const { member } = update;
  const { rollout, gating, memory, upMs, completed, control } = schedule;
  const { signals } = gating;
  const { version, completedBefore } = rollout.spec;
  const kept = completedBefore ? undefined : keptBy(update, schedule);

  // What the member shows now comes from this version, or from one that never completed, so it is no baseline.
  const hasVersion = member.version === version || (member.running === version && !completedBefore);
  if (hasVersion || kept !== undefined) {
    const record = withEarlierBaseline({ ...scheduled(update, schedule), ...kept }, member, schedule);
    return hasVersion ? record : withOldErrors(record, member, signals);
  }

  // The member cannot be measured.
  const fresh = omit(scheduled(update, schedule), 'exempt', 'baseline', 'idle', 'busy');
  if (!member.isReachable) return fresh;
  if (!isMeasured(member, gating))
    return mayBeUnmeasured || needsVersion(update) ? { ...fresh, exempt: 'Unmeasured' } : undefined;

  // The member is healthy, or its set knows that an unproven content has broken it, which is no excuse.
  const measured = { ...fresh, ...baselineOf(member, gating, memory), ...(control && { control }) };
  if (fixedBreach(member, signals) === undefined || member.inSet?.isUnproven === true) return measured;

  // The member is unhealthy. It may only be restarting, so it becomes exempt from the gate only if that lasts.
  // A hotfix and a return to a completed version do not wait for that, since they are what such a member needs.
  const isUrgent = completedBefore || rollout.status?.mode === 'CanaryFirst';
  const mayBeRestarting =
    !isUrgent &&
    completed.includes(member.version ?? '') &&
    !needsVersion(update) &&
    !isLongUnhealthy(memory, member, upMs);
  return mayBeRestarting ? undefined : { ...measured, exempt: 'Unhealthy' };
}

/** A member without a version, or with one that did not complete, cannot wait until it is well or measured. */
export function needsVersion({ record }: Update): boolean {
  return record.kept !== undefined || record.from === undefined;
}

/** An expedited rollout has no gate, but a later one may need the baseline. */
export function recordToExpedite(update: LiveUpdate, schedule: Schedule): FleetWaveMember {
  const { record, member } = update;
  const { gating, memory } = schedule;
  const kept = keptBy(update, schedule);
  // What a version that never completed has broken has to recover.
  const exempt = kept === undefined ? (exemptionOf(member, schedule) ?? record.exempt) : kept.exempt;
  const needsBaseline = record.state === 'Waiting' && kept === undefined && isMeasured(member, gating);
  const known = record.baseline === undefined ? (record.kept ?? {}) : record;
  const before = needsBaseline ? baselineOf(member, gating, memory) : beforeIn(known);
  return { ...scheduled(update, schedule), ...(exempt && { exempt }), ...before };
}

/** An expedited rollout does not wait for members that were not ready before, with another version. */
function exemptionOf(member: Member, { rollout, gating }: Schedule): FleetWaveMember['exempt'] {
  if (member.version === rollout.spec.version || member.inSet?.isUnproven === true) return undefined;
  if (!isMeasured(member, gating)) return 'Unmeasured';
  return fixedBreach(member, gating.signals) === undefined ? undefined : 'Unhealthy';
}

/** The record of a member that runs the version already, and so is not written; undefined if it needs its update. */
export function ranItBefore(
  { record, member }: LiveUpdate,
  { rollout, completed, gating, memory }: Schedule,
): FleetWaveMember | undefined {
  const { version, completedBefore } = rollout.spec;
  const isUntouched =
    record.state === 'Waiting' &&
    record.attempt === undefined &&
    record.mustRecover !== true &&
    member.inSet?.isRetried !== true;
  // A sync may cure a failure, unless the member has had both the failure and this completed version all along.
  const needsSync = member.failure !== undefined && (!completedBefore || record.kept !== undefined);
  if (!isUntouched || !runs(member, version) || needsSync) return undefined;
  if (completedBefore) return { ...record, state: 'Converged' };
  const isBaseline = isAsFound(member, completed) && isMeasured(member, gating);
  const before = record.kept ?? (isBaseline ? baselineOf(member, gating, memory) : undefined);
  return { ...record, ...before, state: 'Converged' };
}

/** A former Fleet has written the version that never completed, and its records are gone. */
const NOTHING_KNOWN = Object.freeze({});

/** What a member had before a version that never completed; undefined if it runs no such version. */
function keptBy(
  { record, member }: LiveUpdate,
  { hasCompleted, completed }: Schedule,
): FleetWaveMember['kept'] {
  if (record.state !== 'Waiting') return undefined;
  const { attempt, version } = member;
  const isLeftOver =
    !hasCompleted && attempt !== undefined && version !== undefined && !completed.includes(version);
  return record.kept ?? (isLeftOver ? NOTHING_KNOWN : undefined);
}

function scheduled({ record, member }: LiveUpdate, schedule: Schedule): FleetWaveMember {
  const { attempt, clock, completed } = schedule;
  const { spec } = schedule.rollout;
  const { passed: _, reference: __, failedBefore, mustRecover, ...known } = record;
  const isOther = member.version !== spec.version;
  // A failure is excused only if the member had it with a completed version. Otherwise the member must recover with this version.
  const failedUnderCompletedVersion =
    (isOther && completed.includes(member.version ?? '')) ||
    (record.state === 'Waiting'
      ? record.kept?.failedBefore === true
      : failedBefore === true && mustRecover !== true);
  return {
    // A render that the record has already is kept: `known` comes second.
    ...(isOther && !spec.completedBefore && member.unnamedIn !== undefined && { render: member.unnamedIn }),
    ...known,
    state: 'Scheduled',
    attempt,
    clock,
    ...(member.failure?.mayBeOld === true && {
      failedBefore: true,
      ...(!failedUnderCompletedVersion && { mustRecover: true }),
    }),
  };
}

/**
 * What a member has got from a version that never completed must not become its baseline, nor an excuse. So it keeps the earlier one.
 * Only counters begin at their present level, or all signals if a user has accepted the present levels.
 */
function withEarlierBaseline(
  known: FleetWaveMember,
  member: Member,
  { acceptsLevels, gating: { signals } }: Schedule,
): FleetWaveMember {
  const renewed = signals.filter(({ isCounter }) => acceptsLevels || isCounter === true);
  const before = acceptsLevels ? { ...omit(known, 'idle', 'busy'), ...trafficOf(member, signals) } : known;
  const baseline = { ...before.baseline, ...levelsOf(member, renewed) };
  return before.baseline === undefined && Object.keys(baseline).length === 0
    ? before
    : { ...before, baseline };
}
