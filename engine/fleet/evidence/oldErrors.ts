// A rate still has the errors of the version before, some time after an update (docs/reference/fleet.md, "Signals").
import type { FleetWaveMember } from '../../../api/fleet/wave.ts';
import type { Member } from '../members/member.ts';
import { failsLevel } from './judge.ts';
import type { Signal } from './signals.ts';

/** A rate that stays level still moves by this share. */
const NOISE = 0.1;

/** Records the worst values from Prometheus with which a member fails until it runs the new version. */
export function withOldErrors(
  record: FleetWaveMember,
  member: Member,
  signals: readonly Signal[],
): FleetWaveMember {
  const { wasFailing = {}, baseline = record.kept?.baseline } = record;
  const worse = signals.flatMap((signal): [string, number][] => {
    const [value = NaN, known] = [
      signal.isQueried === true ? signal.of(member) : undefined,
      wasFailing[signal.name],
    ];
    const fails = Number.isFinite(value) && failsLevel(value, signal, baseline?.[signal.name]);
    return fails && (known === undefined || worseBy(value, known, signal) > 0) ? [[signal.name, value]] : [];
  });
  return worse.length === 0
    ? record
    : { ...record, wasFailing: { ...wasFailing, ...Object.fromEntries(worse) } };
}

/** Whether a signal failed before this update, has never passed since, and has not got worse. */
export function isOldError({ wasFailing, passed }: FleetWaveMember, member: Member, signal: Signal): boolean {
  const [value, known] = [signal.of(member), wasFailing?.[signal.name]];
  if (passed === true || value === undefined || known === undefined) return false;
  return worseBy(value, known, signal) <= NOISE * Math.abs(known);
}

function worseBy(
  value: number,
  known: number,
  { min = -Infinity, max = Infinity, isLowerWorse }: Signal,
): number {
  const isTooLow = value < min || (isLowerWorse === true && value <= max);
  return isTooLow ? known - value : value - known;
}
