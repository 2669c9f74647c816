import type { FleetRollout } from '../../../api/fleet/rollout.ts';
import { timestamp } from '../../status/conditions.ts';
import type { Hold } from '../members/hold.ts';
import { runs } from '../members/member.ts';
import { requirementOf } from './requires.ts';
import type { Situation } from './situation.ts';
import { isDue, isLive } from '../members/updates.ts';
import { closureAt } from '../../time/windows.ts';
import { isGuardedBy, wantedWaveOf } from '../members/waves.ts';
import { shellWord } from '../../../api/text.ts';

/** What keeps the members of a wave from being scheduled. */
export function holdOf(situation: Situation, rollout: FleetRollout, wave: number): Hold | undefined {
  return (
    (situation.ofSet?.isRefused === true ? closedWindow(situation, rollout) : undefined) ??
    requirementOf(situation, rollout) ??
    approvalOf(situation, rollout, wave) ??
    closedWindow(situation, rollout)
  );
}

/** The waves that need an approval and have none. One that is added to the Fleet counts at once, and one that is removed stays. */
export function unapprovedWaves(
  { fleet }: Pick<Situation, 'fleet'>,
  { spec, status }: FleetRollout,
): number[] {
  return spec.waves.flatMap(
    ({ number, approval = wantedWaveOf(fleet.spec, number, spec.waves.length)?.approval }) =>
      approval === undefined || status?.approved?.includes(number) === true ? [] : [number],
  );
}

/** The first wave with members to update that waits for an approval; Infinity if there is none. Going back at once needs none. */
export function firstUnapproved(situation: Situation, rollout: FleetRollout): number {
  const { spec, status = {} } = rollout;
  if (spec.completedBefore && status.mode === 'Expedited' && spec.joining !== true) return Infinity;
  const first = unapprovedWaves(situation, rollout).find((wave) =>
    situation.updates.some(
      (one) =>
        isLive(one) &&
        isGuardedBy(situation.fleet.spec, rollout, wave, one) &&
        isDue(one.record, status.attempt ?? 1) &&
        !(spec.completedBefore && runs(one.member, spec.version) && one.record.mustRecover !== true),
    ),
  );
  return first ?? Infinity;
}

function approvalOf(situation: Situation, rollout: FleetRollout, wave: number): Hold | undefined {
  const first = firstUnapproved(situation, rollout);
  if (first > wave) return undefined;
  const { name, namespace = '' } = situation.fleet.metadata;
  const command = `kubectl convoy fleet approve ${name} --version ${shellWord(rollout.spec.version)} --wave ${first} -n ${namespace} --reason "…"`;
  return { for: 'Approval', message: `wave ${first} needs an approval: ${command}` };
}

export function closedWindow({ fleet, now, ofSet }: Situation, { status }: FleetRollout): Hold | undefined {
  if (ofSet?.waitsFor !== undefined) return { for: 'Window', message: ofSet.waitsFor };
  const closure = status?.bypassesWindows === true ? undefined : closureAt(fleet.spec.windows, now.getTime());
  if (closure === undefined) return undefined;
  const { why, until } = closure;
  return until === undefined
    ? {
        for: 'Window',
        message: `${why}, and no opening is in sight yet: if none is to come, change spec.windows`,
      }
    : { for: 'Window', message: why, until: timestamp(new Date(until)) };
}
