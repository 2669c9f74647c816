// A rollout has a clock of its own, which runs only while a controller watches it. Users see the end of a wait as a time of day.
import { timestamp } from '../../status/conditions.ts';
import { type Clock, sinceMs } from '../members/clock.ts';
import { waveDeadlineMsOf } from './deadline.ts';
import { type RolloutSnapshot, soakMsOf, type StatusChange } from './snapshot.ts';

const TIMED: ReadonlySet<string> = new Set(['Measurement', 'Update', 'Gate', 'Soak']);

/** The end of a wait is stored again if it has moved by more, as it does while no controller runs (ms). */
const MOVED_MS = 5_000;

/** Starts the deadline of the wave if nothing holds the wave back, and sets `waiting.until`. */
export function withEndOfWait(snapshot: RolloutSnapshot, change: StatusChange): StatusChange {
  const { waiting, state, clock = snapshot.clock } = { ...snapshot.status, ...change };
  if (state !== 'Running' || (waiting !== undefined && !TIMED.has(waiting.for))) return change;
  const running = { deadlineFrom: clock.now, ...clock };
  if (waiting === undefined) return { ...change, clock: running };
  const leftMs =
    waiting.for === 'Soak'
      ? soakMsOf(snapshot) - sinceMs(running, running.healthyFrom)
      : waveDeadlineMsOf(snapshot) - sinceMs(running, running.deadlineFrom);
  const end = new Date(snapshot.input.now.getTime() + leftMs);
  const { until: before = '', for: awaited } = snapshot.status.waiting ?? {};
  const { upMs, maxAgeMs } = snapshot.input;
  // Each restart moves the end. If that were the first write, a controller that keeps dying would never get to another one.
  const isTooEarly =
    upMs < maxAgeMs &&
    before !== '' &&
    awaited === waiting.for &&
    hasSameStarts(running, snapshot.status.clock);
  const isKept = isTooEarly || Math.abs(Date.parse(before) - end.getTime()) < MOVED_MS;
  const until = isKept ? before : timestamp(end);
  return { ...change, clock: running, waiting: { ...waiting, until } };
}

function hasSameStarts(clock: Clock, stored: Clock | undefined): boolean {
  return clock.deadlineFrom === stored?.deadlineFrom && clock.healthyFrom === stored?.healthyFrom;
}
