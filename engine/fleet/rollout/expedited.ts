// One tick of an expedited rollout, which updates all members at once, without waves and soaks.
//
// Example: `fleet expedite` follows a canary that has passed. The other members are scheduled 200 at a time, whatever their health. Approvals
// and windows still hold them, and so does a canary that fails again before the last member has begun. The rollout completes when each member
// is ready with the version, or is left behind within the budgets.
import { count } from '../../../api/text.ts';
import { relapsedCanary, whyNoProof } from '../evidence/canary.ts';
import { firstLate } from './late.ts';
import type { RolloutSnapshot } from './snapshot.ts';
import { isWell, lacks } from '../members/member.ts';
import { scheduleAll } from '../evidence/schedule.ts';
import { isDue, isLive, type LiveUpdate } from '../members/updates.ts';
import { endRollout, held, isLeftBehind, type RolloutChange, updating, waitingFor } from './wave.ts';

export function expedite(snapshot: RolloutSnapshot): RolloutChange {
  const { gate, live, schedule, hold, rollout } = snapshot;
  const relapsed = relapsedCanary(gate, rollout);
  if (
    relapsed !== undefined &&
    hold === undefined &&
    live.some(({ record }) => isDue(record, schedule.attempt))
  ) {
    const message = `${relapsed.member.key} has proven the version, but must pass the gate again; only expedite --skip-canary goes on without it`;
    return { status: waitingFor(snapshot, 'Gate', message) };
  }

  const updates = hold === undefined ? scheduleAll(gate.updates, schedule) : gate.updates;
  const open = updates
    .filter(isLive)
    .filter((update) => !isLeftBehind(update, snapshot) && !isDoneAtOnce(update, snapshot));
  const isUnchanged = updates.every((update, index) => update === gate.updates[index]);
  if (isUnchanged && open.length === 0) return withoutCanary(snapshot) ?? endRollout(snapshot);
  if (hold !== undefined && open.some(({ record }) => isDue(record, schedule.attempt)))
    return held(snapshot, hold);
  const who = `${open.length} of ${count(live.length, 'member')} must run the version and be ready`;
  return updating(snapshot, { before: gate.updates, updates }, `${who}: ${firstLate(open, snapshot)}`);
}

function isDoneAtOnce({ record, member }: LiveUpdate, { rollout }: RolloutSnapshot): boolean {
  if (record.state !== 'Converged' || lacks(member, rollout.spec.version)) return false;
  // What an abandoned version has broken has to recover.
  return (record.kept ?? record).exempt !== undefined || member.isEmpty || isWell(member);
}

/** A version that is new to the Fleet does not complete before a pod is ready with it. */
function withoutCanary(snapshot: RolloutSnapshot): RolloutChange | undefined {
  const { gate, live, rollout, status } = snapshot;
  const isTaken = gate.updates.some(({ record }) => record.state === 'Converged');
  if (!isTaken || rollout.spec.completedBefore || status.canary?.provenBy !== undefined) return undefined;
  if (live.some((update) => whyNoProof(update, rollout) === undefined && isWell(update.member)))
    return undefined;
  const message = `a member must be ready with ${rollout.spec.version}`;
  const first = live.find(({ member }) => !member.isEmpty);
  if (first === undefined) return held(snapshot, { for: 'Pods', message: `${message}, and none has pods` });
  const why = whyNoProof(first, rollout) ?? 'it is not ready';
  return { status: waitingFor(snapshot, 'Update', `${message}; ${first.member.key}: ${why}`) };
}
