// The values that the gate compares an updated member with: its own from before the update, and those of the members that are not updated.
//
// Example: with `gate.baseline.window: 10m`, the baseline of a latency is its median over the last ten minutes. With `against:
// BeforeAndControl`, a rise that the waiting members have too, as at the start of a working day, does not count against the version.
import { parseDuration } from '../../../api/duration.ts';
import type { FleetSpec } from '../../../api/fleet/fleet.ts';
import type { FleetRollout } from '../../../api/fleet/rollout.ts';
import type { FleetWaveMember } from '../../../api/fleet/wave.ts';
import { defined } from '../../objects/value.ts';
import { type Baseline, isMeasured, levelsOf } from './judge.ts';
import type { Member } from '../members/member.ts';
import type { Memory, Remembered } from './memory.ts';
import type { Gating, Signal } from './signals.ts';
import { isLive, type Update } from '../members/updates.ts';

/** Values of a member that are kept for one window. */
const STEPS = 20;
/** The median of fewer members says too little. */
const MIN_CONTROL = 20;

/** The signals that are compared with their level before the update. */
function levelled(signals: readonly Signal[]): Signal[] {
  return signals.filter(({ tolerance, isCounter }) => tolerance !== undefined && isCounter !== true);
}

/** Remembers the levels of each member for `gate.baseline.window`, as long as it runs the same version. */
export function withHistory(
  memory: Memory,
  members: readonly Member[],
  { spec, gating, upMs }: { spec: FleetSpec; gating: Gating; upMs: number },
): Memory {
  const windowMs = parseDuration(spec.gate?.baseline?.window ?? '0s') ?? 0;
  if (windowMs === 0) return memory;
  const signals = levelled(gating.signals);
  const changed = members.flatMap((member): [string, Remembered][] => {
    const known = memory.get(member.key);
    const lastMs = known?.history.at(-1)?.atMs ?? -Infinity;
    if (known === undefined || upMs - lastMs < windowMs / STEPS || !isMeasured(member, gating)) return [];
    const recent = known.history.filter(({ atMs }) => upMs - atMs <= windowMs);
    return [
      [member.key, { ...known, history: [...recent, { atMs: upMs, levels: levelsOf(member, signals) }] }],
    ];
  });
  return changed.length === 0 ? memory : new Map([...memory, ...changed]);
}

/** What the gate knows of a member from before its update. */
export type Before = Pick<FleetWaveMember, 'baseline' | 'idle' | 'busy'>;

export function beforeIn({ baseline, idle, busy }: Before): Before {
  return defined({ baseline, idle, busy });
}

export function trafficOf(member: Member, signals: readonly Signal[]): Pick<Before, 'idle' | 'busy'> {
  const checked = signals.filter(
    ({ needsTraffic, onBreach }) => needsTraffic === true && onBreach !== 'Observe',
  );
  const idle = checked.flatMap(({ name }) => (member.idle.has(name) ? name : []));
  const busy = checked.flatMap(({ name, of }) => (of(member) === undefined ? [] : name));
  return { ...(idle.length > 0 && { idle }), ...(busy.length > 0 && { busy }) };
}

/** The present values of a member, or their medians over the window. */
export function baselineOf(member: Member, { signals }: Gating, memory: Memory): Before {
  const { history = [] } = memory.get(member.key) ?? {};
  const baseline = levelsOf(member, signals);
  for (const { name } of history.length === 0 ? [] : levelled(signals)) {
    const values = history.flatMap(({ levels }) => levels[name] ?? []);
    if (values.length > 0) baseline[name] = medianOf(values);
  }
  return { baseline, ...trafficOf(member, signals) };
}

/** For members that were idle: the median of each signal over all members that have a level from before the version. */
export function typicalLevels(updates: readonly Update[], { signals }: Gating, version: string): Baseline {
  const typical: Baseline = {};
  for (const { name, of } of levelled(signals)) {
    const values = updates.flatMap(({ record: { baseline, kept }, member }) => {
      const isUntouched = kept === undefined && member !== undefined && member.version !== version;
      return (baseline ?? kept?.baseline)?.[name] ?? (isUntouched ? of(member) : undefined) ?? [];
    });
    const finite = values.filter((value) => Number.isFinite(value));
    if (finite.length > 0) typical[name] = medianOf(finite);
  }
  return typical;
}

/** What a member keeps from the rollout before: a hotfix has to undo the damage of a version that never completed. */
export function keptOf(
  member: Member,
  before: { rollout: FleetRollout; record: FleetWaveMember | undefined },
  completed: readonly string[],
): FleetWaveMember['kept'] {
  const { rollout, record } = before;
  const isOnCompleted = [member.version, member.running].every(
    (one) => one === undefined || completed.includes(one),
  );
  // Pods of that version may be left, and one that was created again has lost what it had.
  const isClear = isOnCompleted && member.pods !== 'Old' && record?.uid === member.uid;
  if (record === undefined || isClear || isAsFound(member, completed)) return undefined;
  if (record.state === 'Waiting' || rollout.spec.completedBefore) return record.kept;
  return beforeUpdate(record);
}

/** A new Fleet knows nothing from before the version of a member that no Fleet has written. */
export function isAsFound({ attempt }: Member, completed: readonly string[]): boolean {
  return attempt === undefined && completed.length === 0;
}

/** What a member had before its update. */
export function beforeUpdate(record: FleetWaveMember): NonNullable<FleetWaveMember['kept']> {
  const { exempt, failedBefore, mustRecover, render } = record;
  const isOld = failedBefore === true && mustRecover !== true;
  return defined({ ...beforeIn(record), exempt, ...(isOld && { failedBefore }), render });
}

function hasControl({ gate }: FleetSpec): boolean {
  return gate?.baseline?.against === 'BeforeAndControl';
}

/** Records the levels from which the change of the members that are not updated yet is measured. */
export function withReferences(
  updates: readonly Update[],
  spec: FleetSpec,
  gating: Gating,
): readonly Update[] {
  if (!hasControl(spec)) return updates;
  const signals = levelled(gating.signals);
  return updates.map((update) => {
    const { record } = update;
    const isNew = record.state === 'Waiting' && record.reference === undefined && record.kept === undefined;
    if (!isNew || !isLive(update) || !isMeasured(update.member, gating)) return update;
    return { ...update, record: { ...record, reference: levelsOf(update.member, signals) } };
  });
}

/**
 * The median change of each signal on the members that are not updated yet: since the rollout began, or for a counter since the report
 * before. A signal that too few of them have is absent.
 * @returns undefined without `against: BeforeAndControl`
 */
export function controlOf(
  updates: readonly Update[],
  { spec, gating, memory }: { spec: FleetSpec; gating: Gating; memory: Memory },
): Baseline | undefined {
  if (!hasControl(spec)) return undefined;
  const group = updates
    .filter(isLive)
    .filter(
      ({ record, member }) =>
        record.state === 'Waiting' && record.kept === undefined && isMeasured(member, gating),
    );
  const control: Baseline = {};
  const compared = gating.signals.filter(
    ({ tolerance, isShared }) => tolerance !== undefined && isShared !== true,
  );
  for (const { name, of, inReport } of compared) {
    const changes = group
      .map(({ record, member }) => {
        const { reportBefore } = memory.get(member.key) ?? {};
        const before =
          inReport === undefined ? record.reference?.[name] : reportBefore && inReport(reportBefore);
        return (of(member) ?? NaN) - (before ?? NaN);
      })
      .filter((change) => Number.isFinite(change));
    if (changes.length >= MIN_CONTROL) control[name] = medianOf(changes);
  }
  return control;
}

export function medianOf(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  const middle = (sorted.length - 1) / 2;
  return ((sorted[Math.floor(middle)] ?? 0) + (sorted[Math.ceil(middle)] ?? 0)) / 2;
}
