// Decides which version a member has to have (docs/reference/fleet.md, "Versions of members").
//
// Example: 1.4 has passed wave 1, and 1.3 is the last completed version. A new member of an account in wave 1 gets 1.4. One of a later or a
// new account gets 1.3, and follows with its wave.
import type { FleetRollout } from '../../../api/fleet/rollout.ts';
import type { Member } from '../members/member.ts';
import { currentRollout, type FleetInput } from './input.ts';
import { isBeingRestored } from './checkpoint.ts';
import { isProven } from '../evidence/canary.ts';

/** @returns undefined if the Fleet leaves the version to the member */
export function versionFor(
  input: Pick<FleetInput, 'fleet' | 'rollouts' | 'updates' | 'updateOf'>,
  { uid, account, hasOwnVersion }: Pick<Member, 'uid' | 'account' | 'hasOwnVersion'>,
): string | undefined {
  const update = input.updateOf.get(uid);
  if (update === undefined && hasOwnVersion) return undefined;
  const rollout = currentRollout(input);
  if (rollout === undefined) {
    const { version, members } = input.fleet.status ?? {};
    return members?.total === 0 && !isBeingRestored(input.fleet) ? version : undefined;
  }
  if (update === undefined) return ofNewMember(input, rollout, account);
  return update.record.state === 'Waiting' ? update.record.from : rollout.spec.version;
}

/** A new member gets what its account runs. */
function ofNewMember(
  { fleet, updates }: Pick<FleetInput, 'fleet' | 'updates'>,
  rollout: FleetRollout,
  account: string,
): string | undefined {
  const { currentVersion, completedVersions = [] } = fleet.status ?? {};
  const others = updates.filter(({ record }) => record.account === account);
  const wave = others[0]?.wave ?? rollout.spec.waves.length - 1;
  const { version, joining = false } = rollout.spec;
  if (joining || hasCompleted(rollout, wave)) return version;
  // The Fleet was created together with its members.
  if (currentVersion === undefined && updates.every(({ record }) => record.from === version)) return version;
  const before = mostCommon(others.flatMap(({ record }) => record.from ?? []));
  return before !== undefined && completedVersions.includes(before) ? before : currentVersion;
}

function hasCompleted(rollout: FleetRollout, wave: number): boolean {
  const { state, wave: current = 0 } = rollout.status ?? {};
  return state === 'Completed' || (wave < current && isProven(rollout));
}

export function mostCommon(values: readonly string[]): string | undefined {
  const counts = Map.groupBy(values, (value) => value);
  return [...counts].sort(([a, ofA], [b, ofB]) => ofB.length - ofA.length || (a < b ? -1 : 1))[0]?.[0];
}

/** True if both begin with numbers such as 1.27 or v2.0.1, and those of the first are higher. Commits and words have no order. */
export function isLater(one: string, other: string): boolean {
  const [a, b] = [one, other].map((version) => /^v?(\d+(?:\.\d+)*)(?![\da-z])/i.exec(version)?.[1]);
  return a !== undefined && b !== undefined && a.localeCompare(b, 'en', { numeric: true }) > 0;
}
