// A rollout has a clock of its own, which runs only while a controller watches it. Users see the end of a wait as a time of day.
import { timestamp } from '../../status/conditions.ts';
import { type Clock, sinceMs } from '../members/clock.ts';
import { type Look, soakMsOf, type StatusChange } from './look.ts';
import { waveDeadlineMsOf } from './pause.ts';

const TIMED: ReadonlySet<string> = new Set(['Measurement', 'Update', 'Gate', 'Soak']);

/** The end of a wait is stored again if it has moved by more, as it does while no controller runs (ms). */
const MOVED_MS = 5_000;

/** Starts the deadline of the wave if nothing holds the wave back, and sets `waiting.until`. */
export function withEndOfWait(look: Look, change: StatusChange): StatusChange {
  const { waiting, state, clock = look.clock } = { ...look.status, ...change };
  if (state !== 'Running' || (waiting !== undefined && !TIMED.has(waiting.for))) return change;
  const running = { deadlineFrom: clock.now, ...clock };
  if (waiting === undefined) return { ...change, clock: running };
  const leftMs =
    waiting.for === 'Soak'
      ? soakMsOf(look) - sinceMs(running, running.healthyFrom)
      : waveDeadlineMsOf(look) - sinceMs(running, running.deadlineFrom);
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
