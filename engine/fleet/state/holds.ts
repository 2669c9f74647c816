// Finds what keeps a wave from beginning although the gate would allow it: another Fleet, an approval, or a closed window.
//
// Example: wave 2 needs an approval, and the window is closed. The hold is the approval, since a person can give that now. After it, the hold
// is the window. Neither time counts toward the deadline of the wave.
import type { FleetRollout } from '../../../api/fleet/rollout.ts';
import { timestamp } from '../../status/conditions.ts';
import type { Hold } from '../members/hold.ts';
import { runs } from '../members/member.ts';
import { requirementOf } from './requires.ts';
import type { FleetInput } from './input.ts';
import { isDue, isLive } from '../members/updates.ts';
import { closureAt } from '../../time/windows.ts';
import { isGuardedBy, wantedWaveOf } from '../members/waves.ts';
import { shellWord } from '../../../api/text.ts';

/** What keeps the members of a wave from being scheduled. */
export function holdOf(input: FleetInput, rollout: FleetRollout, wave: number): Hold | undefined {
  return (
    (input.ofSet?.isRefused === true ? closedWindow(input, rollout) : undefined) ??
    requirementOf(input, rollout) ??
    approvalOf(input, rollout, wave) ??
    closedWindow(input, rollout)
  );
}

/** The waves that need an approval and have none. One that is added to the Fleet counts at once, and one that is removed stays. */
export function unapprovedWaves(
  { fleet }: Pick<FleetInput, 'fleet'>,
  { spec, status }: FleetRollout,
): number[] {
  return spec.waves.flatMap(
    ({ number, approval = wantedWaveOf(fleet.spec, number, spec.waves.length)?.approval }) =>
      approval === undefined || status?.approved?.includes(number) === true ? [] : [number],
  );
}

/** The first wave with members to update that waits for an approval; Infinity if there is none. Going back at once needs none. */
export function firstUnapproved(input: FleetInput, rollout: FleetRollout): number {
  const { spec, status = {} } = rollout;
  if (spec.completedBefore && status.mode === 'Expedited' && spec.joining !== true) return Infinity;
  const first = unapprovedWaves(input, rollout).find((wave) =>
    input.updates.some(
      (one) =>
        isLive(one) &&
        isGuardedBy(input.fleet.spec, rollout, wave, one) &&
        isDue(one.record, status.attempt ?? 1) &&
        !(spec.completedBefore && runs(one.member, spec.version) && one.record.mustRecover !== true),
    ),
  );
  return first ?? Infinity;
}

function approvalOf(input: FleetInput, rollout: FleetRollout, wave: number): Hold | undefined {
  const first = firstUnapproved(input, rollout);
  if (first > wave) return undefined;
  const { name, namespace = '' } = input.fleet.metadata;
  const command = `kubectl convoy fleet approve ${name} --version ${shellWord(rollout.spec.version)} --wave ${first} -n ${namespace} --reason "…"`;
  return { for: 'Approval', message: `wave ${first} needs an approval: ${command}` };
}

export function closedWindow({ fleet, now, ofSet }: FleetInput, { status }: FleetRollout): Hold | undefined {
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
