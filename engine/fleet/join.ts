// Adds members that have joined during a rollout to the wave of their account, or else to the last wave (docs/reference/fleet.md, "Members").
//
// Example: wave 1 is updating when one of its accounts gets another member. That member is added to wave 1 only when the wave has completed.
// Otherwise a Fleet that keeps growing might never end a wave.
import type { FleetRollout } from '../../api/fleet/rollout.ts';
import type { FleetWaveMember } from '../../api/fleet/wave.ts';
import { MEMBERS_PER_SHARD } from '../../api/limits.ts';
import { defined } from '../objects/value.ts';
import { isNew, lacks, type Member } from './members/member.ts';
import { currentRollout, isActive, type FleetInput, type Write } from './state/input.ts';
import { partsWith, recorderOf, updatesByKey } from './state/records.ts';
import { versionFor } from './state/versions.ts';
import { canaryOf, isProven } from './evidence/canary.ts';
import { isLive } from './members/updates.ts';
import { joinedWaveOf } from './members/waves.ts';

export function joinWaves(input: FleetInput): Write[] | undefined {
  const { members, waves, updates, updateOf, now } = input;
  const rollout = currentRollout(input);
  if (rollout === undefined || !isActive(rollout)) return undefined;
  const unknown = members.filter(({ uid }) => !updateOf.has(uid));
  if (unknown.length === 0) return undefined;
  const { attempt = 1, state } = rollout.status ?? {};
  // The resume of this pause is no decision about a member that joins now.
  const recordOf = recorderOf(input, state === 'Paused' ? attempt + 1 : attempt);
  const waveOf = placerOf(input, rollout);
  const placed = unknown.flatMap((found) => {
    const version = isNew(found, now) ? versionFor(input, found) : undefined;
    const member = version === undefined ? found : { ...found, version };
    const wave = waveOf(member);
    if (wave === undefined) return [];
    // One that starts with the version has no levels from before: those of its account count.
    const sibling =
      member.version === rollout.spec.version
        ? updates.find(({ record }) => record.account === member.account)
        : undefined;
    const { baseline, idle } = sibling?.record ?? {};
    return [
      { wave, record: { ...(baseline && { kept: defined({ baseline, idle }) }), ...recordOf(member) } },
    ];
  });
  const writes = [...Map.groupBy(placed, ({ wave }) => wave)].flatMap(([wave, its]): Write[] => {
    const records = its.map(({ record }) => record);
    const parts = [...new Set(updates.filter((update) => update.wave === wave).map(({ part }) => part))];
    const last = waves.find(({ metadata }) => metadata.name === parts.at(-1));
    if (last !== undefined && last.spec.members.length + its.length <= MEMBERS_PER_SHARD)
      return [{ do: 'update', object: { ...last, spec: { members: joined(last.spec.members, records) } } }];
    return partsWith(rollout, wave, parts.length, records).map((object) => ({ do: 'create', object }));
  });
  return writes.length === 0 ? undefined : writes;
}

/** Returns a function for the wave that takes a member now, if any. */
function placerOf(
  { fleet, updates, waves }: FleetInput,
  rollout: FleetRollout,
): (member: Member) => number | undefined {
  const { spec, status: { wave: current = 0, step, mode } = {} } = rollout;
  const ofAccount = new Map(updates.map(({ record, wave }) => [record.account, wave]));
  const before = updatesByKey(rollout, waves);
  const lacksCanary = (wave: number): boolean =>
    !isProven(rollout) &&
    wave === canaryOf(rollout).wave &&
    !updates.some((one) => one.wave === wave && isLive(one));
  return (member) => {
    const former = before.get(member.key);
    if (former !== undefined) return former.wave;
    const wave = joinedWaveOf(fleet.spec, member, spec.waves.length, ofAccount.get(member.account));
    // A member of the canary is gated in any case.
    const isDone =
      spec.joining === true || (wave < current && isProven(rollout) && wave !== canaryOf(rollout).wave);
    if (isDone && !lacks(member, spec.version)) return undefined;
    const isUnderWay = wave === current && step !== 'Waiting' && mode !== 'Expedited';
    return isUnderWay && !lacksCanary(wave) ? undefined : wave;
  };
}

/** The members of an account stay together. */
function joined(known: readonly FleetWaveMember[], added: readonly FleetWaveMember[]): FleetWaveMember[] {
  const records = [...known];
  for (const record of added) {
    const at = records.findLastIndex(({ account }) => account === record.account);
    records.splice(at < 0 ? records.length : at + 1, 0, record);
  }
  return records;
}
