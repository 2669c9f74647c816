// In which order the accounts get a version, given the rollouts before it.
import type { FleetRollout } from '../../../api/fleet/rollout.ts';
import type { Member } from '../members/member.ts';
import { isActive, type Situation } from '../state/situation.ts';
import { updatesOf } from '../members/updates.ts';
import { type Account, type FormerCanary, type PlannedWave, planWaves } from '../members/waves.ts';
import { canaryOf } from '../evidence/canary.ts';
import { lastRecorded } from '../state/records.ts';

type Planning = Pick<Situation, 'fleet' | 'rollouts' | 'members' | 'waves'>;

/** The waves of the next rollout. It replaces one that is still active. */
export function planNext({ fleet, rollouts, members, waves }: Planning): PlannedWave[] {
  const former = rollouts.map((rollout): FleetRollout => {
    const { status } = rollout;
    return isActive(rollout) ? { ...rollout, status: { ...status, state: 'Superseded' } } : rollout;
  });
  const planning = { fleet, rollouts: former, members, waves };
  return planWaves(fleet.spec, members, firstIn(planning), formerCanary(planning));
}

/** The canary of the last new version, unless a rollout has completed since. A set chooses its canary itself. */
function formerCanary({ fleet, rollouts, members, waves }: Planning): FormerCanary | undefined {
  const last = rollouts.findLast(
    ({ spec, status }) =>
      status?.state !== undefined && (!spec.completedBefore || status.state === 'Completed'),
  );
  const { version = '', completedVersions = [] } = fleet.status ?? {};
  const isBack = completedVersions.includes(version) && last?.spec.version !== version;
  if (
    last === undefined ||
    last.status?.state === 'Completed' ||
    isBack ||
    fleet.spec.members.releaseSet !== undefined
  )
    return undefined;
  const wave = last.spec.waves[canaryOf(last).wave];
  const its = new Set(
    updatesOf(last, waves, []).flatMap((one) => (one.wave === wave?.number ? one.record.account : [])),
  );
  // A member that is left out proves nothing, so the next wave would become the canary, whatever its size.
  const accounts = new Set(
    members.flatMap(({ account, skippedBy }) => (its.has(account) && skippedBy === undefined ? account : [])),
  );
  return wave && { ...wave, accounts };
}

/**
 * If the rollout replaces one that has not completed, accounts that still run the oldest version come first. On the way back to a
 * completed version, those that have left it do.
 */
function firstIn({ fleet, rollouts, members }: Planning): (account: Account) => boolean {
  const { version, completedVersions = [] } = fleet.status ?? {};
  const last = lastRecorded(rollouts);
  // A set has chosen the changes of its revision for this first wave.
  const isFirst = ({ inSet }: Member): boolean => inSet?.isFirst === true;
  if (members.some(isFirst)) return (account) => account.members.some(isFirst);
  if (version !== undefined && version !== last?.spec.version && completedVersions.includes(version))
    return (account) => account.members.some((member) => member.version !== version);
  if (last?.status?.state !== 'Superseded') return () => false;
  // The plan must be the same once its own rollout exists.
  const begun = rollouts.flatMap(({ spec, status }) => (status?.state === undefined ? [] : spec.version));
  const order = [...new Set([...completedVersions.toReversed(), ...begun])];
  const ageOf = ({ version: its = '' }: Member): number => order.indexOf(its);
  const oldest = Math.min(...members.map(ageOf));
  return (account) => account.members.some((member) => ageOf(member) === oldest);
}
