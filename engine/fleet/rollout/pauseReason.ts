// The reason of a pause, as the status of a rollout has it.
import { timestamp } from '../../status/conditions.ts';
import type { Failing } from '../evidence/gate.ts';
import type { RolloutSnapshot, StatusChange } from './snapshot.ts';
import type { LiveUpdate } from '../members/updates.ts';
import type { FleetRolloutStatus } from '../../../api/fleet/rollout.ts';

type Pause = NonNullable<FleetRolloutStatus['pause']>;
export type Reason = Omit<Pause, 'by' | 'wave' | 'at'>;

export function paused({ input, schedule, clock }: RolloutSnapshot, reason: Reason): StatusChange {
  const now = timestamp(input.now);
  return {
    state: 'Paused',
    pause: { by: 'Gate', wave: schedule.wave, ...reason, at: now },
    waiting: { for: 'Decision', since: now, message: reason.message },
    clock: { now: clock.now },
    healthySince: undefined,
  };
}

/** The gate could not judge the wave. */
export function inconclusive(why: string): Reason {
  return { signal: 'Inconclusive', message: `Inconclusive: ${why}` };
}

/** A member and the signal that it fails, as both statuses name it. */
export function breachOf({ update, verdict }: Failing): Pick<Pause, 'region' | 'value' | 'baseline'> & {
  member: string;
  signal: string;
} {
  if (verdict.is === 'unmeasured') return { ...placeOf(update), signal: verdict.signal ?? 'no data' };
  const { is: _, signal, ...breach } = verdict;
  return { ...placeOf(update), ...breach, signal: signal.name };
}

export function placeOf({ member }: LiveUpdate): { member: string; region?: string } {
  return { member: member.key, ...(member.region !== undefined && { region: member.region }) };
}
