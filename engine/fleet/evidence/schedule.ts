// Chooses the members that get the version next, and makes their records. A gated rollout uses `scheduleNext`, an expedited one `scheduleAll`.
// `pace` allows some members at a time: each takes a "place" until it is finished. A record has the member's baseline, which is its health
// before the update. If the member still runs a version that never completed, `kept` is its baseline from before that version.
import type { FleetWaveMember } from '../../../api/fleet/wave.ts';
import { FLEET_DEFAULTS } from '../../../api/limits.ts';
import type { FleetSpec } from '../../../api/fleet/fleet.ts';
import type { FleetRollout } from '../../../api/fleet/rollout.ts';
import { allowed, leftBehind } from './budget.ts';
import { isFinished } from './gate.ts';
import { type Baseline, type Breach, fixedBreach, isMeasured, levelsOf } from './judge.ts';
import { type Member, runs } from '../members/member.ts';
import { isLongUnwell, type Memory } from './memory.ts';
import type { Gating } from './signals.ts';
import { isDue, isLive, type LiveUpdate, type Update } from '../members/updates.ts';
import { baselineOf, beforeIn, isAsFound, trafficOf } from './baseline.ts';
import { isProven } from './canary.ts';
import { withOldErrors } from './oldErrors.ts';
import { omit } from '../../objects/value.ts';

/** Members that an expedited rollout updates at a time. */
const EXPEDITED_AT_ONCE = 200;

export interface Schedule {
  rollout: FleetRollout;
  spec: FleetSpec;
  gating: Gating;
  memory: Memory;
  upMs: number;
  attempt: number;
  /** Reading of the clock of the rollout. */
  clock: number;
  /** Whether the present levels become the baseline, also of members that already run the version. */
  acceptsLevels: boolean;
  /** Members of later waves are not updated. */
  wave: number;
  /** The first wave that waits for an approval. */
  unapproved: number;
  /** The versions that the Fleet has completed. */
  completed: readonly string[];
  /** Whether a rollout of this Fleet has completed. */
  hasCompleted: boolean;
  /** See controlOf. */
  control: Baseline | undefined;
}

/** Members of the current wave whose health has to be known before anything is updated. */
export interface Measurement {
  members: number;
  unmeasured: readonly LiveUpdate[];
  isEnough: boolean;
}

export function measure(updates: readonly Update[], { spec, gating, wave, attempt }: Schedule): Measurement {
  const live = updates.filter(isLive).filter((update) => update.wave === wave);
  // Members on clusters that do not answer have a budget of their own.
  const reachable = live.filter(({ member }) => member.isReachable);
  const unmeasured = reachable.filter(
    (update) =>
      !needsVersion(update) &&
      (update.record.exempt === 'Unmeasured' ||
        (isDue(update.record, attempt) && !isMeasured(update.member, gating))),
  );
  const budget = allowed(spec.gate?.maxUnmeasured ?? FLEET_DEFAULTS.maxUnmeasured, live.length, 'up');
  const isEnough =
    unmeasured.length <= budget && (reachable.length === 0 || unmeasured.length < reachable.length);
  return { members: live.length, unmeasured, isEnough };
}

/** True if the current wave includes the member. Those of earlier waves belong to it when they are tried again, join or return. */
export function isCandidate({ wave, record }: Update, schedule: Schedule): boolean {
  return (
    wave === schedule.wave ||
    (wave < schedule.wave && (record.attempt !== undefined || isProven(schedule.rollout)))
  );
}

/** A member without a version, or with one that did not complete, cannot wait until it is well or measured. */
function needsVersion({ record }: Update): boolean {
  return record.kept !== undefined || record.from === undefined;
}

/** Schedules the members that are next, within the limits of `pace` and the budgets of the gate. */
export function scheduleNext(updates: readonly Update[], schedule: Schedule): readonly Update[] {
  const mayBeUnmeasured = measure(updates, schedule).isEnough;
  const live = updates.filter(isLive);
  const behind = leftBehind(live, schedule.spec, schedule.attempt);
  const ailing = ailingOf(live, schedule);
  let placesAway = behind.maxUnreachable - behind.unreachable.length;
  // A resume tries those that failed again. Their failure has not ended by that.
  const isFailing = behind.failed.length + behind.unrecovered.length + ailing.length > behind.maxFailed;
  const inTurn = turnsOfCanary(updates, schedule);
  return fill(updates, schedule, (update) => {
    if (!isCandidate(update, schedule)) return undefined;
    const isFurther =
      update.member.version !== schedule.rollout.spec.version && update.record.failedIn === undefined;
    if (isFailing && isFurther) return undefined;
    // All of them would be updated at once when their Cluster answers again.
    if (!update.member.isReachable) {
      if (placesAway <= 0) return undefined;
      placesAway -= 1;
    }
    return ranItBefore(update, schedule) ?? inTurn(update, recordToBegin(update, schedule, mayBeUnmeasured));
  });
}

/**
 * A wave that replaces a deleted canary was not sized for that, and may be all the rest. So it tries one member of each application at a
 * time, until one has passed the gate.
 * @returns a function that gives the record back if it is the turn of the member
 */
function turnsOfCanary(
  updates: readonly Update[],
  { rollout, wave, attempt }: Schedule,
): (update: LiveUpdate, record: FleetWaveMember | undefined) => FleetWaveMember | undefined {
  const isReplacing =
    !isProven(rollout) && updates.some((one) => one.wave < wave && one.member === undefined);
  if (!isReplacing) return (_, record) => record;
  const live = updates.filter(isLive).filter((one) => one.wave === wave && !isDue(one.record, attempt));
  const applicationsOf = (some: readonly LiveUpdate[]): Set<string | undefined> =>
    new Set(some.map(({ member }) => member.application));
  const passed = applicationsOf(live.filter(({ record }) => record.passed === true));
  const busy = applicationsOf(live.filter((one) => takesPlace(one, rollout)));
  return ({ member: { application, version } }, record) => {
    if (record === undefined || version === rollout.spec.version || passed.has(application)) return record;
    if (busy.has(application)) return undefined;
    busy.add(application);
    return record;
  };
}

function takesPlace(update: LiveUpdate, rollout: FleetRollout): boolean {
  const { state } = update.record;
  return !isFinished(update, rollout) && state !== 'Failed' && state !== 'Unreachable';
}

/**
 * Members that fail with the version, and that the gate does not count yet: they were created with it after their wave, or have it from a
 * rollout that was stopped.
 */
export function ailingOf(
  live: readonly LiveUpdate[],
  { wave, rollout, gating }: Schedule,
): { update: LiveUpdate; verdict: Breach }[] {
  return (rollout.spec.completedBefore ? [] : live).flatMap((update) => {
    const { record, member } = update;
    if (record.attempt !== undefined || (update.wave >= wave && record.kept === undefined)) return [];
    const isJudged = member.isReachable && !member.isEmpty && (record.kept ?? record).exempt === undefined;
    const hasIt = member.version === rollout.spec.version && !isFinished(update, rollout);
    const verdict = isJudged && hasIt ? fixedBreach(member, gating.signals) : undefined;
    return verdict === undefined ? [] : { update, verdict };
  });
}

/** Fills the places that `pace` leaves. @param begin returns the record of a member that may be scheduled */
export function fill(
  updates: readonly Update[],
  { rollout, spec, attempt }: Schedule,
  begin: (update: LiveUpdate) => FleetWaveMember | undefined,
): readonly Update[] {
  const { maxConcurrent = FLEET_DEFAULTS.maxConcurrent, perGroup } = spec.pace ?? {};
  const groupOf = ({ member }: LiveUpdate): string => (perGroup && member.labels[perGroup.label]) ?? '';
  const inGroup = new Map<string, number>();
  const { unreachable, maxUnreachable } = leftBehind(updates.filter(isLive), spec, attempt);
  // Beyond their budget, they keep their places: a new version may be what takes their Clusters down.
  const away = unreachable.filter((one) => !rollout.spec.completedBefore && !takesPlace(one, rollout));
  let places = maxConcurrent - Math.max(0, away.length - maxUnreachable);
  const take = (update: LiveUpdate): void => {
    if (!takesPlace(update, rollout)) return;
    places -= 1;
    inGroup.set(groupOf(update), (inGroup.get(groupOf(update)) ?? 0) + 1);
  };
  for (const update of updates) if (isLive(update) && !isDue(update.record, attempt)) take(update);
  return updates.map((update) => {
    if (places <= 0 || !isLive(update) || !mayBegin(update, attempt)) return update;
    if ((inGroup.get(groupOf(update)) ?? 0) >= (perGroup?.maxConcurrent ?? Infinity)) return update;
    const record = begin(update);
    if (record === undefined) return update;
    take({ ...update, record });
    return { ...update, record };
  });
}

function mayBegin({ record }: Update, attempt: number): boolean {
  return isDue(record, attempt) && record.laterIn !== attempt;
}

/** Schedules members of all waves, whatever their health. */
export function scheduleAll(updates: readonly Update[], schedule: Schedule): readonly Update[] {
  const { attempt, unapproved, gating, memory } = schedule;
  let places = EXPEDITED_AT_ONCE;
  return updates.map((update) => {
    if (places <= 0 || !isLive(update) || !mayBegin(update, attempt) || update.wave >= unapproved)
      return update;
    places -= 1;
    const ran = ranItBefore(update, schedule);
    if (ran !== undefined) return { ...update, record: ran };
    const { record, member } = update;
    const kept = keptBy(update, schedule);
    // What a version that never completed has broken has to recover.
    const exempt = kept === undefined ? (exemptionOf(member, schedule) ?? record.exempt) : kept.exempt;
    // This rollout has no gate, but a later one may need the baseline.
    const needsBaseline = record.state === 'Waiting' && kept === undefined && isMeasured(member, gating);
    const known = record.baseline === undefined ? (record.kept ?? {}) : record;
    const before = needsBaseline ? baselineOf(member, gating, memory) : beforeIn(known);
    return { ...update, record: { ...scheduled(update, schedule), ...(exempt && { exempt }), ...before } };
  });
}

/** An expedited rollout does not wait for members that were not ready before, with another version. */
function exemptionOf(member: Member, { rollout, gating }: Schedule): FleetWaveMember['exempt'] {
  if (member.version === rollout.spec.version || member.inSet?.isUnproven === true) return undefined;
  if (!isMeasured(member, gating)) return 'Unmeasured';
  return fixedBreach(member, gating.signals) === undefined ? undefined : 'Unhealthy';
}

/** A member that already runs the version is not written. */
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
  if (
    !isUntouched ||
    !runs(member, version) ||
    (member.failure !== undefined && (!completedBefore || record.kept !== undefined))
  )
    return undefined;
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
  // Only such a failure is excused. Any other has to go with this version.
  const failedUnderCompletedVersion =
    (isOther && completed.includes(member.version ?? '')) ||
    (record.state === 'Waiting'
      ? record.kept?.failedBefore === true
      : failedBefore === true && mustRecover !== true);
  return {
    // A render that the record has already is kept: `known` comes second.
    ...(isOther && !spec.completedBefore && member.unnamedIn !== undefined && { render: member.unnamedIn }),
    ...known,
    ...{ state: 'Scheduled', attempt, clock },
    ...(member.failure?.mayBeOld === true && {
      failedBefore: true,
      ...(!failedUnderCompletedVersion && { mustRecover: true }),
    }),
  };
}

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
  const hasIt = member.version === version || (member.running === version && !completedBefore);
  if (hasIt || kept !== undefined) {
    const record = withEarlierBaseline({ ...scheduled(update, schedule), ...kept }, member, schedule);
    return hasIt ? record : withOldErrors(record, member, signals);
  }
  const fresh = omit(scheduled(update, schedule), 'exempt', 'baseline', 'idle', 'busy');
  if (!member.isReachable) return fresh;
  if (!isMeasured(member, gating))
    return mayBeUnmeasured || needsVersion(update) ? { ...fresh, exempt: 'Unmeasured' } : undefined;
  const measured = { ...fresh, ...baselineOf(member, gating, memory), ...(control && { control }) };
  // Rollouts of other applications may have come between, so only its set knows what has broken it.
  if (fixedBreach(member, signals) === undefined || member.inSet?.isUnproven === true) return measured;
  const mustWait =
    completed.includes(member.version ?? '') && !needsVersion(update) && !isLongUnwell(memory, member, upMs);
  return mustWait ? undefined : { ...measured, exempt: 'Unhealthy' };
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
