// Why the rollout of a Fleet waits, and what happens next.
import type { FleetRollout, FleetRolloutStatus } from '../../api/fleet/rollout.ts';
import { count } from '../../api/text.ts';
import type { Signal } from '../../engine/fleet/evidence/signals.ts';
import { isOutage } from '../../engine/fleet/state/outage.ts';

type Failing = NonNullable<FleetRolloutStatus['failing']>[number];

export function failingText(
  { member, region, signal, value, baseline, why }: Failing,
  signals: readonly Signal[],
): string {
  const { rule, needsSeries } = signals.find(({ name }) => name === signal) ?? {};
  const place = region === undefined ? member : `${member} in ${region}`;
  if (why !== undefined) return `${place}: ${why}`;
  if (signal === 'version' && rule === undefined) return `${place}: it does not run the version any more`;
  if (signal === 'healthy' && value === 0 && rule === 'it must be healthy')
    return `${place}: it is not healthy`;
  if (value === undefined)
    return rule === undefined
      ? `${place}: it has not reported in time`
      : `${place}: there is no data for ${signal}${needsSeries === true ? '. If no series means 0, set absent: Zero' : ''}`;
  const before = baseline === undefined ? '' : `, was ${baseline} before the update`;
  const shown = Math.abs(value) === Number.MAX_VALUE ? 'is infinite' : value;
  return `${place}: ${signal} ${shown}${before}; ${rule ?? 'it must pass again'}`;
}

/** The member that has paused the rollout or started its soak again, if it passes at this moment. */
export function recoveredText({
  pause,
  lastFailed,
  failing = [],
  late = [],
}: FleetRolloutStatus): string | undefined {
  const { member, region, signal } = (pause?.member === undefined ? lastFailed : pause) ?? {};
  if (member === undefined || signal === undefined || pause?.message.includes(member) === true)
    return undefined;
  if ([...failing, ...late].some((one) => one.member === member)) return undefined;
  return `${region === undefined ? member : `${member} in ${region}`}: it passes now, but has failed ${signal} since its update`;
}

export function lateText({
  member,
  region,
  why,
  detail,
}: NonNullable<FleetRolloutStatus['late']>[number]): string {
  return `${region === undefined ? member : `${member} in ${region}`}: ${why}${detail === undefined ? '' : `: ${detail}`}`;
}

export function nextText({ spec, status = {} }: FleetRollout): string {
  const { wave = 0, mode, state } = status;
  if (isOutage(status.pause))
    return 'it goes on when the cluster is back. To go on without one of a later wave, set spec.paused of its Cluster';
  if (state === 'Paused') return 'no other member is updated until you resume, and nothing is rolled back';
  const [current, next] = [
    spec.waves[wave],
    spec.waves.find(({ number, members }) => number > wave && members > 0),
  ];
  if (mode === 'Expedited') return 'the rollout is complete when all members run the version and are ready';
  if (status.step === 'Waiting' && current !== undefined && mode === 'Progressive')
    return `wave ${wave} (${count(current.members, 'member')}) starts`;
  if (next === undefined || current === undefined)
    return `the rollout is complete when wave ${wave} has held for ${current?.soak ?? '0s'}`;
  const rest =
    mode === 'CanaryFirst'
      ? 'all other members start'
      : `wave ${next.number} (${count(next.members, 'member')}) starts`;
  return `${rest} when wave ${wave} has held for ${current.soak}`;
}
