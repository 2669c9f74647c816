import type { FleetRollout } from '../../api/fleet/rollout.ts';
import type { FleetWaveMember } from '../../api/fleet/wave.ts';
import { MEMBERS_PER_SHARD } from '../../api/limits.ts';
import { isNew, lacks, type Member } from './members/member.ts';
import { currentRollout, isActive, type Situation, type Write } from './state/situation.ts';
import { partsWith, recorderOf, updatesByKey } from './state/records.ts';
import { versionFor } from './state/versions.ts';
import { canaryOf, isProven } from './evidence/canary.ts';
import { isLive } from './members/updates.ts';
import { joinedWaveOf } from './members/waves.ts';

/**
 * Adds members that have joined during a rollout to the wave of their account. Those of new accounts join the last wave. A wave that is
 * under way takes them only when it has completed, or it might never (docs/reference/fleet.md, "Members").
 */
export function joinWaves(situation: Situation): Write[] | undefined {
  const { members, waves, updates, updateOf, now } = situation;
  const rollout = currentRollout(situation);
  if (rollout === undefined || !isActive(rollout)) return undefined;
  const unknown = members.filter(({ uid }) => !updateOf.has(uid));
  if (unknown.length === 0) return undefined;
  const { attempt = 1, state } = rollout.status ?? {};
  // The resume of this pause is no decision about a member that joins now.
  const recordOf = recorderOf(situation, state === 'Paused' ? attempt + 1 : attempt);
  const waveOf = placerOf(situation, rollout);
  const placed = unknown.flatMap((found) => {
    const version = isNew(found, now) ? versionFor(situation, found) : undefined;
    const member = version === undefined ? found : { ...found, version };
    const wave = waveOf(member);
    if (wave === undefined) return [];
    const record = recordOf(member);
    // One that starts with the version has no levels from before: those of its account count.
    const { baseline, idle } =
      (member.version === rollout.spec.version &&
        updates.find((one) => one.record.account === member.account)?.record) ||
      {};
    return [{ wave, record: { ...(baseline && { kept: { baseline, ...(idle && { idle }) } }), ...record } }];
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
  { fleet, updates, waves }: Situation,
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
    return wave !== current || step === 'Waiting' || mode === 'Expedited' || lacksCanary(wave)
      ? wave
      : undefined;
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
