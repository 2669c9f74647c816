// `pace` allows some members at a time: each takes a place from the start of its update until it is finished.
import type { FleetSpec } from '../../../api/fleet/fleet.ts';
import type { FleetRollout } from '../../../api/fleet/rollout.ts';
import type { FleetWaveMember } from '../../../api/fleet/wave.ts';
import { FLEET_DEFAULTS } from '../../../api/limits.ts';
import { isDue, isLive, type LiveUpdate, type Update } from '../members/updates.ts';
import { leftBehind } from './budget.ts';
import { isFinished } from './gate.ts';
import type { Baseline } from './judge.ts';
import type { Memory } from './memory.ts';
import type { Gating } from './signals.ts';

/** Where a rollout stands when it chooses its next members. */
export interface Schedule {
  rollout: FleetRollout;
  spec: FleetSpec;
  gating: Gating;
  memory: Memory;
  upMs: number;
  attempt: number;
  /** Reading of the clock of the rollout. */
  clock: number;
  /** Whether the present levels become the baseline, also of members that already run the version. */
  acceptsLevels: boolean;
  /** Members of later waves are not updated. */
  wave: number;
  /** The first wave that waits for an approval. */
  unapproved: number;
  /** The versions that the Fleet has completed. */
  completed: readonly string[];
  /** Whether a rollout of this Fleet has completed. */
  hasCompleted: boolean;
  /** See controlOf. */
  control: Baseline | undefined;
}

export function takesPlace(update: LiveUpdate, rollout: FleetRollout): boolean {
  const { state } = update.record;
  return !isFinished(update, rollout) && state !== 'Failed' && state !== 'Unreachable';
}

/** Fills the places that `pace` leaves. @param begin returns the record of a member that may be scheduled */
export function fill(
  updates: readonly Update[],
  { rollout, spec, attempt }: Schedule,
  begin: (update: LiveUpdate) => FleetWaveMember | undefined,
): readonly Update[] {
  const { maxConcurrent = FLEET_DEFAULTS.maxConcurrent, perGroup } = spec.pace ?? {};
  const groupOf = ({ member }: LiveUpdate): string => (perGroup && member.labels[perGroup.label]) ?? '';
  const inGroup = new Map<string, number>();
  const { unreachable, maxUnreachable } = leftBehind(updates.filter(isLive), spec, attempt);
  // Beyond their budget, they keep their places: a new version may be what takes their Clusters down.
  const away = unreachable.filter((one) => !rollout.spec.completedBefore && !takesPlace(one, rollout));
  let places = maxConcurrent - Math.max(0, away.length - maxUnreachable);
  const take = (update: LiveUpdate): void => {
    if (!takesPlace(update, rollout)) return;
    places -= 1;
    inGroup.set(groupOf(update), (inGroup.get(groupOf(update)) ?? 0) + 1);
  };
  for (const update of updates) if (isLive(update) && !isDue(update.record, attempt)) take(update);
  return updates.map((update) => {
    if (places <= 0 || !isLive(update) || !mayBegin(update, attempt)) return update;
    if ((inGroup.get(groupOf(update)) ?? 0) >= (perGroup?.maxConcurrent ?? Infinity)) return update;
    const record = begin(update);
    if (record === undefined) return update;
    take({ ...update, record });
    return { ...update, record };
  });
}

export function mayBegin({ record }: Update, attempt: number): boolean {
  return isDue(record, attempt) && record.laterIn !== attempt;
}
