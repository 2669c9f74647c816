import { isProven } from '../evidence/canary.ts';
import { scheduleBroken, scheduleRetries } from '../evidence/outOfTurn.ts';
import { sinceMs } from '../members/clock.ts';
import type { Update } from '../members/updates.ts';
import { closedWindow } from '../state/holds.ts';
import { isWatched, type Look, soakMsOf } from './look.ts';
import type { RolloutChange } from './wave.ts';

/**
 * Schedules the members that come before the next wave, which then soaks with them.
 * @returns undefined if there are none
 */
export function earlyStep(look: Look): RolloutChange | undefined {
  const { gate, status, clock } = look;
  const updates = scheduleEarly(look);
  if (updates === gate.updates || updates.every((update, index) => update === gate.updates[index]))
    return undefined;
  const restarted = { clock: { now: clock.now, deadlineFrom: clock.now }, healthySince: undefined };
  return { updates, status: status.step === 'Waiting' ? restarted : {} };
}

function scheduleEarly(look: Look): readonly Update[] {
  const { situation, rollout, status, gate, schedule, hold } = look;
  const isStopped = hold?.for === 'Requirement' || situation.unanswered !== undefined;
  if (rollout.spec.completedBefore || isStopped || closedWindow(situation, rollout) !== undefined)
    return gate.updates;
  const isWaiting = status.step === 'Waiting' && isWatched(look);
  const retried = isWaiting ? scheduleRetries(gate.updates, schedule) : gate.updates;
  // An expedited rollout needs this only to get past an approval.
  const mayGo =
    status.mode === 'Expedited'
      ? hold !== undefined
      : isProven(rollout) && gate.isPassed && (!isWaiting || mayBeginEarly(look));
  return mayGo ? scheduleBroken(retried, schedule) : retried;
}

/** The first of them waits for the soak, like a wave. So do the others after a failure. */
function mayBeginEarly(look: Look): boolean {
  const { live, schedule, clock, status } = look;
  const hasBegun = live.some(
    ({ wave, record }) => wave >= schedule.wave && record.early !== undefined && record.state !== 'Waiting',
  );
  return (
    (hasBegun && status.lastFailed === undefined) ||
    (clock.healthyFrom !== undefined && sinceMs(clock, clock.healthyFrom) >= soakMsOf(look))
  );
}
