// The changes to a rollout that its steps share: a wave completes, the rollout ends, or it waits.
import type { FleetRolloutStatus, WAITS } from '../../../api/fleet/rollout.ts';
import { timestamp } from '../../status/conditions.ts';
import { type Canary, isProven } from '../evidence/canary.ts';
import { isWatched, type RolloutSnapshot, type StatusChange } from './snapshot.ts';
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
export function completeWave(snapshot: RolloutSnapshot, proof?: Canary): RolloutChange {
  const { rollout, schedule, status, clock, input } = snapshot;
  const wave = schedule.wave + 1;
  const canary = proof && { canary: proof };
  if (wave === rollout.spec.waves.length) return { status: { ...endRollout(snapshot).status, ...canary } };
  return {
    status: {
      ...canary,
      wave,
      step: 'Waiting',
      ...(status.mode === 'CanaryFirst' &&
        (proof !== undefined || isProven(rollout)) && { mode: 'Expedited' }),
      waveStartedAt: timestamp(input.now),
      waiting: undefined,
      lastFailed: undefined,
      ...(isWatched(snapshot)
        ? { clock: { ...clock, deadlineFrom: clock.now } }
        : { clock: { now: clock.now, deadlineFrom: clock.now }, healthySince: undefined }),
    },
  };
}

export function endRollout({ gate, clock, input, rollout: { spec } }: RolloutSnapshot): RolloutChange {
  const isTaken = spec.joining === true || gate.updates.some(({ record }) => record.state === 'Converged');
  const following = input.members.filter(
    (member) =>
      !input.updateOf.has(member.uid) && member.skippedBy === undefined && lacks(member, spec.version),
  ).length;
  return {
    status: {
      state: isTaken ? 'Completed' : 'Aborted',
      endedAt: timestamp(input.now),
      ...(following > 0 && { following }),
      step: undefined,
      waiting: undefined,
      lastFailed: undefined,
      clock: { now: clock.now },
    },
  };
}

/** The deadline begins again when the hold ends. */
export function held(snapshot: RolloutSnapshot, { for: what, message, until }: Hold): RolloutChange {
  const { waiting } = waitingFor(snapshot, what, message);
  return {
    status: {
      clock: { now: snapshot.clock.now },
      waiting: { ...waiting, ...(until !== undefined && { until }) },
    },
  };
}

/** True if the rollout does not wait for the member. */
export function isLeftBehind({ record }: Update, { behind, schedule }: RolloutSnapshot): boolean {
  if (isDue(record, schedule.attempt)) return false;
  return record.state === 'Failed' || (record.state === 'Unreachable' && !areTooManyUnreachable(behind));
}

/** `since` is kept while the rollout waits for the same. */
export function waitingFor(
  { status, input }: RolloutSnapshot,
  what: (typeof WAITS)[number],
  message: string,
): Required<Pick<FleetRolloutStatus, 'waiting'>> {
  const since = status.waiting?.for === what ? status.waiting.since : timestamp(input.now);
  return { waiting: { for: what, since, message } };
}

/** The deadline runs from the last member that was scheduled. */
export function updating(
  snapshot: RolloutSnapshot,
  { before, updates }: Record<'before' | 'updates', readonly Update[]>,
  message: string,
): RolloutChange {
  const { clock } = snapshot;
  const hasScheduled = updates.some((update, index) => update !== before[index]);
  const deadline = hasScheduled ? { clock: { ...clock, deadlineFrom: clock.now } } : {};
  return { updates, status: { step: 'Updating', ...deadline, ...waitingFor(snapshot, 'Update', message) } };
}
