import type { FleetWaveMember } from '../../api/fleet/wave.ts';
import { type Clock, sinceMs } from './clock.ts';
import { runs } from './member.ts';
import { isLongDegraded, isLongTroubled, type Memory } from './memory.ts';
import { attemptId, isDue, isLive, type LiveUpdate, type Update } from './updates.ts';

export interface Attempt {
  rollout: string;
  number: number;
  target: string;
  clock: Clock;
  /** Time for the update of one member. */
  memberDeadlineMs: number;
}

/** The updates with the states that their members have reached. */
export function observeUpdates(
  updates: readonly Update[],
  attempt: Attempt,
  memory: Memory,
  upMs: number,
): Update[] {
  return updates.map((update) => {
    if (!isLive(update) || isDue(update.record, attempt.number)) return update;
    const seen = withoutOldFailure(update);
    const record = observed(seen, attempt, problemOf(seen, memory, upMs) !== undefined);
    return record === update.record ? update : { ...update, record };
  });
}

/** A failure from before the update counts once it has gone and come back. */
function withoutOldFailure(update: LiveUpdate): LiveUpdate {
  if (update.record.failedBefore !== true || update.member.failure !== undefined) return update;
  const { failedBefore: _, ...record } = update.record;
  return { ...update, record };
}

function observed(
  { record: before, member }: LiveUpdate,
  { rollout, number, target, clock, memberDeadlineMs }: Attempt,
  hasFailed: boolean,
): FleetWaveMember {
  if (!member.isReachable) return before.state === 'Scheduled' ? { ...before, state: 'Unreachable' } : before;
  // Its time starts when its Cluster answers again.
  const record: FleetWaveMember =
    before.state === 'Unreachable' ? { ...before, state: 'Scheduled', clock: clock.now } : before;
  const failed = { ...record, state: 'Failed' as const, attempt: number };
  const isLate = record.state === 'Scheduled' && sinceMs(clock, record.clock) >= memberDeadlineMs;
  const isReached = member.attempt === attemptId(rollout, record.attempt ?? 0);
  if (record.state === 'Scheduled' && !(isReached && member.isTaken)) return isLate ? failed : record;
  if (hasFailed) return record.state === 'Failed' ? record : failed;
  if (record.state !== 'Converged' && runs(member, target)) return { ...record, state: 'Converged' };
  return isLate ? failed : record;
}

/** Why the update of a member has failed for good (docs/fleet.md, "When an update fails"). */
export function problemOf(
  { record, member }: LiveUpdate,
  memory: Memory,
  upMs: number,
): { reason: string; message: string } | undefined {
  // A member that already ran the version was not updated.
  if (record.attempt === undefined) return undefined;
  if (memory.get(member.key)?.isContested === true)
    return { reason: 'Contested', message: 'something else keeps writing another version to it' };
  const failure = record.failedBefore === true ? undefined : member.failure;
  if (failure !== undefined && (!failure.mayPass || isLongTroubled(memory, member, upMs))) return failure;
  const wasWell = record.exempt === undefined || record.passed === true;
  if (record.state === 'Scheduled' || !wasWell || !isLongDegraded(memory, member, upMs)) return undefined;
  return { reason: 'Degraded', message: 'it is Degraded since the update' };
}
