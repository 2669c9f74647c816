import { formatDuration, parseDuration } from '../../../api/duration.ts';
import type { FleetRollout } from '../../../api/fleet/rollout.ts';
import { timestamp } from '../../status/conditions.ts';
import { healthyMs } from './healthyTime.ts';
import type { Hold } from '../members/hold.ts';
import { type Promoting, promotionOf } from '../members/promotion.ts';
import type { Situation } from './situation.ts';
import { isLater } from './versions.ts';

/** Holds only the first update of a version that is new to the Fleet (docs/reference/fleet-pacing.md, "Other Fleets"). */
export function requirementOf(
  { fleet, others, updates, now }: Situation,
  { spec, status }: FleetRollout,
): Hold | undefined {
  const { requires = [] } = fleet.spec;
  if (requires.length === 0 || spec.completedBefore || status?.canary?.skippedBy !== undefined)
    return undefined;
  if (updates.some(({ record }) => record.attempt !== undefined)) return undefined;
  const holds = requires.flatMap(({ fleet: name = '', completedFor = '0s' }) => {
    const needed = { name, version: spec.version, completedFor, now };
    return holdBy(others?.get(name), needed) ?? [];
  });
  return holds.find(({ isFinal }) => isFinal === true) ?? holds[0];
}

interface Needed {
  name: string;
  version: string;
  completedFor: string;
  now: Date;
}

function holdBy(
  other: Promoting | undefined,
  { name, version, completedFor, now }: Needed,
): Hold | undefined {
  const start = `Fleet ${name} must have completed ${version}`;
  if (other === undefined) return { for: 'Requirement', message: `${start}: it does not exist` };
  const { version: wanted = '', healthy = [], completedVersions = [] } = other.fleet.status ?? {};
  const time = healthy.find((one) => one.version === version);
  const ranMs = time === undefined ? 0 : healthyMs(time, now);
  const leftMs = (parseDuration(completedFor) ?? 0) - ranMs;
  const hadIt =
    completedVersions.includes(version) || other.rollouts.some(({ spec }) => spec.version === version);
  if (wanted !== version && (hadIt || isLater(wanted, version))) {
    if (time?.movedOn === true && leftMs <= 0) return undefined;
    const why =
      time?.movedOn === true
        ? `after ${formatDuration(ranMs)} of ${completedFor} with all members ready`
        : time === undefined
          ? 'without completing it'
          : 'by going back, or while members were not ready';
    const message = `${start}, but has left it for ${wanted} ${why}: set another version here, or roll ${version} out there again and resume`;
    return { for: 'Requirement', message, isFinal: true };
  }
  const promotion = promotionOf(other, version);
  if (promotion.is !== 'passed') return { for: 'Requirement', message: `${start}: ${promotion.why}` };
  if (leftMs <= 0) return undefined;
  const hold = { for: 'Requirement', message: `${start} for ${completedFor}` } as const;
  return time?.since === undefined ? hold : { ...hold, until: timestamp(new Date(now.getTime() + leftMs)) };
}
