// Takes the snapshot of an active rollout from which one tick decides: its clock, the state of each update, and the verdict of the gate.
//
// Example: a member was scheduled ten seconds ago, and now runs the version. In the snapshot its update is Converged, and has passed the
// gate. Nothing of that is stored yet: running.ts takes the next step from the snapshot, and stores both together.
import { parseDuration } from '../../../api/duration.ts';
import type { FleetSpec } from '../../../api/fleet/fleet.ts';
import type { FleetRollout, FleetRolloutStatus } from '../../../api/fleet/rollout.ts';
import { FLEET_DEFAULTS } from '../../../api/limits.ts';
import { areTooManyUnreachable, type Behind, haveTooManyFailed, leftBehind } from '../evidence/budget.ts';
import { type Clock, later, stepMs } from '../members/clock.ts';
import { type Gate, judgeUpdates } from '../evidence/gate.ts';
import { type Attempt, observeUpdates } from '../evidence/observe.ts';
import type { Schedule } from '../evidence/places.ts';
import type { Gating } from '../evidence/signals.ts';
import type { FleetInput } from '../state/input.ts';
import { isMeasured, levelsOf } from '../evidence/judge.ts';
import { isDue, isGivenUp, isLive, type LiveUpdate, type Update } from '../members/updates.ts';
import { controlOf, trafficOf } from '../evidence/baseline.ts';
import { type Canary, canaryOf, isProven } from '../evidence/canary.ts';
import type { Hold } from '../members/hold.ts';
import { firstUnapproved, holdOf } from '../state/holds.ts';
import { withScalingMembers } from '../evidence/scaling.ts';
import { omit } from '../../objects/value.ts';

/** What changes in the status of a rollout; undefined removes a field. */
export type StatusChange = { [Field in keyof FleetRolloutStatus]?: FleetRolloutStatus[Field] | undefined };

/** What a tick sees of a rollout. */
export interface RolloutSnapshot {
  input: FleetInput;
  rollout: FleetRollout;
  status: FleetRolloutStatus;
  clock: Clock;
  gate: Gate;
  /** The updates of members that exist and are not left out. */
  live: readonly LiveUpdate[];
  behind: Behind;
  schedule: Schedule;
  /** Set while the current wave has to prove the version. */
  canary: Canary | undefined;
  /** What keeps the next members from being scheduled. */
  hold: Hold | undefined;
}

export function snapshotOf(input: FleetInput, rollout: FleetRollout): RolloutSnapshot {
  const { fleet, gating, memory, upMs, elapsedMs, unstoredMs } = input;
  const updates = withScalingMembers(input.updates, memory, upMs);
  const { spec } = fleet;
  const { status = {} } = rollout;
  const { attempt = 1, wave = 0 } = status;

  // 1. Advance the rollout's clock, which stands still during a pause.
  const passedMs = status.state === 'Running' ? unstoredMs + stepMs(elapsedMs) : 0;
  const passed = later(status.clock, passedMs);

  // 2. See how far each update has come.
  const observed = observeUpdates(updates, attemptOf(rollout, spec, passed), memory, upMs);
  const accepted = acceptsLevels(input, rollout) ? acceptLevels(observed, attempt, gating) : observed;

  // 3. Judge the updated members.
  const control = controlOf(accepted, { spec, memory, gating });
  const canary = isProven(rollout) || canaryOf(rollout).wave !== wave ? undefined : canaryOf(rollout);
  const soakMs = parseDuration(rollout.spec.waves[soakingIn(status, accepted)]?.soak ?? '0s') ?? 0;
  const waves = { canaryWave: canary?.wave, firstWave: canaryOf(rollout).wave };
  const gate = judgeUpdates(accepted, rollout, {
    spec,
    memory,
    gating,
    control,
    clock: passed,
    soakMs,
    ...waves,
  });

  // 4. Count the members that the rollout has given up. Giving one up within the budgets starts the deadline of the wave again.
  const live = gate.updates.filter(isLive);
  const behind = leftBehind(live, spec, attempt);
  const hasGivenUp = observed.some((update, index) => isNewlyBehind(update, updates[index]));
  const isWithinBudgets = !haveTooManyFailed(behind) && !areTooManyUnreachable(behind);
  const clock = hasGivenUp && isWithinBudgets ? { ...passed, deadlineFrom: passed.now } : passed;

  // An expedited rollout stays in its wave, so what holds it is what holds its next member.
  const next =
    status.mode === 'Expedited' ? live.find(({ record }) => isDue(record, attempt))?.wave : undefined;
  return {
    input,
    rollout,
    status,
    clock,
    gate,
    live,
    behind,
    canary,
    hold: status.state === 'Running' ? holdOf(input, rollout, next ?? wave) : undefined,
    schedule: {
      rollout,
      spec,
      gating,
      memory,
      upMs,
      attempt,
      wave,
      control,
      clock: clock.now,
      completed: fleet.status?.completedVersions ?? [],
      hasCompleted: input.rollouts.some((one) => one.status?.state === 'Completed'),
      unapproved: firstUnapproved(input, rollout),
      acceptsLevels: acceptsLevels(input, rollout),
    },
  };
}

/** True if the last resume made the present levels the normal ones. */
function acceptsLevels({ actions }: FleetInput, { status }: FleetRollout): boolean {
  const last = actions.find(({ metadata }) => metadata.name === status?.lastAction);
  return last?.spec.acceptLevels === true;
}

/** Members that run the version get new baselines once in the attempt. */
function acceptLevels(updates: readonly Update[], attempt: number, gating: Gating): Update[] {
  return updates.map((update) => {
    const { record, member } = update;
    const isDone = record.state !== 'Converged' || (record.attempt ?? 0) >= attempt;
    if (isDone || member === undefined || !isMeasured(member, gating)) return update;
    const before = { baseline: levelsOf(member, gating.signals), ...trafficOf(member, gating.signals) };
    return { ...update, record: { ...omit(record, 'idle', 'busy'), attempt, ...before } };
  });
}

function attemptOf({ metadata, spec, status }: FleetRollout, { pace }: FleetSpec, clock: Clock): Attempt {
  const { memberDeadline = FLEET_DEFAULTS.memberDeadline } = pace ?? {};
  return {
    rollout: metadata.name,
    number: status?.attempt ?? 1,
    target: spec.version,
    isNew: !spec.completedBefore,
    clock,
    memberDeadlineMs: parseDuration(memberDeadline) ?? 0,
  };
}

function isNewlyBehind({ record }: Update, before: Update | undefined): boolean {
  return isGivenUp(record) && record.state !== before?.record.state;
}

/** Whether the gate is watched while a wave waits. Expedited rollouts and going back only wait. */
export function isWatched({ rollout, status }: RolloutSnapshot): boolean {
  return !rollout.spec.completedBefore && (status.mode ?? 'Progressive') === 'Progressive';
}

/** The wave whose soak counts now. While a wave waits, that is the last one that has updated members. */
export function soakingWave({ status, gate }: RolloutSnapshot): number {
  return soakingIn(status, gate.updates);
}

function soakingIn({ step, wave = 0 }: FleetRolloutStatus, updates: readonly Update[]): number {
  if (step !== 'Waiting') return wave;
  return updates.findLast((one) => one.wave < wave && one.record.state !== 'Waiting')?.wave ?? wave;
}

export function soakOf(snapshot: RolloutSnapshot): string {
  return snapshot.rollout.spec.waves[soakingWave(snapshot)]?.soak ?? '0s';
}

export function soakMsOf(snapshot: RolloutSnapshot): number {
  return parseDuration(soakOf(snapshot)) ?? 0;
}

/** True if this controller has just started and has not heard from every updated member yet. */
export function isStarting({ input: { gating, upMs, maxAgeMs }, live }: RolloutSnapshot): boolean {
  const waitsFor = ({ record, member }: LiveUpdate): boolean =>
    record.state === 'Converged' && !isMeasured(member, gating);
  return upMs < maxAgeMs && live.some(waitsFor);
}
