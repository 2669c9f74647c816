import { isDeepStrictEqual } from 'node:util';
import type { FleetRollout, FleetRolloutStatus } from '../../../api/fleet/rollout.ts';
import { FLEET_ROLLOUT_REASONS } from '../../../api/conditions.ts';
import { sentence } from '../../../api/text.ts';
import { MAX_FAILING } from '../../../api/limits.ts';
import { defined, omit } from '../../objects/value.ts';
import { timestamp, withCondition } from '../../status/conditions.ts';
import { isAway } from '../evidence/budget.ts';
import { type Clock, sinceMs } from '../members/clock.ts';
import type { Failing, Verdicts } from '../evidence/gate.ts';
import { isStarting, type Look, lookAt, type StatusChange } from './look.ts';
import { breachOf, paused, reasonToPause, waveDeadlineOf } from './pause.ts';
import { statusWrites } from '../state/news.ts';
import type { Situation, Write } from '../state/situation.ts';
import { scheduleBroken } from '../evidence/schedule.ts';
import { isRetry, isUnreached } from '../state/write.ts';
import { windowOf } from '../state/holds.ts';
import { endAdopted, expedite, STEPS } from './steps.ts';
import { lateMembers, whyUnjudged } from './late.ts';
import { soakMsOf } from './soak.ts';
import type { Step } from './wave.ts';
import { parseDuration } from '../../../api/duration.ts';
import { changedParts, isDue, isLive, partsOf, type Update } from '../members/updates.ts';
import { runs } from '../members/member.ts';

/** One tick of a rollout that is running or paused (docs/guides/fleet.md, "How a wave proceeds"). */
export function continueRollout(
  situation: Situation,
  rollout: FleetRollout,
): { writes: Write[]; unstoredMs: number; verdicts: Verdicts; isFinal?: boolean } {
  const look = lookAt(situation, rollout);
  const { verdicts } = look.gate;
  // Nothing is written before the reports are known, so that a controller that keeps dying gets further.
  if (rollout.status?.state === 'Running' && isStarting(look))
    return { writes: [], unstoredMs: situation.unstoredMs, verdicts };
  const { updates = look.gate.updates, status: change } = stepOf(look);
  const status = statusAfter(look, change, updates);
  const writes = mayWait(look, status) ? [] : writesOf(look, status, updates);
  // While the rollout waits for the first reports, its clock stands still.
  const isStanding = change.clock === undefined;
  const unstoredMs = isStanding ? situation.unstoredMs : sinceMs(look.clock, rollout.status?.clock?.now);
  return { writes, verdicts, isFinal: isFinal(look, status), unstoredMs: writes.length > 0 ? 0 : unstoredMs };
}

/** Whether the rollout completes, or a version that is new to the Fleet ends or begins a wave. */
function isFinal(
  { rollout, status: before }: Look,
  { state, mode, wave, step }: FleetRolloutStatus,
): boolean {
  const begins = step === 'Updating' && (before.step ?? 'Waiting') === 'Waiting';
  const goesOn = begins || wave !== before.wave || mode !== before.mode;
  return state === 'Completed' || (goesOn && !rollout.spec.completedBefore);
}

/** In a large Fleet, some member changes at nearly every tick. */
const LARGE = { members: 500, everyMs: 15_000 };

/** True if what was observed and scheduled can be stored later, together with more. */
function mayWait({ situation, rollout, live, clock, schedule }: Look, status: FleetRolloutStatus): boolean {
  // The clock of a paused rollout stands still.
  const storedMs =
    status.state === 'Paused' ? situation.sinceSummaryMs : sinceMs(clock, rollout.status?.clock?.now);
  if (live.length <= LARGE.members || storedMs >= LARGE.everyMs) return false;
  const isBegun = live.some(
    (update) => update.wave === schedule.wave && !isDue(update.record, schedule.attempt),
  );
  const isScheduling =
    status.mode === 'Expedited' && live.some(({ record }) => isDue(record, schedule.attempt));
  // Whoever takes such a member out of the gate must find its failure recorded.
  const hasGotWorse = live.some(
    ({ record }) =>
      record.passed === true &&
      record.failedIn !== undefined &&
      situation.updateOf.get(record.uid)?.record.failedIn !== record.failedIn,
  );
  return (
    isBegun && !isScheduling && !hasGotWorse && isDeepStrictEqual(phaseOf(rollout.status), phaseOf(status))
  );
}

/** What is always stored at once. */
function phaseOf(status: FleetRolloutStatus = {}): unknown[] {
  const { state, mode, attempt, wave, step, waiting, pause, clock, canary } = status;
  return [state, mode, attempt, wave, step, pause, canary, waiting?.for, clock?.healthyFrom !== undefined];
}

/** The clock is stored with every write. */
function writesOf(look: Look, status: FleetRolloutStatus, updates: readonly Update[]): Write[] {
  const { situation, rollout } = look;
  const parts = changedParts(partsOf(rollout, situation.waves), updates);
  if (parts.length === 0 && !isNews(rollout.status, asKnownBefore(look, status))) return [];
  const updated = parts.map((object): Write => ({ do: 'update', object }));
  return isDeepStrictEqual(rollout.status, status) ? updated : [...updated, ...statusWrites(rollout, status)];
}

/** What a new controller does not know yet is no news. One that keeps dying would write nothing else. */
function asKnownBefore({ situation, status: stored }: Look, status: FleetRolloutStatus): FleetRolloutStatus {
  const { signals = 0, late, conditions } = stored;
  if (situation.upMs >= situation.maxAgeMs || (status.signals ?? 0) >= signals) return status;
  const { waiting } = stored.waiting?.for === status.waiting?.for ? stored : status;
  return defined({ ...status, signals, late, conditions, waiting });
}

function stepOf(look: Look): Step {
  const { status, clock, gate, rollout } = look;
  if (status.state === 'Paused') return { updates: withoutUnreached(gate.updates, rollout), status: {} };
  const { updates = gate.updates, status: change } = endAdopted(look) ?? nextStep(look);
  return {
    updates: windowOf(look.situation, rollout) === undefined ? updates : withoutUnreached(updates, rollout),
    status: withEnd(look, { clock, ...change }),
  };
}

function nextStep(look: Look): Step {
  const { status, rollout, gate, hold, schedule } = look;
  const reason = reasonToPause(look);
  if (reason !== undefined) return { status: paused(look, reason) };
  if (status.mode === 'Expedited') return expedite(look);
  const step = STEPS[status.step ?? 'Waiting'](look);
  const isOnItsWayBack =
    rollout.spec.completedBefore && step.status.state === undefined && hold === undefined;
  return isOnItsWayBack ? { ...step, updates: scheduleBroken(step.updates ?? gate.updates, schedule) } : step;
}

const TIMED: ReadonlySet<string> = new Set(['Measurement', 'Update', 'Gate', 'Soak']);
/** The end of a wait is stored again if it has moved by more, as it does while no controller runs (ms). */
const MOVED_MS = 5_000;

/** Starts the deadline after a hold, and says when the wait ends. */
function withEnd(look: Look, change: StatusChange): StatusChange {
  const { waiting, state, clock = look.clock } = { ...look.status, ...change };
  if (state !== 'Running' || (waiting !== undefined && !TIMED.has(waiting.for))) return change;
  const running = { deadlineFrom: clock.now, ...clock };
  if (waiting === undefined) return { ...change, clock: running };
  const leftMs =
    waiting.for === 'Soak'
      ? soakMsOf(look) - sinceMs(running, running.healthyFrom)
      : (parseDuration(waveDeadlineOf(look)) ?? 0) - sinceMs(running, running.deadlineFrom);
  const end = new Date(look.situation.now.getTime() + leftMs);
  const { until: before = '', for: awaited } = look.status.waiting ?? {};
  const { upMs, maxAgeMs } = look.situation;
  // Each restart moves the end. If that were the first write, a controller that keeps dying would never get to another one.
  const isTooEarly =
    upMs < maxAgeMs && before !== '' && awaited === waiting.for && hasSameStarts(running, look.status.clock);
  const isKept = isTooEarly || Math.abs(Date.parse(before) - end.getTime()) < MOVED_MS;
  const until = isKept ? before : timestamp(end);
  return { ...change, clock: running, waiting: { ...waiting, until } };
}

function hasSameStarts(clock: Clock, stored: Clock | undefined): boolean {
  return clock.deadlineFrom === stored?.deadlineFrom && clock.healthyFrom === stored?.healthyFrom;
}

/** In a pause or a closed window, the updates that have not reached their members are taken back. */
function withoutUnreached(updates: readonly Update[], rollout: FleetRollout): Update[] {
  return updates.map((update) => {
    const { record, member } = update;
    if (member === undefined || !isUnreached(update, rollout)) return update;
    // A member that has the version from an earlier attempt has to be tried again.
    if (member.version === rollout.spec.version && (record.attempt ?? 1) > 1)
      return {
        ...update,
        record: { ...record, state: 'Failed', attempt: (record.attempt ?? 1) - 1 },
      };
    const waiting = omit(record, 'attempt', 'clock', 'exempt', 'baseline', 'failedBefore', 'mustRecover');
    const mustRecover = rollout.spec.completedBefore && isRetry(member, rollout);
    return { ...update, record: { ...waiting, state: 'Waiting', ...(mustRecover && { mustRecover }) } };
  });
}

function statusAfter(look: Look, change: StatusChange, updates: readonly Update[]): FleetRolloutStatus {
  const { status, gate, situation, rollout } = look;
  const next: FleetRolloutStatus = defined({
    ...status,
    ...change,
    waves: countsOf(rollout, updates, gate.failing),
    signals: situation.gating.signals.filter((signal) =>
      look.live.some(({ member }) => signal.of(member) !== undefined),
    ).length,
    late: change.endedAt === undefined ? lateMembers({ ...look, live: updates.filter(isLive) }) : undefined,
    failing: worst(gate.failing, status, timestamp(situation.now)),
  });
  return withReady(rollout, next, situation.now);
}

/** The status with the condition that says the same as its state. */
export function withReady(
  { metadata: { generation = 1 }, spec }: Pick<FleetRollout, 'metadata' | 'spec'>,
  status: FleetRolloutStatus,
  at: Date,
): FleetRolloutStatus {
  const { state = 'Running', waiting, pause } = status;
  const message = {
    Running: waiting?.message ?? `updating to ${spec.version}`,
    Paused: pause?.message ?? '',
    Completed: `all members run ${spec.version}${exceptions(status)}`,
    Aborted: 'the rollout was aborted',
    Superseded: 'another version was wanted',
  }[state];
  const said = { reason: state, message: sentence(message) };
  const ready = { status: FLEET_ROLLOUT_REASONS[state].status, ...said };
  const context = { now: timestamp(at), generation };
  const conditions = withCondition(status.conditions ?? [], 'Ready', ready, context);
  return { ...status, observedGeneration: generation, conditions };
}

/** The members that the rollout has left behind. */
function exceptions({ waves = [], following = 0 }: FleetRolloutStatus): string {
  const sum = (field: 'failed' | 'unreachable' | 'skipped'): number =>
    waves.reduce((total, { [field]: members = 0 }) => total + members, 0);
  const parts = [
    { members: sum('failed'), why: 'whose update failed' },
    { members: sum('unreachable'), why: 'whose Cluster does not answer' },
    { members: sum('skipped'), why: 'left out' },
    { members: following, why: 'that joined late' },
  ].filter(({ members }) => members > 0);
  if (parts.length === 0) return '';
  return `, except for ${parts.map(({ members, why }) => `${members} ${why}`).join(' and ')}`;
}

type WaveCounts = NonNullable<FleetRolloutStatus['waves']>[number];

function countsOf(
  { spec }: FleetRollout,
  updates: readonly Update[],
  failing: readonly Failing[],
): WaveCounts[] {
  const waves = spec.waves.map(({ number }): WaveCounts & { unreachable: number } => ({
    ...{ number, members: 0, converged: 0, failed: 0, unreachable: 0, exempt: 0, failing: 0 },
  }));
  for (const update of updates) {
    const counts = waves[update.wave];
    if (counts === undefined || update.member === undefined) continue;
    if (update.member.skippedBy !== undefined) {
      if (!runs(update.member, spec.version)) counts.skipped = (counts.skipped ?? 0) + 1;
      continue;
    }
    const { state, exempt } = update.record;
    counts.members += 1;
    if (isAway(update)) counts.unreachable += 1;
    else if (state === 'Converged') counts.converged += 1;
    else if (state === 'Failed') counts.failed += 1;
    if (exempt !== undefined) counts.exempt += 1;
  }
  for (const { update } of failing) {
    const counts = waves[update.wave];
    if (counts !== undefined) counts.failing += 1;
  }
  return waves;
}

function worst(
  failing: readonly Failing[],
  { failing: known = [] }: FleetRolloutStatus,
  now: string,
): FleetRolloutStatus['failing'] {
  // Not by value: each change of the order would be a write.
  const rank = ({ verdict }: Failing): number =>
    verdict.is === 'unmeasured' ? 2 : Number(verdict.signal.onBreach !== 'Pause');
  const entries = failing
    .toSorted((a, b) => rank(a) - rank(b))
    .slice(0, MAX_FAILING)
    .map((one) => {
      const breach = breachOf(one);
      const same = known.find(({ member, signal }) => member === breach.member && signal === breach.signal);
      const why = whyUnjudged(one.verdict);
      return {
        ...breach,
        since: same?.since ?? now,
        ...(why !== undefined && { why }),
      };
    });
  return entries.length === 0 ? undefined : entries;
}

/** The clock is stored at least once a minute. */
const CLOCK_SECONDS = 60;

function isNews(before: FleetRolloutStatus | undefined, after: FleetRolloutStatus): boolean {
  const seconds = (after.clock?.now ?? 0) - (before?.clock?.now ?? 0);
  return seconds >= CLOCK_SECONDS || !isDeepStrictEqual(lasting(before), lasting(after));
}

/** The parts of a status that do not change with each report. */
function lasting({ clock, failing, late, ...status }: FleetRolloutStatus = {}): object {
  return {
    ...status,
    from: [clock?.deadlineFrom, clock?.healthyFrom],
    late: late?.map(({ member, why }) => [member, why]),
    failing: failing?.map(({ member, signal }) => [member, signal]),
  };
}
