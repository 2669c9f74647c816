import type { FleetWave } from '../../api/fleet/wave.ts';
import { MEMBERS_PER_SHARD } from '../../api/limits.ts';
import type { Member } from './member.ts';
import { currentRollout, isActive, type Situation, type Write } from './situation.ts';
import { newRecord, partsWith } from './start.ts';
import { Versions } from './versions.ts';
import { canaryOf, isProven } from './canary.ts';
import { isLive } from './updates.ts';

/**
 * Adds members that were created during a rollout to the wave of their account, if that has not started or is a canary without members. Those of new accounts join the
 * last wave.
 */
export function joinWaves(situation: Situation): Write[] | undefined {
  const { members, waves, updates, updateOf } = situation;
  const rollout = currentRollout(situation);
  if (rollout === undefined || !isActive(rollout)) return undefined;
  const unknown = members.filter(({ uid }) => !updateOf.has(uid));
  if (unknown.length === 0) return undefined;
  const waveOf = new Map(updates.map(({ record, wave }) => [record.account, wave]));
  const lastWave = rollout.spec.waves.length - 1;
  const versions = new Versions(situation);
  const added = Map.groupBy(
    unknown.map((member) => ({ ...member, version: versions.of(member) ?? member.version })),
    ({ account }) => waveOf.get(account) ?? lastWave,
  );
  const writes = [...added].flatMap(([wave, its]): Write[] => {
    const isNeeded =
      !isProven(rollout) &&
      wave === canaryOf(rollout).wave &&
      !updates.some((one) => one.wave === wave && isLive(one));
    if (wave <= (rollout.status?.wave ?? 0) && !isNeeded) return [];
    const parts = [...new Set(updates.filter((update) => update.wave === wave).map(({ part }) => part))];
    const last = waves.find(({ metadata }) => metadata.name === parts.at(-1));
    if (last !== undefined && last.spec.members.length + its.length <= MEMBERS_PER_SHARD)
      return [{ do: 'update', object: withMembers(last, its) }];
    const created = partsWith(rollout, wave, parts.length, its.map(newRecord));
    return created.map((object) => ({ do: 'create', object }));
  });
  return writes.length === 0 ? undefined : writes;
}

/** The members of an account stay together. */
function withMembers(part: FleetWave, members: readonly Member[]): FleetWave {
  const records = [...part.spec.members];
  for (const member of members) {
    const at = records.findLastIndex(({ account }) => account === member.account);
    records.splice(at < 0 ? records.length : at + 1, 0, newRecord(member));
  }
  return { ...part, spec: { members: records } };
}
