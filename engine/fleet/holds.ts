import { parseDuration } from '../../api/duration.ts';
import type { FleetRollout } from '../../api/fleet/rollout.ts';
import { timestamp } from '../status/conditions.ts';
import { promotionOf } from './promotion.ts';
import type { Situation } from './situation.ts';
import { closureAt } from '../time/windows.ts';

/** Why members are not updated although the gate would allow it. This time counts toward no deadline (docs/fleet-pacing.md, "When and where a Fleet updates"). */
export interface Hold {
  for: 'Requirement' | 'Approval' | 'Window';
  message: string;
  /** When it ends by itself. */
  until?: string;
}

/** What keeps the members of a wave from being scheduled. */
export function holdOf(situation: Situation, rollout: FleetRollout, wave: number): Hold | undefined {
  return (
    requirementOf(situation, rollout) ?? approvalOf(situation, rollout, wave) ?? windowOf(situation, rollout)
  );
}

/** The first wave with members that waits for an approval; Infinity if there is none. Going back at once needs none. */
export function firstUnapproved({ updates }: Situation, { spec, status = {} }: FleetRollout): number {
  if (spec.completedBefore && status.mode === 'Expedited') return Infinity;
  const { approved = [], wave = 0 } = status;
  const first = spec.waves.find(
    ({ number, approval }) =>
      approval !== undefined &&
      number >= wave &&
      !approved.includes(number) &&
      updates.some((one) => one.wave === number),
  );
  return first?.number ?? Infinity;
}

function approvalOf(situation: Situation, rollout: FleetRollout, wave: number): Hold | undefined {
  const first = firstUnapproved(situation, rollout);
  if (first > wave) return undefined;
  const { name, namespace = '' } = situation.fleet.metadata;
  const command = `kubectl convoy fleet approve ${name} --wave ${first} -n ${namespace} --reason "…"`;
  return { for: 'Approval', message: `wave ${first} needs an approval: ${command}` };
}

function windowOf({ fleet, now }: Situation, { status }: FleetRollout): Hold | undefined {
  const closure = status?.bypassesWindows === true ? undefined : closureAt(fleet.spec.windows, now.getTime());
  if (closure === undefined) return undefined;
  const { why, until } = closure;
  return until === undefined
    ? { for: 'Window', message: `${why}, and no opening is in sight: change spec.windows` }
    : { for: 'Window', message: why, until: timestamp(new Date(until)) };
}

/** Holds only the first update of a version that is new to the Fleet. */
function requirementOf(
  { fleet, others, updates, now }: Situation,
  { spec, status }: FleetRollout,
): Hold | undefined {
  const { requires = [] } = fleet.spec;
  if (requires.length === 0 || spec.completedBefore || status?.canary?.skippedBy !== undefined)
    return undefined;
  if (updates.some(({ record }) => record.attempt !== undefined)) return undefined;
  for (const { fleet: name = '', completedFor } of requires) {
    const other = others?.get(name);
    const start = `Fleet ${name} must have completed ${spec.version}`;
    const promotion =
      other === undefined
        ? ({ is: 'waiting', why: 'it does not exist' } as const)
        : promotionOf(other, spec.version);
    if (promotion.is !== 'passed') return { for: 'Requirement', message: `${start}: ${promotion.why}` };
    const until =
      Date.parse(promotion.rollout.status?.endedAt ?? '') + (parseDuration(completedFor ?? '0s') ?? 0);
    if (now.getTime() < until)
      return {
        for: 'Requirement',
        message: `${start} for ${completedFor ?? '0s'}`,
        until: timestamp(new Date(until)),
      };
  }
  return undefined;
}
