import type { WAVE_STEPS } from '../../api/fleet/rollout.ts';
import { counted } from '../health/assessment.ts';
import { withReferences } from './baseline.ts';
import { areTooManyUnreachable } from './budget.ts';
import { canaryOf, isProven } from './canary.ts';
import { isFinished } from './gate.ts';
import type { Hold } from './holds.ts';
import { whyLate } from './late.ts';
import type { Look } from './look.ts';
import { isReady } from './member.ts';
import { isCandidate, measure, scheduleAll, scheduleNext } from './schedule.ts';
import { gateFails, noCanary, soak } from './soak.ts';
import { isDue, isLive, type LiveUpdate, type Update } from './updates.ts';
import { completeWave, endRollout, type Step, waitingFor } from './wave.ts';

/** How the current wave continues. */
export const STEPS: Readonly<Record<(typeof WAVE_STEPS)[number], (look: Look) => Step>> = {
  Waiting: (look) => {
    const { gate, schedule, hold, situation } = look;
    const { members, unmeasured, isEnough } = measure(gate.updates, schedule);
    if (members === 0 || isBeforeCanary(look)) return emptyWave(look);
    if (hold !== undefined) return held(look, hold);
    if (situation.unanswered !== undefined)
      return { status: waitingFor(look, 'Measurement', situation.unanswered) };
    if (isEnough) return { status: { step: 'Updating', waiting: undefined } };
    const who = `${unmeasured.length} of ${counted(members, 'member')} in wave ${schedule.wave}`;
    const message = `the health of ${who} is not known, such as ${unmeasured[0]?.member.key ?? ''}`;
    return { status: waitingFor(look, 'Measurement', message) };
  },

  Updating: (look) => {
    const { gate, live, rollout, schedule, hold, situation } = look;
    if (isBeforeCanary(look)) return completeWave(look);
    if (!gate.isPassed) return gateFails(look);
    const open = live.filter(
      (update) =>
        isCandidate(update, schedule) && !isFinished(update, rollout) && !isLeftBehind(update, look),
    );
    if (open.length === 0) return { status: { step: 'Soaking', ...soak(look).status } };
    if (hold !== undefined && open.some(({ record }) => isDue(record, schedule.attempt)))
      return held(look, hold);
    const known = withReferences(gate.updates, schedule.spec, schedule.gating);
    const updates = situation.unanswered === undefined ? scheduleNext(known, schedule) : known;
    const who = `${counted(open.length, 'member')} of wave ${schedule.wave} must run the version and pass the gate`;
    return updating(
      look,
      { before: known, updates },
      `${who}: ${situation.unanswered ?? firstOf(open, look)}`,
    );
  },

  Soaking: (look) => (isBeforeCanary(look) ? completeWave(look) : soak(look)),
};

/** Updates all members at once, without the gate. */
export function expedite(look: Look): Step {
  const { gate, live, schedule, hold } = look;
  const updates = hold === undefined ? scheduleAll(gate.updates, schedule) : gate.updates;
  const open = updates
    .filter(isLive)
    .filter(
      (update) =>
        !isLeftBehind(update, look) &&
        (update.record.state !== 'Converged' ||
          (update.record.exempt === undefined && !isReady(update.member))),
    );
  const isUnchanged = updates.every((update, index) => update === gate.updates[index]);
  if (isUnchanged && open.length === 0) return endRollout(look);
  if (hold !== undefined && open.some(({ record }) => isDue(record, schedule.attempt)))
    return held(look, hold);
  const who = `${open.length} of ${counted(live.length, 'member')} must run the version and be ready`;
  return updating(look, { before: gate.updates, updates }, `${who}: ${firstOf(open, look)}`);
}

/** The deadline runs from the last member that was scheduled. */
function updating(
  look: Look,
  { before, updates }: Record<'before' | 'updates', readonly Update[]>,
  message: string,
): Step {
  const { clock } = look;
  const hasScheduled = updates.some((update, index) => update !== before[index]);
  const deadline = hasScheduled ? { clock: { ...clock, deadlineFrom: clock.now } } : {};
  return { updates, status: { step: 'Updating', ...deadline, ...waitingFor(look, 'Update', message) } };
}

/** Those that wait for their turn do not hold the wave up. */
function firstOf(open: readonly LiveUpdate[], look: Look): string {
  const first = open.find(({ record }) => !isDue(record, look.schedule.attempt)) ?? open[0];
  return first === undefined ? 'they are being checked' : `${first.member.key} ${whyLate(first, look)}`;
}

/** The deadline begins again when the hold ends. */
function held(look: Look, { for: what, message, until }: Hold): Step {
  const { waiting } = waitingFor(look, what, message);
  return {
    status: {
      clock: { now: look.clock.now },
      waiting: { ...waiting, ...(until !== undefined && { until }) },
    },
  };
}

/** The members of such a wave were left out or gone when the canary was chosen. If they return, they wait for its proof. */
function isBeforeCanary({ rollout, schedule }: Look): boolean {
  return !isProven(rollout) && schedule.wave < canaryOf(rollout).wave;
}

/** An empty wave completes at once, unless it should have proven the version. */
function emptyWave(look: Look): Step {
  const { gate, schedule, canary } = look;
  const hasOwn =
    schedule.wave === 0 && gate.updates.some(({ wave, member }) => wave === 0 && member !== undefined);
  return canary !== undefined || (hasOwn && !isBeforeCanary(look)) ? noCanary(look) : completeWave(look);
}

/** True if the rollout does not wait for the member. */
function isLeftBehind({ record }: Update, { behind, schedule }: Look): boolean {
  if (isDue(record, schedule.attempt)) return false;
  return record.state === 'Failed' || (record.state === 'Unreachable' && !areTooManyUnreachable(behind));
}
