// Chooses the members that get the version next. A gated rollout uses `scheduleNext`, and an expedited one `scheduleAll`.
//
// Example: `pace.maxConcurrent` is 4, and three members are being updated. One more member of the current wave is scheduled. None is while
// more members fail than the budgets allow.
import type { FleetWaveMember } from '../../../api/fleet/wave.ts';
import { FLEET_DEFAULTS } from '../../../api/limits.ts';
import { isDue, isLive, type LiveUpdate, type Update } from '../members/updates.ts';
import { allowed, leftBehind } from './budget.ts';
import { isProven } from './canary.ts';
import { needsVersion, ranItBefore, recordToBegin, recordToExpedite } from './firstRecord.ts';
import { isFinished } from './gate.ts';
import { type Breach, fixedBreach, isMeasured } from './judge.ts';
import { fill, mayBegin, type Schedule, takesPlace } from './places.ts';

/** Members that an expedited rollout updates at a time. */
const EXPEDITED_AT_ONCE = 200;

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

/** Schedules the members that are next, within the limits of `pace` and the budgets of the gate. */
export function scheduleNext(updates: readonly Update[], schedule: Schedule): readonly Update[] {
  const mayBeUnmeasured = measure(updates, schedule).isEnough;
  const live = updates.filter(isLive);
  const behind = leftBehind(live, schedule.spec, schedule.attempt);
  const ungated = failingOutsideGate(live, schedule);
  let placesAway = behind.maxUnreachable - behind.unreachable.length;
  // A resume tries those that failed again. Their failure has not ended by that.
  const isFailing = behind.failed.length + behind.unrecovered.length + ungated.length > behind.maxFailed;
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

/**
 * Members that fail with the version, and that the gate does not count yet: they were created with it after their wave, or have it from a
 * rollout that was stopped.
 */
export function failingOutsideGate(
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

/** Schedules members of all waves, whatever their health. */
export function scheduleAll(updates: readonly Update[], schedule: Schedule): readonly Update[] {
  const { attempt, unapproved } = schedule;
  let places = EXPEDITED_AT_ONCE;
  return updates.map((update) => {
    if (places <= 0 || !isLive(update) || !mayBegin(update, attempt) || update.wave >= unapproved)
      return update;
    places -= 1;
    return { ...update, record: ranItBefore(update, schedule) ?? recordToExpedite(update, schedule) };
  });
}
