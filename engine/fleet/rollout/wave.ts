import type { FleetRolloutStatus, WAITS } from '../../../api/fleet/rollout.ts';
import { timestamp } from '../../status/conditions.ts';
import { type Canary, isProven } from '../evidence/canary.ts';
import type { Look, StatusChange } from './look.ts';
import { lacks } from '../members/member.ts';
import type { Update } from '../members/updates.ts';

/** What a tick changes in a rollout. */
export interface Step {
  status: StatusChange;
  /** Absent if the tick schedules nothing. */
  updates?: readonly Update[];
}

/** @param proof the canary, if this wave has proven the version */
export function completeWave(look: Look, proof?: Canary): Step {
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
      ...{ healthySince: undefined, waiting: undefined, lastFailed: undefined },
      clock: { now: clock.now, deadlineFrom: clock.now },
    },
  };
}

export function endRollout({ gate, clock, situation, rollout: { spec } }: Look): Step {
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
      ...{ step: undefined, waiting: undefined, lastFailed: undefined },
      clock: { now: clock.now },
    },
  };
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
