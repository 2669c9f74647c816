// A version can drive the users away, so that nothing fails (docs/reference/fleet.md, "Signals").
import { count } from '../../../api/text.ts';
import type { FleetWaveMember } from '../../../api/fleet/wave.ts';
import type { Member } from '../members/member.ts';
import type { LiveUpdate } from '../members/updates.ts';

export function hasLostTraffic({ busy = [] }: FleetWaveMember, member: Member): boolean {
  return busy.some((name) => member.idle.has(name));
}

/** @returns a sentence if most updated members that had traffic have lost it, in the whole rollout or in this wave */
export function lostTraffic(live: readonly LiveUpdate[], wave: number): string | undefined {
  const had = live.filter(
    ({ record, member }) =>
      record.busy !== undefined && record.state === 'Converged' && member.isReachable && !member.isEmpty,
  );
  const ofWave = had.filter((update) => update.wave === wave);
  // In a wave with one such member, that may only be a quiet customer.
  for (const group of ofWave.length > 1 ? [had, ofWave] : [had]) {
    const lost = group.filter(({ record, member }) => hasLostTraffic(record, member));
    if (2 * lost.length > group.length)
      return `${lost.length} of ${count(group.length, 'updated member')} had traffic before the update, and too little now, such as ${lost[0]?.member.key ?? ''}`;
  }
  return undefined;
}
