// Gives running members that join or return after a rollout a rollout of their own (docs/reference/fleet.md, "Members").
//
// Example: a member was suspended while 1.4 rolled out, and is resumed a day later. The Fleet records a Join action, and a rollout with only
// this member. It keeps its wave, and the approval that this wave had.
import type { FleetRolloutStatus } from '../../../api/fleet/rollout.ts';
import { firstLines } from '../../../api/text.ts';
import { MAX_REASON } from '../../../api/limits.ts';
import { omit } from '../../objects/value.ts';
import { ownAction } from './edits.ts';
import { isNew, type Member } from '../members/member.ts';
import { isGivenUp, isStillBehind, type Update, updatesOf } from '../members/updates.ts';
import { lastRecorded, updatesByKey } from './records.ts';
import { currentRollout, type FleetInput, type Write } from './input.ts';
import { accountsOf, type PlannedWave } from '../members/waves.ts';

/** Asks for it with a FleetAction, so that the audit shows it. */
export function recordJoin(input: FleetInput): Write[] | undefined {
  const { fleet, members, actions, updateOf, now } = input;
  const rollout = currentRollout(input);
  // A set plans such a rollout itself.
  if (rollout?.status?.state !== 'Completed' || input.ofSet !== undefined) return undefined;
  const { version, number } = rollout.spec;
  const late = members.filter(
    (member) =>
      member.version !== version &&
      member.skippedBy === undefined &&
      updateOf.get(member.uid)?.record.state !== 'Failed' &&
      (updateOf.has(member.uid) || !isNew(member, now)),
  );
  const name = `${fleet.metadata.name}-join-${number}`;
  if (late.length === 0 || actions.some(({ metadata }) => metadata.name === name)) return undefined;
  const reason = `not on ${version}: ${firstLines(late, 3, ({ key }) => key).join(', ')}`.slice(
    0,
    MAX_REASON,
  );
  const object = ownAction(fleet, name, { verb: 'Join', reason, version, rollout: rollout.metadata.name });
  return [{ do: 'create', object }];
}

/** True if the rollout that is recorded next is for such members. */
export function isJoining({ fleet, actions }: FleetInput): boolean {
  const { name } = fleet.status?.lastAction ?? {};
  return actions.some(({ metadata, spec }) => metadata.name === name && spec.verb === 'Join');
}

/** The waves with only the members that lack the version. One that the last rollout has left out keeps its wave. */
export function wavesOfLatecomers(planned: readonly PlannedWave[], input: FleetInput): PlannedWave[] {
  const { fleet, rollouts, waves } = input;
  const last = lastRecorded(rollouts);
  const before = updatesByKey(last?.spec.waves.length === planned.length ? last : undefined, waves);
  const carried = new Set(carriedBy(input).map(({ record }) => record.uid));
  const late = planned.flatMap(({ number, accounts }) =>
    accounts
      .flatMap(({ members }) => members)
      .filter(({ version, uid }) => version !== fleet.status?.version && !carried.has(uid))
      .map((member) => ({ member, wave: before.get(member.key)?.wave ?? number })),
  );
  return planned.map((wave) => ({
    ...wave,
    accounts: accountsOf(late.flatMap(({ member, wave: its }) => (its === wave.number ? [member] : []))),
  }));
}

/** The members that the last rollout has left behind. Their records move on without an attempt, since old ones are deleted. */
export function carriedBy({ rollouts, waves, members }: FleetInput): Pick<Update, 'wave' | 'record'>[] {
  const last = lastRecorded(rollouts);
  if (last === undefined) return [];
  return updatesOf(last, waves, members).flatMap(({ wave, record, member }) => {
    if (member === undefined || !isGivenUp(record) || !isStillBehind(record, member, last.spec.version))
      return [];
    const isLate = record.state !== 'Failed' && member.version !== last.spec.version;
    return isLate
      ? []
      : { wave, record: omit(record, 'attempt', 'clock', 'failedIn', 'failedSignal', 'lapse', 'exempt') };
  });
}

/** What was decided about the last rollout holds for the members that it was decided for. */
export function inheritedBy(
  planned: readonly PlannedWave[],
  { rollouts, waves }: FleetInput,
): Pick<FleetRolloutStatus, 'approved' | 'mode'> {
  const last = lastRecorded(rollouts);
  const { approved = [], mode, startedAt = '', endedAt = '' } = last?.status ?? {};
  const before = updatesByKey(last, waves);
  const membersOf = ({ accounts }: PlannedWave): Member[] =>
    accounts.flatMap(({ members }) => members).filter(({ skippedBy }) => skippedBy === undefined);
  const isAbandoned = ({ key }: Member): boolean => before.get(key)?.record.kept !== undefined;
  if (mode === 'Expedited' && planned.flatMap(membersOf).every(isAbandoned))
    return { mode, approved: planned.map(({ number }) => number) };
  const wasIn = ({ key, createdMs }: Member, wave: number): boolean =>
    before.get(key)?.wave === wave ||
    (createdMs >= Date.parse(startedAt) && createdMs <= Date.parse(endedAt));
  const kept = planned.filter(
    (wave) => approved.includes(wave.number) && membersOf(wave).every((member) => wasIn(member, wave.number)),
  );
  return kept.length === 0 ? {} : { approved: kept.map(({ number }) => number) };
}
