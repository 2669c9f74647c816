import type { FleetRolloutStatus, WAITS } from '../../../api/fleet/rollout.ts';
import { timestamp } from '../../status/conditions.ts';
import { type Canary, isProven } from '../evidence/canary.ts';
import { isWatched, type Look, type StatusChange } from './look.ts';
import { lacks } from '../members/member.ts';
import { isDue, type Update } from '../members/updates.ts';
import { areTooManyUnreachable } from '../evidence/budget.ts';
import type { Hold } from '../members/hold.ts';

/** What a tick changes in a rollout. */
export interface RolloutChange {
  status: StatusChange;
  /** Absent if the tick schedules nothing. */
  updates?: readonly Update[];
}

/** @param proof the canary, if this wave has proven the version */
export function completeWave(look: Look, proof?: Canary): RolloutChange {
  const { rollout, schedule, status, clock, situation } = look;
  const wave = schedule.wave + 1;
  const canary = proof && { canary: proof };
  if (wave === rollout.spec.waves.length) return { status: { ...endRollout(look).status, ...canary } };
  return {
    status: {
      ...canary,
      wave,
      step: 'Waiting',
      ...(status.mode === 'CanaryFirst' &&
        (proof !== undefined || isProven(rollout)) && { mode: 'Expedited' }),
      waveStartedAt: timestamp(situation.now),
      waiting: undefined,
      lastFailed: undefined,
      ...(isWatched(look)
        ? { clock: { ...clock, deadlineFrom: clock.now } }
        : { clock: { now: clock.now, deadlineFrom: clock.now }, healthySince: undefined }),
    },
  };
}

export function endRollout({ gate, clock, situation, rollout: { spec } }: Look): RolloutChange {
  const isTaken = spec.joining === true || gate.updates.some(({ record }) => record.state === 'Converged');
  const following = situation.members.filter(
    (member) =>
      !situation.updateOf.has(member.uid) && member.skippedBy === undefined && lacks(member, spec.version),
  ).length;
  return {
    status: {
      state: isTaken ? 'Completed' : 'Aborted',
      endedAt: timestamp(situation.now),
      ...(following > 0 && { following }),
      step: undefined,
      waiting: undefined,
      lastFailed: undefined,
      clock: { now: clock.now },
    },
  };
}

/** The deadline begins again when the hold ends. */
export function held(look: Look, { for: what, message, until }: Hold): RolloutChange {
  const { waiting } = waitingFor(look, what, message);
  return {
    status: {
      clock: { now: look.clock.now },
      waiting: { ...waiting, ...(until !== undefined && { until }) },
    },
  };
}

/** True if the rollout does not wait for the member. */
export function isLeftBehind({ record }: Update, { behind, schedule }: Look): boolean {
  if (isDue(record, schedule.attempt)) return false;
  return record.state === 'Failed' || (record.state === 'Unreachable' && !areTooManyUnreachable(behind));
}

/** `since` is kept while the rollout waits for the same. */
export function waitingFor(
  { status, situation }: Look,
  what: (typeof WAITS)[number],
  message: string,
): Required<Pick<FleetRolloutStatus, 'waiting'>> {
  const since = status.waiting?.for === what ? status.waiting.since : timestamp(situation.now);
  return { waiting: { for: what, since, message } };
}
