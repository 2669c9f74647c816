// Decides when the state of a rollout is stored. Decisions are stored at once, and mere observations from time to time.
import { isDeepStrictEqual } from 'node:util';
import type { FleetRolloutStatus } from '../../../api/fleet/rollout.ts';
import { defined } from '../../objects/value.ts';
import { sinceMs } from '../members/clock.ts';
import type { RolloutSnapshot } from './snapshot.ts';
import { statusWrites } from '../state/events.ts';
import type { Write } from '../state/input.ts';
import { changedParts, isDue, partsOf, type Update } from '../members/updates.ts';

/** In a large Fleet, some member changes at nearly every tick. */
const LARGE = { members: 500, everyMs: 15_000 };

/** True if what was observed and scheduled can be stored later, together with more. */
export function mayStoreLater(
  { input, rollout, live, clock, schedule }: RolloutSnapshot,
  status: FleetRolloutStatus,
): boolean {
  // The clock of a paused rollout stands still.
  const sinceStoredMs =
    status.state === 'Paused' ? input.sinceSummaryMs : sinceMs(clock, rollout.status?.clock?.now);
  if (live.length <= LARGE.members || sinceStoredMs >= LARGE.everyMs) return false;
  // A member is updated only after its record is stored. So neither the start of a wave nor an expedited rollout may wait.
  const hasWaveBegun = live.some(
    (update) => update.wave === schedule.wave && !isDue(update.record, schedule.attempt),
  );
  const hasExpeditedMembersDue =
    status.mode === 'Expedited' && live.some(({ record }) => isDue(record, schedule.attempt));
  // A member that fails after it has passed is stored at once: a user could exempt it before the failure is recorded.
  const hasGotWorse = live.some(
    ({ record }) =>
      record.passed === true &&
      record.failedIn !== undefined &&
      input.updateOf.get(record.uid)?.record.failedIn !== record.failedIn,
  );
  return (
    hasWaveBegun &&
    !hasExpeditedMembersDue &&
    !hasGotWorse &&
    isDeepStrictEqual(urgentParts(rollout.status), urgentParts(status))
  );
}

/** What is always stored at once. */
function urgentParts(status: FleetRolloutStatus = {}): unknown[] {
  const { state, mode, attempt, wave, step, waiting, pause, clock, canary, outage } = status;
  return [
    outage,
    state,
    mode,
    attempt,
    wave,
    step,
    pause,
    canary,
    waiting?.for,
    clock?.healthyFrom !== undefined,
  ];
}

/** Writes the changed records of members (FleetWaves), and then the status. Each such write also stores the clock. */
export function writesFor(
  snapshot: RolloutSnapshot,
  status: FleetRolloutStatus,
  updates: readonly Update[],
): Write[] {
  const { input, rollout } = snapshot;
  const parts = changedParts(partsOf(rollout, input.waves), updates);
  if (parts.length === 0 && !isWorthStoring(rollout.status, withStoredSignals(snapshot, status))) return [];
  const updated = parts.map((object): Write => ({ do: 'update', object }));
  return isDeepStrictEqual(rollout.status, status) ? updated : [...updated, ...statusWrites(rollout, status)];
}

/**
 * Just after its start, a controller knows fewer signals than the stored status has. That difference is no reason for a write,
 * so the fields that depend on signals are compared with their stored values in place.
 */
function withStoredSignals(
  { input, status: stored }: RolloutSnapshot,
  status: FleetRolloutStatus,
): FleetRolloutStatus {
  const { signals = 0, late, conditions } = stored;
  if (input.upMs >= input.maxAgeMs || (status.signals ?? 0) >= signals) return status;
  const { waiting } = stored.waiting?.for === status.waiting?.for ? stored : status;
  return defined({ ...status, signals, late, conditions, waiting });
}

/** The clock is stored at least once a minute. */
const CLOCK_SECONDS = 60;

function isWorthStoring(before: FleetRolloutStatus | undefined, after: FleetRolloutStatus): boolean {
  const seconds = (after.clock?.now ?? 0) - (before?.clock?.now ?? 0);
  return seconds >= CLOCK_SECONDS || !isDeepStrictEqual(steadyParts(before), steadyParts(after));
}

/** The parts of a status that do not change with each report. */
function steadyParts({ clock, failing, late, ...status }: FleetRolloutStatus = {}): object {
  return {
    ...status,
    from: [clock?.deadlineFrom, clock?.healthyFrom],
    late: late?.map(({ member, why }) => [member, why]),
    failing: failing?.map(({ member, signal }) => [member, signal]),
  };
}
